---
- name: install | Install Python for the verification of backups
  ansible.builtin.include_role:
    name: fraiseql.resilience.cluster
    tasks_from: packages.yml
  vars:
    resilience_packages: "{{ resilience_host.packages.verification }}"
