---
# Purpose, examples and inputs: keys.meta.yml
- name: Check the cluster's name and group its hosts
  ansible.builtin.import_playbook: plays/known_cluster.yml

- name: Check whether key escrow has the repositories' encryption keys
  hosts: "resilience_backups_{{ resilience_cluster | default('') }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  vars:
    stanza: "{{ resilience_layout.stanza }}"
    catalogue_path: "/var/lib/fraiseql-resilience/backups/{{ stanza }}/catalogue.jsonl"
  tasks:
    - name: Read which encryption keys the repository host has
      ansible.builtin.slurp:
        path: /etc/fraiseql-resilience/repository.json
      register: descriptor

    - name: List the backups in the repositories
      fraiseql.resilience.pgbackrest_info:
        stanza: "{{ stanza }}"
        unreadable: report
      register: held

    - name: Read which encryption key each backup needs
      fraiseql.resilience.shell_info:
        cmd: test ! -e {{ catalogue_path | quote }} || runuser --user=postgres -- timeout 60 cat {{ catalogue_path | quote }}
      register: catalogue

    # The keys that hosts use now must be in escrow too, even if no backup in a catalogue uses them yet.
    - name: Compare the encryption keys of the backups with key escrow
      fraiseql.resilience.key_escrow_info:
        state: checked
        catalogue: "{{ catalogue.stdout }}"
        present: "{{ held.backups | map(attribute='label') }}"
        backups: "{{ in_use | from_yaml }}"
      register: escrow
      vars:
        in_use: >-
          {% set found = [] %}
          {% for one in (descriptor.content | b64decode | from_json).generations | default([]) %}
          {% set _ = found.append({'label': 'generation %d' | format(one.generation), 'key_id': one.key_id}) %}
          {% endfor %}
          {{ found | to_json }}

    - name: Show the state of each key
      ansible.builtin.debug:
        msg: "{{ escrow.checks | map(attribute='reason') + ['Verdict: ' ~ escrow.verdict] }}"
      register: result_lines

    - name: Check that key escrow has every encryption key
      fraiseql.resilience.require:
        that: escrow.verdict == 'passed'
        message: >-
          The encryption keys in escrow did not pass the check (verdict {{ escrow.verdict }}): {{ escrow.checks | rejectattr('verdict',
          '==', 'passed') | map(attribute='reason') | join('; ') or 'no key is in use' }}
        next_step: >-
          {{ 'set resilience_key_escrow to the place of the keys, or correct these errors there. Then run this command again'
             if escrow.checks else omit }}
