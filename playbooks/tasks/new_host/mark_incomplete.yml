---
# Included on a new host before its first role. Marks the host as incomplete until complete_host.yml.
- name: new_host | mark_incomplete | Mark the host's setup as incomplete
  fraiseql.resilience.owned_files:
    files:
      - {dest: /var/lib/fraiseql-resilience, state: directory, mode: "0755"}
      - {dest: /var/lib/fraiseql-resilience/incomplete}
