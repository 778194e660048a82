---
# Included on the observer after a rejoin. Needs: returning, history, histories, repaired, only_received. Sets on localhost:
# set_aside_checks, for the evidence of this run.
- name: rows_counted | Judge the rows that were set aside
  ansible.builtin.set_fact:
    set_aside: >-
      {{ dict(returning | zip(returning | map('extract', hostvars) | map(attribute='back', default={})))
         | fraiseql.resilience.rows_set_aside(receiver, [history] + histories.results, resilience_accept_loss | default('', true)) }}
  vars:
    receiver:
      host: "{{ groups['resilience_repositories_' ~ resilience_cluster] | default(['']) | first }}"
      kept: "{{ repaired.kept | default(none) }}"
      rows: "{{ only_received.rows | default({}) }}"

- name: rows_counted | Show how many rows were set aside, and where
  ansible.builtin.debug:
    msg: "{{ set_aside.reason }}"

# A drill knows from its ledger which rows were acknowledged.
- name: rows_counted | Store the verdict about these rows for the evidence
  ansible.builtin.set_fact:
    set_aside_checks: "{{ [set_aside] if resilience_scenario is not defined else [] }}"
  delegate_to: localhost
  delegate_facts: true
