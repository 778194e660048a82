# The proof of a release: every acceptance test, the soak and the benchmarks, on one version of the product.

# The parts to run. Without any, `make proof` only writes its page. ONLY selects tests, as for `make acceptance`.
PROOF ?= tests soak figures
# AGAIN=1 first forgets the recorded results of this version, to repeat them on another machine.
AGAIN ?=
# The drills of the proof run one at a time, unless you give JOBS=2.
GIVEN_JOBS = $(if $(filter-out file,$(origin JOBS)),--jobs $(JOBS))

PROVE = $(WITH_HELPERS):"$(CURDIR)/tests/bench" python tests/proof/proof.py

.PHONY: proof

proof: setup ## Run what has no result for this version yet (many hours), and write docs/proof.md. Stop it at any time. PROOF=soak: one part
	$(PROVE) $(if $(AGAIN),--again) $(GIVEN_JOBS) --only '$(ONLY)' $(PROOF)
