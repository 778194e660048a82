---
# Imported on one host after evidence is sealed. The first host that answers gets the copy: a repository host, or else an observer.
# May have: copies_operations, whose earlier evidence later tasks need; copies_state=read, to only read it, from all these hosts;
# copies_since, the day from which all of it is needed.
- name: common | copy_evidence | Exchange sealed evidence with the hosts that keep copies
  fraiseql.resilience.evidence_copies:
    state: "{{ copies_state | default('added') }}"
    cluster: "{{ resilience_cluster }}"
    operations: "{{ copies_operations | default([]) }}"
    since: "{{ copies_since | default(omit) }}"
    evidence: "{{ resilience_evidence_directory | default('evidence') }}"
    directory: "{{ hostvars[copies_host].resilience_evidence_copies_directory | default(omit) }}"
    timeout: "{{ hostvars[copies_host].resilience_evidence_copies_timeout | default(omit) }}"
  delegate_to: "{{ copies_host }}"
  # Hosts of a lost region come last, so that the copy does not wait for them.
  loop: "{{ (copies_hosts | rejectattr('region', 'in', copies_lost) + copies_hosts) | map(attribute='name') | unique }}"
  vars:
    # Not every playbook has described the cluster.
    copies_layout: "{{ lookup('fraiseql.resilience.layout') }}"
    copies_hosts: >-
      {%- set layout = copies_layout -%}
      {{ layout | fraiseql.resilience.of_hosts(layout.repository_hosts + layout.observers, name='name', region='region') }}
    copies_lost: "{{ [resilience_lost_region | string] if resilience_lost_region is defined else [] }}"
  loop_control:
    loop_var: copies_host
  register: evidence_copies
