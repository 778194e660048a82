---
# Included on the observer before a switchover. Sets: gateways_holding, those that can hold their clients; gateways_lost, the others.
- name: switchover | find_gateways | Wait until no earlier switchover pauses clients
  ansible.builtin.include_tasks: await_resume.yml

- name: switchover | find_gateways | Store in a variable which gateways Ansible reaches
  ansible.builtin.set_fact:
    gateways_lost: "{{ silent }}"
    # If no gateway answers, the hold reports that.
    gateways_holding: "{{ resilience_layout.gateways | reject('in', silent) | default(resilience_layout.gateways, true) }}"
  vars:
    silent: "{{ holds_seen.results | selectattr('unreachable', 'defined') | map(attribute='item') }}"

- name: switchover | find_gateways | Ask the other gateways whether they serve clients
  fraiseql.resilience.shell_info:
    argv: [pg_isready, --timeout=3, "--host={{ its.address }}", "--port={{ its.settings.gateway_port }}"]
  vars:
    its: "{{ resilience_layout.hosts[item] }}"
  loop: "{{ gateways_lost }}"
  register: gateways_asked
  failed_when: false

- name: switchover | find_gateways | Check that each gateway with clients can hold them
  fraiseql.resilience.require:
    that: unheld | length == 0
    message: "Transactions of the clients of {{ unheld | join(' and ') }} would fail, because Ansible cannot reach that gateway to hold them"
    next_step: repair the connection to {{ unheld | join(' and ') }}, or stop PgBouncer there. Then run this command again
    next_variables: {}
  vars:
    # Exit code 2 means that nothing answers.
    unheld: "{{ gateways_asked.results | rejectattr('rc', '==', 2) | map(attribute='item') }}"
