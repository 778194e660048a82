<?xml version='1.0' encoding='utf-8'?>
<testsuites name="fraiseql.resilience" tests="17" failures="0" errors="0" skipped="0" time="175.717">
  <testsuite name="repository_lost on lab" timestamp="2026-11-26T19:18:47" tests="17" failures="0" errors="0" skipped="0" time="175.717">
    <testcase classname="drill.repository_lost" name="ledger_whole" time="0">
      <system-out>13596 attempts, 13596 acknowledged</system-out>
    </testcase>
    <testcase classname="drill.repository_lost" name="acknowledged_is_there" time="0">
      <system-out>all of the 13596 acknowledged rows that must be there are there</system-out>
    </testcase>
    <testcase classname="drill.repository_lost" name="nothing_invented" time="0">
      <system-out>every row that is there was tried, and none was refused</system-out>
    </testcase>
    <testcase classname="drill.repository_lost" name="no_holes" time="0">
      <system-out>no row is missing before one that is there</system-out>
    </testcase>
    <testcase classname="drill.repository_lost" name="acknowledged_safely" time="0">
      <system-out>no commit was acknowledged without the standby it waited for</system-out>
    </testcase>
    <testcase classname="drill.repository_lost" name="probe_kept_trying" time="0">
      <system-out>never more than 0.068 s without an attempt under way</system-out>
    </testcase>
    <testcase classname="drill.repository_lost" name="observer_clock" time="0">
      <system-out>the observer's wall clock moved by 0.000000 s at most</system-out>
    </testcase>
    <testcase classname="drill.repository_lost" name="service_recovered" time="0">
      <system-out>all clients commit again, after an outage of 0.274 s</system-out>
    </testcase>
    <testcase classname="drill.repository_lost" name="chain_consistent" time="0">
      <system-out>the moments are in an order that can be</system-out>
    </testcase>
    <testcase classname="drill.repository_lost" name="no_client_saw_an_error" time="0">
      <system-out>all 13596 attempts were acknowledged</system-out>
    </testcase>
    <testcase classname="drill.repository_lost" name="rto" time="0">
      <system-out>0.273543 of at most 3600 s, resolution 0.05 s</system-out>
    </testcase>
    <testcase classname="drill.repository_lost" name="rpo_seconds" time="0">
      <system-out>0 of at most 300 s</system-out>
    </testcase>
    <testcase classname="drill.repository_lost" name="availability" time="0">
      <system-out>an outage of 0.274 s is 0.0017 % of the 15768 s that 99.95 % leaves in 365 days</system-out>
    </testcase>
    <testcase classname="drill.repository_lost" name="repository_loss_was_noticed" time="0">
      <system-out>repo-a-receiver receives nothing from pg-a2</system-out>
    </testcase>
    <testcase classname="drill.repository_lost" name="second_repository_went_on" time="0">
      <system-out>WAL up to 00000006000000000000002E came to repository 2 meanwhile</system-out>
    </testcase>
    <testcase classname="drill.repository_lost" name="both_repositories_are_whole" time="0">
      <system-out>no gap in either of them</system-out>
    </testcase>
    <testcase classname="drill.repository_lost" name="what_is_older_is_in_the_second_one" time="0">
      <system-out>repository 1 begins at 2026-11-26 19:20:38+00; points before that can be restored from repository 2 alone, from 2026-11-26 18:59:21+00 on</system-out>
    </testcase>
  </testsuite>
</testsuites>
