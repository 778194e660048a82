---
# Purpose, examples and inputs: status.meta.yml
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: plays/known_cluster.yml

- name: Read the cluster's status from observers and repository hosts
  hosts: >-
    {{ ['resilience_observers_' ~ resilience_cluster | default(''), 'resilience_backups_' ~ resilience_cluster | default('')]
       | select('in', groups) }}
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - name: Read the cluster's status
      ansible.builtin.import_tasks: tasks/status/read_status.yml

- name: Show the cluster's status
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Check whether each standby could serve as primary
      ansible.builtin.import_tasks: tasks/common/read_serving.yml
      vars:
        serving_members: >-
          {{ resilience_layout.observers | map('extract', hostvars) | map(attribute='status_read.cluster.members', default=[]) | flatten }}

    - name: Judge and show the cluster's status
      ansible.builtin.import_tasks: tasks/status/judge_status.yml

    - name: Write the cluster's status to a file
      ansible.builtin.copy:
        content: "{{ ready.status | to_nice_json }}\n"
        # A relative path starts at the user's working directory, not at the playbook's folder.
        dest: "{{ resilience_status_file | ansible.builtin.realpath }}"
        mode: "0644"
      vars:
        ansible_become: false
      when: resilience_status_file is defined

    - name: Pass the cluster's status to the next AWX workflow node
      ansible.builtin.set_stats:
        data:
          resilience_status: "{{ ready.status }}"

    - name: Check that clients can write and the cluster can be recovered
      fraiseql.resilience.require:
        that: ready.verdict == 'passed'
        message: "Not every recovery check of {{ resilience_cluster }} passed. {{ ready.summary }}"
        given: >-
          {{ ready.status.checks | rejectattr('verdict', '==', 'passed') | rejectattr('name', 'in', ready.status.unproven)
             | map(attribute='reason') | unique | join('; ') }}
        next_step: >-
          {{ 'repair the connection to the observer. If it is lost for good, replace it: give a new host its name and address, and run the '
             ~ 'playbook site' if ready.status.engine is none else omit }}
        next_playbook: "{{ ready.status.next_playbook | default(omit, true) }}"
        next_variables: "{{ ready.status.next_variables | default(omit, true) }}"

    - name: Show the verdict on the cluster
      ansible.builtin.debug:
        msg:
          - "Verdict: {{ ready.verdict }}. {{ ready.summary }}"
          - >-
            {{ 'Checks that have no proof yet: %d. The report above shows them.' | format(ready.status.unproven | length)
               if ready.status.unproven else '' }}
      register: result_lines
