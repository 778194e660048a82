---
# Existing files stay: a host that is created again has the same keys, and a running lab keeps its certificates.
- name: files | Create the directory of the lab
  ansible.builtin.file:
    path: "{{ lab_path }}"
    state: directory
    mode: "0755"

- name: files | Write the lab's name and settings to lab.yml
  ansible.builtin.copy:
    dest: "{{ lab_path }}/lab.yml"
    content: "{{ lab_identity | to_nice_yaml }}"
    mode: "0644"

# This command needs the lab's folder to exist. So a killed run that still continues cannot create the folder again after lab_down.
- name: files | Create the subdirectories of the lab
  ansible.builtin.command:
    argv: [install, --directory, --mode=0700, ssh, pki, group_vars, group_vars/all, hosts]
    chdir: "{{ lab_path }}"
    creates: "{{ lab_path }}/hosts"

- name: files | Create a shared directory for each host of the lab
  ansible.builtin.command:
    argv: "{{ ['install', '--directory', '--mode=0755', '--owner=root', '--group=root'] + (lab_ssh_addresses.keys() | list) }}"
    chdir: "{{ lab_path }}/hosts"
    creates: "{{ lab_path }}/hosts/{{ lab_ssh_addresses.keys() | last }}"
  become: "{{ lab_become }}"
  when: not ansible_check_mode

- name: files | Write Podman's settings for the lab
  ansible.builtin.template:
    src: containers.conf.j2
    dest: "{{ lab_path }}/containers.conf"
    mode: "0644"
  vars:
    lab_machine: "{{ lab_looked.stdout | from_yaml }}"

- name: files | Create the secrets of the lab
  ansible.builtin.template:
    src: secrets.yml.j2
    dest: "{{ lab_path }}/secrets.yml"
    mode: "0600"
    force: false
  no_log: true

- name: files | Link the lab's secrets into the inventory
  ansible.builtin.file:
    src: ../../secrets.yml
    dest: "{{ lab_path }}/group_vars/all/secrets.yml"
    state: link
    force: true # in check mode, the file may not exist yet

- name: files | Write the lab's encryption key to its key escrow file
  ansible.builtin.copy:
    dest: "{{ lab_path }}/escrow.yml"
    content: "{{ {lab_key | fraiseql.resilience.key_id: lab_key} | to_nice_yaml }}"
    mode: "0600"
    force: false
  no_log: true
  vars:
    lab_key: "{{ (lookup('ansible.builtin.file', lab_path ~ '/secrets.yml') | from_yaml).resilience_cipher_passphrase }}"
  when: not ansible_check_mode

- name: files | Create SSH keys for logins and signed evidence
  community.crypto.openssh_keypair:
    path: "{{ item.path }}"
    type: ed25519
    comment: "{{ item.comment }}"
  loop:
    - {path: "{{ lab_path }}/ssh/id_ed25519", comment: "{{ lab_name }}"}
    - {path: "{{ lab_path }}/evidence_key", comment: "evidence of {{ lab_name }}"}
  loop_control:
    label: "{{ item.path }}"
  when: (item.path ~ '.pub') is not exists

- name: files | Create the SSH keys of the lab's hosts
  community.crypto.openssh_keypair:
    path: "{{ lab_path }}/hosts/{{ item }}/ssh_host_ed25519_key"
    type: ed25519
    comment: "{{ item }}"
  become: "{{ lab_become }}"
  loop: "{{ lab_ssh_addresses.keys() }}"
  when: (lab_path ~ '/hosts/' ~ item ~ '/ssh_host_ed25519_key.pub') is not exists

- name: files | Create the certificates of the lab
  ansible.builtin.import_tasks: pki.yml

- name: files | Write the lab's known_hosts file
  ansible.builtin.template:
    src: known_hosts.j2
    dest: "{{ lab_path }}/ssh/known_hosts"
    mode: "0644"
  when: not ansible_check_mode

- name: files | Tell SSH to reach the lab's hosts through the jump host
  ansible.builtin.template:
    src: ssh_config.j2
    dest: "{{ lab_path }}/ssh/config"
    mode: "0644"
  when: lab_jump_host | bool and not ansible_check_mode

- name: files | Allow logins with the lab's SSH key on each host
  ansible.builtin.copy:
    src: "{{ lab_path }}/ssh/id_ed25519.pub"
    dest: "{{ lab_path }}/hosts/{{ item }}/authorized_keys"
    owner: root
    group: root
    # sshd reads this file as the user that logs in.
    mode: "0644"
  become: "{{ lab_become }}"
  loop: "{{ lab_ssh_addresses.keys() }}"
  when: not ansible_check_mode and (lab_path ~ '/hosts/' ~ item ~ '/authorized_keys') is not exists

- name: files | Write the passwords of ops and root for each host
  ansible.builtin.copy:
    dest: "{{ lab_path }}/hosts/{{ item }}/passwords"
    content: |
      ops:{{ lab_password }}
      root:{{ lab_password }}
    owner: root
    group: root
    mode: "0600"
  become: "{{ lab_become }}"
  loop: "{{ lab_ssh_addresses.keys() }}"
  no_log: true
  vars:
    lab_password: "{{ (lookup('ansible.builtin.file', lab_path ~ '/secrets.yml') | from_yaml).lab_login_password }}"
  when: not ansible_check_mode and lab_login != 'root' and (lab_path ~ '/hosts/' ~ item ~ '/passwords') is not exists

- name: files | Write the list of trusted signers of evidence
  ansible.builtin.copy:
    dest: "{{ lab_path }}/allowed_signers"
    content: |
      resilience-evidence namespaces="fraiseql-resilience" {{ (lookup('ansible.builtin.file', lab_path ~ '/evidence_key.pub') | split(' '))[:2] | join(' ') }}
    mode: "0644"
  when: not ansible_check_mode

- name: files | Write the configuration of the lab's object store
  ansible.builtin.import_tasks: store.yml

- name: files | Install the lab's push server for alerts
  ansible.builtin.import_tasks: phones.yml
  when: lab_monitoring | bool and not ansible_check_mode

- name: files | Install the lab's application
  ansible.builtin.import_tasks: application.yml
  when: lab_application | bool and not ansible_check_mode

- name: files | Write the configuration of the lab's fence agent
  ansible.builtin.copy:
    dest: "{{ lab_path }}/plugs"
    content: |
      {% for host in lab_hosts %}
      {{ lab_name }}-{{ host }}
      {% endfor %}
    mode: "0644"

- name: files | Write the inventory of the lab
  ansible.builtin.template:
    src: inventory.yml.j2
    dest: "{{ lab_path }}/inventory.yml"
    mode: "0644"
