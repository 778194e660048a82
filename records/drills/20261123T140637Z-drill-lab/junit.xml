<?xml version='1.0' encoding='utf-8'?>
<testsuites name="fraiseql.resilience" tests="13" failures="0" errors="0" skipped="0" time="17.984">
  <testsuite name="planned_switchover on lab" timestamp="2026-11-23T14:06:37" tests="13" failures="0" errors="0" skipped="0" time="17.984">
    <testcase classname="drill.planned_switchover" name="ledger_whole" time="0">
      <system-out>737 attempts, 737 acknowledged</system-out>
    </testcase>
    <testcase classname="drill.planned_switchover" name="acknowledged_is_there" time="0">
      <system-out>all of the 737 acknowledged rows that must be there are there</system-out>
    </testcase>
    <testcase classname="drill.planned_switchover" name="nothing_invented" time="0">
      <system-out>every row that is there was tried, and none was refused</system-out>
    </testcase>
    <testcase classname="drill.planned_switchover" name="no_holes" time="0">
      <system-out>no row is missing before one that is there</system-out>
    </testcase>
    <testcase classname="drill.planned_switchover" name="acknowledged_safely" time="0">
      <system-out>no commit was acknowledged without the standby it waited for</system-out>
    </testcase>
    <testcase classname="drill.planned_switchover" name="probe_kept_trying" time="0">
      <system-out>never more than 0.047 s without an attempt under way</system-out>
    </testcase>
    <testcase classname="drill.planned_switchover" name="observer_clock" time="0">
      <system-out>the observer's wall clock moved by 0.000001 s at most</system-out>
    </testcase>
    <testcase classname="drill.planned_switchover" name="service_recovered" time="0">
      <system-out>all clients commit again, after an outage of 0.613 s</system-out>
    </testcase>
    <testcase classname="drill.planned_switchover" name="chain_consistent" time="0">
      <system-out>the moments are in an order that can be</system-out>
    </testcase>
    <testcase classname="drill.planned_switchover" name="no_client_saw_an_error" time="0">
      <system-out>all 737 attempts were acknowledged</system-out>
    </testcase>
    <testcase classname="drill.planned_switchover" name="rto" time="0">
      <system-out>0.613499 of at most 3600 s, resolution 0.05 s</system-out>
    </testcase>
    <testcase classname="drill.planned_switchover" name="rpo_seconds" time="0">
      <system-out>0 of at most 300 s</system-out>
    </testcase>
    <testcase classname="drill.planned_switchover" name="availability" time="0">
      <system-out>an outage of 0.613 s is 0.0039 % of the 15768 s that 99.95 % leaves in 365 days</system-out>
    </testcase>
  </testsuite>
</testsuites>
