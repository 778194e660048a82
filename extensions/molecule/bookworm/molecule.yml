---
# All scenarios share ../config.yml. The lab is described in ../vars/bookworm.yml.
scenario:
  test_sequence:
    - destroy
    - create
    - converge
    - idempotence
    - side_effect ../drills/primary_host_lost.yml
    - side_effect ../drills/runbooks.yml
    - verify ../../../tests/lab ../../../tests/evidence
    - destroy
verifier:
  env:
    RESILIENCE_SCENARIOS: gateway_down replay_paused primary_host_lost
