---
# Included on the observer. Checks whether the object store answers the primary. Needs: cluster. Sets: store, with host, port, answers and
# said.
- name: asked | Check that the cluster has an object store
  fraiseql.resilience.require:
    that: endpoint | length > 0
    message: >-
      {{ resilience_cluster }} has no repository in an object store (pgbackrest_repositories), so this runbook does not apply
    next_step: run the runbook repository_lost if the repository host does not answer, else the runbook archiving_fails
  vars: &store
    endpoint: "{{ (resilience_layout.repositories | last).endpoint | default('') }}"
    endpoint_port: "{{ (resilience_layout.repositories | last).port }}"

- name: asked | Test whether the object store answers the primary
  vars: *store
  block:
    - name: asked | Connect from the primary to the object store
      ansible.builtin.wait_for:
        host: "{{ endpoint }}"
        port: "{{ endpoint_port | int }}"
        connect_timeout: 2
        timeout: 2
      delegate_to: "{{ cluster.primary }}"
      register: store_asked
      check_mode: false
  rescue:
    - name: asked | Show why the object store does not answer
      ansible.builtin.debug:
        msg: "{{ store_asked.msg }}"

- name: asked | Store in a variable whether the object store answers
  ansible.builtin.set_fact:
    store:
      host: "{{ endpoint }}"
      port: "{{ endpoint_port | int }}"
      answers: "{{ store_asked is not failed }}"
      said: "{{ store_asked.msg | default('', true) }}"
  vars: *store
