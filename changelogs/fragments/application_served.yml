---
minor_changes:
  - application - with ``application_flags_url``, the role reads the values of the feature flags back from the service.
  - >-
    application - ``application_dependencies`` names external services. The new alert ``DependencyLost`` and the runbook ``dependency_lost``
    cover their loss.
  - gateway - with ``gateway_application_port``, HAProxy routes HTTP requests to the ready hosts of the application. The lab uses it.
