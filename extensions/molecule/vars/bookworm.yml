---
# Debian 12: PostgreSQL 15 and pgBackRest 2.45. The hosts are hardened: Ansible logs in as a normal user through a jump host, and sudo
# asks for a password. Their names have only IPv6 addresses.
lab_name: molecule-bookworm
lab_debian_release: bookworm
lab_login: sudo
lab_jump_host: true
lab_ipv6: true
lab_compile_once: true
lab_sandbox: true
lab_subnet: 198.19.240.0/20
lab_directory: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/build/molecule/bookworm"
resilience_cluster: lab
resilience_confirm: lab
resilience_evidence_directory: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}/build/molecule/evidence/bookworm"
