---
bugfixes:
  - >-
    continuity - an RTO is no longer proven after a failed or slower run of its runbook, by a training with the verdict ``unknown``, or if the
    first person of the escalation did not answer at the present address.
  - exercise - refuse two follow-up items with the same action, because one of them was lost.
  - incident - show the deadlines of all laws if the continuity plan names no duty.
