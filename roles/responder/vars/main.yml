---
# Operating system user of the service.
__responder_user: resilience-responder
__responder_program: /usr/local/lib/fraiseql-resilience/responder
__responder_key: /etc/fraiseql-resilience/responder.key
__responder_observers: "{{ groups[resilience_observers_group] | default([]) | select('in', groups[resilience_cluster]) | sort }}"
__responder_repositories: "{{ groups[resilience_repositories_group] | default([]) | select('in', groups[resilience_cluster]) | sort }}"
__responder_is_observer: "{{ inventory_hostname in __responder_observers }}"
# Hosts that get a copy of each incident.
__responder_copies: >-
  {%- set found = {} -%}
  {%- for host in (__responder_observers + __responder_repositories) | unique if host != inventory_hostname -%}
  {%- set _ = found.update({host: [hostvars[host].resilience_address | default(host), hostvars[host].responder_port | default(8010) | int]}) -%}
  {%- endfor -%}
  {{ found }}
__responder_addresses: >-
  {%- set found = [] -%}
  {%- for host in __responder_observers -%}{%- set _ = found.append(hostvars[host].resilience_address | default(host)) -%}{%- endfor -%}
  {{ found }}
# Each observer has an Alertmanager of its own, which needs its own silence.
__responder_alertmanagers: >-
  {%- set found = [] -%}
  {%- for host in __responder_observers -%}
  {%- set _ = found.append('https://%s:%s' | format(hostvars[host].resilience_address | default(host) | regex_replace('^(.*:.*)$', '[\\1]'),
        hostvars[host].monitoring_alertmanager_port | default(9093))) -%}
  {%- endfor -%}
  {{ found }}
# Hosts, runbooks and documentation that the observer knows.
__responder_known: >-
  {{ hostvars | fraiseql.resilience.first_response(groups, inventory_hostname, resilience_runbook_directory | default('')) }}
# The Markdown files of the documentation. The responder makes web pages of them.
__responder_pages: /usr/local/lib/fraiseql-resilience/pages.json
# Content of /etc/fraiseql-resilience/responder.json.
__responder_configuration: >-
  {%- set known = __responder_known if __responder_is_observer | bool else {} -%}
  {{ {'cluster': resilience_cluster, 'host': inventory_hostname, 'address': resilience_address, 'listen': resilience_address,
      'port': responder_port | int, 'directory': '/var/lib/fraiseql-resilience-incidents',
      'tls': {'ca': __resilience_tls ~ '/ca.crt', 'cert': __resilience_tls ~ '/host.crt', 'key': __resilience_tls ~ '/host.key'},
      'observers': __responder_addresses, 'signers': '/etc/fraiseql-resilience/incident_signers',
      'turn': __responder_observers.index(inventory_hostname) if __responder_is_observer | bool else 0,
      'response': {
        'runbooks': '/etc/fraiseql-resilience/runbooks.json', 'descriptor': '/etc/fraiseql-resilience/observer.json',
        'kinds': known.kinds, 'places': known.places | combine({'login': {'pgpass': '/etc/fraiseql-resilience/responder.pgpass'}}),
        'key': __responder_key, 'documentation': __resilience_documentation,
        'alertmanager': [resilience_address, monitoring_alertmanager_port | default(9093) | int],
        'copies': __responder_copies,
        'phones': {
          'url': responder_phone_url, 'listen': resilience_address, 'port': responder_phone_port | int,
          'tls': {'cert': responder_phone_cert, 'key': responder_phone_key}, 'alertmanagers': __responder_alertmanagers,
          'pages': __responder_pages,
          'directory': '/var/lib/fraiseql-resilience-acknowledgements'}} if __responder_is_observer | bool else none} }}
# The public keys of all observers, for ssh-keygen. Their signatures are valid for evidence of incidents only.
__responder_signers: |
  {% for host in __responder_observers %}
  {{ host }} namespaces="fraiseql-resilience-incident" {{ hostvars[host].__responder_public.stdout | default('') | trim }}
  {% endfor %}
