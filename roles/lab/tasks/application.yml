---
# The hosts cannot reach PyPI, so this machine installs the packages, for the hosts' version of Python. The application is complete when
# each host has orders.py. An interrupted installation starts again.
- name: application | Install the application's Python packages on this machine
  ansible.builtin.command:
    argv:
      - "{{ ansible_playbook_python }}"
      - -m
      - pip
      - install
      - --quiet
      - --no-deps
      - --no-compile
      - "--only-binary=:all:"
      - "--python-version={{ {'bookworm': '3.11', 'trixie': '3.13'}[lab_debian_release] }}"
      - --upgrade
      - "--target={{ lab_path }}/application"
      - "--requirement={{ role_path }}/files/application/requirements.txt"
    creates: "{{ lab_path }}/hosts/{{ lab_application_hosts | last }}/application/orders.py"

- name: application | Copy the Python packages for the hosts
  ansible.builtin.command:
    argv: [cp, --recursive, --no-target-directory, "{{ lab_path }}/application", "{{ lab_path }}/hosts/{{ item }}/application"]
    creates: "{{ lab_path }}/hosts/{{ item }}/application/orders.py"
  become: "{{ lab_become }}"
  loop: "{{ lab_application_hosts }}"

- name: application | Install the application
  ansible.builtin.copy:
    src: application/orders.py
    dest: "{{ lab_path }}/hosts/{{ item }}/application/orders.py"
    owner: root
    group: root
    mode: "0644"
  become: "{{ lab_become }}"
  loop: "{{ lab_application_hosts }}"

# host_up.sh starts this unit.
- name: application | Install the external service of the application
  ansible.builtin.copy:
    src: rates.service
    dest: "{{ lab_path }}/hosts/observer/rates.service"
    owner: root
    group: root
    mode: "0644"
  become: "{{ lab_become }}"
