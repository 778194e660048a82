---
# TCP port of the responder on observers and repository hosts. 0 switches the first response off.
responder_port: 8010
# Web address at which phones and browsers reach responder_phone_port of this observer, for example https://observer1.example.org:8011. Links to
# runbooks begin with it, and messages of ntfy have a button that acknowledges the alert. If it is empty, messages have no button, and the links
# begin with resilience_address.
responder_phone_url: ""
# TCP port of observers for phones and browsers. It serves only the documentation and the button that acknowledges an alert. 0 closes it.
responder_phone_port: 8011
# Certificate of responder_phone_port, a file on the observer. Phones and browsers must trust it.
responder_phone_cert: "{{ resilience_host.monitoring_tls.cert }}"
# Key of this certificate. The user resilience-responder must be able to read it.
responder_phone_key: "{{ resilience_host.monitoring_tls.key }}"
