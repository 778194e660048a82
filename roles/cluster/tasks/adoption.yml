---
# Runs before the survey, if the cluster is to be adopted or was adopted. Changes nothing. Sets: __resilience_adoption, the plan.
- name: adoption | Check that resilience_adopt names a cluster of this run
  fraiseql.resilience.require:
    that: not resilience_adopt or resilience_adopt | string in __resilience_clusters
    message: "resilience_adopt is {{ resilience_adopt }}, but this run has no such cluster. Possible: {{ __resilience_clusters | join(', ') }}"
    kind: input
    next_step: set resilience_adopt to the name of the cluster
  vars:
    __resilience_clusters: "{{ ansible_play_hosts | map('extract', hostvars, 'resilience_cluster') | map('string') | unique }}"

- name: adoption | Plan the adoption of the cluster
  when: __resilience_adopt_asked or 'adopted' in __resilience_told
  vars:
    __resilience_home: "{{ resilience_layout.patroni_region }}"
    __resilience_at_home: "{{ resilience_layout.members | map('extract', resilience_layout.hosts)
      | selectattr('region', '==', __resilience_home) | map(attribute='name') }}"
  block:
    - name: adoption | Read the host's PostgreSQL and pgBackRest
      fraiseql.resilience.adoption_info:
        member: "{{ __resilience_adoptee if inventory_hostname in resilience_layout.members else omit }}"
        repository: "{{ omit if inventory_hostname in resilience_layout.members else __resilience_adopted_repository }}"
        authority: "{{ __resilience_authority }}"
        certificate: "{{ lookup('ansible.builtin.file', resilience_tls_cert | default('', true), errors='ignore') | default('', true) }}"
      register: __resilience_found
      no_log: "{{ resilience_secure_logging | bool }}"
      when: inventory_hostname in __resilience_adoptees

    - name: adoption | Store the plan of the adoption in a variable
      ansible.builtin.set_fact:
        __resilience_adoption: >-
          {{ dict(__resilience_read | zip(__resilience_read | map('extract', hostvars, ['__resilience_found', 'host'])))
             | fraiseql.resilience.adoption_plan(confirmations=dict(__resilience_read
               | zip(__resilience_read | map('extract', resilience_layout.hosts, ['quorum', 'needed'])))) }}
      vars:
        __resilience_read: "{{ __resilience_adoptees | select('in', ansible_play_hosts) }}"
      no_log: "{{ resilience_secure_logging | bool }}"

    - name: adoption | Check that the cluster can be adopted
      fraiseql.resilience.require:
        that: __resilience_obstacles | length == 0
        message: "{{ resilience_cluster }} cannot be adopted: {{ __resilience_obstacles | join('. ') }}"
        next_step: correct this, and run the same command again. docs/how-to/adoption.md explains each reason
      vars:
        __resilience_left_out: "{{ groups[resilience_cluster] | difference(ansible_play_hosts) }}"
        __resilience_obstacles: >-
          {{ (['this run lacks %s. An adoption needs all hosts of the cluster' | format(__resilience_left_out | sort | join(', '))]
              if __resilience_left_out and (__resilience_adoption.adopts or __resilience_adoption.obstacles) else __resilience_adoption.obstacles)
             + (__resilience_of_engine | select if __resilience_adoption.adopts or 'adopted' in __resilience_told else []) }}
        __resilience_of_engine:
          - >-
            {{ 'resilience_ha_engine is patroni, but resilience_patroni_config is empty. Name the file of your Patroni, or use the engine manual'
               if resilience_ha_engine == 'patroni' and not resilience_patroni_config else '' }}
          - >-
            {{ 'the cluster keeps its own etcd. Remove its hosts from the group ' ~ resilience_etcd_group
               if resilience_patroni_config and resilience_layout.etcd else '' }}
          - >-
            {{ 'Patroni would promote only members in the region %s. Set patroni_region to a region with the primary and a standby'
               | format(__resilience_home) if resilience_patroni_config and __resilience_adoption.adopts and (__resilience_at_home | length < 2
               or __resilience_adoption.primary not in __resilience_at_home) else '' }}
      when: inventory_hostname == __resilience_speaker

    # After the undo of an adoption, gateways and observers still know this cluster's members.
    - name: adoption | Check that the host serves no other cluster with the same name
      fraiseql.resilience.require:
        that: __resilience_served | length == 0 or __resilience_served | intersect(__resilience_addresses) | length > 0
        message: >-
          {{ resilience_cluster }} cannot be adopted: {{ inventory_hostname }} already serves another cluster with the same name. That
          cluster has the addresses {{ __resilience_served | join(', ') }}
        kind: input
        next_step: give each cluster its own name, and its own gateways and observers
      vars:
        __resilience_served: "{{ __resilience_known.stdout_lines | select('match', '\"address\": ') | map('split', '\"') | map(attribute=3) | unique }}"
        __resilience_addresses: "{{ resilience_layout.members + resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.members, '{address}') }}"
      when: __resilience_adoption.adopts

    - name: adoption | Show what the adoption keeps and changes
      ansible.builtin.debug:
        msg: >-
          {{ __resilience_adoption.notes
             + (['Patroni will never promote members outside patroni_region: ' ~ __resilience_remote | join(', ')] if __resilience_remote else []) }}
      vars:
        __resilience_remote: >-
          {{ resilience_layout.members | difference(__resilience_at_home) | sort if resilience_patroni_config else [] }}
      register: __resilience_adoption_shown
      when: __resilience_adoption.adopts and inventory_hostname == __resilience_speaker
