# Linters and tests. CI runs `make test`. `make acceptance` runs the tests that take too long for CI.

IN_VENV := PATH="$(CURDIR)/.venv/bin:$$PATH"
WITH_HELPERS := $(IN_VENV) PYTHONPATH="$(CURDIR)/tests/lab:$(CURDIR)/tests/acceptance:$(CURDIR)/tests/soak:$(CURDIR)/scripts"
# The molecule scenarios of `make lab-test`. `make acceptance` runs all three: default, bookworm and patroni.
SCENARIOS ?= default
SHELL_SCRIPTS = $(shell git ls-files --cached --others --exclude-standard \
  | xargs -r awk 'FNR == 1 && /^.!(\/usr\/bin\/env bash|\/bin\/(ba)?sh)$$/ { print FILENAME } { nextfile }')

LAB_TESTS = $(SCENARIOS:%=lab-test-%)
# Number of parts of `make test` that run at the same time. With JOBS=1, their output appears at once, not when a part ends.
JOBS ?= 2
SIDE_BY_SIDE = --jobs=$(JOBS) $(if $(filter-out 1,$(JOBS)),--output-sync=target)

.PHONY: test test-fast lint unit slow sanity docs drill-test lab-test acceptance $(LAB_TESTS)

# A lab uses much of a core even while it waits. So it runs only beside the parts that need one core.
test: setup ## Run all tests of CI: linters, unit tests, ansible-test sanity, tests with real servers, and a drill in a lab
	$(MAKE) $(SIDE_BY_SIDE) drill-test lint sanity
	$(MAKE) $(SIDE_BY_SIDE) slow unit

test-fast: lint unit sanity ## Run linters, unit tests and ansible-test sanity, which need no lab

# mypy imports this checkout as ansible_collections.fraiseql.resilience. The target lint creates this link itself: with a separate
# target for it, `make test` would start the lab tests before the linters.
IMPORTED := build/import/ansible_collections/fraiseql

# Playbooks that only start other playbooks. ansible-lint would load those again, so only `make acceptance` lints them.
WRAPPERS := awx/ extensions/molecule/

lint: setup ## Run all linters, and check that generated pages match their source
	mkdir -p $(IMPORTED) && ln -sfn ../../../.. $(IMPORTED)/resilience
	$(IN_VENV) ruff check
	$(IN_VENV) ruff format --check
	$(IN_VENV) mypy -p ansible_collections.fraiseql.resilience.plugins.module_utils -p ansible_collections.fraiseql.resilience.plugins.plugin_utils
	$(IN_VENV) mypy --python-version 3.15 scripts
	$(IN_VENV) yamllint --strict .
	shellcheck $(SHELL_SCRIPTS)
	$(IN_VENV) ansible-lint --offline $(addprefix --exclude ,$(WRAPPERS))
	$(IN_VENV) antsibull-changelog lint
	$(IN_VENV) reuse lint --lines
	$(IN_VENV) python scripts/reference.py --check
	$(IN_VENV) python scripts/benchmarks_page.py --check
	scripts/lint_collection.sh

unit: setup ## Run the unit tests
	$(IN_VENV) pytest -m 'not slow and not acceptance' --numprocesses 2 --dist worksteal

# Debian packages of servers and programs that tests run on this machine.
SERVERS := curl etcd-client etcd-server haproxy libfaketime patroni pgbackrest pgbouncer postgresql python3-httptools \
  python3-markdown-it python3-prometheus-client python3-psycopg python3-psycopg2 python3-uvicorn python3-uvloop systemd zstd
MONITORING := chromium prometheus-blackbox-exporter prometheus-node-exporter prometheus-postgres-exporter

slow: setup ## Run the tests that create PostgreSQL servers and pgBackRest repositories on this machine
	scripts/debian_packages.sh $(SERVERS)
	$(IN_VENV) pytest -m 'slow and not acceptance' --numprocesses 2 --dist loadfile --no-loadscope-reorder

# Sanity tests to skip, because `make lint` checks the same files with ruff, yamllint and shellcheck. `make acceptance` runs them.
REPEATED := pep8 pylint shellcheck yamllint

sanity: setup ## Run ansible-test sanity, without a container or ignore list.
	tests/sanity/run.sh $(REPEATED:%=--skip-test %)

docs: setup ## Write docs/reference, docs/benchmarks.md and the READMEs' tables from their source, and the documentation site into build/docs
	$(IN_VENV) python scripts/reference.py
	$(IN_VENV) python scripts/benchmarks_page.py
	$(IN_VENV) python scripts/awx_project.py
	$(IN_VENV) python scripts/docs_site.py

# `make drill` creates these two labs. The environment keeps them apart from your own lab, and from the time of day.
MANUAL_LAB := RESILIENCE_LAB=$(CURDIR)/build/drill-test/lab RESILIENCE_EVIDENCE=$(CURDIR)/build/drill-test/evidence ENGINE=manual \
  LAB="-e lab_name=drill-test -e lab_subnet=198.19.12.0/22 -e lab_compile_once=true -e @extensions/molecule/vars/timers.yml"
PATRONI_LAB := RESILIENCE_LAB=$(CURDIR)/build/molecule/patroni RESILIENCE_EVIDENCE=$(CURDIR)/build/molecule/evidence/patroni \
  LAB="-e lab_name=molecule-patroni -e lab_subnet=198.19.208.0/20 -e lab_compile_once=true -e lab_sandbox=true"

drill-test: setup ## Drill the loss of the primary's host in a new lab, then test its cluster and its evidence from outside
	$(MANUAL_LAB) $(MAKE) lab-down
	$(MANUAL_LAB) $(MAKE) drill SCENARIO=primary_host_lost
	$(MANUAL_LAB) $(IN_VENV) RESILIENCE_SCENARIOS=primary_host_lost pytest tests/lab tests/evidence
	$(MANUAL_LAB) $(MAKE) lab-down

lab-test: $(LAB_TESTS) ## Run the molecule scenarios of SCENARIOS. Each creates a lab, runs the playbook site and drills, and tests the cluster

lab-test-patroni: setup
	$(PATRONI_LAB) $(MAKE) lab-down
	$(PATRONI_LAB) $(MAKE) drill
	$(IN_VENV) molecule test --no-command-borders --scenario-name patroni

$(filter-out lab-test-patroni,$(LAB_TESTS)): lab-test-%: setup
	$(IN_VENV) molecule test --no-command-borders --scenario-name $*

# Run only some of the tests. ONLY is an expression for pytest -k: make acceptance ONLY="drills or plans"
ONLY ?=
# UNPROVEN=1 leaves out the tests that have passed on the present files of the product.
UNPROVEN ?=
# Two files run at a time, except with JOBS=1, or on a given RESILIENCE_LAB.
WORKERS = $(if $(filter 1,$(JOBS))$(filter-out file,$(origin RESILIENCE_LAB)),0,2)

acceptance: setup ## Run the tests that take too long for CI (hours), and add their verdicts to records/acceptance.json. ONLY="drills or plans": some of them
	scripts/debian_packages.sh $(SERVERS) $(MONITORING)
	$(IN_VENV) RESILIENCE_VERDICTS=$(CURDIR)/records/acceptance.json pytest -m acceptance tests/acceptance tests/unit --verbose \
	  --numprocesses $(WORKERS) --dist loadfile --no-loadscope-reorder $(if $(UNPROVEN),--unproven) $(if $(ONLY),-k '$(ONLY)') </dev/null
