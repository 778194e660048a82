---
argument_specs:
  main:
    short_description: The first response to alerts, before a person responds
    description:
      - >-
        On observers: a service that opens an incident for an alert, collects and signs evidence, finds the runbook, and sends one message.
        On repository hosts: the same service keeps copies of incidents.
      - The service changes nothing in the cluster, and has no SSH access to other hosts.
      - The playbook site includes this role if resilience_monitoring is true.
    author: FraiseQL contributors
    version_added: 1.0.0
    options:
      responder_port:
        description: TCP port of the service. V(0) switches the first response off.
        type: int
        default: 8010
      responder_phone_url:
        description:
          - >-
            Web address at which phones and browsers reach O(responder_phone_port) of this observer, for example
            V(https://observer1.example.org:8011). It can also be a reverse proxy in front of this port.
          - Links to runbooks begin with this address. Messages of ntfy have a button that acknowledges the alert.
          - If it is empty, messages have no button, and links to runbooks begin with O(resilience_address).
        type: str
        default: ""
      responder_phone_port:
        description: >-
          TCP port of observers for phones and browsers. It serves only the documentation and the button that acknowledges an alert, and
          needs no client certificate. V(0) closes it.
        type: int
        default: 8011
      responder_phone_cert:
        description: >-
          Certificate of O(responder_phone_port), a PEM file on the observer. Phones and browsers must trust it. They trust the default,
          the host's own certificate, only if you install its authority on them.
        type: path
        default: "{{ resilience_host.monitoring_tls.cert }}"
      responder_phone_key:
        description: Key of O(responder_phone_cert). The user C(resilience-responder) must be able to read it.
        type: path
        default: "{{ resilience_host.monitoring_tls.key }}"
