---
# Receivers of alerts, for example [{kind: mail, to: dba@example.org}]. README.md lists their fields. The role fails if a severity has no
# receiver.
monitoring_receivers: []
# Whether new and changed receivers get a message marked TEST. The role fails if a receiver does not accept it.
monitoring_test_messages: true
# Web address of your copy of this documentation. Links in alerts begin with it. If it is empty, they lead to the observer, which serves the
# documentation on responder_phone_port.
monitoring_runbooks: ""
# Certificate authority for people, a file on the control node. Its certificates give access to the dashboard and to Prometheus, nothing
# else. Never use the hosts' authority here, because its certificates can change the cluster.
monitoring_people_ca: ""
# Days for which Prometheus keeps its data.
monitoring_retention_days: 40
# Maximum age in seconds of the last good backup, by repository number.
monitoring_backup_age_seconds: {"1": 10800, "2": 691200, "3": 691200, "4": 691200}
# Maximum age in seconds of the last good full backup, by repository number.
monitoring_full_backup_age_seconds: {"1": 108000, "2": 691200, "3": 691200, "4": 691200}
# Maximum age in seconds of the last successful restore test, by repository number.
monitoring_verification_age_seconds: {"1": 129600, "2": 777600, "3": 777600, "4": 777600}
# TCP port of Prometheus on observers.
monitoring_prometheus_port: 9090
# TCP port of Alertmanager on observers.
monitoring_alertmanager_port: 9093
# TCP port on which the Alertmanagers of the observers reach each other, so that people get each alert once. With 0, they get it twice.
monitoring_gossip_port: 9094
# TCP port of the blackbox exporter on observers, on the loopback address.
monitoring_blackbox_port: 9115
# TCP port of the node exporter on every host.
monitoring_node_port: 9100
# TCP port of the PostgreSQL exporter on members and observers. A host that is both also uses the next port.
monitoring_postgres_port: 9187
