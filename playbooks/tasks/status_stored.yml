---
# Imported on each repository host by status and fleet_status. Registers: status_stored.
- name: status_stored | Read the recovery window of the repositories or report the error
  vars:
    resilience_objectives_default: {rto_seconds: 3600, rpo_seconds: 300}
  block:
    - name: status_stored | Read the recovery window, and forecast how long a restore takes
      fraiseql.resilience.status_info:
        function: repository
        cluster: "{{ resilience_cluster }}"
        evidence: "{{ hostvars.localhost.resilience_evidence_directory | default(resilience_evidence_directory) | default(omit) }}"
        copies: "{{ resilience_evidence_copies_directory | default(omit) }}"
        stanza: "{{ resilience_stanza | default(omit) }}"
        objectives: "{{ resilience_objectives | default(resilience_objectives_default) }}"
      register: status_stored
  rescue:
    - name: status_stored | Report why the repositories cannot be read
      ansible.builtin.debug:
        msg: "{{ status_stored.msg }}"
