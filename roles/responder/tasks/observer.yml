# Included on observers.
- name: observer | Write the runbooks by which the responder recognises a fault
  fraiseql.resilience.files:
    files:
      - {dest: /etc/fraiseql-resilience/runbooks.json, content: "{{ __responder_known.runbooks | to_json }}\n"}
  notify: Restart the responder

- name: observer | Write the documentation, which the observer serves during an outage
  fraiseql.resilience.files:
    files:
      - {dest: /usr/local/lib/fraiseql-resilience/pages.json, content: "{{ __responder_known.pages | to_json }}\n"}
  notify: Restart the responder
  # A diff would show the whole documentation.
  diff: false

- name: observer | Write the PostgreSQL password of the monitoring role for the responder
  fraiseql.resilience.files:
    files:
      - {dest: /etc/fraiseql-resilience/responder.pgpass, content: "{{ __resilience_monitor_pgpass }}\n", owner: "{{ __responder_user }}", mode: "0600"}
  no_log: "{{ resilience_secure_logging | bool }}"
  # In check mode, this user may not exist yet.
  when: not (ansible_check_mode and __responder_made | default({}) is changed)

# The private key never leaves the host.
- name: observer | Create the key that signs the evidence of incidents
  ansible.builtin.command:
    argv: [ssh-keygen, -q, -t, ed25519, -N, "", -C, "incidents of {{ inventory_hostname }}", -f, "{{ __responder_key }}"]
    creates: "{{ __responder_key }}"
  register: __responder_keyed

- name: observer | Let the responder read its key
  ansible.builtin.file:
    path: "{{ __responder_key }}"
    owner: root
    group: "{{ __responder_user }}"
    mode: "0640"
  when: not (ansible_check_mode or __resilience_planning | default(false))

- name: observer | Read the public key of the observer
  fraiseql.resilience.shell_info:
    cmd: cut -d ' ' -f 1,2 {{ __responder_key | quote }}.pub
  register: __responder_public
  # In check mode, the key may not exist yet.
  when: not ((ansible_check_mode or __resilience_planning | default(false)) and __responder_keyed is changed)
