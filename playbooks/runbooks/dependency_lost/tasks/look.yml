---
# Included on the observer. Asks the health agent on each host of the application, until the external services answer there and the
# application is ready. Needs: within, in seconds. Sets: dependency_checks.
- name: look | Set the deadline for the external services
  ansible.builtin.set_fact:
    dependencies_awaited: "{{ now().timestamp() + within | int }}"

- name: look | Wait until the external services answer each host of the application
  ansible.builtin.uri:
    url: "{{ resilience_layout.hosts[item].agent }}/healthz"
    # -1 means no answer. The next task reports it.
    status_code: [-1, 200, 503]
    timeout: 5
    use_proxy: false
  loop: "{{ resilience_layout.applications }}"
  register: agents
  # Waiting does not help if the agent is lost, or has no such check.
  until: >-
    agents.json.components.application_dependencies is not defined or now().timestamp() >= dependencies_awaited | float
    or agents.json.components.application_dependencies.own == 'pass' and agents.json.components.application_readiness.own in ['pass', 'warn']
  retries: "{{ within | int + 1 }}"
  delay: 2
  check_mode: false

- name: look | Store in a variable what each host of the application reports
  ansible.builtin.set_fact:
    dependency_checks: >-
      {%- set found = [] -%}
      {%- for agent, name in agents.results | product(['application_dependencies', 'application_readiness']) -%}
      {%- set told = agent.json.components[name]
            | default({'own': 'unknown', 'reason': agent.msg if agent.status == -1 else 'the health agent has no such check'}) -%}
      {%- set _ = found.append({
            'name': name ~ '_on_' ~ agent.item, 'reason': name ~ ' on ' ~ agent.item ~ ': ' ~ told.reason,
            'verdict': {'pass': 'passed', 'warn': 'passed', 'fail': 'failed'}.get(told.own, 'unknown')}) -%}
      {%- endfor -%}
      {{ found }}
