<?xml version='1.0' encoding='utf-8'?>
<testsuites name="fraiseql.resilience" tests="13" failures="0" errors="0" skipped="0" time="20.155">
  <testsuite name="failback on lab" timestamp="2026-11-26T19:27:00" tests="13" failures="0" errors="0" skipped="0" time="20.155">
    <testcase classname="failback.failback" name="ledger_whole" time="0">
      <system-out>986 attempts, 986 acknowledged</system-out>
    </testcase>
    <testcase classname="failback.failback" name="acknowledged_is_there" time="0">
      <system-out>all of the 986 acknowledged rows that must be there are there</system-out>
    </testcase>
    <testcase classname="failback.failback" name="nothing_invented" time="0">
      <system-out>every row that is there was tried, and none was refused</system-out>
    </testcase>
    <testcase classname="failback.failback" name="no_holes" time="0">
      <system-out>no row is missing before one that is there</system-out>
    </testcase>
    <testcase classname="failback.failback" name="acknowledged_safely" time="0">
      <system-out>no commit was acknowledged without the standby it waited for</system-out>
    </testcase>
    <testcase classname="failback.failback" name="probe_kept_trying" time="0">
      <system-out>never more than 0.048 s without an attempt under way</system-out>
    </testcase>
    <testcase classname="failback.failback" name="observer_clock" time="0">
      <system-out>the observer's wall clock moved by 0.000001 s at most</system-out>
    </testcase>
    <testcase classname="failback.failback" name="service_recovered" time="0">
      <system-out>all clients commit again, after an outage of 0.511 s</system-out>
    </testcase>
    <testcase classname="failback.failback" name="chain_consistent" time="0">
      <system-out>the moments are in an order that can be</system-out>
    </testcase>
    <testcase classname="failback.failback" name="no_client_saw_an_error" time="0">
      <system-out>all 986 attempts were acknowledged</system-out>
    </testcase>
    <testcase classname="failback.failback" name="rto" time="0">
      <system-out>0.510528 of at most 3600 s, resolution 0.05 s</system-out>
    </testcase>
    <testcase classname="failback.failback" name="rpo_seconds" time="0">
      <system-out>0 of at most 300 s</system-out>
    </testcase>
    <testcase classname="failback.failback" name="availability" time="0">
      <system-out>an outage of 0.511 s is 0.0032 % of the 15768 s that 99.95 % leaves in 365 days</system-out>
    </testcase>
  </testsuite>
</testsuites>
