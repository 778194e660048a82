---
# Purpose, examples and inputs: retire_repository_key.meta.yml
- name: Check that retiring the encryption key is confirmed and approved
  ansible.builtin.import_playbook: plays/begin.yml
  vars:
    operation: retire_repository_key

- name: Find the host that writes backups
  ansible.builtin.import_playbook: plays/backup_host.yml

- name: Delete the repositories that use an earlier encryption key
  hosts: "{{ hostvars.localhost.backing_up | default([]) }}"
  gather_facts: true
  gather_subset: ["!all", "!min", distribution]
  any_errors_fatal: true
  max_fail_percentage: 0
  vars:
    wanted: "{{ resilience_retire_generation | default(0) | int }}"
    earlier: "{{ __pgbackrest_generations | rejectattr('written') | selectattr('generation', '==', wanted | int) }}"
    repos: "{{ earlier | map(attribute='repos') | flatten }}"
  tasks:
    - name: Read which encryption key the repositories use
      ansible.builtin.include_role:
        name: fraiseql.resilience.pgbackrest
        tasks_from: generation.yml
        public: true

    - name: Check that the last key rotation has ended
      fraiseql.resilience.require:
        that: __pgbackrest_served | int == resilience_cipher_generation | int
        message: >-
          No encryption key can be retired yet, because the rotation to key {{ resilience_cipher_generation }} has not ended: the
          repositories still use key {{ __pgbackrest_served }}
        next_playbook: rotate_repository_key

    - name: Check that the encryption key is an earlier one
      fraiseql.resilience.require:
        that: repos | length > 0
        message: >-
          resilience_retire_generation is not the number of an earlier encryption key. Given:
          {{ resilience_retire_generation | default('nothing') }}. In use: {{ __pgbackrest_served }}. Possible:
          {{ __pgbackrest_generations | rejectattr('written') | map(attribute='generation') | join(', ') or 'none' }}

    - name: Read the recovery window of the repositories
      fraiseql.resilience.recovery_window_info:
        stanza: "{{ resilience_stanza }}"
      register: window

    - name: Check whether the retained backups need the encryption key
      fraiseql.resilience.key_rotation_info:
        state: retirable
        window: "{{ window }}"
        earlier: "{{ repos }}"
        repos: "{{ resilience_layout.repos }}"
        retention_days: "{{ resilience_layout.objectives.retention_days }}"
      register: judged

    - name: Check that no retained backup needs the encryption key
      fraiseql.resilience.require:
        that: judged.verdict == 'passed'
        message: >-
          Encryption key {{ wanted }} of the repositories is still needed: {{ judged.checks | rejectattr('verdict', '==', 'passed') |
          map(attribute='reason') | join('; ') }}
        next_step: >-
          keep key {{ wanted }} in resilience_cipher_passphrases_old, and run this command again when these reasons no longer apply

    - name: Show the plan to retire the encryption key
      ansible.builtin.debug:
        msg: >-
          repositories {{ repos | join(' and ') }} (key {{ (earlier | first).passphrase | fraiseql.resilience.key_id }}) would be deleted;
          {{ judged.checks | map(attribute='reason') | join('; ') }}
      register: result_lines
      when: ansible_check_mode

    # pgBackRest deletes a stanza only after pgbackrest stop. With its own lock directory, this stop does not affect other pgBackRest
    # processes.
    - name: Delete the repositories of the earlier encryption key
      ansible.builtin.shell:
        cmd: |
          set -euo pipefail
          cd /
          as=(runuser --user={{ pgbackrest_user | quote }} --)
          lock=$("${as[@]}" mktemp --directory)
          trap '"${as[@]}" rm -rf "$lock"' EXIT
          pgbackrest=("${as[@]}" pgbackrest --stanza={{ resilience_stanza | quote }} "--lock-path=$lock")
          "${pgbackrest[@]}" stop
          {% for repo in repos %}
          "${pgbackrest[@]}" --repo={{ repo }} stanza-delete --force
          {% endfor %}
        executable: /bin/bash
      changed_when: true
      when: not ansible_check_mode

    - name: Record when the repositories of the earlier key were deleted
      fraiseql.resilience.rto_timer:
        mark: key_retired
        detail: "key {{ (earlier | first).passphrase | fraiseql.resilience.key_id }} (generation {{ wanted }})"
      when: not ansible_check_mode

    - name: Sign the evidence of the retired encryption key
      fraiseql.resilience.evidence:
        state: sealed
        report:
          checks: "{{ judged.checks }}"
          details:
            key_retired:
              generation: "{{ wanted | int }}"
              key_id: "{{ (earlier | first).passphrase | fraiseql.resilience.key_id }}"
              repositories: "{{ repos }}"
          not_tested:
            - Whether the object store keeps older versions of the deleted objects
      when: not ansible_check_mode
      # The observer records which approvals are spent.
      delegate_to: "{{ resilience_layout.observer }}"

    - name: Copy the evidence to the repository host
      ansible.builtin.import_tasks: tasks/common/copy_evidence.yml
