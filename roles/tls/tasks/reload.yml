---
# Included on a host with a new certificate or authority. Each service reloads it without disconnecting clients. Processes that only
# connect to others (pg_receivewal, standbys) read it at their next connection. Only etcd must restart, one host after the other.
- name: reload | Reload services that use the host's certificate
  ansible.builtin.shell:
    cmd: |
      for unit in pgbackrest.service pgbouncer.service patroni.service; do
        if systemctl is-active --quiet "$unit"; then systemctl reload "$unit" || exit 1; fi
      done
      {% if resilience_layout.monitoring %}
      # HAProxy uses the certificate for its metrics. After a reload, its old process runs no more health checks.
      if systemctl is-active --quiet haproxy.service; then
        systemctl reload haproxy.service && /usr/local/lib/fraiseql-resilience/hold_clients.py --reconnect || exit 1
      fi
      # Prometheus accepts certificates of hosts and of people, so this file has both authorities.
      if test -e /etc/prometheus/resilience-people-ca.crt; then
        cat {{ resilience_host.tls.directory }}/ca.crt /etc/prometheus/resilience-people-ca.crt > /etc/prometheus/resilience-clients.crt || exit 1
      fi
      {% endif %}
      test -e /etc/fraiseql-resilience/member.json || exit 0
      # Exit code 2 means that no server runs. It reads the certificate at its start.
      pg_isready --quiet --port={{ resilience_host.settings.resilience_postgresql_port }}; [ $? -ne 2 ] || exit 0
      cd / && runuser --user=postgres -- timeout 10 psql --no-psqlrc --port={{ resilience_host.settings.resilience_postgresql_port }} \
        --dbname='dbname=postgres options=-csearch_path=pg_catalog' --command='SELECT pg_reload_conf()'
  changed_when: true

- name: reload | Restart etcd to read the host's certificate
  ansible.builtin.shell:
    cmd: "! systemctl is-active --quiet etcd.service || systemctl restart etcd.service"
  changed_when: true
  throttle: 1
  when: "'etcd' in resilience_host.roles"
