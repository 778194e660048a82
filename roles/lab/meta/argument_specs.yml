---
argument_specs:
  main:
    short_description: A lab of six hosts in containers on this machine
    description:
      - >-
        Creates six systemd containers on Podman, with an inventory, keys, certificates and secrets. Ansible reaches them over SSH, like real hosts.
      - No packet of the lab can leave the machine. A second run creates only missing hosts and files.
      - Runs on the control node as root, or with sudo.
    author: FraiseQL contributors
    version_added: 1.0.0
    options: &options
      lab_name:
        description: Name of the lab. Its containers are called <name>-<host>, its network <name>.
        type: str
        default: resilience
      lab_directory:
        description:
          - Folder for the lab's keys, certificates, secrets and inventory.
          - The role creates it, and removes it with the lab.
        type: path
        default: .lab
      lab_subnet:
        description:
          - >-
            Network of the lab, within 198.18.0.0/15 and of size /22 or larger. Each region gets a block of 256
            addresses.
          - Two labs need two networks.
        type: str
        default: 198.18.0.0/16
      lab_debian_release:
        description: Debian release of the hosts, trixie (13) or bookworm (12).
        type: str
        choices: [bookworm, trixie]
        default: trixie
      lab_newer_versions:
        description:
          - Whether the hosts get PostgreSQL 18 and the newest pgBackRest, Patroni and Prometheus from Debian testing.
          - It needs trixie, whose PostgreSQL 17 stays installed. Choose it when you create the lab.
        type: bool
        default: false
      lab_debian_mirror:
        description: Debian mirror for the image. Empty for the mirror of this machine.
        type: str
        default: ""
      lab_image:
        description:
          - Base image from a registry, such as docker.io/library/debian:trixie.
          - Empty to build it with mmdebstrap.
        type: str
        default: ""
      lab_remove_image:
        description: Whether lab_down also removes the image. Keeping it saves two minutes.
        type: bool
        default: false
      lab_cluster:
        description: Name of the lab's cluster and of its inventory group.
        type: str
        default: lab
      lab_login:
        description:
          - How Ansible logs in to the hosts.
          - V(root) logs in as root. V(sudo) and V(su) log in as user C(ops), who becomes root with a password.
          - Choose it when you create the lab.
        type: str
        choices: [root, sudo, su]
        default: root
      lab_boot_timeout:
        description: Seconds that a host may take to boot.
        type: int
        default: 300
      lab_sandbox:
        description: >-
          Whether the hosts have CAP_SYS_ADMIN, so that systemd confines services as on a real machine. Choose it when
          you create the lab.
        type: bool
        default: false
      lab_certificate_days:
        description: Days for which the lab's certificates are valid.
        type: int
        default: 825
      lab_s3_bucket:
        description: Bucket of the object store.
        type: str
        default: resilience
      lab_s3_port:
        description: TCP port of the object store (HTTPS).
        type: int
        default: 8333
      lab_s3_region:
        description: Region that clients of the object store must name.
        type: str
        default: us-east-1
      lab_s3_program:
        description: MinIO (conda-forge's package minio-server) on this machine.
        type: path
        default: "{{ ansible_playbook_python | dirname }}/minio"
      lab_s3_client:
        description: MinIO's client (conda-forge's package minio-client) on this machine.
        type: path
        default: "{{ ansible_playbook_python | dirname }}/mc"
      lab_ntfy_program:
        description: >-
          ntfy (conda-forge's package ntfy) on this machine. With O(lab_monitoring), this push server receives the lab's
          alerts.
        type: path
        default: "{{ ansible_playbook_python | dirname }}/ntfy"
      lab_monitoring:
        description:
          - Whether the lab has monitoring.
          - It can be added to a lab, but not removed.
        type: bool
        default: false
      lab_jump_host:
        description: Whether the hosts accept SSH only from a jump host, which is a seventh container. Choose it when you create the lab.
        type: bool
        default: false
      lab_ipv6:
        description: Whether the names of the cluster's hosts have only IPv6 addresses. Choose it when you create the lab.
        type: bool
        default: false
      lab_compile_once:
        description: >-
          Whether the hosts keep the compiled code of Ansible's modules. Tests then end sooner, but measured times are shorter than on
          real hosts.
        type: bool
        default: false
      lab_application:
        description: >-
          Whether the lab has an application: FraiseQL's GraphQL server on repo-a and store-b. This machine needs PyPI to
          create it.
        type: bool
        default: false
      lab_webhook:
        description:
          - Webhook that receives the lab's alerts. C(/watchdog) is added for the watchdog.
          - Empty for port 9087 of this machine on the lab's network.
        type: str
        default: ""
  run:
    short_description: Start missing or stopped hosts of a lab
    description: Creates or starts only the hosts of an existing lab that are missing or stopped. Takes a few seconds.
    options: *options
  remove:
    short_description: Remove a lab
    description: Removes everything that the lab created on this machine, also after an interrupted run.
    options: *options
