<?xml version='1.0' encoding='utf-8'?>
<testsuites name="fraiseql.resilience" tests="13" failures="0" errors="0" skipped="0" time="100.623">
  <testsuite name="primary_host_lost on lab" timestamp="2026-11-23T14:06:56" tests="13" failures="0" errors="0" skipped="0" time="100.623">
    <testcase classname="drill.primary_host_lost" name="ledger_whole" time="0">
      <system-out>7492 attempts, 7404 acknowledged</system-out>
    </testcase>
    <testcase classname="drill.primary_host_lost" name="acknowledged_is_there" time="0">
      <system-out>all of the 7404 acknowledged rows that must be there are there</system-out>
    </testcase>
    <testcase classname="drill.primary_host_lost" name="nothing_invented" time="0">
      <system-out>every row that is there was tried, and none was refused</system-out>
    </testcase>
    <testcase classname="drill.primary_host_lost" name="no_holes" time="0">
      <system-out>no row is missing before one that is there</system-out>
    </testcase>
    <testcase classname="drill.primary_host_lost" name="acknowledged_safely" time="0">
      <system-out>no commit was acknowledged without the standby it waited for</system-out>
    </testcase>
    <testcase classname="drill.primary_host_lost" name="probe_kept_trying" time="0">
      <system-out>never more than 0.062 s without an attempt under way</system-out>
    </testcase>
    <testcase classname="drill.primary_host_lost" name="observer_clock" time="0">
      <system-out>the observer's wall clock moved by 0.000000 s at most</system-out>
    </testcase>
    <testcase classname="drill.primary_host_lost" name="service_recovered" time="0">
      <system-out>all clients commit again, after an outage of 5.303 s</system-out>
    </testcase>
    <testcase classname="drill.primary_host_lost" name="chain_consistent" time="0">
      <system-out>the moments are in an order that can be</system-out>
    </testcase>
    <testcase classname="drill.primary_host_lost" name="fenced_before_promotion" time="0">
      <system-out>the old primary was proven fenced 0.630 s before promotion was asked for (error bound 0.030 s)</system-out>
    </testcase>
    <testcase classname="drill.primary_host_lost" name="rto" time="0">
      <system-out>5.30313 of at most 3600 s, resolution 0.05 s</system-out>
    </testcase>
    <testcase classname="drill.primary_host_lost" name="rpo_seconds" time="0">
      <system-out>0 of at most 300 s</system-out>
    </testcase>
    <testcase classname="drill.primary_host_lost" name="availability" time="0">
      <system-out>an outage of 5.303 s is 0.034 % of the 15768 s that 99.95 % leaves in 365 days</system-out>
    </testcase>
  </testsuite>
</testsuites>
