---
major_changes:
  - >-
    runbook - a run ends at each question to a person. It prints every possible answer with its consequences, and the command that
    continues. The evidence contains question, answer, name and time. Answers of a drill are marked.
minor_changes:
  - >-
    detect - print the complete command that runs the likeliest runbook, with the hosts that the runbook asks for. If there is no problem,
    say so.
  - health - repeat a check with an unknown result after 1 s, 2 s, 4 s and so on, and not only at its next turn.
  - runbook - show the runbook in ``resilience_runbook`` even without ``resilience_runbook_mode``.
  - runbook_lint - the new rule ``test_without_fact`` refuses a decision's test that can be true although no step has found a fact.
  - training - steps that were done without the playbook ``runbook`` are "not recorded" (``steps.not_recorded`` in the record).
bugfixes:
  - >-
    runbooks - connections_exhausted, gateway_down, lock_queue, pool_exhausted, replay_paused, shared_memory_full and standby_lost no
    longer answer questions to a person by themselves. Before, they changed the cluster by these answers.
  - >-
    runbooks - the page of standby_lost explains what to do with a fenced member. The page of split_brain names the primary only once it
    is known.
