---
- name: Check that the files of the host's certificate exist
  fraiseql.resilience.require:
    that:
      - resilience_tls_ca | default('', true) is file
      - resilience_host.issued or resilience_tls_cert | default('', true) is file
      - resilience_host.issued or resilience_tls_key | default('', true) is file
    message: >-
      resilience_tls_ca, resilience_tls_cert and resilience_tls_key must be files on the control node. Given:
      {{ resilience_tls_ca | default('nothing', true) }}, {{ resilience_tls_cert | default('nothing', true) }},
      {{ resilience_tls_key | default('nothing', true) }}
    kind: input
    next_step: correct these paths. With the authority's key in resilience_tls_ca_key, the hosts need only resilience_tls_ca

- name: Read which Linux users may read the host's TLS key
  fraiseql.resilience.shell_info:
    cmd: getent group {{ __tls.group | quote }} || true
  register: __tls_there

- name: Create the Linux group that may read the host's TLS key
  ansible.builtin.group:
    name: "{{ __tls.group }}"
    system: true
  when: __tls_there.stdout | length == 0

- name: Install the CA certificate, and the host's certificate and key from the inventory
  fraiseql.resilience.files:
    files: "{{ __tls_authority + ([] if resilience_host.issued else __tls_given) }}"
  vars:
    __tls_authority:
      - {dest: "{{ tls_directory }}", directory: true, mode: "0755"}
      - dest: "{{ tls_directory }}/ca.crt"
        content: "{{ lookup('ansible.builtin.file', resilience_tls_ca, rstrip=false) }}"
        group: "{{ 'root' if resilience_host.issued else tls_group }}"
    __tls_given:
      - dest: "{{ tls_directory }}/host.crt"
        content: "{{ lookup('ansible.builtin.file', resilience_tls_cert, rstrip=false) }}"
        group: "{{ tls_group }}"
      - dest: "{{ tls_directory }}/host.key"
        content: "{{ lookup('ansible.builtin.file', resilience_tls_key, rstrip=false) }}"
        group: "{{ tls_group }}"
        mode: "0640"
  notify: "{{ tls_notify }}"
  no_log: "{{ resilience_secure_logging | bool }}"
  # A configuration change would neither undo these files, nor reload all services that read them.
  when: __resilience_restarts_here | default(true)

- name: Issue or renew the host's certificate
  ansible.builtin.include_tasks: issue.yml
  when: resilience_host.issued and __resilience_restarts_here | default(true)

- name: Allow the services' users to read the host's TLS key
  ansible.builtin.user:
    name: "{{ item }}"
    groups: "{{ __tls.group }}"
    append: true
  loop: "{{ tls_readers | difference(__tls_there.stdout | split(':') | last | split(',')) }}"
  # In check mode, the group may not exist yet.
  when: __tls_there.stdout | length > 0 or not ansible_check_mode

# They may have had it while the host had only one key.
- name: Keep the users of monitoring from reading the host's TLS key
  ansible.builtin.shell:
    cmd: |
      set -euo pipefail
      [[ " $(id --groups --name {{ item | quote }}) " != *" {{ tls_group }} "* ]] || gpasswd --delete {{ item | quote }} {{ tls_group | quote }}
    executable: /bin/bash
  loop: "{{ tls_readers if __tls != resilience_host.tls else [] }}"
  register: __tls_taken
  changed_when: __tls_taken.stdout | length > 0
