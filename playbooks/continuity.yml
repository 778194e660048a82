---
# Purpose, examples and inputs: continuity.meta.yml
- name: Check the continuity plan
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Check the continuity plan and write its page
      ansible.builtin.import_tasks: tasks/continuity/check_plan.yml
      vars:
        plan_state: checked

    - name: Pass the plan's verdict to the next AWX workflow node
      ansible.builtin.set_stats:
        data:
          resilience_continuity_result: "{{ {'verdict': checked.verdict, 'html': checked.html, 'json': checked.json} }}"

    - name: Require a plan without contradictions
      fraiseql.resilience.require:
        that: checked.verdict == 'passed' or (checked.verdict == 'unknown' and not resilience_continuity_strict | default(false) | bool)
        message: "{{ checked.file }} has {{ 'contradictions' if checked.verdict == 'failed' else 'promises without proof' }}"
        kind: input
        next_step: correct the lines above or create their proof, then run this command again
        changed: "{{ not ansible_check_mode }}"

    - name: Show the verdict on the plan
      ansible.builtin.debug:
        msg: ["Verdict: {{ checked.verdict }}", "Page: {{ checked.html }}"]
      register: result_lines
