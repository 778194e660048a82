---
# Runs on the members of an adopted cluster. The operator's file stays the source, so later changes in it stay, too.
# Root does not read this file, because the user postgres could replace it with a link.
- name: adopted | Read the operator's configuration of Patroni
  fraiseql.resilience.shell_info:
    cmd: |
      set -e
      file={{ resilience_patroni_config | quote }} record=/etc/fraiseql-resilience/adopted.json
      test ! -e $record || base64 --wrap=0 $record
      echo
      test -e "$file" || exit 0
      test ! -L "$file" || { echo "$file is a link. Replace it with the file itself" >&2; exit 1; }
      runuser --user=postgres -- base64 --wrap=0 "$file"
      runuser --user=postgres -- stat --dereference --printf='\n%U\n%G\n%04a\n' "$file"
  register: __patroni_read
  no_log: "{{ resilience_secure_logging | bool }}"

- name: adopted | Let Debian's unit of Patroni read this file on a new member
  fraiseql.resilience.owned_files:
    files:
      - {dest: /etc/patroni/config.yml, state: link, src: "{{ resilience_patroni_config }}"}
  when: __patroni_is_new and resilience_patroni_unit == 'patroni.service' and resilience_patroni_config != '/etc/patroni/config.yml'

- name: adopted | Write the password for Patroni's REST API
  fraiseql.resilience.files:
    files:
      - {dest: /etc/fraiseql-resilience/patroni.authorization, content: "{{ __patroni_authorization }}", group: postgres, mode: "0640"}
  no_log: "{{ resilience_secure_logging | bool }}"

- name: adopted | Show which file of Patroni changes
  ansible.builtin.debug:
    msg: "{{ inventory_hostname }}: {{ resilience_patroni_config }} changes. The diff is hidden, because it contains secrets"
  when: ansible_diff_mode and __patroni_differs

# Also without a difference: the module records the operator's changes, so that the health agent stops reporting them.
- name: adopted | Write the operator's configuration of Patroni
  fraiseql.resilience.owned_files:
    files:
      - dest: "{{ resilience_patroni_config }}"
        content: "{{ __patroni_extended | to_nice_yaml(indent=2, sort_keys=false) | b64encode if __patroni_differs else __patroni_read.stdout_lines[1] }}"
        owner: "{{ __patroni_read.stdout_lines[2] | default(omit) }}"
        group: "{{ __patroni_read.stdout_lines[3] | default('postgres') }}"
        mode: "{{ __patroni_read.stdout_lines[4] | default('0640') }}"
  notify: Reload Patroni
  no_log: "{{ resilience_secure_logging | bool }}"
