# The soak: random faults and operations on a cluster in use, judged from outside. See tests/soak/README.md.

# No round begins after this time.
HOURS ?= 1
# The same seed gives the same rounds. A later run continues after the last recorded one.
SEED ?= 1
# Play only these steps, for example STEPS="off primary; failover". With SHORTEN=1, leave out those that a finding does not need.
STEPS ?=

.PHONY: soak

soak: setup ## Run random faults and operations on a cluster in use, and add them to tests/soak/record.jsonl. HOURS=2 SEED=7 ENGINE=patroni
	scripts/debian_packages.sh vde-switch vde-wirefilter xfsprogs
	$(IN_VENV) PYTHONPATH="$(CURDIR)/tests/lab:$(CURDIR)/tests/acceptance:$(CURDIR)/scripts" python tests/soak/soak.py \
	  --engine $(ENGINE) --seed $(SEED) --hours $(HOURS) --steps "$(STEPS)" $(if $(SHORTEN),--shorten)
