---
short_description: &purpose >-
  Create the job templates, approval workflows and schedules of this collection in AWX, Tower or Ansible Automation Platform.
description: |
  Run it again after an update of the collection: it changes only what differs.

  docs/how-to/awx.md shows the file awx.yml. This playbook needs the collection awx.awx. The objects are in awx/controller/objects.yml, in the
  variables of the collection infra.aap_configuration.
argument_specs:
  awx:
    short_description: *purpose
    examples: |
      ansible-playbook -i inventory.yml fraiseql.resilience.awx -e resilience_cluster=orders -e @awx.yml --ask-vault-pass
    includes: [known_cluster]
    options:
      aap_hostname:
        description: Address of AWX, with `https`.
        type: str
        required: true
        context: {setting: true}
      aap_token:
        description: Token that may create the objects.
        type: str
        required: true
        no_log: true
        context: {setting: true}
      aap_validate_certs:
        description: Whether to verify AWX's certificate.
        type: bool
        default: true
        context: {setting: true}
      resilience_evidence_key:
        description: Private key without a passphrase with which jobs sign evidence.
        type: path
        required: true
        context: {setting: true}
      resilience_awx_project:
        description: Project in AWX that holds the folder `awx` of this collection.
        type: str
        required: true
        context: {setting: true}
      resilience_awx_inventory:
        description: Inventory in AWX.
        type: str
        required: true
        context: {setting: true}
      resilience_awx_credentials:
        description: Credentials in AWX that log in to the hosts.
        type: list
        elements: str
        required: true
        context: {setting: true}
      resilience_awx_image:
        description: Image of the execution environment.
        type: str
        required: true
        context: {setting: true}
      resilience_awx_organization:
        description: Organization in AWX.
        type: str
        default: Default
        context: {setting: true}
      resilience_awx_token:
        description: Token with which jobs read their approvals. It needs only the scope Read.
        type: str
        required: true
        no_log: true
        context: {setting: true}
      resilience_awx_url:
        description: Address of AWX for jobs. By default `aap_hostname`.
        type: str
        context: {setting: true}
      resilience_awx_update_secrets:
        description: Whether to send the token and the evidence key again. AWX does not tell whether they differ.
        type: bool
        default: false
