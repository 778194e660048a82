<?xml version='1.0' encoding='utf-8'?>
<testsuites name="fraiseql.resilience" tests="17" failures="0" errors="0" skipped="0" time="31.767">
  <testsuite name="data_loss on lab" timestamp="2026-11-23T14:08:37" tests="17" failures="0" errors="0" skipped="0" time="31.767">
    <testcase classname="drill.data_loss" name="ledger_whole" time="0">
      <system-out>1965 attempts, 1884 acknowledged</system-out>
    </testcase>
    <testcase classname="drill.data_loss" name="acknowledged_is_there" time="0">
      <system-out>all of the 1454 acknowledged rows that must be there are there</system-out>
    </testcase>
    <testcase classname="drill.data_loss" name="nothing_invented" time="0">
      <system-out>every row that is there was tried, and none was refused</system-out>
    </testcase>
    <testcase classname="drill.data_loss" name="no_holes" time="0">
      <system-out>no row is missing before one that is there</system-out>
    </testcase>
    <testcase classname="drill.data_loss" name="acknowledged_safely" time="0">
      <system-out>no commit was acknowledged without the standby it waited for</system-out>
    </testcase>
    <testcase classname="drill.data_loss" name="restore_stopped_at_its_target" time="0">
      <system-out>none of the 426 rows from after the restore's target is there</system-out>
    </testcase>
    <testcase classname="drill.data_loss" name="probe_kept_trying" time="0">
      <system-out>never more than 0.065 s without an attempt under way</system-out>
    </testcase>
    <testcase classname="drill.data_loss" name="observer_clock" time="0">
      <system-out>the observer's wall clock moved by 0.000000 s at most</system-out>
    </testcase>
    <testcase classname="drill.data_loss" name="service_recovered" time="0">
      <system-out>all clients commit again, after an outage of 4.897 s</system-out>
    </testcase>
    <testcase classname="drill.data_loss" name="chain_consistent" time="0">
      <system-out>the moments are in an order that can be</system-out>
    </testcase>
    <testcase classname="drill.data_loss" name="fenced_before_promotion" time="0">
      <system-out>the old primary was proven fenced 2.187 s before promotion was asked for (error bound 0.034 s)</system-out>
    </testcase>
    <testcase classname="drill.data_loss" name="rto" time="0">
      <system-out>4.89654 of at most 3600 s, resolution 0.05 s</system-out>
    </testcase>
    <testcase classname="drill.data_loss" name="rpo_seconds" time="0">
      <system-out>0 of at most 300 s</system-out>
    </testcase>
    <testcase classname="drill.data_loss" name="availability" time="0">
      <system-out>an outage of 4.897 s is 0.031 % of the 15768 s that 99.95 % leaves in 365 days</system-out>
    </testcase>
    <testcase classname="drill.data_loss" name="marker_before_is_there" time="0">
      <system-out>marker N, committed just before the mistake, is there</system-out>
    </testcase>
    <testcase classname="drill.data_loss" name="marker_after_is_absent" time="0">
      <system-out>marker N+1, committed just after the mistake, is not there</system-out>
    </testcase>
    <testcase classname="drill.data_loss" name="table_is_back" time="0">
      <system-out>10000 of 10000 rows of resilience.drill_orders are there with their content</system-out>
    </testcase>
  </testsuite>
</testsuites>
