---
# Included on all hosts of the plan at once. Needs: token, deadline, trial. Sets: configure_check, for the evidence.
#
# A host may have returned its old files in the meantime, or not answer any more. So every host is asked first, and all of them
# confirm only if none has refused.

# Prometheus finds an exporter with a new port only after both hosts have changed.
- name: configure | keep_or_undo | Check that monitoring works with the new configuration
  when: trial.refused | length == 0 and 'monitoring' in configure_roles and trial.changed_files | select('search', 'prometheus') | length > 0
  block:
    - name: configure | keep_or_undo | Wait until Prometheus has scraped every target
      ansible.builtin.include_role:
        name: fraiseql.resilience.monitoring
        tasks_from: check.yml
      vars:
        __monitoring_excused: "{{ trial.incomplete }}"
  rescue:
    - name: configure | keep_or_undo | Store in a variable which targets do not answer
      ansible.builtin.set_fact:
        configure_refused: >-
          {{ inventory_hostname }}: Prometheus cannot scrape {{ __monitoring_silent.json.data.activeTargets | default([])
             | rejectattr('health', '==', 'up') | map(attribute='scrapeUrl') | join(', ') | default('any target', true) }}

- name: configure | keep_or_undo | Check whether every host still uses its new configuration
  when: trial.refused | length == 0 and configure_armed is defined
  block:
    - name: configure | keep_or_undo | Check that the services use the new configuration
      fraiseql.resilience.configuration:
        state: checked
        token: "{{ token }}"
        deadline: "{{ deadline }}"
      register: configure_held
  rescue:
    - name: configure | keep_or_undo | Store in a variable why the new configuration is undone
      ansible.builtin.set_fact:
        configure_refused: "{{ inventory_hostname }}: {{ configure_held.msg }}"

- name: configure | keep_or_undo | Keep the new configuration on every host
  fraiseql.resilience.configuration:
    state: confirmed
    token: "{{ token }}"
  register: configure_kept
  when: trial.refused | length == 0 and configure_armed is defined

- name: configure | keep_or_undo | Restore the old configuration on every host
  fraiseql.resilience.configuration:
    state: returned
    token: "{{ token }}"
  when: trial.refused | length > 0 and configure_armed is defined

# The member that changed the settings in etcd restores them. If this member does not answer, another member restores them now. The lost
# member then does not change them when it starts again.
- name: configure | keep_or_undo | Restore the settings in etcd if the member that changed them is lost
  fraiseql.resilience.patroni:
    state: configured
    config: "{{ hostvars[item].__patroni_shared_change.previous | combine({'fraiseql_resilience_trial': none}) }}"
  loop: >-
    {{ trial.lost | map('extract', hostvars) | selectattr('__patroni_shared_change', 'defined') | selectattr('__patroni_shared_change.changed')
       | map(attribute='inventory_hostname') }}
  when: >-
    trial.refused | length > 0 and 'patroni' in configure_roles
    and inventory_hostname == resilience_layout.members | select('in', ansible_play_hosts) | first | default('')

- name: configure | keep_or_undo | Store the result of the configuration change in a variable
  ansible.builtin.set_fact:
    configure_check: "{{ trial.checks[inventory_hostname] }}"
