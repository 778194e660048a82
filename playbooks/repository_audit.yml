---
# Purpose, examples and inputs: repository_audit.meta.yml
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: plays/known_cluster.yml
  vars:
    needed_functions: [repositories]

- name: Read the recovery window of the repositories
  hosts: "resilience_repositories_{{ resilience_cluster | default('') }}"
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - name: Read the recovery window of the repositories or report the error
      block:
        - name: Read the recovery window of the repositories
          fraiseql.resilience.recovery_window_info:
            stanza: "{{ resilience_layout.stanza }}"
          register: window
      rescue:
        - name: Report why the repositories cannot be read
          ansible.builtin.debug:
            var: window.msg

- name: Audit the bucket of repository 2
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    repository: "{{ resilience_layout.repository_host }}"
  tasks:
    - name: Audit the bucket of repository 2
      ansible.builtin.include_tasks: tasks/repository_audit/audit_bucket.yml
      vars:
        audit_window: "{{ hostvars[repository].window | default({}) }}"

    - name: Show the results of the bucket's audit
      ansible.builtin.debug:
        var: audit.checks

    - name: Show the verdict of the audit
      ansible.builtin.debug:
        msg: "Verdict: {{ audit.verdict }}, from {{ audit.checks | length }} checks of the bucket"
      register: result_lines

    - name: Check that the bucket of repository 2 passed the audit
      fraiseql.resilience.require:
        that: audit.verdict == 'passed'
        message: >-
          The bucket of repository 2 did not pass the audit (verdict {{ audit.verdict }}). {% for one in audit.checks if one.verdict !=
          'passed' %}{{ one.name }} is {{ one.verdict }}: {{ one.reason }}. {% endfor %}
        next_step: read docs/second-region.md, which explains each check
