---
bugfixes:
  - >-
    failover - outside a drill, the report no longer states an RTO and an RPO. The probe starts after the promotion, so an outage of two
    minutes was signed as an RTO of 0.05 s.
