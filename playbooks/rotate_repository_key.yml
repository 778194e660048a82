---
# Purpose, examples and inputs: rotate_repository_key.meta.yml
- name: Check that the key rotation is confirmed and approved
  ansible.builtin.import_playbook: plays/begin.yml
  vars:
    operation: rotate_repository_key

- name: Find the host that writes backups
  ansible.builtin.import_playbook: plays/backup_host.yml

- name: Check the keys and repositories before the key rotation
  hosts: "{{ hostvars.localhost.backing_up | default([]) }}"
  gather_facts: true
  gather_subset: ["!all", "!min", distribution]
  any_errors_fatal: true
  max_fail_percentage: 0
  vars:
    observer: "{{ resilience_layout.observer }}"
  tasks:
    - name: Read which encryption key the repositories use
      ansible.builtin.include_role:
        name: fraiseql.resilience.pgbackrest
        tasks_from: generation.yml
        public: true

    - name: Check that pgBackRest is set up on the host that writes backups
      fraiseql.resilience.require:
        that: __pgbackrest_served | int > 0
        message: "{{ inventory_hostname }} has no /etc/pgbackrest.conf, so the encryption key that the repositories use is unknown"
        next_playbook: site

    - name: Check that the inventory has the current encryption key
      fraiseql.resilience.require:
        that: >-
          __pgbackrest_served | int == resilience_cipher_generation | int
          or __pgbackrest_served | string in resilience_cipher_passphrases_old | map('string')
        message: >-
          The inventory lacks the passphrase of the encryption key that the repositories use (generation {{ __pgbackrest_served }}).
          Given: resilience_cipher_generation={{ resilience_cipher_generation }}, generations in resilience_cipher_passphrases_old: {{
          resilience_cipher_passphrases_old | map('string') | join(', ') or 'none' }}
        kind: input
        next_step: >-
          add this passphrase to resilience_cipher_passphrases_old as generation {{ __pgbackrest_served }}. resilience_cipher_passphrase and
          resilience_cipher_generation must belong to the new key, to which this playbook changes the repositories

    - name: Plan the rotation of the repositories' encryption key
      ansible.builtin.set_fact:
        rotation: >-
          {{ {'from': before, 'to': after, 'begun': __pgbackrest_served | int == after.generation,
              'earlier': before.numbers, 'new': after.numbers, 'kept': __pgbackrest_generations[1].repos} }}
      vars:
        # The new repositories have these numbers while both keys are in use, and other numbers afterwards.
        both: >-
          {{ resilience_cipher_passphrase | fraiseql.resilience.key_generations(generation=resilience_cipher_generation,
             old=resilience_cipher_passphrases_old, serving=resilience_cipher_passphrases_old | map('int') | max,
             places=resilience_layout.repos) }}
        before:
          generation: "{{ both[0].generation }}"
          key_id: "{{ both[0].passphrase | fraiseql.resilience.key_id }}"
          numbers: "{{ both[0].repos }}"
        after:
          generation: "{{ both[1].generation }}"
          key_id: "{{ both[1].passphrase | fraiseql.resilience.key_id }}"
          numbers: "{{ both[1].repos }}"
      when: resilience_cipher_passphrases_old | length > 0

    - name: Check that the inventory has a new encryption key
      fraiseql.resilience.require:
        that: rotation is defined
        message: >-
          The inventory has only the encryption key in use (generation {{ resilience_cipher_generation }}), and no new key
        kind: input
        next_step: >-
          move the present resilience_cipher_passphrase to resilience_cipher_passphrases_old as generation {{ resilience_cipher_generation }}.
          Then set resilience_cipher_passphrase to a new passphrase, and resilience_cipher_generation to {{ next_generation }}
      vars:
        next_generation: "{{ resilience_cipher_generation | int + 1 }}"

    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
      delegate_to: "{{ observer }}"
      register: cluster

    - name: Check that every member answers and one is the primary
      fraiseql.resilience.require:
        that:
          - cluster.primary is not none
          - cluster.members | rejectattr('standing', 'in', ['primary', 'standby']) | length == 0
        message: >-
          A key rotation needs a primary, and an answer from every member. Missing: {{ cluster.members | rejectattr('standing', 'in',
          ['primary', 'standby']) | map(attribute='name') | join(', ') or 'a primary' }}. A member that keeps the old configuration would
          archive WAL to the wrong repositories after a promotion
        # Members can rejoin only a cluster that has a primary.
        next_playbook: >-
          {{ 'rejoin' if cluster.primary else cluster.hazards | map(attribute='playbook') | first | default('detect') }}

    # If only the hosts know a key, it is lost with them.
    - name: Compare the current and the new encryption key with key escrow
      fraiseql.resilience.key_escrow_info:
        state: checked
        backups:
          - {label: "generation {{ rotation.from.generation }}", key_id: "{{ rotation.from.key_id }}"}
          - {label: "generation {{ rotation.to.generation }}", key_id: "{{ rotation.to.key_id }}"}
      register: escrow

    - name: Check that key escrow has the current and the new encryption key
      fraiseql.resilience.require:
        that: escrow.verdict == 'passed'
        message: >-
          The current or the new encryption key did not pass the check of key escrow: {{ escrow.checks | rejectattr('verdict', '==',
          'passed') | map(attribute='reason') | join('; ') }}
        kind: input
        next_step: >-
          store both passphrases in escrow under their key ids {{ rotation.from.key_id }} and {{ rotation.to.key_id }}, set
          resilience_key_escrow to the file or the command that returns them, and run this command again

    - name: Read the recovery window of the repositories
      fraiseql.resilience.recovery_window_info:
        stanza: "{{ resilience_stanza }}"
      register: window

    # If the cluster was restored to a time before a repository's only backup, this repository has no backup of the current history.
    - name: Check whether each repository can restore the current timeline
      fraiseql.resilience.key_rotation_info:
        window: "{{ window }}"
        earlier: []
        repos: "{{ rotation.earlier }}"
      register: serving

    - name: Check that each repository can restore the current timeline
      fraiseql.resilience.require:
        that: rotation.begun or serving.verdict == 'passed'
        message: >-
          A later restore to a time before this key rotation might fail, because these checks did not pass: {{ serving.checks |
          rejectattr('verdict', '==', 'passed') | map(attribute='name') | join('; ') }}
        next_step: take a full backup with the command below, then run this playbook again
        next_playbook: backup
        next_variables: {resilience_backup_type: full, resilience_backup_repo: "{{ serving.without_backup | first | default(1) }}"}

    - name: Read the free disk space of repository 1
      ansible.builtin.command:
        argv: [df, --output=avail, --block-size=1, "{{ resilience_layout.repositories[0].path }}"]
      register: room
      when: resilience_layout.repositories[0].type in ['host', 'posix']
      changed_when: false
      check_mode: false

    - name: Read the size of the existing backups
      fraiseql.resilience.pgbackrest_info:
        stanza: "{{ resilience_stanza }}"
        unreadable: report
      register: held

    - name: Check that the disk has space for another full backup
      fraiseql.resilience.require:
        that: rotation.begun or taken or room.stdout_lines | last | int > 1.5 * full | int
        message: >-
          {{ (room.stdout_lines | last | int / 1048576) | int }} MB are free on {{ inventory_hostname }}, and a full backup takes
          {{ (full | int / 1048576) | int }} MB, plus WAL
        next_step: >-
          free disk space on {{ inventory_hostname }}, then run this command again
        next_variables: {}
      when: room is not skipped
      vars:
        full: "{{ held.backups | selectattr('repo', '==', 1) | selectattr('type', '==', 'full') | map(attribute='repository_size') | max }}"
        # An earlier run may have started the full backup of the new repository. Then a part of the space is already used.
        new: "{{ rotation.new | first }}"
        taken: >-
          {{ held.backups | selectattr('repo', '==', new | int) | selectattr('type', '==', 'full') | length > 0
             or (held.backup_running and held.repositories | selectattr('repo', '==', new | int) | length > 0) }}

    - name: Show the plan of the key rotation
      ansible.builtin.debug:
        msg: >-
          {{ 'Generation ' ~ rotation.to.generation ~ ' is in use already; members that do not use it yet would be configured'
             if rotation.begun else
             'Key ' ~ rotation.from.key_id ~ ' (generation ' ~ rotation.from.generation ~ ') would be followed by key '
             ~ rotation.to.key_id ~ ' (generation ' ~ rotation.to.generation ~ '): ' ~ rotation.new | length
             ~ ' more repositories, each with a full backup of ' ~ (held.backups | map(attribute='size') | max / 1048576) | int
             ~ ' MB; what the earlier key encrypted stays restorable as repositories '
             ~ __pgbackrest_expiring | join(', ') }}
      register: result_lines
      when: ansible_check_mode

    - name: Record when the key rotation was decided
      fraiseql.resilience.rto_timer:
        mark: key_rotation_decided
        detail: >-
          from key {{ rotation.from.key_id }} (generation {{ rotation.from.generation }})
          to key {{ rotation.to.key_id }} (generation {{ rotation.to.generation }})
      when: not ansible_check_mode

    - name: Group the members for the key rotation
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: >-
          {{ ['resilience_key_members'] + ([] if rotation.begun else ['resilience_key_members_both']) }}
      loop: "{{ cluster.members | map(attribute='name') }}"
      changed_when: false
      when: not ansible_check_mode

    - name: Group the host that writes backups for the key rotation
      ansible.builtin.add_host:
        name: "{{ inventory_hostname }}"
        groups: "{{ ['resilience_key_repositories'] + ([] if rotation.begun else ['resilience_key_repositories_both']) }}"
      changed_when: false
      when: not ansible_check_mode

- name: Undo interrupted configuration changes before a key rotation
  hosts: "{{ ['resilience_key_repositories', 'resilience_key_members'] | select('in', groups) | join(':') | default('!all', true) }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tasks:
    # Without this, the host would put the earlier file back at the deadline of that change.
    - name: Undo an interrupted configuration change
      fraiseql.resilience.configuration:
        state: returned

# pg_receivewal restarts with the inventory's password, whose own rotation may be still to come.
- name: Create the login roles that the repository host will use
  hosts: "{{ groups.resilience_key_members | default([]) | first | default('!all') }}"
  gather_facts: true
  gather_subset: ["!all", "!min", distribution]
  vars:
    observer: "{{ groups.resilience_key_repositories | first }}"
  tasks:
    - name: Create the login roles that the repository host will use
      ansible.builtin.include_tasks: tasks/common/create_logins.yml
      when: resilience_layout.repository_host | length > 0

- name: Create repositories for the new encryption key
  hosts: "{{ ['resilience_key_repositories_both'] | select('in', groups) | join(':') | default('!all', true) }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tasks:
    - name: Configure both encryption keys on the host that writes backups
      ansible.builtin.include_role:
        name: fraiseql.resilience.pgbackrest
        public: true
      vars:
        pgbackrest_serving_generation: "{{ rotation.from.generation }}"

    - name: Create the stanza in the repositories of the new key
      fraiseql.resilience.pgbackrest_stanza:
        stanza: "{{ resilience_stanza }}"
        repos: "{{ rotation.earlier + rotation.new }}"
        check: false

- name: Archive WAL to the repositories of both encryption keys
  hosts: "{{ ['resilience_key_members_both'] | select('in', groups) | join(':') | default('!all', true) }}"
  gather_facts: true
  gather_subset: ["!all", "!min", distribution]
  any_errors_fatal: true
  max_fail_percentage: 0
  tasks:
    - name: Configure both encryption keys on the member
      ansible.builtin.include_role:
        name: fraiseql.resilience.pgbackrest
      vars:
        pgbackrest_serving_generation: "{{ hostvars[groups.resilience_key_repositories | first].rotation.from.generation }}"
        # An earlier primary may have switched already.
        pgbackrest_switch_allowed: "{{ not resilience_layout.repository_host }}"

- name: Take full backups with the new encryption key
  hosts: "{{ ['resilience_key_repositories_both'] | select('in', groups) | join(':') | default('!all', true) }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tasks:
    - name: Load the variables of role pgbackrest
      ansible.builtin.include_role:
        name: fraiseql.resilience.pgbackrest
        tasks_from: generation.yml
        public: true

    - name: Wait until WAL reaches the repositories of both encryption keys
      fraiseql.resilience.pgbackrest_stanza:
        stanza: "{{ resilience_stanza }}"
        repos: "{{ rotation.earlier + rotation.new }}"
        state: checked

    - name: Record since when the repositories of both keys get WAL
      fraiseql.resilience.rto_timer:
        mark: both_keys_written
        detail: "repositories {{ (rotation.earlier + rotation.new) | join(', ') }}"

    # A backup of a killed run continues. Without this wait, the next tasks would take a second backup.
    - name: Wait until the running backup of an earlier run ends
      fraiseql.resilience.pgbackrest_backup:
        stanza: "{{ resilience_stanza }}"
        repo: "{{ rotation.new | first }}"
        state: awaited
        wait: "{{ pgbackrest_backup_timeout }}"

    - name: Read the recovery window of the new encryption key
      fraiseql.resilience.recovery_window_info:
        stanza: "{{ resilience_stanza }}"
      register: window

    # A full backup of a killed run does not count if a member could not archive WAL to its repository since then.
    - name: Find repositories that need a full backup with the new key
      fraiseql.resilience.key_rotation_info:
        window: "{{ window }}"
        earlier: "{{ rotation.earlier }}"
        repos: "{{ rotation.new }}"
      register: rotated

    - name: Take the missing full backups with the new encryption key
      fraiseql.resilience.pgbackrest_backup:
        stanza: "{{ resilience_stanza }}"
        repo: "{{ item }}"
        type: full
        timeout: "{{ pgbackrest_backup_timeout }}"
        wait: "{{ pgbackrest_backup_timeout }}"
      loop: "{{ rotated.without_backup }}"
      loop_control:
        label: "repository {{ item }}"

    - name: Read to which times the backups of both encryption keys can restore
      fraiseql.resilience.recovery_window_info:
        stanza: "{{ resilience_stanza }}"
      register: window

    - name: Check the repositories of both encryption keys
      fraiseql.resilience.key_rotation_info:
        window: "{{ window }}"
        earlier: "{{ rotation.earlier }}"
        repos: "{{ rotation.new }}"
      register: rotated

    - name: Check that the repositories of both encryption keys are complete
      fraiseql.resilience.require:
        that: rotated.verdict == 'passed'
        message: >-
          The repositories of the earlier and the new encryption key are not complete: {{ rotated.checks | rejectattr('verdict', '==',
          'passed') | map(attribute='reason') | join('; ') }}. The earlier key stays in use, and WAL goes to the repositories of both keys
        next_step: correct the problems that are named above, then run this command again
        next_variables: {}
        changed: true

- name: Switch the host that writes backups to the new encryption key
  hosts: "{{ ['resilience_key_repositories'] | select('in', groups) | join(':') | default('!all', true) }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  tasks:
    - name: Configure the new encryption key on the host that writes backups
      ansible.builtin.include_role:
        name: fraiseql.resilience.pgbackrest
        public: true
      vars:
        pgbackrest_switch_allowed: true

- name: Switch the members to the new encryption key
  hosts: "{{ ['resilience_key_members'] | select('in', groups) | join(':') | default('!all', true) }}"
  gather_facts: true
  gather_subset: ["!all", "!min", distribution]
  any_errors_fatal: true
  max_fail_percentage: 0
  tasks:
    # Until then, a repository host refuses this member's WAL, and the member keeps it.
    - name: Configure the new encryption key on the member
      ansible.builtin.include_role:
        name: fraiseql.resilience.pgbackrest
      vars:
        pgbackrest_switch_allowed: true

- name: Check the repositories after the key rotation
  hosts: "{{ ['resilience_key_repositories'] | select('in', groups) | join(':') | default('!all', true) }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  vars:
    # Repositories of earlier keys have numbers above 10. Old damage in them does not concern the new key.
    checks: >-
      {{ rotated.checks + escrow.checks + window.checks | selectattr('repo', '<', 10) | list | default([unchecked], true)
         + ([{'name': 'pg_receivewal streams', 'verdict': 'failed', 'reason': stopped | join('; ')}] if stopped else []) }}
    unchecked: {name: repositories_were_checked, verdict: unknown, reason: pgBackRest reported no repository of the new encryption key}
    stopped: "{{ afterwards.hazards | selectattr('code', 'in', ['receiver_away', 'no_primary']) | map(attribute='detail') }}"
  tasks:
    - name: Load the variables of role pgbackrest
      ansible.builtin.include_role:
        name: fraiseql.resilience.pgbackrest
        tasks_from: generation.yml
        public: true

    - name: Wait until WAL reaches the repositories of the new encryption key
      fraiseql.resilience.pgbackrest_stanza:
        stanza: "{{ resilience_stanza }}"
        state: checked

    # PostgreSQL archives a history only once, right after the promotion.
    - name: Archive the histories of earlier promotions with the new encryption key
      fraiseql.resilience.pgbackrest_repository:
        stanza: "{{ resilience_stanza }}"
        repo: "{{ item }}"
        state: present
        refill: true
      loop: "{{ rotation.earlier }}"
      delegate_to: "{{ cluster.primary }}"

    - name: Add the backups of the new encryption key to the catalogue
      ansible.builtin.command:
        argv: [/usr/local/lib/fraiseql-resilience/backup, adopt]
        # A repository host without timers has no catalogue.
        removes: /etc/fraiseql-resilience/backup.json

    - name: Read to which times the backups of both encryption keys can restore
      fraiseql.resilience.recovery_window_info:
        stanza: "{{ resilience_stanza }}"
      register: window

    - name: Compare the recovery windows of both encryption keys
      fraiseql.resilience.key_rotation_info:
        window: "{{ window }}"
        earlier: "{{ rotation.kept }}"
        repos: "{{ rotation.earlier }}"
      register: rotated

    - name: Wait until pg_receivewal streams again
      fraiseql.resilience.cluster_info:
        healthy_within: 30
        counted: [receiver_away, no_primary]
      delegate_to: "{{ resilience_layout.observer }}"
      register: afterwards

    - name: Record when the new encryption key was in use
      fraiseql.resilience.rto_timer:
        mark: key_rotated
        detail: "key {{ rotation.to.key_id }} serves as repositories {{ rotation.earlier | join(' and ') }}"

    - name: Judge the key rotation and sign the evidence
      fraiseql.resilience.evidence:
        state: sealed
        report:
          checks: "{{ checks }}"
          details:
            key_rotation:
              from: "{{ rotation.from }}"
              to: "{{ rotation.to }}"
              earlier_repositories: "{{ rotation.kept }}"
          not_tested:
            - Whether a backup can be restored; the playbook verify does that
      register: sealed
      # The observer records which approvals are spent.
      delegate_to: "{{ resilience_layout.observer }}"

    - name: Copy the evidence to the repository host
      ansible.builtin.import_tasks: tasks/common/copy_evidence.yml

    - name: Check that the key rotation passed
      fraiseql.resilience.require:
        that: sealed.verdict == 'passed'
        message: >-
          The repositories use the new encryption key, but did not pass all checks (verdict {{ sealed.verdict }}): {{ checks |
          rejectattr('verdict', '==', 'passed') | map(attribute='reason') | join('; ') }}. Evidence: {{ sealed.path }}
        next_step: correct the problems that are named above, then run this command again, which repeats the checks
        next_variables: {}
        changed: true
