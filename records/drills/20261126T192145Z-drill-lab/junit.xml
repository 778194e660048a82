<?xml version='1.0' encoding='utf-8'?>
<testsuites name="fraiseql.resilience" tests="13" failures="0" errors="0" skipped="0" time="314.146">
  <testsuite name="cross_region_restore on lab" timestamp="2026-11-26T19:21:45" tests="13" failures="0" errors="0" skipped="0" time="314.146">
    <testcase classname="drill.cross_region_restore" name="ledger_whole" time="0">
      <system-out>19094 attempts, 17341 acknowledged</system-out>
    </testcase>
    <testcase classname="drill.cross_region_restore" name="acknowledged_is_there" time="0">
      <system-out>823 of 17341 acknowledged rows are lost, which was accepted beforehand (drill cross_region_restore)</system-out>
    </testcase>
    <testcase classname="drill.cross_region_restore" name="nothing_invented" time="0">
      <system-out>every row that is there was tried, and none was refused</system-out>
    </testcase>
    <testcase classname="drill.cross_region_restore" name="no_holes" time="0">
      <system-out>no row is missing before one that is there</system-out>
    </testcase>
    <testcase classname="drill.cross_region_restore" name="acknowledged_safely" time="0">
      <system-out>no commit was acknowledged without the standby it waited for</system-out>
    </testcase>
    <testcase classname="drill.cross_region_restore" name="probe_kept_trying" time="0">
      <system-out>never more than 0.056 s without an attempt under way</system-out>
    </testcase>
    <testcase classname="drill.cross_region_restore" name="observer_clock" time="0">
      <system-out>the observer's wall clock moved by 0.000001 s at most</system-out>
    </testcase>
    <testcase classname="drill.cross_region_restore" name="service_recovered" time="0">
      <system-out>all clients commit again, after an outage of 92.102 s</system-out>
    </testcase>
    <testcase classname="drill.cross_region_restore" name="chain_consistent" time="0">
      <system-out>the moments are in an order that can be</system-out>
    </testcase>
    <testcase classname="drill.cross_region_restore" name="fenced_before_promotion" time="0">
      <system-out>the old primary was proven fenced 4.327 s before promotion was asked for (error bound 0.111 s)</system-out>
    </testcase>
    <testcase classname="drill.cross_region_restore" name="rto" time="0">
      <system-out>92.1015 of at most 3600 s, resolution 0.05 s</system-out>
    </testcase>
    <testcase classname="drill.cross_region_restore" name="rpo_seconds" time="0">
      <system-out>10.2794 of at most 300 s</system-out>
    </testcase>
    <testcase classname="drill.cross_region_restore" name="availability" time="0">
      <system-out>an outage of 92.102 s is 0.58 % of the 15768 s that 99.95 % leaves in 365 days</system-out>
    </testcase>
  </testsuite>
</testsuites>
