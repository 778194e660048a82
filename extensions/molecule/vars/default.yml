---
# Debian 13: PostgreSQL 17, pgBackRest 2.55, and monitoring.
lab_name: molecule-default
lab_debian_release: trixie
lab_monitoring: true
lab_compile_once: true
lab_subnet: 198.19.224.0/20
lab_directory: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/build/molecule/default"
resilience_cluster: lab
resilience_confirm: lab
resilience_evidence_directory: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/build/molecule/evidence/default"
