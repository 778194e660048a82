---
# All scenarios share ../config.yml. The lab is described in ../vars/default.yml.
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/build/molecule/default/inventory.yml
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/extensions/molecule/vars/default.yml
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/extensions/molecule/vars/timers.yml
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/extensions/molecule/vars/in_use.yml
scenario:
  test_sequence:
    - destroy
    - create
    - converge
    - side_effect ../move_in.yml
    - idempotence
    - side_effect ../drills/region_lost.yml
    - verify ../../../tests/lab ../../../tests/evidence
    - verify ../../../tests/soak
    - destroy
verifier:
  env:
    RESILIENCE_SCENARIOS: region_lost
