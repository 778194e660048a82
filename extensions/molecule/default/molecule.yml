---
# All scenarios share ../config.yml. The lab is described in ../vars/default.yml.
# `make test` first runs `make drill` on this lab. The scenario then adds monitoring to the cluster that these drills left.
scenario:
  test_sequence:
    - create
    - converge
    - idempotence
    - side_effect ../drills/region_lost.yml
    - verify ../../../tests/lab ../../../tests/evidence
    - destroy
verifier:
  env:
    RESILIENCE_SCENARIOS: region_lost ${RESILIENCE_DRILLED}
