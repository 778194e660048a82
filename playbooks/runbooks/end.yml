---
# The last plays of a runbook's procedure: seal its evidence. In a drill or another operation, the evidence belongs to that operation.
# Needs: runbook. May have: left_untested, the parts that no check proves.
# A procedure continues without hosts that failed or that cannot be reached. These hosts do not get to this play.
- name: Record on which hosts the runbook succeeded
  hosts: "{{ resilience_cluster | default('unnamed') }}"
  gather_facts: false
  tasks:
    - name: Store in a variable that the runbook succeeded on the host
      ansible.builtin.set_fact:
        procedure_ended: "{{ runbook }}"
      # The playbook rejoin skips members that it cannot reach, without an error.
      when: (reached | default({})).unreachable is not defined

- name: Sign the evidence of the runbook
  hosts: localhost
  gather_facts: false
  vars:
    ended: >-
      {{ groups[resilience_cluster] | map('extract', hostvars) | selectattr('procedure_ended', 'defined')
         | selectattr('procedure_ended', '==', runbook) | map(attribute='inventory_hostname') }}
    left_out: "{{ groups[resilience_cluster] | difference(ended) | sort }}"
    told: "{{ 'every task of the procedure ended well' if left_out | length == 0 else 'it did not end, or not well, on ' ~ left_out | join(', ') }}"
  tasks:
    - name: Sign the evidence of the runbook
      fraiseql.resilience.evidence:
        state: sealed
        operation: respond
        report:
          checks: "{{ [done] + hostvars.localhost.set_aside.checks | default([]) }}"
          not_tested: >-
            {{ ["Whether clients are served. The runbook's verify.yml checks this"] + left_untested | default([]) }}
      vars:
        done:
          name: "{{ runbook }}_done"
          verdict: "{{ 'passed' if left_out | length == 0 else 'failed' }}"
          reason: "{{ told }}"
      # The observer records which approvals are spent.
      delegate_to: "{{ resilience_layout.observer }}"

    - name: Copy the evidence to the repository host
      ansible.builtin.import_tasks: ../tasks/common/copy_evidence.yml

    - name: Check that the runbook succeeded on every host
      fraiseql.resilience.require:
        that: left_out | length == 0
        message: >-
          The runbook {{ runbook }} failed or did not finish on {{ left_out | join(', ') }}
        next_step: correct the errors of these hosts, which are shown above, then run this command again
        next_variables: {}
        changed: true

    - name: Check that no acknowledged row has left the database
      ansible.builtin.include_tasks: ../tasks/rejoin/require_accepted_loss.yml
