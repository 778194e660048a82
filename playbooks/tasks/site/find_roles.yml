---
# Imported on all hosts before the first change. Sets: site_roles, the roles that run on this host; site_untagged. Sets on localhost:
# site_plan, the hosts of each role; site_members.
- name: site | find_roles | Compute what each role reads and sets up
  ansible.builtin.set_fact:
    site_setup:
      roles: "{{ lookup('fraiseql.resilience.footprints') }}"
      cluster:
        addresses: "{{ resilience_layout | fraiseql.resilience.of_hosts(resilience_layout.hosts, '{address}') }}"
        probe_database: "{{ resilience_probe_database }}"
        stanza: "{{ resilience_layout.stanza }}"
        repos: "{{ resilience_layout.repos if inventory_hostname in resilience_layout.backup_hosts else [] }}"
        renewal: >-
          {{ {'certificates': [resilience_host.tls.cert, resilience_host.monitoring_tls.cert], 'seconds': __resilience_renewal_seconds}
             if resilience_host.issued and 'tls' in __resilience_parts else none }}
      compared: "{{ resilience_host.roles if quick else [] }}"
  vars:
    # A host that --limit leaves out may have changed, and roles of the other hosts would have to follow.
    whole: "{{ resilience_layout.hosts is subset(ansible_play_hosts) }}"
    # With --tags, the user has chosen the tasks. A run without any task would be an error.
    quick: "{{ resilience_site_mode | default('quick') == 'quick' and whole and 'all' in ansible_run_tags and not __resilience_adopting }}"

- name: site | find_roles | Compare the host with the record of its last setup
  fraiseql.resilience.setup_record:
    roles: "{{ site_setup.roles }}"
    cluster: "{{ site_setup.cluster }}"
    only: "{{ site_setup.compared }}"
  register: site_look

- name: site | find_roles | Plan on which hosts each role runs
  ansible.builtin.set_fact:
    site_plan: "{{ hostvars | fraiseql.resilience.site_plan(ansible_play_hosts) }}"
    site_members: >-
      {{ ansible_play_hosts | map('extract', hostvars, 'resilience_host') | selectattr('functions', 'contains', 'members') | map(attribute='name') }}
  delegate_to: localhost
  delegate_facts: true
  run_once: true

- name: site | find_roles | Store in a variable which roles run on the host
  ansible.builtin.set_fact:
    site_roles: "{{ running }}"
    site_untagged: "{{ untagged }}"
    __resilience_unapplied: /run/resilience-unapplied{{ '' if untagged else '-' ~ [ansible_run_tags | sort, ansible_skip_tags | sort] | to_json | checksum }}
    # Later tasks of the roles need no survey of a host that is as it was set up.
    __resilience_surveyed: "{{ [] if running else __resilience_parts }}"
  vars:
    untagged: "{{ 'all' in ansible_run_tags and ansible_skip_tags | length == 0 }}"
    running: >-
      {{ resilience_host.roles | select('in', hostvars.localhost.site_plan | dict2items | selectattr('value', 'contains', inventory_hostname)
         | map(attribute='key')) }}

- name: site | find_roles | Show what differs from the last setup
  ansible.builtin.debug:
    msg: "{{ site_look.due | zip(site_look.due.values() | map('join', ', ')) | map('join', ': ') }}"
  when: site_look.due.values() | reject('==', ['no record']) | reject('==', ['inputs']) | length > 0
