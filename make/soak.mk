# The soak: random faults and operations on a cluster in use, judged from outside. See tests/soak/README.md.

# No round begins after this time. The start of the lab does not count.
HOURS ?= 1
# The soak has labs of its own, so it does not take the engine of `make drill`.
SOAK_ENGINE = $(if $(filter file,$(origin ENGINE)),manual,$(ENGINE))
# The hosts of the cluster: six, or one, two or three as in docs/quick-start.md. A small layout has its own engine.
LAYOUT ?= six
# The same seed gives the same rounds. A later run continues after the last recorded one.
SEED ?= 1
# Play only these steps, for example STEPS="off primary; failover". With SHORTEN=1, leave out those that a finding does not need.
STEPS ?=
# The faults of tests/soak/old_faults.yml that soak-old-faults brings back.
OLD_FAULTS ?= all

SOAK = $(WITH_HELPERS) python tests/soak

.PHONY: soak soak-old-faults

soak: setup ## Run random faults and operations on a cluster in use, and add them to records/soak.jsonl. HOURS=2 SEED=7 ENGINE=patroni
	scripts/debian_packages.sh vde-switch vde-wirefilter
	$(SOAK)/soak.py --engine $(SOAK_ENGINE) --layout $(LAYOUT) --seed $(SEED) --hours $(HOURS) --steps "$(STEPS)" $(if $(SHORTEN),--shorten) \
	  $(if $(WITHOUT_REPAIR),--without-repair)

soak-old-faults: setup ## Take repairs out, one at a time, and record whether the soak finds each fault in 30 minutes. SEED=900
	$(SOAK)/old_faults.py --seed $(SEED) $(OLD_FAULTS)
