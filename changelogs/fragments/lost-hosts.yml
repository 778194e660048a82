---
bugfixes:
  - >-
    site, rotate_passwords, rotate_certificates, rotate_repository_key, restore, adoption_undo - the run ends if a play that needs all its
    hosts loses one. The other hosts went on, so gateways could get a login that no member had.
  - rotate_passwords - the earlier passwords stay valid if a host has failed while it got the new ones.
  - restore_commit, adoption_undo, rejoin, restore - the evidence no longer passes if a member or a new host was lost on the way.
  - site - restarts no member after another one has failed. It no longer writes a configuration whose trial has lost the observer.
  - rejoin - rebuilds a former leader that lost power while Patroni rewound it. It asked to give up commits of an unknown number.
  - evidence - if the probe started after the outage, the report no longer says that clients saw no failure.
