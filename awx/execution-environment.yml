---
# Written by scripts/awx_project.py. Change that script instead of this file.
version: 3
images:
  base_image:
    name: docker.io/library/python:3.15-slim-trixie
options:
  package_manager_path: /usr/bin/apt-get
  skip_pip_install: true
dependencies:
  python_interpreter:
    python_path: /usr/local/bin/python3
  ansible_core:
    package_pip: ansible-core>=2.22,<2.23
  ansible_runner:
    package_pip: ansible-runner>=2.4
  exclude:
    all_from_collections:
      - community.crypto
  galaxy:
    collections:
      - name: tarball/fraiseql-resilience-1.0.0.tar.gz
        type: file
additional_build_steps:
  prepend_base:
    - RUN apt-get update && apt-get install -y --no-install-recommends openssh-client && apt-get clean && rm -rf /var/lib/apt/lists/*
    - ENV LANG=C.UTF-8
  append_builder:
    - RUN rm -rf /output/wheels/*
  append_final:
    - ENV ANSIBLE_PIPELINING=true ANSIBLE_CALLBACKS_ENABLED=fraiseql.resilience.recovery_clock
additional_build_files:
  - src: fraiseql-resilience-1.0.0.tar.gz
    dest: tarball
