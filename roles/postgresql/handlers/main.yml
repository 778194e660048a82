---
- name: Reload PostgreSQL
  fraiseql.resilience.units:
    names: ["{{ __postgresql_unit }}"]
    state: reloaded
  when: __postgresql_has_data | bool
