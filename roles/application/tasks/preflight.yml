---
- name: preflight | Check the names of the service, its user and its environment variables
  fraiseql.resilience.require:
    that:
      - application_service is match('[A-Za-z0-9_][A-Za-z0-9_.-]*$')
      - application_user is match('[a-z_][a-z0-9_-]*$') and application_user != 'root'
      - application_environment | reject('match', '[A-Za-z_][A-Za-z0-9_]*$') | length == 0
    message: >-
      A name is not valid: application_service {{ application_service }}, application_user {{ application_user }}, or a name in
      application_environment: {{ application_environment | join(', ') }}. Possible: letters, digits and underscores. The first two may also
      have dashes, and application_service dots. The service never runs as root
    kind: input

# The service that undoes a configuration change may write only there.
- name: preflight | Check that the application's files are in /etc
  fraiseql.resilience.require:
    that: __application_elsewhere | length == 0
    message: "A failed change of these files could not be undone, because they are not in /etc: {{ __application_elsewhere | join(', ') }}"
    kind: input
    next_step: choose a path in /etc, and let the application read it there
  vars:
    __application_elsewhere: >-
      {{ (application_files + application_secret_files) | map(attribute='dest') | reject('match', '/etc/(?!.*[.][.])') }}

- name: preflight | Check the addresses of the external services
  fraiseql.resilience.require:
    that: __application_invalid | length == 0
    message: "These addresses of application_dependencies are not valid: {{ __application_invalid | join(', ') }}"
    possible: a web address or tcp://HOST:PORT, without a user or a password
    kind: input
  vars:
    __application_invalid: >-
      {{ application_dependencies | dict2items | rejectattr('value', 'match', '(https?://[^/@]+(/.*)?|tcp://[^/@]+:[0-9]+)$')
         | map(attribute='key') }}

- name: preflight | Check every feature flag
  fraiseql.resilience.require:
    that: __application_flags_problem | length == 0
    message: "{{ application_flags }} is not valid: {{ __application_flags_problem }}"
    kind: input
    next_step: correct this file on the control node

- name: preflight | Read the unit that the host already has
  fraiseql.resilience.shell_info:
    cmd: systemctl show --property=FragmentPath,User -- {{ __application_unit | quote }}
  register: __application_there
  # In check mode, the host may be a container without systemd.
  failed_when: __application_there.rc | default(1) != 0 and not ansible_check_mode

- name: preflight | Check that no package has a unit of this name
  fraiseql.resilience.require:
    that: __application_path in ['', __application_unit_file]
    message: "{{ inventory_hostname }} already has the unit {{ __application_path }}, and application_command would replace it"
    kind: input
    next_step: remove application_command to keep that unit, or choose another application_service
  when: application_command | length > 0

- name: preflight | Check that your own unit exists and does not run as root
  fraiseql.resilience.require:
    that:
      - __application_path | length > 0
      - "'User=' ~ application_user in __application_there.stdout_lines"
    message: >-
      {{ inventory_hostname }} needs a unit {{ __application_unit }} that runs as {{ application_user }}. Found:
      {{ __application_there.stdout_lines | join(', ') if __application_path else 'no such unit' }}
    kind: input
    next_step: install the unit with User={{ application_user }}, or set application_command
  when: application_command | length == 0
