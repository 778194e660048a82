---
- name: Start a training in which the trainee must find a fault
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Check the cluster's name and resilience_confirm
      fraiseql.resilience.confirmation:
        cluster: "{{ resilience_cluster | default(omit) }}"
        confirmation: "{{ resilience_confirm | default(omit) }}"
      register: confirmed

    - name: Check that the training has all required approvals
      fraiseql.resilience.approval:
        operation: training
        cluster: "{{ resilience_cluster }}"
      # The observer knows which approvals are spent. Without an approval, no host is asked.
      delegate_to: "{{ confirmed.observer if hostvars[confirmed.observer].resilience_approval | default('') else omit }}"

    # Log nothing of this task where the trainee can read it.
    - name: Inject a fault without telling the trainee which one
      fraiseql.resilience.training:
        state: "{{ resilience_training_mode | default('started') }}"
        cluster: "{{ resilience_cluster }}"
        trainee: "{{ resilience_trainee | default(omit) }}"
        scenario: "{{ resilience_scenario | default(omit) }}"
        seed: "{{ resilience_training_seed | default(omit) }}"
        seconds: "{{ resilience_training_seconds | default(omit) }}"
        evidence: "{{ resilience_evidence_directory | default('evidence') }}"
        directory: "{{ resilience_runbook_directory | default(omit) }}"

    - name: Show that the training has begun
      ansible.builtin.debug:
        msg: "The fault is injected. Next: find and repair it. The briefing above has the commands"
      register: result_lines
      when: not ansible_check_mode
