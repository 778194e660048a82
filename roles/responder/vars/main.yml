---
# Operating system user of the service.
__responder_user: resilience-responder
__responder_program: /usr/local/lib/fraiseql-resilience/responder
__responder_key: /etc/fraiseql-resilience/responder.key
__responder_observers: "{{ resilience_layout.observers | sort }}"
__responder_is_observer: "{{ inventory_hostname in __responder_observers }}"
# Hosts, runbooks and documentation that the observer knows.
__responder_known: >-
  {{ resilience_layout | fraiseql.resilience.first_response(inventory_hostname, resilience_runbook_directory | default('')) }}
# The Markdown files of the documentation. The responder makes web pages of them.
__responder_pages: /usr/local/lib/fraiseql-resilience/pages.json
# Content of /etc/fraiseql-resilience/responder.json.
__responder_configuration:
  cluster: "{{ resilience_cluster }}"
  host: "{{ inventory_hostname }}"
  address: "{{ resilience_address }}"
  listen: "{{ resilience_address }}"
  port: "{{ responder_port | int }}"
  directory: /var/lib/fraiseql-resilience-incidents
  tls:
    ca: "{{ resilience_host.tls.ca }}"
    cert: "{{ resilience_host.monitoring_tls.cert }}"
    key: "{{ resilience_host.monitoring_tls.key }}"
  observers: "{{ resilience_layout | fraiseql.resilience.of_hosts(__responder_observers, '{address}') }}"
  signers: /etc/fraiseql-resilience/incident_signers
  turn: "{{ __responder_observers.index(inventory_hostname) if __responder_is_observer else 0 }}"
  response: "{{ __responder_response if __responder_is_observer else none }}"
__responder_response:
  runbooks: /etc/fraiseql-resilience/runbooks.json
  descriptor: /etc/fraiseql-resilience/observer.json
  kinds: "{{ __responder_known.kinds }}"
  places: "{{ __responder_known.places | combine({'login': {'pgpass': '/etc/fraiseql-resilience/responder.pgpass'}}) }}"
  key: "{{ __responder_key }}"
  documentation: "{{ __resilience_documentation }}"
  alertmanager: "{{ [resilience_address, resilience_host.settings.monitoring_alertmanager_port] }}"
  copies: >-
    {{ dict(__responder_keepers | zip(__responder_keepers | map('extract', resilience_layout.hosts, 'address')
                                      | zip(__responder_keepers | map('extract', resilience_layout.hosts, ['settings', 'responder_port'])))) }}
  phones:
    url: "{{ responder_phone_url }}"
    listen: "{{ resilience_address }}"
    port: "{{ responder_phone_port | int }}"
    tls: {cert: "{{ responder_phone_cert }}", key: "{{ responder_phone_key }}"}
    # Each observer has an Alertmanager of its own, which needs its own silence.
    alertmanagers: "{{ resilience_layout | fraiseql.resilience.of_hosts(__responder_observers, 'https://{place}:{monitoring_alertmanager_port}') }}"
    pages: "{{ __responder_pages }}"
    directory: /var/lib/fraiseql-resilience-acknowledgements
# The other hosts that get a copy of each incident.
__responder_keepers: "{{ __resilience_keepers | difference([inventory_hostname]) }}"
# The public keys of all observers, for ssh-keygen. Their signatures are valid for evidence of incidents only.
__responder_signers: |
  {% for host in __responder_observers %}
  {{ host }} namespaces="fraiseql-resilience-incident" {{ hostvars[host].__responder_public.stdout | default('') | trim }}
  {% endfor %}
