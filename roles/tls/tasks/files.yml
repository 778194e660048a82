---
- name: files | Create the Linux group that may read the host's TLS key
  ansible.builtin.group:
    name: "{{ tls_group }}"
    system: true

- name: files | Create the directory of the host's certificate
  ansible.builtin.file:
    path: "{{ tls_directory }}"
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: files | Show which files of the host's certificate change
  ansible.builtin.debug:
    msg: "{{ inventory_hostname }}: {{ tls_directory }}/{{ item }} changes"
  loop: "{{ __tls_expected | difference(__tls_there.stdout_lines) | map('split') | map('last') | intersect(__tls_files | map(attribute='name')) | sort }}"
  when: ansible_diff_mode

- name: files | Install the host's certificate and key, and the CA certificate
  ansible.builtin.copy:
    src: "{{ item.src }}"
    dest: "{{ tls_directory }}/{{ item.name }}"
    owner: root
    group: "{{ tls_group }}"
    mode: "{{ item.mode }}"
  loop: "{{ __tls_files }}"
  loop_control:
    label: "{{ item.name }}"
  notify: "{{ tls_notify }}"
  no_log: "{{ resilience_secure_logging | bool }}"
  when: not (ansible_check_mode and __tls_there.stdout_lines | select('match', tls_group ~ ':') | length == 0)
