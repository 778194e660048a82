---
# Purpose, examples and inputs: rotate_certificates.meta.yml
- name: Check that the certificate rotation is confirmed and approved
  ansible.builtin.import_playbook: plays/begin.yml
  vars:
    operation: rotate_certificates

- name: Check the new certificates of all hosts
  hosts: "{{ resilience_cluster | default('unnamed') }}"
  gather_facts: true
  gather_subset: ["!all", "!min", distribution]
  any_errors_fatal: true
  max_fail_percentage: 0
  vars:
    directory: &directory "{{ resilience_host.tls.directory }}"
    address: &address "{{ resilience_host.address }}"
  tasks:
    - name: Check that the inventory names the host's new certificate
      fraiseql.resilience.require:
        that: not resilience_host.issued
        message: "{{ inventory_hostname }} makes its own key, and the playbook site renews its certificate"
        next_step: >-
          after a leak, put a new authority into resilience_tls_ca and resilience_tls_ca_key, and delete {{ directory }}/*.key on the
          host. Then run the playbook site. Connections between the hosts fail until all have their new certificates
        next_playbook: site

    - name: Read whether etcd accepts only issued certificates
      fraiseql.resilience.shell_info:
        cmd: grep -s ALLOWED_HOSTNAME /etc/default/etcd || true
      register: peers_named
      when: "'etcd' in resilience_host.roles"

    - name: Check that etcd's peers would accept the new certificate
      fraiseql.resilience.require:
        that: peers_named.stdout | default('') | length == 0
        message: etcd on {{ inventory_hostname }} accepts only peers with issued certificates, so it would lose its quorum
        next_step: >-
          on one etcd host after the other, delete {{ peers_named.stdout | default('') }} in /etc/default/etcd, and restart etcd. Then run this
          command again, and the playbook site

    - name: Check whether this collection installed a certificate
      ansible.builtin.stat:
        path: "{{ directory }}/host.crt"
        get_checksum: false
      register: there

    - name: Skip the host if this collection installed no certificate
      ansible.builtin.meta: end_host
      when: not there.stat.exists

    - name: Install openssl to read certificates
      ansible.builtin.include_role:
        name: fraiseql.resilience.cluster
        tasks_from: packages.yml
      vars:
        resilience_packages: [openssl]

    - name: Read the installed certificate of the host
      fraiseql.resilience.certificate_info:
        cert: "{{ directory }}/host.crt"
        key: "{{ directory }}/host.key"
        ca: "{{ directory }}/ca.crt"
        address: "{{ address }}"
      register: installed

    - name: Check the host's new certificate on the control node
      fraiseql.resilience.certificate_info:
        cert: "{{ resilience_tls_cert | realpath }}"
        key: "{{ resilience_tls_key | realpath }}"
        ca: "{{ resilience_tls_ca | realpath }}"
        more_authorities: "{{ installed.authorities | map(attribute='pem') | join }}"
        address: "{{ address }}"
        min_days: "{{ resilience_certificate_min_days | default(30) }}"
        not_sooner_than: "{{ installed.certificate.expires }}"
      delegate_to: localhost
      vars:
        ansible_become: false
      register: given

    - name: Show the plan to replace the host's certificate
      ansible.builtin.debug:
        msg: >-
          {{ installed.certificate.days_left | round | int }} days left; {{ 'nothing would change' if not (news.certificate or news.authority)
             else ((['a certificate until ' ~ given.certificate.expires_utc] if news.certificate else [])
                   + (['the authority ' ~ given.authorities | map(attribute='subject') | join(', ')] if news.authority else []))
                  | join(' and ') }}
      register: result_lines
      vars:
        news:
          certificate: "{{ installed.certificate.fingerprint != given.certificate.fingerprint }}"
          authority: >-
            {{ installed.authorities | map(attribute='fingerprint') | sort != given.authorities | map(attribute='fingerprint') | sort }}
      when: ansible_check_mode

    - name: Check that the new certificate can replace the installed one
      fraiseql.resilience.require:
        that: given.verdict == 'passed'
        message: >-
          The certificate {{ resilience_tls_cert }} cannot be installed on {{ inventory_hostname }}:
          {{ given.checks | rejectattr('verdict', '==', 'passed') | map(attribute='reason') | join('; ') }}

    - name: Group the hosts that get a new certificate
      ansible.builtin.add_host:
        name: "{{ item }}"
        groups: resilience_certified
      loop: "{{ ansible_play_hosts }}"
      changed_when: false
      when: not ansible_check_mode

- name: Start the probe clients before the certificates change
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    nested: &nested "{{ hostvars.localhost.resilience_evidence.joined }}"
  tasks:
    - name: Read the cluster's state from the observer
      fraiseql.resilience.cluster_info:
      register: cluster

    - name: Start the probe clients that write to the cluster
      ansible.builtin.include_tasks: tasks/common/start_probe.yml
      when: not nested and not ansible_check_mode

- name: Trust the new certificate authority beside the old one
  hosts: "{{ ['resilience_certified'] | select('in', groups) | join(':') | default('!all', true) }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  vars:
    directory: *directory
  tasks:
    - name: Install the old and the new certificate authority
      ansible.builtin.copy:
        content: "{{ given.bundle }}"
        dest: "{{ directory }}/ca.crt"
        owner: root
        group: "{{ resilience_host.tls.group }}"
        mode: "0644"

    # Reload the services even if no file changed: a run that was killed may have written the files without a reload.
    - name: Reload the services that use the host's certificate
      ansible.builtin.include_tasks: ../roles/tls/tasks/reload.yml

- name: Install the new certificates on one host after the other
  hosts: "{{ ['resilience_certified'] | select('in', groups) | join(':') | default('!all', true) }}"
  gather_facts: false
  serial: 1
  vars:
    directory: *directory
    address: *address
  tasks:
    - name: Install the host's new certificate and its key
      ansible.builtin.copy:
        src: "{{ item.src }}"
        dest: "{{ directory }}/{{ item.name }}"
        owner: root
        group: "{{ resilience_host.tls.group }}"
        mode: "{{ item.mode }}"
      loop:
        - {name: host.crt, src: "{{ resilience_tls_cert | realpath }}", mode: "0644"}
        - {name: host.key, src: "{{ resilience_tls_key | realpath }}", mode: "0640"}
      loop_control:
        label: "{{ item.name }}"
      no_log: "{{ resilience_secure_logging | default(true) | bool }}"

    - name: Let the running PostgreSQL of an adopted member read the new key
      fraiseql.resilience.adoption:
        state: key_shared
        cluster: "{{ resilience_cluster }}"
        key: "{{ directory }}/host.key"

    - name: Reload the services that use the host's certificate
      ansible.builtin.include_tasks: ../roles/tls/tasks/reload.yml

    - name: Check which certificate each service of the host presents
      ansible.builtin.include_tasks: tasks/rotate_certificates/check_certificates.yml

- name: Stop trusting the old certificate authority
  hosts: "{{ ['resilience_certified'] | select('in', groups) | join(':') | default('!all', true) }}"
  gather_facts: false
  any_errors_fatal: true
  max_fail_percentage: 0
  vars:
    directory: *directory
    address: *address
    bucket: "{{ resilience_layout.repositories | last }}"
  tasks:
    - name: Copy the new certificate authority to the host
      ansible.builtin.copy:
        src: "{{ resilience_tls_ca | realpath }}"
        dest: "{{ directory }}/ca.next.crt"
        owner: root
        group: "{{ resilience_host.tls.group }}"
        mode: "0644"
      changed_when: false

    # This collection does not manage the object store's certificate, and without it the second region gets no WAL.
    - name: Test the object store's certificate with the new authority
      ansible.builtin.command:
        argv: [timeout, "10", openssl, s_client, -connect, "{{ bucket.endpoint }}:{{ bucket.port }}",
               -servername, "{{ bucket.endpoint }}", -verify_hostname, "{{ bucket.endpoint }}", -verify_return_error,
               -CAfile, "{{ directory }}/ca.next.crt"]
        stdin: ""
      register: store
      changed_when: false
      failed_when: false
      when:
        - bucket.ca_file | default('') == directory ~ '/ca.crt' and 'endpoint' in bucket
        - "'pgbackrest' in resilience_host.roles"

    - name: Check that the new authority signed the object store's certificate
      fraiseql.resilience.require:
        that: store is skipped or store.rc == 0
        message: >-
          {{ bucket.endpoint | default('') }} {{ 'did not answer within 10 s' if store.rc | default(1) == 124 else 'shows a
          certificate that the new authority did not sign' }}, so the hosts still trust the old authority, too. Every host already has
          its new certificate
        next_step: >-
          install a certificate of the new authority on the object store; or set its ca_file in pgbackrest_repositories to its authority,
          and run the playbook site. Then run this command again
        next_variables: {}
        changed: true

    - name: Trust only the new certificate authority
      ansible.builtin.copy:
        src: "{{ directory }}/ca.next.crt"
        dest: "{{ directory }}/ca.crt"
        remote_src: true
        owner: root
        group: "{{ resilience_host.tls.group }}"
        mode: "0644"

    - name: Remove the temporary copy of the new certificate authority
      ansible.builtin.file:
        path: "{{ directory }}/ca.next.crt"
        state: absent
      changed_when: false

    - name: Reload the services that use the host's certificate
      ansible.builtin.include_tasks: ../roles/tls/tasks/reload.yml

    - name: Check that the new authority signed each service's certificate
      ansible.builtin.include_tasks: tasks/rotate_certificates/check_certificates.yml

- name: Check that no client failed while the certificates changed
  hosts: "resilience_observer_{{ resilience_cluster | default('') }}"
  gather_facts: false
  vars:
    nested: *nested
  tasks:
    - name: Wait until standbys stream and archiving works
      ansible.builtin.include_tasks: tasks/common/await_redundancy.yml
      when: not ansible_check_mode

    - name: Check the rotation's result unless a drill does it
      ansible.builtin.include_tasks: tasks/common/judge.yml
      when: not nested and not ansible_check_mode
      vars:
        outage_expected: false
        failures_allowed: false
        required_phases: []
        more_checks: >-
          {%- set all = [] -%}
          {%- for host in groups.resilience_certified -%}
          {%- for check in hostvars[host].shown.checks -%}
          {%- set _ = all.append(check | combine({'name': host ~ ': ' ~ check.name})) -%}
          {%- endfor -%}
          {%- endfor -%}
          {{ all }}
        not_tested:
          - "Whether other clients than the probe trust the new authority"
