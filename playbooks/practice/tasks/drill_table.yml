---
# Included on the observer. Runs one SQL statement as the probe's user, through the gateway. Needs: statement. Registers: drill_table.
- name: drill_table | Read the observer's settings
  ansible.builtin.slurp:
    src: /etc/fraiseql-resilience/observer.json
  register: described

- name: drill_table | Run an SQL statement through the gateway
  ansible.builtin.command:
    argv:
      - psql
      - -XAtq
      - --set=ON_ERROR_STOP=1
      - >-
        --dbname=host={{ known.gateway.host }} port={{ known.gateway.port }} dbname={{ known.gateway.database }}
        user={{ known.probe_user }} passfile={{ known.pgpass }} sslmode={{ known.gateway.sslmode }} sslrootcert={{ known.ca }}
        target_session_attrs={{ known.gateway.sessions | default('any') }}
      - "--command={{ statement }}"
  register: drill_table
  changed_when: true
  vars:
    known: "{{ described.content | b64decode | from_json }}"
