---
# Included on a new host, once the cluster runs. Sets up the rest of the host, as the playbook site does.
- name: new_host | complete_host | Set up timers, verification and monitoring on the host
  ansible.builtin.include_role:
    name: "fraiseql.resilience.{{ part.key }}"
  loop: "{{ wanted | dict2items | selectattr('value') }}"
  loop_control:
    loop_var: part
    label: "{{ part.key }}"
  vars:
    is_member: "{{ 'resilience_members_' ~ resilience_cluster in group_names }}"
    is_repository: "{{ 'resilience_repositories_' ~ resilience_cluster in group_names }}"
    is_observer: "{{ 'resilience_observers_' ~ resilience_cluster in group_names }}"
    monitored: "{{ resilience_monitoring | default(false) | bool }}"
    wanted:
      backup: "{{ is_repository }}"
      health: "{{ not is_member and (is_observer or 'resilience_gateways_' ~ resilience_cluster in group_names) }}"
      verification: "{{ is_member or is_repository }}"
      responder: "{{ monitored and responder_port | default(8010) | int > 0 and (is_observer or is_repository) }}"
      monitoring: "{{ monitored }}"

- name: new_host | complete_host | Remove the mark that the host's setup is incomplete
  fraiseql.resilience.owned_files:
    files:
      - {dest: /var/lib/fraiseql-resilience/incomplete, state: absent}
