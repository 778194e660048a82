---
# Runs on the primary of a cluster that is being adopted, once all standbys stream.
- name: handover_ended | Wait until enough standbys can confirm commits
  ansible.builtin.command:
    argv: "{{ __replication_ask + [\"--command=SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'\"] }}"
    chdir: /
  register: __replication_senders
  until: resilience_host.quorum.confirmers | select('in', __replication_senders.stdout_lines) | length >= resilience_host.quorum.needed
  retries: "{{ replication_streaming_timeout_seconds }}"
  delay: 1
  changed_when: false

- name: handover_ended | Use the inventory's protection of commits from now on
  ansible.builtin.set_fact:
    __replication_interim: null

- name: handover_ended | Use the collection's settings on the primary
  ansible.builtin.include_tasks: handover_settings.yml
