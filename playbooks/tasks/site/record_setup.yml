---
# Imported on all hosts once their roles have run. Needs: site_roles, site_setup, site_untagged.
- name: site | record_setup | Mark the host's setup as complete, and all handlers as done
  ansible.builtin.shell:
    # Two roles remove their lists themselves: application runs later, and tags can skip the restart of monitoring.
    cmd: |
      set -euo pipefail
      rm -fv /var/lib/fraiseql-resilience/incomplete
      find /run -maxdepth 1 -path '{{ __resilience_unapplied }}*' ! -name '*.application' ! -name '*.monitoring' -print -delete
    executable: /bin/bash
  register: site_removed
  changed_when: site_removed.stdout | length > 0
  when: site_roles | length > 0

- name: site | record_setup | Record the shape of the cluster on the observers
  fraiseql.resilience.files:
    files:
      - {dest: "{{ __resilience_layout_file }}", content: "{{ __resilience_shape | to_json }}\n"}
  when: inventory_hostname in resilience_layout.observers + resilience_layout.deputies

- name: site | record_setup | Protect commits again if a recovery let them go on without a standby
  ansible.builtin.include_tasks: ../commits/update_protection.yml
  vars:
    observers: ["{{ inventory_hostname }}"]
  when: inventory_hostname in resilience_layout.observers + resilience_layout.deputies and not ansible_check_mode and resilience_layout.engine == 'manual'

# A role has not done all its work if a host or a task was left out.
- name: site | record_setup | Record what the roles have set up
  fraiseql.resilience.setup_record:
    state: recorded
    roles: "{{ site_setup.roles }}"
    cluster: "{{ site_setup.cluster }}"
    only: "{{ site_roles }}"
  register: site_kept
  when:
    - site_roles | length > 0 and not ansible_check_mode and not __resilience_adopting
    - site_untagged
    - resilience_layout.hosts is subset(ansible_play_hosts)

- name: site | record_setup | Warn about problems that no role repairs
  ansible.builtin.debug:
    msg: "WARNING: On {{ inventory_hostname }}, {{ left_over | join('; ') }}. Next: run the playbook status."
  vars:
    left_over: "{{ site_kept.left_over | default(site_look.left_over) }}"
  register: result_lines
  when: left_over | length > 0

- name: site | record_setup | Warn that no person is paged
  ansible.builtin.debug:
    msg: >-
      No person is paged when {{ resilience_cluster }} fails or a backup does not pass, because it has no monitoring.
      Next: set monitoring_receivers in the inventory, and run the playbook site again.
  register: result_lines
  when: inventory_hostname == __resilience_speaker and not resilience_layout.monitoring

- name: site | record_setup | Show which roles had work
  ansible.builtin.debug:
    msg: >-
      {{ resilience_cluster }}: {{ 'no role had work. The playbook status checks that the cluster works' if not due
         else (('these roles would run: ' if ansible_check_mode else 'these roles ran: ') ~ due | join(', ')
         ~ ('' if site_untagged else '. The tags of this run may have left a part of it out')) }}
  vars:
    due: "{{ ansible_play_hosts | map('extract', hostvars, 'site_roles') | flatten | unique }}"
  register: result_lines
  # A host that is missing may have had work.
  when: inventory_hostname == __resilience_speaker and (due | length > 0 or resilience_layout.hosts is subset(ansible_play_hosts))

- name: site | record_setup | Warn about hosts that --limit has left out
  ansible.builtin.debug:
    msg: >-
      WARNING: This run has left out {{ missing | join(', ') }}.
      Next: run the playbook site again, on all hosts of {{ resilience_cluster }}.
  vars:
    missing: "{{ resilience_layout.hosts | reject('in', ansible_play_hosts_all) }}"
  register: result_lines
  when: inventory_hostname == __resilience_speaker and missing | length > 0

- name: site | record_setup | Show where applications connect, and what the layout survives
  ansible.builtin.debug:
    msg: "{{ resilience_layout | fraiseql.resilience.layout_outlook }}"
  register: result_lines
  when: inventory_hostname == __resilience_speaker and not ansible_check_mode
