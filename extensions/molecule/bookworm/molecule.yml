---
# All scenarios share ../config.yml. The lab is described in ../vars/bookworm.yml.
scenario:
  test_sequence:
    - destroy
    - create
    - converge
    # CI tests a second run and a failover on Debian 13. `make acceptance` sets these two steps; the step cleanup does nothing.
    - ${RESILIENCE_SECOND_RUN:-cleanup}
    - ${RESILIENCE_LONG_DRILL:-cleanup}
    - side_effect ../drills/runbooks.yml
    - verify ../../../tests/lab ../../../tests/evidence
    - destroy
verifier:
  options:
    # Expression for pytest -m.
    m: ${RESILIENCE_LAB_TESTS:-not one_release}
  env:
    RESILIENCE_SCENARIOS: gateway_down replay_paused ${RESILIENCE_DRILLED}
