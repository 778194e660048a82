---
# It is outside the lab's folder if that path is long. So a reboot removes it, and a saved lab lacks it.
- name: run | Create the directory for SSH's sockets
  ansible.builtin.file:
    path: "{{ lab_control_directory }}"
    state: directory
    mode: "0700"
  when: lab_control_directory != lab_path ~ '/ssh'

- name: run | Create the network of the lab
  ansible.builtin.command:
    argv: ["{{ role_path }}/files/network.sh", up, "{{ lab_name }}", "{{ lab_subnet }}", "{{ lab_range }}", "{{ lab_ipv6_prefix }}"]
  become: "{{ lab_become }}"
  environment: "{{ lab_environment }}"
  register: lab_network
  changed_when: lab_network.stdout != ''

- name: run | Start the lab's hosts and wait until they answer
  ansible.builtin.command:
    argv: [xargs, --max-args=2, --max-procs=7, "{{ role_path }}/files/host_up.sh"]
    stdin: "{{ lab_ssh_addresses.items() | selectattr(0, 'in', lab_wanted_hosts) | map('join', ' ') | join('\n') }}"
  become: "{{ lab_become }}"
  environment: "{{ lab_environment | combine(lab_arguments) }}"
  check_mode: false
  register: lab_run
  changed_when: lab_run.stdout != ''
  vars:
    lab_arguments:
      LAB: "{{ lab_name }}"
      LAB_CHECK: "{{ 'yes' if ansible_check_mode else '' }}"
      LAB_COMPILE_ONCE: "{{ 'yes' if lab_compile_once | bool else '' }}"
      LAB_DIRECTORY: "{{ lab_path }}"
      LAB_HOSTS: "{{ lab_names.items() | map('join', ':') | join(' ') }}"
      LAB_IMAGE: "{{ lab_image_name }}"
      LAB_JUMP: "{{ lab_ssh_addresses.jump | default('') }}"
      LAB_LOGIN: "{{ lab_login }}"
      LAB_SANDBOX: "{{ 'yes' if lab_sandbox | bool else '' }}"
      LAB_SAVED: "{{ lab_saved_images }}"
      LAB_TIMEOUT: "{{ lab_boot_timeout }}"

- name: run | Let the observers switch the lab's hosts off
  ansible.builtin.command:
    argv: "{{ [role_path ~ '/files/fence_lab', '--serve', lab_path] + lab_observers }}"
  vars:
    lab_observers: "{{ lab_hosts | dict2items | selectattr('value.groups', 'contains', 'observers') | map(attribute='key') }}"
  become: "{{ lab_become }}"
  changed_when: false
  when: not ansible_check_mode and resilience_fast_failover | default(false) | bool and lab_observers | length > 0

# SSH would first try an old connection to the replaced host.
- name: run | Close SSH connections to replaced hosts
  ansible.builtin.command:
    cmd: ssh -F /dev/null {{ lab_ssh_options }} -O exit {{ lab_user }}@{{ lab_addresses[item] }}
  loop: "{{ lab_run.stdout_lines | map('split', ':') | map('first') | select('in', lab_hosts) }}"
  register: lab_forgotten
  changed_when: false
  failed_when: lab_forgotten.rc not in [0, 255]
  when: not ansible_check_mode
