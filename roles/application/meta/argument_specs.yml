---
argument_specs:
  main:
    short_description: The service that uses the database
    description:
      - Runs any systemd service on its own hosts, with its environment, configuration files and feature flags.
      - The service never runs as root.
    author: FraiseQL contributors
    version_added: 1.0.0
    options:
      application_service:
        description: Name of the systemd unit without C(.service).
        type: str
        required: true
      application_user:
        description: >-
          Linux user of the service. The role creates the user if O(application_command) is set and the user does not exist.
        type: str
        required: true
      application_command:
        description: Program that the service runs, with its path and arguments. Empty if a package or you have installed the unit.
        type: str
        default: ""
      application_reload_command:
        description: >-
          Command that makes the running service read its files again, for example C(/bin/kill -HUP $MAINPID). Without it, the
          service restarts.
        type: str
        default: ""
      application_environment:
        description: Environment variables of the service. They may hold secrets.
        # Not no_log: Ansible would mask each value in all further output, also the number 1. The tasks hide it.
        type: dict
        default: {}
      application_files:
        description:
          - Configuration files of the service, in C(/etc). Each entry is one of M(fraiseql.resilience.files).
          - C(--diff) shows their content.
        type: list
        elements: dict
        default: []
      application_secret_files:
        description: The same for files that hold secrets. Only root and the service can read them.
        type: list
        elements: dict
        default: []
      application_flags:
        description: "Feature flags of the service: a file on the control node in flagd's format."
        type: str
        default: ""
      application_readiness_url:
        description: Web address that answers with status 200 while the service is ready for clients. The host itself asks it.
        type: str
        required: true
      application_flags_url:
        description: >-
          Web address at which the service, or its flagd, resolves all feature flags (OpenFeature's protocol OFREP). The role waits
          until the values there are those of application_flags. If it is empty, the values are not read back.
        type: str
        default: ""
      application_flags_context:
        description: >-
          Attributes of the user for whom the feature flags are read back, for example an email address that a targeting rule matches.
        type: dict
        default: {}
      application_startup_url:
        description: Web address that answers with status 200 once the service has started. Empty for none.
        type: str
        default: ""
      application_liveness_url:
        description: Web address that answers with status 200 while the service does not hang. Empty for none.
        type: str
        default: ""
      application_dependencies:
        description: >-
          External services that the application needs, by name. Each value is a web address, or tcp://HOST:PORT. The health agent
          checks them from each host of the application. The addresses must not contain secrets.
        type: dict
        default: {}
      application_users_url:
        description:
          - Web address to which users send their requests, for example of the load balancer or of GraphQL. During a drill, the observer
            also sends a request every 100 ms, and the report shows the outage as users felt it.
          - If it is empty, the observer uses O(application_readiness_url) with the address of each host.
        type: str
        default: ""
      application_users_body:
        description: JSON that this request sends with POST, for example a GraphQL query. If it is empty, the request is a GET.
        type: dict
        default: {}
      application_ready_seconds:
        description: Seconds that the service may take to become ready.
        type: int
        default: 60
