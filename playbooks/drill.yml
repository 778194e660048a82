---
# Purpose, examples and inputs: drill.meta.yml
- name: Run the drill of the requested scenario
  ansible.builtin.import_playbook: >-
    practice/drills/{{ ('by_hand' if by_hand else asked) if asked in own
    else 'scenario' if asked is match('[a-z][a-z0-9_]*$') and respond is exists else 'unknown' }}.yml
  vars:
    asked: "{{ resilience_scenario | default('', true) }}"
    # These scenarios have checks of their own. All other runbooks with a procedure use practice/drills/scenario.yml.
    own: [planned_switchover, primary_crash, primary_unresponsive, primary_host_lost, members_lost, region_lost,
          cross_region_restore, data_loss, backup_corrupt, repository_lost, ransomware, incident]
    respond: "{{ playbook_dir }}/runbooks/{{ asked }}/respond.yml"
    by_hand: "{{ resilience_drill_mode | default('') == 'hand' and (playbook_dir ~ '/runbooks/' ~ asked ~ '/inject.yml') is exists }}"
