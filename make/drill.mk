# Drills: inject a fault into the lab, and recover from it with the same playbooks as in an emergency.

# The scenarios to run, by name. SCENARIO=disasters runs all nine disasters. SCENARIO=all runs each runbook
# whose fault can be injected, and also checks that the playbook detect finds the right runbook. Scenarios with the longest repair run last.
SCENARIO ?= planned_switchover primary_host_lost data_loss
LONG := region_lost repository_lost cross_region_restore ransomware
# These need LAB="-e lab_application=true", so they run only by name.
OPTIONAL := application_crashed dependency_lost
OF_ENGINE := $(shell grep --files-with-matches '^  engines: .*$(ENGINE)' playbooks/runbooks/*/runbook.yml)
FAULTS := $(filter-out $(OPTIONAL),$(patsubst playbooks/runbooks/%/inject.yml,%,$(sort $(wildcard $(OF_ENGINE:runbook.yml=inject.yml)))))
ifeq ($(SCENARIO),all)
override SCENARIO := $(filter-out $(LONG),$(FAULTS)) $(LONG)
override OPTIONS += -e resilience_drill_recognise=true
endif
# How often each scenario runs. With three or more runs, the table also shows how reliable a result of zero is.
REPEAT ?= 1
# More options for ansible-playbook, for example: OPTIONS="-e resilience_drill_primary_fault=frozen"
OPTIONS ?=
# MODE=hand: run the commands on the runbook's page instead of its playbooks. Only for runbooks that have a command for each step.
# MODE=training: inject a fault that TRAINEE does not know. OPTIONS="-e resilience_training_mode=ended" ends the training after the
# repair, and OPTIONS="-e resilience_training_mode=given_up" ends it without one.
MODE ?=
TRAINEE ?= $(USER)
INVENTORY = $(RESILIENCE_LAB)/inventory.yml
ON_CLUSTER = -e resilience_cluster=lab -e resilience_confirm=lab $(OF_LAB) -e resilience_evidence_directory=$(RESILIENCE_EVIDENCE)
ON_LAB = $(PLAYBOOK) -i $(INVENTORY) $(ON_CLUSTER)
# Usage: $(SERIES) SCENARIO... -- $(PLAYBOOK) $(ON_CLUSTER). Without a scenario, it only prepares the lab.
SERIES = $(VENV)/bin/python scripts/drill_series.py --engine $(ENGINE) --lab $(RESILIENCE_LAB) --evidence $(RESILIENCE_EVIDENCE)

.PHONY: drill site

site: lab-up ## Set up the lab's cluster with backups and monitoring
	$(ON_LAB) fraiseql.resilience.site

ifdef CONTROLS
# CONTROLS=1 runs the negative controls instead of a drill: each check must find the fault that was injected for it.
drill: $(PROTECTED)
	$(ON_LAB) fraiseql.resilience.controls
else ifeq ($(MODE),training)
# The playbook training chooses a random scenario, unless the command line sets SCENARIO.
drill: $(PROTECTED)
	@$(ON_LAB) fraiseql.resilience.training -e '{"resilience_trainee": "$(TRAINEE)"}' $(OPTIONS) \
	  $(if $(findstring command line,$(origin SCENARIO)),-e resilience_scenario=$(SCENARIO))
else ifneq ($(filter-out hand,$(MODE)),)
drill:
	@echo "There is no MODE=$(MODE). Possible: MODE=training, MODE=hand, or none. Nothing was changed." >&2; exit 2
else
drill: $(VENV)/.playbooks ## Run three drills, and show one table of results. SCENARIO=region_lost: one drill; SCENARIO=disasters: nine; SCENARIO=all: each runbook
	@$(SERIES) --repeat $(REPEAT) $(SCENARIO) -- $(PLAYBOOK) $(ON_CLUSTER) -- $(if $(MODE),-e resilience_drill_mode=$(MODE)) $(OPTIONS)
endif

$(PROTECTED): | $(VENV)/.playbooks
	@$(SERIES) -- $(PLAYBOOK) $(ON_CLUSTER)
