# `make` without a target lists all targets. Each target first installs the packages and the Python environment that it needs.
.DEFAULT_GOAL := help
SHELL := /bin/bash -o pipefail
MAKEFLAGS += --no-builtin-rules
# Container images often set this variable. Python then compiles Ansible again for each run, and parts of it for each task.
unexport PYTHONDONTWRITEBYTECODE

VENV := .venv
PLAYBOOK := $(VENV)/bin/ansible-playbook
# Options for the lab's playbooks, for example: make lab-up LAB="-e lab_debian_release=bookworm"
LAB ?=
# The folders of the lab, and of the evidence of its drills. A second lab also needs its own lab_name and lab_subnet in LAB.
RESILIENCE_LAB ?= .lab
RESILIENCE_EVIDENCE ?= evidence
# Who replaces a lost primary: manual (a person, with the playbook failover) or patroni (Patroni, with the fast failover).
# A lab keeps its engine; it can change from manual to patroni, but not back. A new lab gets patroni from a plain `make drill`.
IS_PLAIN_DRILL := $(filter drill,$(MAKECMDGOALS)$(SCENARIO)$(MODE)$(CONTROLS))
LAB_ENGINE := $(lastword $(patsubst serves-%,%,$(notdir $(wildcard $(RESILIENCE_LAB)/serves-*))))
ENGINE ?= $(or $(LAB_ENGINE),$(if $(IS_PLAIN_DRILL),patroni,manual))
OF_LAB = -e lab_directory=$(RESILIENCE_LAB) $(if $(filter patroni,$(ENGINE)),-e resilience_fast_failover=true) \
  -e resilience_ha_engine=$(ENGINE) $(LAB)
# This file exists while the lab's cluster is healthy. A drill removes it, and creates it again when the drill has passed.
PROTECTED = $(RESILIENCE_LAB)/protected-$(ENGINE)

# Debian packages that a minimal installation of Debian 12 or 13 does not include. runc supports cgroup v1 and v2, crun only v2.
PACKAGES := curl git iproute2 iptables mmdebstrap debian-archive-keyring netavark nftables openssh-client openssl podman \
  prometheus prometheus-alertmanager python3 python3-venv rsync runc shellcheck util-linux xfsprogs zstd

.PHONY: help setup lab-up lab-down clean

help: ## List all targets
	@grep -hE '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | sed -E 's/^([a-z-]+):[^#]*## /\1\t/' | sort | expand -t 16

setup: $(VENV)/.complete ## Install Debian packages and the Python environment, with this checkout as collection fraiseql.resilience

$(VENV)/.packages: Makefile
	scripts/debian_packages.sh $(PACKAGES)
	@mkdir -p $(VENV) && touch $@

# uv takes seconds where pip takes minutes. It does not read pip's settings, so with a package index of your own, pip follows.
python_packages = $(VENV)/bin/uv pip install --quiet --python $(VENV)/bin/python -r $(1) -c make/constraints.txt || \
	$(VENV)/bin/python -m pip install --quiet --disable-pip-version-check -r $(1) -c make/constraints.txt

# The programs that run playbooks and the lab. They do not need the developers' tools (requirements-dev.txt).
$(VENV)/.playbooks: $(VENV)/.packages requirements.txt make/constraints.txt scripts/conda_programs.sh
	@python3 -c 'import sys; sys.exit(sys.version_info < (3, 15) and "Python 3.15 or newer is needed, this is " + sys.version)'
	[ "$$($(VENV)/bin/python -V 2>&1)" = "$$(python3 -V)" ] || { python3 -m venv --clear $(VENV) && touch $(VENV)/.packages; }
	$(VENV)/bin/python -m pip install --quiet --disable-pip-version-check uv -c make/constraints.txt
	$(call python_packages,requirements.txt)
	collections=$$($(VENV)/bin/python -c 'import sysconfig; print(sysconfig.get_path("purelib"))')/ansible_collections/fraiseql && \
	mkdir -p $$collections && ln -sfn $(CURDIR) $$collections/resilience
	scripts/conda_programs.sh $(VENV)/bin minio mc ntfy
	@touch $@

$(VENV)/.complete: $(VENV)/.playbooks requirements-dev.txt scripts/awx_collection.sh
	$(call python_packages,requirements-dev.txt)
	scripts/awx_collection.sh $(VENV)/bin/python
	@touch $@

lab-up: $(VENV)/.playbooks ## Create the lab: six hosts in containers, ready for the playbook site. Run it again to replace missing hosts
	$(PLAYBOOK) -i localhost, fraiseql.resilience.lab_up $(OF_LAB)

lab-down: $(VENV)/.playbooks ## Remove the lab and everything that it created, except its container image
	$(PLAYBOOK) -i localhost, fraiseql.resilience.lab_down $(OF_LAB)

clean: ## Remove build files and caches, but not the lab
	rm -rf build .mypy_cache .pytest_cache .ruff_cache

# test.mk has the targets for linters and tests. drill.mk, bench.mk and chaos.mk each have the targets of their name.
include $(sort $(wildcard make/*.mk))
