---
# Name of the lab. Its containers are called <name>-<host>, its network <name>.
lab_name: resilience
# Folder for the lab's keys, certificates, secrets and inventory. The role creates it, and removes it with the lab.
lab_directory: .lab
# Network of the lab, within 198.18.0.0/15 and of size /22 or larger. Each region gets a block of 256 addresses. Two labs need two
# networks.
lab_subnet: 198.18.0.0/16
# Debian release of the hosts, trixie (13) or bookworm (12).
lab_debian_release: trixie
# Whether the hosts get PostgreSQL 18 and the newest pgBackRest, Patroni and Prometheus from Debian testing. It needs trixie, whose
# PostgreSQL 17 stays installed. Choose it when you create the lab.
lab_newer_versions: false
# Debian mirror for the image. Empty for the mirror of this machine.
lab_debian_mirror: ""
# Base image from a registry, such as docker.io/library/debian:trixie. Empty to build it with mmdebstrap.
lab_image: ""
# Whether lab_down also removes the image. Keeping it saves two minutes.
lab_remove_image: false
# Name of the lab's cluster and of its inventory group.
lab_cluster: lab
# How Ansible logs in to the hosts. root logs in as root. sudo and su log in as user ops, who becomes root with a password. Choose it
# when you create the lab.
lab_login: root
# Whether the hosts accept SSH only from a jump host, which is a seventh container. Choose it when you create the lab.
lab_jump_host: false
# Whether the names of the cluster's hosts have only IPv6 addresses. Choose it when you create the lab.
lab_ipv6: false
# Seconds that a host may take to boot.
lab_boot_timeout: 300
# Whether the hosts have CAP_SYS_ADMIN, so that systemd confines services as on a real machine. Choose it when you create the lab.
lab_sandbox: false
# Days for which the lab's certificates are valid.
lab_certificate_days: 825
# Bucket of the object store.
lab_s3_bucket: resilience
# TCP port of the object store (HTTPS).
lab_s3_port: 8333
# Region that clients of the object store must name.
lab_s3_region: us-east-1
# MinIO (conda-forge's package minio-server) on this machine.
lab_s3_program: "{{ ansible_playbook_python | dirname }}/minio"
# MinIO's client (conda-forge's package minio-client) on this machine.
lab_s3_client: "{{ ansible_playbook_python | dirname }}/mc"
# ntfy (conda-forge's package ntfy) on this machine. With lab_monitoring, this push server receives the lab's alerts.
lab_ntfy_program: "{{ ansible_playbook_python | dirname }}/ntfy"
# Whether the lab has monitoring. It can be added to a lab, but not removed.
lab_monitoring: false
# Whether the lab has an application: FraiseQL's GraphQL server on repo-a and store-b. This machine needs PyPI to create it.
lab_application: false
# Whether the hosts keep the compiled code of Ansible's modules. Tests then end sooner, but measured times are shorter than on real hosts.
lab_compile_once: false
# Webhook that receives the lab's alerts. /watchdog is added for the watchdog. Empty for port 9087 of this machine on the lab's network.
lab_webhook: ""
