# Chaos tests: kill an operation before it ends, run it again, and check that it recovers the cluster.

# The operations to test. By default, all of them.
OPERATIONS ?=
# Kill the operation at this number of its tasks, spread evenly. 0: after each task that changes something.
POINTS ?= 0
# Kill the operation after the tasks with these numbers.
TASKS ?=
# Kill the operation at this number of random moments, instead of after tasks.
MOMENTS ?= 0

.PHONY: chaos

chaos: $(PROTECTED) ## Kill each operation after each task that changes something, and run it again (takes hours). Shorter: OPERATIONS=switchover POINTS=3
	$(VENV)/bin/python tests/chaos/chaos.py --points $(POINTS) --moments $(MOMENTS) $(addprefix --tasks ,$(TASKS)) $(if $(EVERY),--every) $(OPERATIONS)
