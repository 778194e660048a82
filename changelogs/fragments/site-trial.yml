---
minor_changes:
  - site - a running cluster gets a new configuration with the steps of ``configure``, so the hosts undo a bad change.
  - configure - also change monitoring, and pgBackRest on the repository host.
  - configure - the deadline of the automatic undo depends on how long the checks take.
bugfixes:
  - "``make setup`` works with Debian 12's own Python."
  - configure - change an application whose ``application_files`` contain a directory.
  - health - an agent that reloads no longer resets a connection that it has just accepted.
  - configure - an approval also covers the variables of monitoring, the responder and Patroni.
  - lab - the application no longer fails after 1000 requests.
