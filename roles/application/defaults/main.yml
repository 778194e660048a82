---
# Program that the service runs, with its path and arguments. Empty if a package or you have installed the unit.
application_command: ""
# Command that makes the running service read its files again, for example /bin/kill -HUP $MAINPID. Without it, the service restarts.
application_reload_command: ""
# Environment variables of the service. They may hold secrets.
application_environment: {}
# Configuration files of the service, in /etc. Each entry is one of module files. --diff shows their content.
application_files: []
# The same for files that hold secrets. Only root and the service can read them.
application_secret_files: []
# Feature flags of the service: a file on the control node in flagd's format.
application_flags: ""
# Web address at which the service, or its flagd, resolves all feature flags (OpenFeature's protocol OFREP). The role waits until the
# values there are those of application_flags. If it is empty, the values are not read back.
application_flags_url: ""
# Attributes of the user for whom the feature flags are read back, for example an email address that a targeting rule matches.
application_flags_context: {}
# Web address that answers with status 200 once the service has started. Empty for none.
application_startup_url: ""
# Web address that answers with status 200 while the service does not hang. Empty for none.
application_liveness_url: ""
# External services that the application needs, by name. Each value is a web address, or tcp://HOST:PORT. The health agent checks them
# from each host of the application. The addresses must not contain secrets.
application_dependencies: {}
# Web address to which users send their requests, for example of the load balancer or of GraphQL. During a drill, the observer also sends
# a request every 100 ms, and the report shows the outage as users felt it. If it is empty, the observer uses application_readiness_url
# with the address of each host.
application_users_url: ""
# JSON that this request sends with POST, for example a GraphQL query. If it is empty, the request is a GET.
application_users_body: {}
# Seconds that the service may take to become ready.
application_ready_seconds: 60
