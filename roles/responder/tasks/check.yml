---
- name: check | Wait until the responder answers
  ansible.builtin.uri:
    url: "https://{{ resilience_host.place }}:{{ responder_port }}/livez"
    ca_path: "{{ resilience_host.tls.ca }}"
    # Only on observers can the key of monitoring log in.
    client_cert: "{{ resilience_host.tls.cert }}"
    client_key: "{{ resilience_host.tls.key }}"
    timeout: 5
    use_proxy: false
  register: __responder_livez
  until: __responder_livez is succeeded
  retries: 10
  delay: 1
  when: not ansible_check_mode

# The name in this certificate can differ from the address of this host.
- name: check | Wait until the observer serves the documentation
  ansible.builtin.uri:
    url: "https://{{ resilience_host.place }}:{{ responder_phone_port }}/docs/alerts.md"
    validate_certs: false
    timeout: 5
    use_proxy: false
  register: __responder_served
  until: __responder_served is succeeded
  retries: 10
  delay: 1
  when: __responder_is_observer | bool and responder_phone_port | int > 0 and not ansible_check_mode
