---
# Included on localhost in a drill. Runs the commands of a runbook. If the runbook waits for the operator of the hosts, the lab does the
# operator's work, and this file includes itself for the next steps. Needs: book, known, members, lost, primary. Registers: typed.
#
# The module passes on the connection settings, the given variables and the vault passwords. A command would not.
- name: follow_by_hand | Run the commands of the runbook's steps
  fraiseql.resilience.runbook:
    state: run
    directory: "{{ playbook_dir }}"
    runbook: "{{ resilience_scenario }}"
    cluster: "{{ resilience_cluster }}"
    parameters: "{{ known | dict2items | selectattr('key', 'in', book.parameters) | items2dict }}"
    answers: "{{ answers | rejectattr('key', 'in', operated) | items2dict | combine(answered) }}"
    way: hand
    anew: "{{ typed is not defined }}"
    drill: true
    # A relative path would start at this playbook's folder.
    evidence_directory: "{{ resilience_evidence.path | dirname }}"
  register: typed
  vars: &asked
    answers: "{{ book.drill.answers | default({}) | dict2items }}"
    # The lab acts before the drill answers these steps.
    operated: >-
      {{ ['switch_off', 'mended', 'new_host', 'hosts_elsewhere', 'region_back', 'rest'] | intersect(answers | map(attribute='key')) }}
    asked: "{{ (typed | default({})).waits_for | default({}, true) }}"
    answered: "{{ {asked.key: book.drill.answers[asked.step]} if asked else {} }}"

- name: follow_by_hand | Switch off, repair or replace hosts as the runbook requires
  when: operated | select('==', asked.step | default('')) | list | length > 0
  vars: *asked
  block:
    - name: follow_by_hand | Switch the lost members off
      fraiseql.resilience.fencing:
        member: "{{ item }}"
        method: agent
        agent: "{{ hostvars[item].resilience_fence_agent.path }}"
        options: "{{ hostvars[item].resilience_fence_agent.options | to_json }}"
      loop: "{{ lost or [primary] }}"
      vars:
        ansible_become: false
      when: asked.step == 'switch_off'

    - name: follow_by_hand | Repair or replace the lost hosts, and switch them on
      ansible.builtin.include_role:
        name: fraiseql.resilience.lab
        tasks_from: hosts_repaired.yml
      vars:
        lab_wanted_hosts: "{{ members | difference(lost) if asked.step == 'hosts_elsewhere' else groups[resilience_cluster] }}"
      when: asked.step != 'switch_off'

    - name: follow_by_hand | End the faults on the hosts that run
      ansible.builtin.include_tasks: end_faults.yml
      when: asked.step not in ['switch_off', 'hosts_elsewhere']

# A runbook asks again if an earlier step has another result now, for example because its host is off.
- name: follow_by_hand | Run the commands of the steps that follow in the runbook
  ansible.builtin.include_tasks: follow_by_hand.yml
  when: asked.step | default('') in operated or asked.key | default('') is search(':2$')
  vars: *asked
