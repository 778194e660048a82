---
# Included on the observer after the evidence was opened, and before any host changes. All tasks run on the control node.
- name: configure | record_inventory | Read the Git commit of the inventory
  ansible.builtin.set_fact:
    inventory_origin: >-
      {{ lookup('fraiseql.resilience.inventory_origin', hostvars.localhost.resilience_evidence_directory | default('evidence'),
                resilience_approval_directory | default('approvals')) }}

# People read the plan before they commit, so check mode refuses nothing.
- name: configure | record_inventory | Check that all changes of the inventory are committed
  fraiseql.resilience.require:
    that: problems | length == 0
    message: "resilience_configure_require_commit is true, but {{ problems | join('; ') }}"
    next_step: commit or remove the changes, then run this command again
    next_variables: {}
  vars:
    problems: "{{ inventory_origin.sources | map(attribute='problem') | select | unique }}"
  when: resilience_configure_require_commit | default(false) | bool and not ansible_check_mode

- name: configure | record_inventory | Add the Git commit of the inventory to the evidence
  fraiseql.resilience.evidence:
    state: added
    name: inventory_origin.json
    content: "{{ inventory_origin }}"
