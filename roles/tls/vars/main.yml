---
# The key that this run of the role is about. The roles of monitoring ask for theirs.
__tls: "{{ resilience_host[__tls_identity | default('tls')] }}"

# Exists while the services may still use the earlier certificate.
__tls_unloaded: /etc/fraiseql-resilience/{{ __tls.cert | basename }}.unloaded
