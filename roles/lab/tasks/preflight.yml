---
# Changes nothing. Reports everything that is missing at once, before the lab creates anything.
- name: preflight | Check that the settings of the lab are valid
  fraiseql.resilience.require:
    that:
      - lab_name is ansible.builtin.regex('^[a-z0-9][a-z0-9-]{0,30}$')
      - lab_subnet is ansible.builtin.regex('^198\.1[89]\.\d{1,3}\.0/(1[6-9]|2[0-2])$')
      - (lab_addresses | dict2items | map(attribute='value') | map('split', '.') | map(attribute=2) | map('int') | max) < 256
      - lab_debian_release in ['bookworm', 'trixie']
      - lab_login in ['root', 'sudo', 'su']
    message: >-
      The settings of the lab are not valid.
      Given: lab_name {{ lab_name }}, lab_subnet {{ lab_subnet }}, lab_debian_release {{ lab_debian_release }}, lab_login {{ lab_login }}.
      Possible: a name of lower-case letters, digits and dashes; a subnet of /16 to /22 within {{ lab_range }}, such as 198.18.0.0/16 or
      198.19.0.0/16; bookworm or trixie; root, sudo or su
    kind: input

- name: preflight | Check that lab_newer_versions is used with trixie
  fraiseql.resilience.require:
    that: lab_debian_release == 'trixie' or not lab_newer_versions | bool
    message: "lab_debian_release is {{ lab_debian_release }}, but lab_newer_versions needs trixie"
    kind: input

- name: preflight | Check that lab_directory has no other files
  fraiseql.resilience.require:
    that: lab_record is exists or lab_path is not exists or (query('ansible.builtin.fileglob', lab_path ~ '/*') | length == 0)
    message: >-
      {{ lab_path }} contains files that do not belong to a lab
    next_step: set lab_directory to another directory, or remove these files
    kind: input
  vars:
    lab_record: "{{ lab_path }}/lab.yml"

- name: preflight | Check that lab_directory belongs to this lab
  fraiseql.resilience.require:
    # Monitoring can be added to a lab.
    that: "lab_found | combine({'monitoring': true} if lab_monitoring | bool else {}) == lab_identity"
    message: >-
      {{ lab_path }} belongs to a lab with other settings. Found: {{ lab_found }}. Given: {{ lab_identity }}
    next_step: set lab_directory to another directory, or remove the other lab with the command below
    next_playbook: lab_down
    next_variables: "{{ {'lab_name': lab_found.name, 'lab_subnet': lab_found.subnet} }}"
    kind: input
  vars:
    lab_found: "{{ lookup('ansible.builtin.file', lab_path ~ '/lab.yml') | from_yaml }}"
  when: (lab_path ~ '/lab.yml') is exists

- name: preflight | Check which programs and networks this machine has
  ansible.builtin.command:
    argv: ["{{ role_path }}/files/look.sh", "{{ lab_name }}", "{{ lab_subnet }}"]
  become: "{{ lab_become }}"
  environment: "{{ lab_environment }}"
  changed_when: false
  check_mode: false
  register: lab_looked

- name: preflight | Check that this machine can run the lab
  fraiseql.resilience.require:
    that: lab_lacks == []
    message: >-
      This machine cannot run the lab. {{ lab_lacks | join(' ') }}
    next_step: correct these problems. On Debian, make setup installs the missing packages
    kind: input
  vars:
    lab_machine: "{{ lab_looked.stdout | from_yaml }}"
    lab_needed: "{{ ['podman', 'flock', 'ip', 'ssh', 'ssh-keygen', 'setsid'] + ([] if lab_image else ['mmdebstrap']) }}"
    lab_lacks: >-
      {{ ([] if lab_machine.uid == 0 else ['Root is needed, or sudo that works without asking (or --ask-become-pass).'])
         + (lab_needed | reject('in', lab_machine | dict2items | selectattr('value', 'eq', true) | map(attribute='key'))
            | map('regex_replace', '^(.*)$', 'The program \1 is missing.'))
         + ([] if lab_machine.runc or (lab_machine.crun and lab_machine.cgroup == 2) else
            ['runc is missing' ~ (', and crun alone does not run on cgroup v1.' if lab_machine.crun else '.')])
         + ([] if lab_machine.netavark else ['netavark is missing, so podman has no network.'])
         + ([] if lab_machine.nft or lab_machine.iptables else ['nftables and iptables are missing; netavark needs one of them.'])
         + ([] if lab_machine.clashes == [] else
            [lab_subnet ~ ' is taken by the network ' ~ (lab_machine.clashes | join(' and ')) ~ ': give another lab_subnet.'])
         + ([] if lab_machine.free_mib > 6000 else ['Only ' ~ lab_machine.free_mib ~ ' MiB are free in /var, 6000 are needed.'])
         + ([] if lab_s3_program is exists else ['There is no MinIO at ' ~ lab_s3_program ~ ': install it, or set lab_s3_program.'])
         + ([] if lab_s3_client is exists else ['There is no MinIO client at ' ~ lab_s3_client ~ ': install it, or set lab_s3_client.'])
         + ([] if lab_ntfy_program is exists or not lab_monitoring | bool else
            ['There is no ntfy at ' ~ lab_ntfy_program ~ ': install it, or set lab_ntfy_program.']) }}
