---
schema: fraiseql.resilience/runbook/1
id: certificate_expiry
title: A certificate of the cluster expires soon
owner: Database on call
reviewed: 2026-11-27
review_days: 180
applies_to:
  postgresql: [15, 17]
  engines: [manual, patroni]
  topology: Hosts whose certificates role tls installs.
severity:
  level: sev3
  rule: sev3 from 21 days before it expires, sev1 from 3 days. After it has expired, hosts refuse each other.
detection:
  alerts: [CertificateExpires, CertificateExpiresNow]
  queries:
    - promql: (min by (cluster, instance) (probe_ssl_earliest_cert_expiry) - time()) / 86400
      means: Days until each host's certificate expires
  components: [certificate]
  signs:
    - {component: certificate, is: [warn, fail], weight: 5}
preconditions:
  - You can get new certificates signed, for each host by its resilience_address.
objectives: {rto_seconds: 259200, rpo_seconds: 0}
phases:
  response:
    seconds: 3600
    communication: Say in the operations channel which certificates expire, and when.
  investigation:
    seconds: 14400
    communication: Say when the new certificates will be there.
  mitigation:
    seconds: 172800
    communication: Ask the certificate authority's owner for new certificates, and name the day.
  recovery:
    seconds: 7200
    communication: Say when the rotation begins; no client should notice.
  aftercare:
    seconds: 3600
    communication: Say when the new certificates expire.
parameters:
  CLUSTER: The cluster's name in the inventory; label cluster of the alert.
  STANZA: Its pgBackRest stanza (resilience_stanza), by default the cluster's name.
  MEMBERS: "All members, separated by commas, such as pg-a1,pg-a2,pg-b1."
  HOST: "The hosts that get a new certificate, separated by commas; label instance of the alert."
  HOSTNAME: The name of the host that you are logged in to. The shell sets it.
steps:
  - id: look
    type: check
    title: When does each certificate expire, and do the services use it?
    phase: response
    seconds: 600
    evidence: [subject, authority and end of each installed certificate]
    task: {module: certificate_info, host: $HOST, variables: {min_days: 21}}
    command:
      - host: $HOST
        run: sudo openssl x509 -in /etc/fraiseql-resilience/tls/host.crt -noout -subject -issuer -enddate
    next: {success: new_files, failure: new_files, unknown: new_files}
  - id: new_files
    type: manual
    title: Get new certificates signed
    text: >-
      One for each host, with its resilience_address, for server and client use, and valid for longer than the old
      one. Put them where resilience_tls_ca, resilience_tls_cert and resilience_tls_key point on the control node. By hand, copy them to each host
      as /root/tls/ca.crt, host.crt and host.key.
    phase: mitigation
    seconds: 172800
    destructive: none
    next: {success: plan, failure: escalated, unknown: escalated}
  - id: plan
    type: check
    title: Does each new certificate fit its host?
    phase: investigation
    seconds: 600
    task: {playbook: rotate_certificates, check: true, variables: {resilience_cluster: $CLUSTER}}
    command:
      - {host: $HOST, run: sudo openssl verify -CAfile /root/tls/ca.crt -verify_hostname $HOSTNAME /root/tls/host.crt}
      - {host: $HOST, run: sudo openssl x509 -in /root/tls/host.crt -noout -enddate -checkend 2592000}
    next: {success: agree, failure: escalated, unknown: escalated}
  - id: agree
    type: decision
    title: Rotate the certificates now?
    text: Clients stay connected. Only etcd restarts, one host at a time. Still, choose a quiet hour.
    phase: investigation
    seconds: 7200
    branches:
      - {when: "yes", next: rotate}
      - {when: "no, a file is wrong", next: escalated}
    next: {unknown: escalated}
  - id: rotate
    type: action
    title: Rotate the certificates, one host after the other
    text: >-
      If the run is interrupted, run it again. By hand, the first command compares the certificate with its key. Then each host trusts both
      authorities before the first certificate changes, so run each block on all hosts before you begin the next one. The old authority stays
      trusted. With the engine patroni, also restart etcd.service, one host at a time.
    phase: recovery
    seconds: 3600
    destructive: reversible
    approvals: 1
    irreversible: A certificate that expires earlier than the installed one is refused, so you cannot go back. Rotate to a third one instead.
    task: {playbook: rotate_certificates, variables: {resilience_cluster: $CLUSTER, resilience_confirm: $CLUSTER}}
    command:
      - host: $HOST
        run: diff <(sudo openssl x509 -in /root/tls/host.crt -noout -pubkey) <(sudo openssl pkey -in /root/tls/host.key -pubout)
      - host: $HOST
        run: |
          sudo sh -c 'cmp --silent /root/tls/ca.crt /etc/fraiseql-resilience/tls/ca.crt || cat /root/tls/ca.crt >>/etc/fraiseql-resilience/tls/ca.crt'
          sudo systemctl try-reload-or-restart 'pgbackrest*' 'pgbouncer*' 'patroni*' 'postgresql@*'
      - host: $HOST
        run: |
          sudo install --group resilience-tls --mode 640 /root/tls/host.key /etc/fraiseql-resilience/tls/host.key
          sudo install --group resilience-tls --mode 644 /root/tls/host.crt /etc/fraiseql-resilience/tls/host.crt
          sudo systemctl try-reload-or-restart 'pgbackrest*' 'pgbouncer*' 'patroni*' 'postgresql@*'
    next: {success: new_ones, failure: escalated, unknown: escalated}
  - id: new_ones
    type: check
    title: Is each certificate valid for another month?
    phase: recovery
    seconds: 300
    task: {module: certificate_info, host: $HOST, variables: {min_days: 30}}
    command:
      - host: $HOST
        run: sudo openssl x509 -in /etc/fraiseql-resilience/tls/host.crt -noout -enddate -checkend 2592000
    next: {success: whole, failure: escalated, unknown: escalated}
  - id: whole
    type: check
    title: Can the cluster be recovered right now?
    phase: aftercare
    seconds: 120
    task: {playbook: status, variables: {resilience_cluster: $CLUSTER}}
    command:
      - host: observers
        run: curl --silent --show-error --fail --fail-early --max-time 3 "http://{$MEMBERS}:8008/readyz"
      - {host: repositories, run: "sudo -u postgres pgbackrest --stanza=$STANZA info | grep 'status: ok'"}
    next: {success: done, failure: escalated, unknown: escalated}
  - {id: done, type: end, title: Every service uses its new certificate, verdict: passed}
  - {id: escalated, type: end, title: "Escalate to the next contact, and say how many days are left", verdict: failed}
verification: [whole]
drill:
  outage: false
  failures: false
  answers: {new_files: done, agree: rotate}
  not_tested: ["How to request new certificates, and how long signing takes", "A certificate that has already expired"]
contacts:
  - {role: Database on call, for: leads the incident and runs the steps, after_seconds: 0}
  - {role: Operator of the certificate authority, for: signs new certificates, after_seconds: 3600}
  - {role: Head of operations, for: is told if only three days are left, after_seconds: 172800}
questions:
  - Why were the certificates not renewed before the alert?
  - Did a transaction of the probe fail during the rotation?
references:
  - docs/how-to/rotation.md#new-certificates
  - docs/how-to/rotation.md#in-transit
  - docs/how-to/approvals.md
