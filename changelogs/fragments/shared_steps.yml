---
minor_changes:
  - runbooks - a step can ``use`` shared steps and commands of ``playbooks/runbooks/steps.yml``. The lookup ``runbook`` returns them written out.
