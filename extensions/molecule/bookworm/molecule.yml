---
# All scenarios share ../config.yml. The lab is described in ../vars/bookworm.yml.
scenario:
  test_sequence:
    - destroy
    - create
    - converge
    # Debian 13 tests the second run in CI. `make acceptance` sets this to idempotence; the step cleanup does nothing.
    - ${RESILIENCE_SECOND_RUN:-cleanup}
    - side_effect ../drills/primary_host_lost.yml
    - side_effect ../drills/runbooks.yml
    - verify ../../../tests/lab ../../../tests/evidence
    - destroy
verifier:
  options:
    # Expression for pytest -m.
    m: ${RESILIENCE_LAB_TESTS:-not one_release}
  env:
    RESILIENCE_SCENARIOS: primary_host_lost gateway_down replay_paused
