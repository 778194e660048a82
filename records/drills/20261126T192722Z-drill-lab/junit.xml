<?xml version='1.0' encoding='utf-8'?>
<testsuites name="fraiseql.resilience" tests="17" failures="0" errors="0" skipped="0" time="117.042">
  <testsuite name="ransomware on lab" timestamp="2026-11-26T19:27:22" tests="17" failures="0" errors="0" skipped="0" time="117.042">
    <testcase classname="drill.ransomware" name="ledger_whole" time="0">
      <system-out>8113 attempts, 7860 acknowledged</system-out>
    </testcase>
    <testcase classname="drill.ransomware" name="acknowledged_is_there" time="0">
      <system-out>all of the 7860 acknowledged rows that must be there are there</system-out>
    </testcase>
    <testcase classname="drill.ransomware" name="nothing_invented" time="0">
      <system-out>every row that is there was tried, and none was refused</system-out>
    </testcase>
    <testcase classname="drill.ransomware" name="no_holes" time="0">
      <system-out>no row is missing before one that is there</system-out>
    </testcase>
    <testcase classname="drill.ransomware" name="acknowledged_safely" time="0">
      <system-out>no commit was acknowledged without the standby it waited for</system-out>
    </testcase>
    <testcase classname="drill.ransomware" name="probe_kept_trying" time="0">
      <system-out>never more than 0.054 s without an attempt under way</system-out>
    </testcase>
    <testcase classname="drill.ransomware" name="observer_clock" time="0">
      <system-out>the observer's wall clock moved by 0.000000 s at most</system-out>
    </testcase>
    <testcase classname="drill.ransomware" name="service_recovered" time="0">
      <system-out>all clients commit again, after an outage of 13.838 s</system-out>
    </testcase>
    <testcase classname="drill.ransomware" name="chain_consistent" time="0">
      <system-out>the moments are in an order that can be</system-out>
    </testcase>
    <testcase classname="drill.ransomware" name="fenced_before_promotion" time="0">
      <system-out>the old primary was proven fenced 4.408 s before promotion was asked for (error bound 0.061 s)</system-out>
    </testcase>
    <testcase classname="drill.ransomware" name="rto" time="0">
      <system-out>13.8381 of at most 3600 s, resolution 0.05 s</system-out>
    </testcase>
    <testcase classname="drill.ransomware" name="rpo_seconds" time="0">
      <system-out>0 of at most 300 s</system-out>
    </testcase>
    <testcase classname="drill.ransomware" name="availability" time="0">
      <system-out>an outage of 13.838 s is 0.088 % of the 15768 s that 99.95 % leaves in 365 days</system-out>
    </testcase>
    <testcase classname="drill.ransomware" name="ransomware_was_noticed" time="0">
      <system-out>of 193 destroyed objects 179 are known as damage, the others had expired; what can be restored was told as nothing</system-out>
    </testcase>
    <testcase classname="drill.ransomware" name="no_version_could_be_destroyed" time="0">
      <system-out>refused with the stolen key: delete_versions, suspend_versioning, delete_bucket</system-out>
    </testcase>
    <testcase classname="drill.ransomware" name="repository_is_back" time="0">
      <system-out>193 objects came back; nothing is deleted or overwritten that pgBackRest would have kept</system-out>
    </testcase>
    <testcase classname="drill.ransomware" name="restored_from_the_second_repository" time="0">
      <system-out>the cluster was restored from repository 2</system-out>
    </testcase>
  </testsuite>
</testsuites>
