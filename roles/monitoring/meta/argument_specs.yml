---
argument_specs:
  main:
    short_description: Prometheus, Alertmanager and exporters, with tested alerts
    description:
      - >-
        On observers: Prometheus, Alertmanager, the blackbox exporter, and a PostgreSQL exporter that commits
        a test transaction through the gateway. On members: the PostgreSQL exporter. On every host: the node
        exporter.
      - All connections use TLS, and both sides need a certificate.
      - The playbook site includes this role if resilience_monitoring is true.
    author: FraiseQL contributors
    version_added: 1.0.0
    options:
      monitoring_receivers:
        description: Receivers of alerts. The role refuses to continue if a severity has no receiver.
        type: list
        elements: dict
        default: []
        options:
          kind:
            description:
              - Kind of the receiver. V(teams) needs Alertmanager 0.28 or later.
              - V(ntfy) is a topic of an ntfy server. Its messages can have a button that acknowledges the alert (O(responder_phone_url)).
            type: str
            required: true
            choices: [pagerduty, opsgenie, slack, teams, mail, webhook, ntfy]
          severities:
            description: Severities of the alerts that this receiver gets. By default, all.
            type: list
            elements: str
            choices: [sev1, sev2, sev3]
          step:
            description:
              - >-
                When Alertmanager notifies this receiver. V(1): at once. V(2): after the C(response_seconds) of the alert's severity in
                O(resilience_severities). V(3): after twice that time. V(2) and V(3) get no message if the alert is acknowledged by then.
            type: int
            choices: [1, 2, 3]
          escalates:
            description:
              - Whether this receiver escalates alerts by itself. Then its severities cannot have receivers with O(step) 2 or 3.
              - By default, V(true) for V(pagerduty) and V(opsgenie), else V(false).
            type: bool
          secret:
            description:
              - >-
                V(pagerduty): integration key (Events API v2). V(opsgenie): API key. V(slack) and V(teams): address of the webhook.
                V(mail): password. V(webhook): bearer token. V(ntfy): access token.
              - Optional for V(mail), V(webhook) and V(ntfy), otherwise required.
            type: str
            no_log: true
          url:
            description:
              - Address of a V(webhook), or of a topic of V(ntfy), for example V(https://ntfy.example.org/anna).
              - For V(pagerduty) and V(opsgenie), an address instead of the public one.
            type: str
          name:
            description: Name of the person who reads the topic of V(ntfy). Acknowledgements have this name.
            type: str
          channel:
            description: Channel of V(slack).
            type: str
          to:
            description: Recipient of V(mail).
            type: str
          from:
            description: Sender of V(mail). By default, V(resilience@) and the observer's name.
            type: str
          smarthost:
            description: Host and port of the mail server. By default V(localhost:25), a relay on the observer that you have set up.
            type: str
          require_tls:
            description: Whether mail is sent with STARTTLS. By default V(false) for a server on the observer's loopback address, else V(true).
            type: bool
          user:
            description: User for the login to the mail server. Without it, there is no login.
            type: str
      monitoring_test_messages:
        description:
          - Whether new and changed receivers, and O(monitoring_watchdog_url), get a message marked TEST.
          - The role fails if a receiver does not accept its message. Alertmanager then keeps its old receivers.
        type: bool
        default: true
      monitoring_watchdog_url:
        description:
          - Webhook outside this site that gets a message every minute, and pages when the messages stop.
          - Without it, the playbook status warns. The address is often a secret.
        type: str
        no_log: true
      monitoring_people_ca:
        description:
          - Certificate authority for people, a file on the control node.
          - >-
            Its certificates give access to the dashboard and to Prometheus, nothing else. Never use the hosts'
            authority here, because its certificates can change the cluster.
          - If it is empty, only hosts can read Prometheus.
        type: path
        default: ""
      monitoring_runbooks:
        description:
          - Web address of your copy of this documentation. Links in alerts begin with it.
          - If it is empty, links lead to the observer, which serves the documentation on O(responder_phone_port).
        type: str
        default: ""
      monitoring_retention_days:
        description: Days for which Prometheus keeps its data.
        type: int
        default: 40
      monitoring_backup_age_seconds:
        description: Maximum age in seconds of the last good backup, by repository number.
        type: dict
        default: {"1": 10800, "2": 691200, "3": 691200, "4": 691200}
      monitoring_full_backup_age_seconds:
        description: Maximum age in seconds of the last good full backup, by repository number.
        type: dict
        default: {"1": 108000, "2": 691200, "3": 691200, "4": 691200}
      monitoring_verification_age_seconds:
        description: Maximum age in seconds of the last successful restore test, by repository number.
        type: dict
        default: {"1": 129600, "2": 777600, "3": 777600, "4": 777600}
      monitoring_prometheus_port:
        description: TCP port of Prometheus on observers.
        type: int
        default: 9090
      monitoring_alertmanager_port:
        description: TCP port of Alertmanager on observers.
        type: int
        default: 9093
      monitoring_gossip_port:
        description:
          - TCP port on which the Alertmanagers of the observers reach each other, so that people get each alert once.
          - With V(0), people get each alert twice. More than two observers need the certificates that the role tls issues.
        type: int
        default: 9094
      monitoring_blackbox_port:
        description: TCP port of the blackbox exporter on observers, on the loopback address.
        type: int
        default: 9115
      monitoring_node_port:
        description: TCP port of the node exporter on every host.
        type: int
        default: 9100
      monitoring_postgres_port:
        description: TCP port of the PostgreSQL exporter on members and observers. A host that is both also uses the next port.
        type: int
        default: 9187
