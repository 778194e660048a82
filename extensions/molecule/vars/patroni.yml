---
# Debian 13, with Patroni and etcd.
lab_name: molecule-patroni
lab_debian_release: trixie
lab_compile_once: true
lab_sandbox: true
lab_subnet: 198.19.208.0/20
lab_directory: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/build/molecule/patroni"
resilience_ha_engine: patroni
resilience_fast_failover: true
resilience_cluster: lab
resilience_confirm: lab
resilience_evidence_directory: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/build/molecule/evidence/patroni"
