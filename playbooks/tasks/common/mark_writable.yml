---
# Included on the observer. Records when the new primary accepted writes (T6), by its own clock. The difference to the control node's
# clock is measured. Needs: member, monotonic_ns, detail.
- name: common | mark_writable | Compare the new primary's clock with the control node's
  fraiseql.resilience.rto_timer:
    sync_with: "{{ member }}"
  delegate_to: "{{ member }}"

- name: common | mark_writable | Record when the new primary accepted writes
  fraiseql.resilience.rto_timer:
    mark: writable
    detail: "{{ detail }}"
    at:
      clock: "{{ member }}"
      monotonic_ns: "{{ monotonic_ns }}"
      # The new primary is checked ten times a second, and each check takes 0.1 s to start.
      error_ns: 250000000
