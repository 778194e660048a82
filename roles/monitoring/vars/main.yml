---
__monitoring_tls: "{{ __resilience_tls }}"
__monitoring_is_observer: "{{ inventory_hostname in groups[resilience_observers_group] | default([]) }}"
__monitoring_is_member: "{{ inventory_hostname in __resilience_members }}"
__monitoring_observers: "{{ groups[resilience_observers_group] | default([]) | select('in', groups[resilience_cluster]) }}"
__monitoring_gateways: "{{ groups[resilience_gateways_group] | default([]) | select('in', groups[resilience_cluster]) }}"
# The gateway for the test transactions: the first one of the cluster.
__monitoring_gateway: "{{ hostvars[__monitoring_gateways | sort | first | default(inventory_hostname)] }}"
__monitoring_applications: "{{ groups[resilience_applications_group] | default([]) | select('in', groups[resilience_cluster]) }}"
# Hosts in a functional group of the cluster.
__monitoring_hosts: >-
  {{ (__resilience_members + __monitoring_gateways + __monitoring_observers
      + groups[resilience_repositories_group] | default([]) + groups[resilience_etcd_group] | default([]))
     | unique | select('in', groups[resilience_cluster]) | sort }}
# Units on this host. Each one has the name of its Debian package.
__monitoring_units: >-
  {{ ['prometheus-node-exporter']
     + (['prometheus-postgres-exporter'] if (__monitoring_is_member or __monitoring_is_observer) else [])
     + (['prometheus-blackbox-exporter', 'prometheus-alertmanager', 'prometheus'] if __monitoring_is_observer else []) }}
# Default collectors of each Debian release's PostgreSQL exporter. They are switched off, because no alert uses them.
__monitoring_collectors: >-
  {{ ['database', 'bgwriter'] if ansible_facts['distribution_major_version'] == '12' else
     ['database', 'locks', 'replication', 'replication_slot', 'roles', 'stat_bgwriter', 'stat_database', 'stat_user_tables',
      'statio_user_tables', 'wal'] }}
# What the exporter connects to: on members, the local socket; on observers, the gateway, as the probe's role.
__monitoring_source: >-
  {%- if __monitoring_is_observer -%}
  postgresql://{{ (resilience_probe_user ~ __resilience_turn) | urlencode }}:{{ resilience_probe_password | urlencode | replace('/', '%2F') }}@
  {{- __monitoring_gateway.resilience_address | default(__monitoring_gateway.inventory_hostname) | regex_replace('^(.*:.*)$', '[\1]') }}:
  {{- __monitoring_gateway.gateway_port | default(6432) }}/{{ resilience_probe_database | urlencode }}
  {{- '?sslmode=verify-full&connect_timeout=2&sslrootcert=' ~ __monitoring_tls }}/ca.crt
  {%- else -%}
  postgresql://{{ (resilience_monitor_user ~ __resilience_turn) | urlencode }}:
  {{- resilience_monitor_password | urlencode | replace('/', '%2F') }}@/postgres?host=
  {{- '/var/run/postgresql&connect_timeout=2&search_path=pg_catalog&port=' }}{{ resilience_postgresql_port }}
  {%- endif -%}
# Configuration files of this host, with the unit that reads each one.
__monitoring_files: >-
  {{ __monitoring_files_of_units + __monitoring_files_of_hosts
     + (__monitoring_files_of_postgres if (__monitoring_is_member or __monitoring_is_observer) else [])
     + (__monitoring_files_of_observers if __monitoring_is_observer else [])
     + (__monitoring_files_of_partners if __monitoring_is_observer and __monitoring_partner else []) }}
# The same files for the module files. In check mode, the group prometheus may not exist yet, because a package creates it.
__monitoring_placed: >-
  {%- set placed = [{'dest': '/etc/prometheus', 'directory': true, 'mode': '0755'}] -%}
  {%- if __monitoring_is_observer | bool -%}
  {%- set _ = placed.append({'dest': '/etc/prometheus/resilience-consoles', 'directory': true, 'mode': '0755'}) -%}
  {%- endif -%}
  {%- for file in __monitoring_files_of_units -%}
  {%- set _ = placed.append({'dest': file.dest | dirname, 'directory': true, 'mode': '0755'}) -%}
  {%- endfor -%}
  {%- for file in __monitoring_files -%}
  {%- set _ = placed.append({'dest': file.dest, 'content': file.text, 'mode': file.mode | default('0644'), 'validate': file.validate | default(none),
        'group': 'root' if ansible_check_mode and __resilience_apt | default({}) is changed else 'prometheus'}) -%}
  {%- endfor -%}
  {{ placed }}
# Debian's units start before a slow network is up, and give up after half a second.
__monitoring_files_of_units: >-
  {%- set found = [] -%}
  {%- for unit in __monitoring_units -%}
  {%- set _ = found.append({'dest': '/etc/systemd/system/%s.service.d/resilience.conf' | format(unit), 'unit': unit, 'text': __monitoring_unit}) -%}
  {%- endfor -%}
  {{ found }}
__monitoring_unit: |
  # Written by role monitoring of fraiseql.resilience. The playbook site overwrites changes here.
  [Unit]
  Wants=network-online.target
  After=network-online.target
  StartLimitIntervalSec=0

  [Service]
  RestartSec=2
__monitoring_files_of_hosts:
  - dest: /etc/prometheus/resilience-web.yml
    unit: prometheus-node-exporter
    text: "{{ __monitoring_web | to_nice_yaml }}"
  - dest: /etc/default/prometheus-node-exporter
    unit: prometheus-node-exporter
    text: |
      # Written by role monitoring of fraiseql.resilience. The playbook site overwrites changes here.
      ARGS='{{ __monitoring_args_node | join(' ') }}'
__monitoring_files_of_postgres:
  - dest: /etc/prometheus/resilience-queries.yml
    unit: prometheus-postgres-exporter
    text: "{{ lookup('ansible.builtin.file', 'transaction_queries.yml' if __monitoring_is_observer else 'member_queries.yml') }}\n"
  - dest: /etc/default/prometheus-postgres-exporter
    unit: prometheus-postgres-exporter
    mode: "0600"
    text: |
      # Written by role monitoring of fraiseql.resilience. The playbook site overwrites changes here.
      DATA_SOURCE_NAME='{{ __monitoring_source }}'
      ARGS='{{ __monitoring_args_postgres | join(' ') }}'
__monitoring_files_of_observers:
  - dest: /etc/prometheus/resilience-web-people.yml
    unit: prometheus
    text: "{{ __monitoring_web_people | to_nice_yaml }}"
  - dest: /etc/prometheus/resilience-people-ca.crt
    unit: prometheus
    text: "{{ __monitoring_people_ca }}"
  - dest: /etc/prometheus/resilience-clients.crt
    unit: prometheus
    text: "{{ lookup('ansible.builtin.file', resilience_tls_ca) ~ '\n' ~ __monitoring_people_ca }}"
  - dest: /etc/prometheus/resilience-alerts.yml
    validate: /usr/bin/promtool check rules %s
    unit: prometheus
    text: "{{ __monitoring_alerts }}\n"
  - dest: /etc/prometheus/resilience-objectives.yml
    validate: /usr/bin/promtool check rules %s
    unit: prometheus
    text: "{{ {'groups': [{'name': 'objectives', 'interval': '15s', 'rules': __monitoring_objectives}]} | to_nice_yaml }}"
  - dest: /etc/prometheus/prometheus.yml
    validate: /usr/bin/promtool check config --syntax-only %s
    unit: prometheus
    text: "{{ __monitoring_prometheus | to_nice_yaml(sort_keys=false) }}"
  - dest: /etc/prometheus/resilience-consoles/dashboard.html
    unit: prometheus
    text: "{{ lookup('ansible.builtin.file', 'dashboard.html') }}\n"
  - dest: /etc/default/prometheus
    unit: prometheus
    text: |
      # Written by role monitoring of fraiseql.resilience. The playbook site overwrites changes here.
      ARGS='{{ __monitoring_args_prometheus | join(' ') }}'
  - dest: /etc/prometheus/alertmanager.yml
    validate: /usr/bin/amtool check-config %s
    unit: prometheus-alertmanager
    mode: "0640"
    text: "{{ __monitoring_responding | to_nice_yaml(sort_keys=false) }}"
  - dest: /etc/default/prometheus-alertmanager
    unit: prometheus-alertmanager
    text: |
      # Written by role monitoring of fraiseql.resilience. The playbook site overwrites changes here.
      ARGS='{{ __monitoring_args_alertmanager | join(' ') }}'
  - dest: /etc/prometheus/blackbox.yml
    unit: prometheus-blackbox-exporter
    text: "{{ {'modules': __monitoring_probes} | to_nice_yaml }}"
  - dest: /etc/default/prometheus-blackbox-exporter
    unit: prometheus-blackbox-exporter
    text: |
      # Written by role monitoring of fraiseql.resilience. The playbook site overwrites changes here.
      ARGS='--config.file=/etc/prometheus/blackbox.yml --web.listen-address=127.0.0.1:{{ monitoring_blackbox_port }}'
# The alert rules, with the links and the first steps of their runbooks.
__monitoring_alerts: >-
  {{ lookup('ansible.builtin.file', 'alerts.yml')
     | fraiseql.resilience.alert_rules(__resilience_documentation, resilience_cluster, resilience_runbook_directory | default('')) }}
# Clients need a certificate of the hosts' authority.
__monitoring_web:
  tls_server_config:
    cert_file: "{{ __monitoring_tls }}/host.crt"
    key_file: "{{ __monitoring_tls }}/host.key"
    client_auth_type: RequireAndVerifyClientCert
    client_ca_file: "{{ __monitoring_tls }}/ca.crt"
    min_version: TLS12
# Only Prometheus, with the dashboard, also accepts certificates of people.
__monitoring_web_people: >-
  {{ __monitoring_web | combine({'tls_server_config': {'client_ca_file': '/etc/prometheus/resilience-clients.crt'}}, recursive=true) }}
__monitoring_people_ca: "{{ lookup('ansible.builtin.file', monitoring_people_ca) ~ '\n' if monitoring_people_ca else '' }}"
__monitoring_client:
  ca_file: "{{ __monitoring_tls }}/ca.crt"
  cert_file: "{{ __monitoring_tls }}/host.crt"
  key_file: "{{ __monitoring_tls }}/host.key"
__monitoring_probes:
  agent: {prober: http, timeout: 2s, http: {valid_status_codes: [200], preferred_ip_protocol: ip4}}
  port: {prober: tcp, timeout: 2s, tcp: {preferred_ip_protocol: ip4}}
  certificate:
    prober: tcp
    timeout: 2s
    tcp: {preferred_ip_protocol: ip4, tls: true, tls_config: "{{ __monitoring_client }}"}
__monitoring_args_node:
  - "--web.listen-address={{ __resilience_place }}:{{ monitoring_node_port }}"
  - --web.config.file=/etc/prometheus/resilience-web.yml
  - "--collector.textfile.directory={{ backup_metrics_directory | default('/var/lib/prometheus/node-exporter') }}"
  - --collector.systemd
  - --collector.systemd.unit-include=(resilience-.*|postgresql.*|patroni.*|pgbackrest|pgbouncer|haproxy|etcd)[.](service|timer)
  - --collector.systemd.enable-restarts-metrics
  # Debian also excludes /mnt and /media, where a site may have its database.
  - --collector.filesystem.mount-points-exclude=^/(dev|proc|run|sys|var/lib/(docker|containers/storage)/.+)($|/)
__monitoring_args_postgres: >-
  {{ ['--web.listen-address=' ~ __resilience_place ~ ':' ~ monitoring_postgres_port, '--web.config.file=/etc/prometheus/resilience-web.yml',
      '--disable-default-metrics', '--disable-settings-metrics', '--extend.query-path=/etc/prometheus/resilience-queries.yml']
     + __monitoring_collectors | map('regex_replace', '^', '--no-collector.') | list }}
__monitoring_args_prometheus:
  - --config.file=/etc/prometheus/prometheus.yml
  - "--storage.tsdb.retention.time={{ monitoring_retention_days }}d"
  - "--web.listen-address={{ __resilience_place }}:{{ monitoring_prometheus_port }}"
  - --web.config.file=/etc/prometheus/resilience-web-people.yml
  - --web.console.templates=/etc/prometheus/resilience-consoles
  - --web.console.libraries=/etc/prometheus/resilience-consoles
__monitoring_args_alertmanager:
  - --config.file=/etc/prometheus/alertmanager.yml
  - "--web.listen-address={{ __resilience_place }}:{{ monitoring_alertmanager_port }}"
  - "--web.external-url=https://{{ __resilience_place }}:{{ monitoring_alertmanager_port }}/"
  - --web.config.file=/etc/prometheus/resilience-web.yml
  # How often Alertmanager saves silences and sent notifications. After a crash, it pages again for alerts since the last save.
  - --data.maintenance-interval=10s
  - "--cluster.listen-address={{ __monitoring_gossip if __monitoring_partner else '' }}"
# The Alertmanagers of two observers form a cluster, which sends each alert once. With three observers, this does not work: Alertmanager
# 0.28 and older expect the same name in the certificates of all other observers.
__monitoring_partner: >-
  {{ __monitoring_observers | difference([inventory_hostname]) | first
     if __monitoring_observers | length == 2 and __monitoring_own.stdout | default('') and monitoring_gossip_port | int > 0 else '' }}
__monitoring_partner_address: "{{ hostvars[__monitoring_partner].resilience_address | default(__monitoring_partner, true) }}"
__monitoring_partner_port: "{{ hostvars[__monitoring_partner].monitoring_gossip_port | default(9094) }}"
__monitoring_gossip: >-
  {{ __monitoring_own.stdout | regex_replace('^(.*:.*)$', '[\1]') }}:{{ monitoring_gossip_port }}
  --cluster.peer={{ __monitoring_partner_address | regex_replace('^(.*:.*)$', '[\1]') }}:{{ __monitoring_partner_port }}
  --cluster.tls-config=/etc/prometheus/resilience-gossip.yml
__monitoring_files_of_partners:
  - dest: /etc/prometheus/resilience-gossip.yml
    unit: prometheus-alertmanager
    text: >-
      {{ __monitoring_web | combine({'tls_client_config': __monitoring_client | combine({'server_name': __monitoring_partner_address})})
         | to_nice_yaml }}
# Limits of the alerts, as time series. So the alert rules are the same at every site, and are tested unchanged. The archive's age is only
# known to the minute, so the limit for rpo_seconds is at least 120 s.
__monitoring_objectives: >-
  {%- set rules = [] -%}
  {%- for name, value in {
        'failed_ratio': (1 - resilience_objectives.availability_percent | float / 100) | round(8),
        'rpo_seconds': [resilience_objectives.rpo_seconds | float, 120] | max,
        'rto_seconds': resilience_objectives.rto_seconds | float,
        'retention_seconds': resilience_objectives.retention_days | float * 86400}.items() -%}
  {%- set _ = rules.append({'record': 'resilience:objective_' ~ name, 'expr': 'vector(' ~ value ~ ')'}) -%}
  {%- endfor -%}
  {%- for name, ages in {
        'backup_age_seconds': monitoring_backup_age_seconds,
        'full_backup_age_seconds': monitoring_full_backup_age_seconds,
        'verification_age_seconds': monitoring_verification_age_seconds}.items() -%}
  {%- for repo, age in ages.items() -%}
  {%- set _ = rules.append({'record': 'resilience:objective_' ~ name, 'expr': 'vector(' ~ age ~ ')', 'labels': {'repo': repo | string}}) -%}
  {%- endfor -%}
  {%- endfor -%}
  {%- for host in __monitoring_applications -%}
  {%- for endpoint in ['startup', 'liveness', 'readiness'] if hostvars[host]['application_' ~ endpoint ~ '_url'] | default('') -%}
  {%- set _ = rules.append({
        'record': 'resilience:objective_application_seconds',
        'expr': 'vector(%d)' | format(__monitoring_application_lag + hostvars[host].application_ready_seconds | default(60) | int),
        'labels': {'cluster': resilience_cluster, 'instance': host, 'endpoint': endpoint}}) -%}
  {%- endfor -%}
  {%- endfor -%}
  {%- if __monitoring_applications -%}
  {%- set restart = hostvars[__monitoring_applications | first].application_ready_seconds | default(60) | int -%}
  {%- set _ = rules.append({
        'record': 'resilience:objective_application_outage_seconds',
        'expr': 'vector(%d)' | format(__monitoring_application_lag + (restart if __monitoring_applications | length == 1 else 0)),
        'labels': {'cluster': resilience_cluster}}) -%}
  {%- endif -%}
  {{ rules }}
# Seconds until Prometheus surely knows that a restarted application is ready again: the intervals of the check, the scrape and the rules,
# and a reserve. A planned restart takes up to application_ready_seconds on one host after the other, and must not fire an alert.
__monitoring_application_lag: 45
# Scrape jobs: hosts, port, interval and timeout in seconds; for the blackbox exporter also its module (probe) and the path.
__monitoring_jobs: >-
  {{ [
      {'job': 'transaction', 'hosts': __monitoring_observers, 'port': monitoring_postgres_port, 'every': 5, 'deadline': 3},
      {'job': 'postgresql', 'hosts': __resilience_members, 'port': monitoring_postgres_port, 'every': 10, 'deadline': 5},
      {'job': 'node', 'hosts': __monitoring_hosts, 'port': monitoring_node_port, 'every': 15, 'deadline': 10},
      {'job': 'haproxy', 'hosts': __monitoring_gateways, 'port': __monitoring_gateway.gateway_metrics_port | default(8404),
       'every': 5, 'deadline': 3},
      {'job': 'prometheus', 'hosts': __monitoring_observers, 'port': monitoring_prometheus_port, 'every': 15, 'deadline': 10},
      {'job': 'alertmanager', 'hosts': __monitoring_observers, 'port': monitoring_alertmanager_port, 'every': 15, 'deadline': 10},
      {'job': 'primary', 'hosts': __resilience_members, 'port': __resilience_health_port, 'every': 5, 'deadline': 3,
       'probe': 'agent', 'path': '/primary'},
      {'job': 'ready', 'hosts': __resilience_members, 'port': __resilience_health_port, 'every': 5, 'deadline': 3,
       'probe': 'agent', 'path': '/readyz'},
      {'job': 'health', 'hosts': (__resilience_members + __monitoring_gateways + __monitoring_observers + __monitoring_applications) | unique,
       'port': __resilience_health_port, 'every': 15, 'deadline': 5, 'scheme': 'http'},
      {'job': 'gateway', 'hosts': __monitoring_gateways, 'port': __monitoring_gateway.gateway_port | default(6432),
       'every': 5, 'deadline': 3, 'probe': 'port'},
      {'job': 'certificate', 'hosts': __monitoring_hosts, 'port': monitoring_node_port, 'every': 15, 'deadline': 10, 'probe': 'certificate'},
     ] | selectattr('hosts') }}
__monitoring_scrapes: >-
  {%- set found = [] -%}
  {%- for job in __monitoring_jobs -%}
  {%- set targets = [] -%}
  {%- for host in job.hosts -%}
  {%- set place = hostvars[host].resilience_address | default(host) | regex_replace('^(.*:.*)$', '[\\1]') -%}
  {%- set port = hostvars[host].health_port | default(8008) if job.job == 'health' else job.port -%}
  {%- set _ = targets.append({
        'targets': [('http://' if job.probe | default('') == 'agent' else '') ~ place ~ ':' ~ port | string | trim ~ job.path | default('')],
        'labels': {'cluster': resilience_cluster, 'instance': host}}) -%}
  {%- endfor -%}
  {%- set one = {'job_name': job.job, 'scrape_interval': job.every ~ 's', 'scrape_timeout': job.deadline ~ 's', 'static_configs': targets} -%}
  {%- if job.probe is defined -%}
  {%- set _ = one.update({
        'metrics_path': '/probe', 'params': {'module': [job.probe]},
        'relabel_configs': [
          {'source_labels': ['__address__'], 'target_label': '__param_target'},
          {'target_label': '__address__', 'replacement': '127.0.0.1:' ~ monitoring_blackbox_port}]}) -%}
  {%- else -%}
  {%- set _ = one.update({'scheme': job.scheme} if job.scheme is defined else {'scheme': 'https', 'tls_config': __monitoring_client}) -%}
  {%- endif -%}
  {%- set _ = found.append(one) -%}
  {%- endfor -%}
  {{ found }}
__monitoring_prometheus:
  global:
    scrape_interval: 15s
    evaluation_interval: 15s
    external_labels: {cluster: "{{ resilience_cluster }}"}
  rule_files: [/etc/prometheus/resilience-objectives.yml, /etc/prometheus/resilience-alerts.yml]
  alerting:
    alertmanagers:
      - scheme: https
        tls_config: "{{ __monitoring_client }}"
        static_configs:
          - targets: ["{{ __resilience_place }}:{{ monitoring_alertmanager_port }}"]
  scrape_configs: "{{ __monitoring_scrapes }}"
# Title and text of each notification. Alertmanager fills in these templates, not Ansible.
__monitoring_title: !unsafe >-
  {{ if eq .Status "resolved" }}Over: {{ end }}{{ .CommonLabels.severity }} {{ .CommonLabels.alertname }}{{ with .CommonAnnotations.summary }}: {{ . }}{{ end }}
__monitoring_body: !unsafe |-
  {{ range .Alerts }}{{ .Annotations.summary }}
  {{ .Annotations.description }}
  First: {{ .Annotations.next }}
  {{ .Annotations.runbook_url }}
  {{ end }}{{ if eq .Status "firing" }}{{ with .CommonAnnotations.steps }}{{ . }}
  {{ end }}Acknowledge: {{ with .CommonLabels -}}
  ansible-playbook -i inventory.yml fraiseql.resilience.acknowledge -e resilience_cluster={{ .cluster }} -e resilience_alert={{ .alertname }}
  {{- end }}{{ end }}
# The part of Alertmanager's configuration for each recipient: one for each severity that the recipient gets. "called" is the name of
# Alertmanager's receiver. Each severity has one for its first recipients, and one for each later step.
__monitoring_recipients: >-
  {%- set found = [] -%}
  {%- for to in monitoring_receivers -%}
  {%- set number = loop.index -%}
  {%- for severity in to.severities -%}
  {%- if to.kind == 'pagerduty' -%}
  {%- set part, one = 'pagerduty_configs', {
        'routing_key': to.secret, 'severity': {'sev1': 'critical', 'sev2': 'error', 'sev3': 'warning'}[severity],
        'description': __monitoring_title, 'details': {'text': __monitoring_body}} -%}
  {%- if to.url is defined -%}{%- set _ = one.update({'url': to.url}) -%}{%- endif -%}
  {%- elif to.kind == 'opsgenie' -%}
  {%- set part, one = 'opsgenie_configs', {
        'api_key': to.secret, 'priority': {'sev1': 'P1', 'sev2': 'P2', 'sev3': 'P3'}[severity],
        'message': __monitoring_title, 'description': __monitoring_body} -%}
  {%- if to.url is defined -%}{%- set _ = one.update({'api_url': to.url}) -%}{%- endif -%}
  {%- elif to.kind == 'slack' -%}
  {%- set part, one = 'slack_configs', {
        'api_url': to.secret, 'send_resolved': true, 'title': __monitoring_title, 'text': __monitoring_body} -%}
  {%- if to.channel is defined -%}{%- set _ = one.update({'channel': to.channel}) -%}{%- endif -%}
  {%- elif to.kind == 'teams' -%}
  {%- set part, one = 'msteamsv2_configs', {
        'webhook_url': to.secret, 'send_resolved': true, 'title': __monitoring_title, 'text': __monitoring_body} -%}
  {%- elif to.kind == 'mail' -%}
  {%- set part, one = 'email_configs', {
        'to': to.to, 'from': to.from, 'smarthost': to.smarthost, 'send_resolved': true,
        'headers': {'Subject': __monitoring_title}, 'text': __monitoring_body} -%}
  {%- if to.user is defined -%}{%- set _ = one.update({'auth_username': to.user, 'auth_password': to.secret}) -%}{%- endif -%}
  {%- elif to.kind == 'ntfy' -%}
  {%- set http = {'tls_config': __monitoring_client} -%}
  {%- if to.secret is defined -%}{%- set _ = http.update({'authorization': {'credentials': to.secret}}) -%}{%- endif -%}
  {%- set part, one = 'webhook_configs', {
        'url': __monitoring_responder_place ~ '/ntfy?' ~ {'topic': to.url, 'person': to.name} | urlencode, 'send_resolved': true,
        'http_config': http} -%}
  {%- else -%}
  {%- set part, one = 'webhook_configs', {'url': to.url, 'send_resolved': true} -%}
  {%- if to.secret is defined -%}{%- set _ = one.update({'http_config': {'authorization': {'credentials': to.secret}}}) -%}{%- endif -%}
  {%- endif -%}
  {%- set step = to.step | default(1) | int -%}
  {%- set _ = found.append({
        'number': number, 'severity': severity, 'step': step, 'called': severity ~ ('-step' ~ step if step > 1 else ''), 'part': part, 'config': one}) -%}
  {%- endfor -%}
  {%- endfor -%}
  {{ found }}
__monitoring_told: >-
  {%- set found = {} -%}
  {%- for name in ['sev1', 'sev2', 'sev3'] + __monitoring_recipients | map(attribute='called') | list -%}
  {%- set _ = found.setdefault(name, {'name': name}) -%}
  {%- endfor -%}
  {%- for one in __monitoring_recipients -%}
  {%- set _ = found[one.called].setdefault(one.part, []).append(one.config) -%}
  {%- endfor -%}
  {{ found.values() | list }}
# What the module receiver_trial needs to know about each receiver. One severity is enough to test a receiver. Pagers that keep an incident
# open also get the end of the TEST.
__monitoring_trials: >-
  {%- set found = [{
        'name': 'monitoring_watchdog_url', 'severity': 'sev1', 'part': 'webhook_configs', 'settings': monitoring_watchdog_url | to_json,
        'config': {'url': monitoring_watchdog_url, 'send_resolved': false} | to_json}] -%}
  {%- for to in monitoring_receivers -%}
  {%- set one = __monitoring_recipients | selectattr('number', '==', loop.index) | first -%}
  {%- set closes = to.kind in ['pagerduty', 'opsgenie'] -%}
  {%- set _ = found.append({
        'name': 'number %s in monitoring_receivers (%s for %s)' | format(loop.index, to.kind, to.severities | join(', ')),
        'severity': one.severity, 'part': one.part, 'closes': closes, 'settings': to | to_json(sort_keys=true),
        'config': one.config | combine({'send_resolved': closes}) | to_json}) -%}
  {%- endfor -%}
  {{ found }}
# Whether receivers that have already accepted a TEST message get another one. The playbook incident changes this.
__monitoring_again: false
# The file that records which receivers have accepted one. Tests change it.
__monitoring_record: /var/lib/fraiseql-resilience/receivers.json
# How long Alertmanager collects alerts before the first message, and before the next one about the same group. For sev1, the values of
# the first route apply.
__monitoring_waits:
  sev1: {}
  sev2: {group_wait: 30s, group_interval: 5m}
  sev3: {group_wait: 5m, group_interval: 30m}
# One route for each severity and step. Alertmanager sends nothing about an alert that has ended or is silenced. So it notifies the
# receivers of a later step only if the alert is not acknowledged.
__monitoring_routes: >-
  {%- set found = [] -%}
  {%- for severity, level in __resilience_severities.items() -%}
  {%- set steps = ([1] + __monitoring_recipients | selectattr('severity', '==', severity) | map(attribute='step') | list) | unique | sort -%}
  {%- for step in steps -%}
  {%- set route = {
        'receiver': severity ~ ('-step' ~ step if step > 1 else ''), 'matchers': ['severity="' ~ severity ~ '"'],
        'repeat_interval': level.update_seconds ~ 's'} -%}
  {%- set _ = route.update(__monitoring_waits[severity]) -%}
  {%- if step > 1 -%}{%- set _ = route.update({'group_wait': level.response_seconds | int * (step - 1) ~ 's'}) -%}{%- endif -%}
  {%- if not loop.last -%}{%- set _ = route.update({'continue': true}) -%}{%- endif -%}
  {%- set _ = found.append(route) -%}
  {%- endfor -%}
  {%- endfor -%}
  {{ found }}
# The person of step 1 is the one who needs help, so IncidentNeedsHelp starts at step 2 if sev1 has that step.
__monitoring_help_routes: >-
  {%- set names, level, found = __monitoring_told | map(attribute='name') | list, __resilience_severities.sev1, [] -%}
  {%- for name in ['sev1-step2' if 'sev1-step2' in names else 'sev1', 'sev1-step3'] if name in names -%}
  {%- set _ = found.append({
        'receiver': name, 'matchers': ['alertname="IncidentNeedsHelp"'], 'continue': not loop.last,
        'group_wait': (level.response_seconds | int * loop.index0) ~ 's', 'repeat_interval': level.update_seconds ~ 's'}) -%}
  {%- endfor -%}
  {{ found }}
__monitoring_alertmanager:
  route:
    # An alert without a matching route pages, so that it is not lost.
    receiver: sev1
    group_by: [cluster, alertname]
    group_wait: 5s
    group_interval: 1m
    repeat_interval: 30m
    # Watchdog: once a minute. The repetition must be shorter than the interval, or Alertmanager skips every second message.
    routes: >-
      {{ [{'receiver': 'watchdog', 'matchers': ['alertname="Watchdog"'], 'group_wait': '0s', 'group_interval': '1m', 'repeat_interval': '50s'}]
         + __monitoring_help_routes + __monitoring_routes }}
  # Alerts that have the same cause notify only once. Alertmanager treats labels that are missing on both sides as equal, so each rule
  # requires them on both sides. Alerts of class data are never inhibited.
  inhibit_rules:
    - source_matchers: ['alertname="HostDown"', 'instance!=""']
      target_matchers: ['alertname!="HostDown"', 'class!="data"', 'instance!=""']
      equal: [cluster, instance]
    - source_matchers: ['alertname="NoPrimary"', 'cluster!=""']
      target_matchers: ['alertname=~"TransactionsFail|TransactionsSlow|GatewayLeadsNowhere|BudgetBurns.*|PoolWaits"', 'class!="data"', 'cluster!=""']
      equal: [cluster]
    - source_matchers: ['alertname=~"CommitsHang|GatewayDown|GatewayLeadsNowhere"', 'cluster!=""']
      target_matchers: ['alertname=~"TransactionsFail|TransactionsSlow|BudgetBurns.*|PoolWaits"', 'class!="data"', 'cluster!=""']
      equal: [cluster]
    # Without the database, the application is not ready on any host.
    - source_matchers: ['alertname=~"NoPrimary|CommitsHang|GatewayDown|GatewayLeadsNowhere|TransactionsFail"', 'cluster!=""']
      target_matchers: ['alertname=~"ApplicationDown|ApplicationUnwell"', 'class!="data"', 'cluster!=""']
      equal: [cluster]
    - source_matchers: ['alertname="ApplicationDown"', 'cluster!=""']
      target_matchers: ['alertname="ApplicationUnwell"', 'class!="data"', 'cluster!=""']
      equal: [cluster]
    - source_matchers: ['alertname="BudgetBurnsFast"', 'cluster!=""']
      target_matchers: ['alertname=~"BudgetBurns|BudgetBurnsSlowly|BudgetWillNotLast"', 'class!="data"', 'cluster!=""']
      equal: [cluster]
    - source_matchers: ['alertname="CertificateExpiresNow"', 'instance!=""']
      target_matchers: ['alertname="CertificateExpires"', 'class!="data"', 'instance!=""']
      equal: [cluster, instance]
  receivers: >-
    {{ [{'name': 'watchdog', 'webhook_configs': [{'url': monitoring_watchdog_url, 'send_resolved': false}]}] + __monitoring_told }}
# The same with the first response, if it is switched on. The responder of this host gets alerts of sev1 and sev2, like any other receiver.
# Its answer is the alert FirstResponse, which people get once. Pagers also get its end, because they keep an incident open.
__monitoring_responds: "{{ responder_port | default(8010) | int > 0 }}"
__monitoring_responder_place: "https://{{ __resilience_place }}:{{ responder_port | default(8010) }}"
__monitoring_responder:
  url: "{{ __monitoring_responder_place }}/alerts"
  send_resolved: true
  http_config: {tls_config: "{{ __monitoring_client }}"}
__monitoring_responding: >-
  {%- set receivers, routes = [], [] -%}
  {%- for receiver in __monitoring_alertmanager.receivers -%}
  {%- set own = {'webhook_configs': receiver.webhook_configs | default([]) + [__monitoring_responder]} if receiver.name in ['sev1', 'sev2'] else {} -%}
  {%- set _ = receivers.append(receiver | combine(own)) -%}
  {%- if receiver.name in ['sev1', 'sev2', 'sev3'] -%}
  {%- set answer = {'name': receiver.name ~ '-response'} -%}
  {%- for part, configs in receiver.items() if part != 'name' -%}
  {%- set once = {} if part in ['pagerduty_configs', 'opsgenie_configs'] else {'send_resolved': false} -%}
  {%- set _ = answer.update({part: configs | map('combine', once) | list}) -%}
  {%- endfor -%}
  {%- set _ = receivers.append(answer) -%}
  {%- set _ = routes.append({
        'receiver': answer.name, 'matchers': ['alertname="FirstResponse"', 'severity="' ~ receiver.name ~ '"'],
        'group_by': ['cluster', 'incident'], 'group_wait': '0s', 'repeat_interval': '1d'}) -%}
  {%- endif -%}
  {%- endfor -%}
  {%- set route = __monitoring_alertmanager.route | combine({'routes': routes + __monitoring_alertmanager.route.routes}) -%}
  {{ __monitoring_alertmanager | combine({'receivers': receivers, 'route': route}) if __monitoring_responds | bool else __monitoring_alertmanager }}
