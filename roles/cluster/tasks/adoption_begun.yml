---
# Runs after the survey. From here on, the playbook site continues the adoption, also without resilience_adopt.
- name: adoption_begun | Save a copy of the host's original files and settings
  fraiseql.resilience.adoption:
    state: begun
    cluster: "{{ resilience_cluster }}"
    member: "{{ __resilience_adoptee if inventory_hostname in __resilience_adoption.members else omit }}"
    places: "{{ __resilience_found.host.places }}"
    members: "{{ __resilience_adoption.members }}"
    slots: "{{ __resilience_adoption.slots }}"
  when: __resilience_adoption.adopts and inventory_hostname in __resilience_adoptees and __resilience_found.host.standing != 'ours'

# The members may all be lost when a new one needs this.
- name: adoption_begun | Save the operator's settings and rules for new members
  fraiseql.resilience.files:
    files:
      - {dest: /etc/fraiseql-resilience, directory: true, mode: "0755"}
      - {dest: /etc/fraiseql-resilience/inheritance.json, content: "{{ __resilience_adoption.inheritance | to_nice_json }}\n", mode: "0600"}
  no_log: "{{ resilience_secure_logging | bool }}"
  when: __resilience_adoption.inheritance | length > 0 and inventory_hostname in __resilience_keepers
