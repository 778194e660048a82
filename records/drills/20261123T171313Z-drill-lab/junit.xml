<?xml version='1.0' encoding='utf-8'?>
<testsuites name="fraiseql.resilience" tests="14" failures="0" errors="0" skipped="0" time="62.286">
  <testsuite name="region_lost on lab" timestamp="2026-11-23T17:13:13" tests="14" failures="0" errors="0" skipped="0" time="62.286">
    <testcase classname="drill.region_lost" name="ledger_whole" time="0">
      <system-out>4297 attempts, 4186 acknowledged</system-out>
    </testcase>
    <testcase classname="drill.region_lost" name="acknowledged_is_there" time="0">
      <system-out>292 of 4186 acknowledged rows are lost, which was accepted beforehand (drill region_lost)</system-out>
    </testcase>
    <testcase classname="drill.region_lost" name="nothing_invented" time="0">
      <system-out>every row that is there was tried, and none was refused</system-out>
    </testcase>
    <testcase classname="drill.region_lost" name="no_holes" time="0">
      <system-out>no row is missing before one that is there</system-out>
    </testcase>
    <testcase classname="drill.region_lost" name="acknowledged_safely" time="0">
      <system-out>no commit was acknowledged without the standby it waited for</system-out>
    </testcase>
    <testcase classname="drill.region_lost" name="probe_kept_trying" time="0">
      <system-out>never more than 0.044 s without an attempt under way</system-out>
    </testcase>
    <testcase classname="drill.region_lost" name="observer_clock" time="0">
      <system-out>the observer's wall clock moved by 0.000000 s at most</system-out>
    </testcase>
    <testcase classname="drill.region_lost" name="service_recovered" time="0">
      <system-out>all clients commit again, after an outage of 6.998 s</system-out>
    </testcase>
    <testcase classname="drill.region_lost" name="chain_consistent" time="0">
      <system-out>the moments are in an order that can be</system-out>
    </testcase>
    <testcase classname="drill.region_lost" name="fenced_before_promotion" time="0">
      <system-out>the old primary was proven fenced 0.734 s before promotion was asked for (error bound 0.041 s)</system-out>
    </testcase>
    <testcase classname="drill.region_lost" name="rto" time="0">
      <system-out>6.99756 of at most 3600 s, resolution 0.05 s</system-out>
    </testcase>
    <testcase classname="drill.region_lost" name="rpo_seconds" time="0">
      <system-out>3.611 of at most 300 s</system-out>
    </testcase>
    <testcase classname="drill.region_lost" name="availability" time="0">
      <system-out>an outage of 6.998 s is 0.044 % of the 15768 s that 99.95 % leaves in 365 days</system-out>
    </testcase>
    <testcase classname="drill.region_lost" name="lost_rows_are_kept" time="0">
      <system-out>292 rows that only the lost region had stand in rows.jsonl on pg-a2, of 292 lost transactions</system-out>
    </testcase>
  </testsuite>
</testsuites>
