---
argument_specs:
  main:
    short_description: The certificate of a host and the authority that it trusts
    description:
      - Installs the host's certificate, its key and the certificate authority for all services of the collection.
      - resilience_tls_ca, resilience_tls_cert and resilience_tls_key name the files on the control node.
      - With resilience_tls_ca_key instead of the last two, the host makes its own key, and the role issues and renews its certificate.
    author: FraiseQL contributors
    version_added: 0.1.0
    options:
      tls_directory:
        description: Directory of the host's certificate.
        type: path
        default: /etc/fraiseql-resilience/tls
      tls_group:
        description: Group that may read the private key.
        type: str
        default: resilience-tls
      tls_readers:
        description: Operating system users that are added to this group.
        type: list
        elements: str
        default: []
      tls_notify:
        description: >-
          Handlers that reload services after the certificate has changed. They belong to the role that includes this
          one.
        type: list
        elements: str
        default: []
