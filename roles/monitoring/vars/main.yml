---
__monitoring_is_observer: "{{ 'observers' in resilience_host.functions }}"
__monitoring_is_member: "{{ 'members' in resilience_host.functions }}"
# A member that also observes needs two exporters. Debian's unit runs that of the member.
__monitoring_is_both: "{{ __monitoring_is_observer and __monitoring_is_member }}"
# Where the test transactions go. Without a gateway, each member tests itself, and the primary's result counts.
__monitoring_gateway: "{{ __resilience_entrances | first }}"
# Units on this host. Most have the name of their Debian package.
__monitoring_units: "{{ resilience_host.packages.monitoring + (['prometheus-transaction-exporter'] if __monitoring_is_both else []) }}"
# Default collectors of the PostgreSQL exporter. They are switched off, because no alert uses them. Their names differ between its
# versions, and it does not start with a name that it does not know.
__monitoring_collectors: >-
  {{ __monitoring_exporter.stdout | default('') | regex_findall('(\w+)\s+collector\s+\(default:\s+enabled\)') }}
# What the exporter connects to: on members, the local socket; on observers, the gateway, as the probe's role.
__monitoring_source: "{{ __monitoring_source_of_member if __monitoring_is_member else __monitoring_source_of_observer }}"
__monitoring_source_of_observer: "postgresql://{{ resilience_host.logins.probe | urlencode }}\
  @{{ __monitoring_gateway.place }}:\
  {{ __monitoring_gateway.port }}/{{ resilience_probe_database | urlencode }}\
  ?sslmode=verify-full&connect_timeout=2&sslrootcert={{ resilience_host.tls.ca }}"
__monitoring_source_of_member: "postgresql://{{ resilience_host.logins.monitor | urlencode }}@/postgres\
  ?host=/var/run/postgresql&connect_timeout=2&search_path=pg_catalog&port={{ resilience_postgresql_port }}"
# Not in the address: the exporter cannot read one with a space, and then writes it to its log.
__monitoring_passwords:
  probe: |-
    PGPASSWORD="{{ resilience_probe_password | ansible.builtin.regex_replace('(["$`\\])', '\\\1') }}"
  monitor: |-
    PGPASSWORD="{{ resilience_monitor_password | ansible.builtin.regex_replace('(["$`\\])', '\\\1') }}"
# Configuration files of this host, with the unit that reads each one.
__monitoring_files: >-
  {{ __monitoring_files_of_units + __monitoring_files_of_hosts
     + (__monitoring_files_of_postgres if (__monitoring_is_member or __monitoring_is_observer) else [])
     + (__monitoring_files_of_observers if __monitoring_is_observer else [])
     + (__monitoring_files_of_both if __monitoring_is_both else [])
     + (__monitoring_files_of_partners if __monitoring_is_observer and __monitoring_partners else []) }}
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
    text: "{{ lookup('ansible.builtin.file', 'member_queries.yml' if __monitoring_is_member else 'transaction_queries.yml') }}\n"
  - dest: /etc/default/prometheus-postgres-exporter
    unit: prometheus-postgres-exporter
    mode: "0600"
    text: |
      # Written by role monitoring of fraiseql.resilience. The playbook site overwrites changes here.
      DATA_SOURCE_NAME='{{ __monitoring_source }}'
      {{ __monitoring_passwords['monitor' if __monitoring_is_member else 'probe'] }}
      ARGS='{{ __monitoring_args_postgres | join(' ') | format(monitoring_postgres_port, 'queries') }}'
__monitoring_files_of_both:
  - dest: /etc/prometheus/resilience-transaction.yml
    unit: prometheus-transaction-exporter
    text: "{{ lookup('ansible.builtin.file', 'transaction_queries.yml') }}\n"
  - dest: /etc/default/prometheus-transaction-exporter
    unit: prometheus-transaction-exporter
    mode: "0600"
    text: |
      # Written by role monitoring of fraiseql.resilience. The playbook site overwrites changes here.
      DATA_SOURCE_NAME='{{ __monitoring_source_of_observer }}'
      {{ __monitoring_passwords.probe }}
      ARGS='{{ __monitoring_args_postgres | join(' ') | format(monitoring_postgres_port | int + 1, 'transaction') }}'
  - dest: /etc/systemd/system/prometheus-transaction-exporter.service
    unit: prometheus-transaction-exporter
    text: |
      # Written by role monitoring of fraiseql.resilience. The playbook site overwrites changes here.
      [Unit]
      Description=Test transactions for Prometheus
      [Service]
      User=prometheus
      EnvironmentFile=/etc/default/prometheus-transaction-exporter
      ExecStart=/usr/bin/prometheus-postgres-exporter $ARGS
      Restart=on-failure
      {{ [] | fraiseql.resilience.sandbox }}
      [Install]
      WantedBy=multi-user.target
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
    text: "{{ {'groups': [{'name': 'objectives', 'interval': '15s', 'rules': __monitoring_prometheus.objectives}]} | to_nice_yaml }}"
  - dest: /etc/prometheus/prometheus.yml
    validate: /usr/bin/promtool check config --syntax-only %s
    unit: prometheus
    # to_nice_yaml alone would write a value with the tag !vault in its encrypted form.
    text: "{{ __monitoring_prometheus.config | to_json | from_json | to_nice_yaml(sort_keys=false) }}"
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
    text: "{{ __monitoring_alertmanager.config | combine({'inhibit_rules': __monitoring_inhibitions}) | to_json | from_json | to_nice_yaml(sort_keys=false) }}"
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
    cert_file: "{{ resilience_host.monitoring_tls.cert }}"
    key_file: "{{ resilience_host.monitoring_tls.key }}"
    client_auth_type: RequireAndVerifyClientCert
    client_ca_file: "{{ resilience_host.tls.ca }}"
    min_version: TLS12
# Only Prometheus, with the dashboard, also accepts certificates of people.
__monitoring_web_people: >-
  {{ __monitoring_web | combine({'tls_server_config': {'client_ca_file': '/etc/prometheus/resilience-clients.crt'}}, recursive=true) }}
__monitoring_people_ca: "{{ lookup('ansible.builtin.file', monitoring_people_ca) ~ '\n' if monitoring_people_ca else '' }}"
__monitoring_client:
  ca_file: "{{ resilience_host.tls.ca }}"
  cert_file: "{{ resilience_host.monitoring_tls.cert }}"
  key_file: "{{ resilience_host.monitoring_tls.key }}"
__monitoring_probes:
  agent: {prober: http, timeout: 2s, http: {valid_status_codes: [200], preferred_ip_protocol: ip4}}
  port: {prober: tcp, timeout: 2s, tcp: {preferred_ip_protocol: ip4}}
  certificate:
    prober: tcp
    timeout: 2s
    tcp: {preferred_ip_protocol: ip4, tls: true, tls_config: "{{ __monitoring_client }}"}
__monitoring_args_node:
  - "--web.listen-address={{ resilience_host.place }}:{{ monitoring_node_port }}"
  - --web.config.file=/etc/prometheus/resilience-web.yml
  - "--collector.textfile.directory={{ resilience_host.settings.backup_metrics_directory }}"
  - --collector.systemd
  - --collector.systemd.unit-include=(resilience-.*|postgresql.*|patroni.*|pgbackrest|pgbouncer|haproxy|etcd)[.](service|timer)
  - --collector.systemd.enable-restarts-metrics
  # Debian also excludes /mnt and /media, where a site may have its database.
  - --collector.filesystem.mount-points-exclude=^/(dev|proc|run|sys|var/lib/(docker|containers/storage)/.+)($|/)
# Needs the port, and the name of the file with the queries.
__monitoring_args_postgres: >-
  {{ ['--web.listen-address=' ~ resilience_host.place ~ ':%s', '--web.config.file=/etc/prometheus/resilience-web.yml',
      '--disable-default-metrics', '--disable-settings-metrics', '--extend.query-path=/etc/prometheus/resilience-%s.yml']
     + __monitoring_collectors | map('regex_replace', '^', '--no-collector.') | list }}
__monitoring_args_prometheus:
  - --config.file=/etc/prometheus/prometheus.yml
  - "--storage.tsdb.retention.time={{ monitoring_retention_days }}d"
  - "--web.listen-address={{ resilience_host.place }}:{{ monitoring_prometheus_port }}"
  - --web.config.file=/etc/prometheus/resilience-web-people.yml
  - --web.console.templates=/etc/prometheus/resilience-consoles
  - --web.console.libraries=/etc/prometheus/resilience-consoles
__monitoring_args_alertmanager:
  - --config.file=/etc/prometheus/alertmanager.yml
  - "--web.listen-address={{ resilience_host.place }}:{{ monitoring_alertmanager_port }}"
  - "--web.external-url=https://{{ resilience_host.place }}:{{ monitoring_alertmanager_port }}/"
  - --web.config.file=/etc/prometheus/resilience-web.yml
  # How often Alertmanager saves silences and sent notifications. After a crash, it pages again for alerts since the last save.
  - --data.maintenance-interval=10s
  - "--cluster.listen-address={{ __monitoring_gossip if __monitoring_partners else '' }}"
# The Alertmanagers of the observers form a cluster, which sends each alert once. Alertmanager 0.28 and older expect the same name in the
# certificates of all partners. So more than two observers need the certificates that the role tls issues.
__monitoring_partners: >-
  {{ resilience_layout.observers | reject('==', inventory_hostname)
     if (resilience_layout.observers | length == 2 or resilience_host.issued) and __monitoring_own.stdout | default('')
     and monitoring_gossip_port | int > 0 else [] }}
__monitoring_partner_address: >-
  {{ resilience_host.monitoring_tls.shared_name if resilience_host.issued else resilience_layout.hosts[__monitoring_partners[0]].address }}
__monitoring_gossip: >-
  {{ __monitoring_own.stdout | regex_replace('^(.*:.*)$', '[\1]') }}:{{ monitoring_gossip_port }}
  {{ resilience_layout | fraiseql.resilience.of_hosts(__monitoring_partners, '--cluster.peer={place}:{monitoring_gossip_port}') | join(' ') }}
  --cluster.tls-config=/etc/prometheus/resilience-gossip.yml
__monitoring_files_of_partners:
  - dest: /etc/prometheus/resilience-gossip.yml
    unit: prometheus-alertmanager
    text: >-
      {{ __monitoring_web | combine({'tls_client_config': __monitoring_client | combine({'server_name': __monitoring_partner_address})})
         | to_nice_yaml }}
__monitoring_prometheus: >-
  {{ resilience_layout | fraiseql.resilience.prometheus_config(inventory_hostname, __monitoring_ages, monitoring_blackbox_port | int) }}
__monitoring_ages:
  backup_age_seconds: "{{ monitoring_backup_age_seconds }}"
  full_backup_age_seconds: "{{ monitoring_full_backup_age_seconds }}"
  verification_age_seconds: "{{ monitoring_verification_age_seconds }}"
__monitoring_alertmanager: >-
  {{ monitoring_receivers | fraiseql.resilience.alertmanager_config(monitoring_watchdog_url | default('', true), resilience_host, resilience_severities) }}
# Whether receivers that have already accepted a TEST message get another one. The playbook incident changes this.
__monitoring_again: false
# The file that records which receivers have accepted one. Tests change it.
__monitoring_record: /var/lib/fraiseql-resilience/receivers.json
# Alerts that have the same cause notify only once. Alertmanager treats labels that are missing on both sides as equal, so each rule
# requires them on both sides. Alerts of class data are never inhibited.
__monitoring_inhibitions:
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
