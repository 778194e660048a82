# Benchmarks: measure recovery times and compare them with reference values. Run nothing else on the machine meanwhile.

# Repetitions of each measurement. By default, each measurement defines its own number.
ROUNDS ?=
# BUSY=1 does not wait for an idle machine. Counts stay the same, but times become longer. The recorded command says so.
BUSY ?=
# The measurements to run, for example ONLY=switchover. By default, all of them run.
# ONLY=growth_10gb takes half an hour, and 50 GB of disk.
# ONLY=forecast takes ten minutes with ROUNDS=3, and 25 GB of disk; FORECAST_LEARNED and FORECAST_UNSEEN choose other sizes.
# ONLY=fleet_status_100 starts 200 PostgreSQL servers, and takes 4 GB of disk.
# ONLY=advice, ONLY=bad_changes, ONLY=adoption, ONLY=kills, ONLY=small_sites and ONLY=own_hosts count what `make acceptance` has recorded
# on the present files of the product.
# ONLY=soak and ONLY=old_faults count what `make soak` and `make soak-old-faults` have recorded.
# ONLY=continuity needs the evidence of `make drill`; RESILIENCE_EVIDENCE names another directory than evidence.
# ONLY=drill_series_slow leaves the drills half of the time of each core. With BUSY=1, it leaves them half of the cores.
# ONLY=site_speed builds two labs in each round: from the last commit, and from an earlier one.
# ONLY=fast_failover, needless_fences, patroni_switchover, patroni_disasters and region_lost_sync need ENGINE=patroni.
# ONLY=first_drill runs `make drill` on a clean clone, and takes README.md's picture. See tests/bench/first_drill.py for a new machine.
# ONLY=ci runs `make test` on a clean clone of the last commit.
ONLY ?=
# ONLY=reported and ONLY=missing_parts take about 35 minutes each, on two labs. Each of their tests starts from a saved lab.
# Measurements that need no lab of `make drill`.
HERE := window verify_standard_1gb growth_1gb growth_3gb growth_10gb first_drill sabotage attacks table_kinds backup_tps paging health green_faults linter contradictions exposure ci drill_series_slow misspelt site_speed newcomer advice bad_changes planted_secrets alerts_lost site_pages awx_objects fleet_status_10 fleet_status_100 adoption small_sites own_hosts lab_from_copy reported missing_parts switchover_obstacles kills soak old_faults

NEEDS_LAB = $(filter-out $(HERE),$(or $(ONLY),all))

.PHONY: bench

# A figure names the present product. So the playbook site first replaces the programs of an older lab.
bench: setup $(if $(NEEDS_LAB),$(PROTECTED)) ## Measure recovery on the lab (takes hours) and write docs/benchmarks.json and its pages. ONLY=switchover: one measurement
	$(if $(NEEDS_LAB),$(ON_LAB) fraiseql.resilience.site)
	$(WITH_HELPERS) python tests/bench/run.py $(if $(ROUNDS),--rounds $(ROUNDS)) $(if $(BUSY),--busy) $(ONLY)
	$(VENV)/bin/python scripts/benchmarks_page.py
	$(VENV)/bin/python scripts/reference.py
