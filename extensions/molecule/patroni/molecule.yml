---
# All scenarios share ../config.yml. The lab is described in ../vars/patroni.yml.
# `make lab-test SCENARIOS=patroni` first runs README.md's `make drill` on this lab.
scenario:
  test_sequence:
    - create
    - converge
    - idempotence
    - side_effect ../drills/runbooks.yml
    - verify ../../../tests/lab ../../../tests/evidence
    - destroy
verifier:
  env:
    RESILIENCE_SCENARIOS: etcd_lost planned_switchover primary_host_lost data_loss
