---
- name: check | Wait until the responder answers
  ansible.builtin.uri:
    url: "https://{{ __resilience_place }}:{{ responder_port }}/livez"
    ca_path: "{{ __resilience_tls }}/ca.crt"
    client_cert: "{{ __resilience_tls }}/host.crt"
    client_key: "{{ __resilience_tls }}/host.key"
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
    url: "https://{{ __resilience_place }}:{{ responder_phone_port }}/docs/alerts.md"
    validate_certs: false
    timeout: 5
    use_proxy: false
  register: __responder_served
  until: __responder_served is succeeded
  retries: 10
  delay: 1
  when: __responder_is_observer | bool and responder_phone_port | int > 0 and not ansible_check_mode
