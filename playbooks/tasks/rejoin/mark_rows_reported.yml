---
# Runs once the evidence is sealed. Until then, the next rejoin would judge the same rows.
- name: rejoin | mark_rows_reported | Record that the rows which were set aside have a verdict
  fraiseql.resilience.owned_files:
    files: ["{{ item.file }}"]
  delegate_to: "{{ item.host }}"
  loop: "{{ hostvars.localhost.set_aside.reported | default([]) }}"
