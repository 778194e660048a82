---
# A continuity plan. Copy it beside your inventory as continuity.yml. docs/how-to/continuity.md explains each check.
# Durations have a unit: 30 s, 5 min, 1.5 h, 7 d.
schema: fraiseql.resilience/continuity/1
cluster: orders

plan:
  title: Continuity plan of the shop
  version: 3
  owner: anna
  # This person signs the file after each change.
  approver: carla
  review_by: 2027-03-01
  # Older evidence proves nothing.
  review_days: 90

people:
  anna:
    name: Anna Berg
    role: Database on call
    contact: +1 202 555 0101
    # A name in monitoring_receivers. Without it, you call this person by hand.
    receiver: on-call engineer
  ben:
    name: Ben Okafor
    role: Owner of the shop
    contact: +1 202 555 0102
    receiver: second on-call engineer
  carla:
    name: Carla Ruiz
    role: Head of operations
    contact: +1 202 555 0103
    # A name in the file resilience_approvers.
    signs_as: carla@example.org

# Who is called if an alert of sev1 is not acknowledged.
escalation:
  - {person: anna, after: 0 min}
  - {person: ben, after: 5 min}
  - {person: carla, after: 15 min}

services:
  # The service with this name is the cluster.
  database:
    title: Order database
    owner: anna
    # 1 is recovered first.
    priority: 1
    # After this time, the harm is not acceptable.
    maximum_downtime: 3 h
    minimum_operations: One primary accepts writes, without a standby.
    rto: 1 h
    rpo: 5 min
    availability: {percent: 99.95, days: 365}
  checkout:
    title: Checkout
    owner: ben
    priority: 2
    maximum_downtime: 4 h
    minimum_operations: Support takes orders by phone.
    # Counted from the fault, so it includes the time of the database.
    rto: 90 min
    # The time to enter the orders that came by phone.
    work_recovery: 45 min
    depends_on: [database]
  invoices:
    title: Invoices
    owner: ben
    priority: 3
    maximum_downtime: 3 d
    minimum_operations: Invoices wait.
    rto: 1 d
    depends_on: [checkout]

# Each failure class has the name of its runbook. Without rto and rpo, the values of the database apply.
failures:
  primary_host_lost:
    why: A standby in the same region confirms each commit.
    rto: 30 min
    rpo: 0 s
  data_loss:
    why: Standbys repeat a mistake, so only a restore brings the rows back.
    copy: near
  cross_region_restore:
    why: Only the object store in the other region is left.
    copy: far

copies:
  near:
    title: Hourly backups and all WAL on the repository host
    repository: 1
    # The longest time until new data are in this copy.
    interval: 3 min
    retention: 30 d
  far:
    title: Weekly backups and all WAL in the other region
    repository: 2
    interval: 4 min
    retention: 28 d

# Probability and impact are 1 to 5. A risk is high from a product of 10, or with impact 5.
risks:
  hardware:
    title: The primary's host fails
    probability: 4
    impact: 3
    owner: anna
    # avoid, reduce, transfer or accept
    treatment: reduce
    # When the treatment is complete, or is judged again.
    due: 2027-02-15
    controls:
      alerts: [NoPrimary, HostDown]
      runbooks: [primary_host_lost]
  attack:
    title: An attacker deletes orders
    probability: 1
    impact: 5
    owner: carla
    treatment: transfer
    due: 2027-06-30
    controls:
      runbooks: [data_loss]
      # Each operation needs a second person.
      approvals: true
    insurance: Cyber policy, up to 2 million EUR
    liability: Contracts limit it to the fees of one year
    duties: [nis2, gdpr]

# nis2, dora and gdpr. The collection knows their deadlines.
duties:
  nis2:
    owner: carla
    authority: The national CSIRT
    # Your own, earlier deadlines.
    within: {early_warning: 12 h}
  gdpr:
    owner: carla
    authority: The data protection authority

stakeholders:
  customers: {title: Customers, owner: ben, within: 20 min, channel: Status page, message: customers}
  board: {title: Executive board, owner: carla, within: 40 min, channel: Phone, message: executives}
  press: {title: Journalists who ask, owner: carla, within: 2 h, channel: Mail, message: media}

# The playbook incident fills these texts at sev1.
messages:
  executives: |-
    {SEVERITY} since {since}: {what}
    {commander} leads. {progress} Next update by {next_update}.
  media: |-
    {impact} This began at {since}. {progress}
    We will publish more by {next_update}.

prices: {currency: EUR, host_month: 80, disk_gb_month: 0.1, object_gb_month: 0.02, transfer_gb: 0.02}

# IDs of completed follow-up items of exercises.
done: []
