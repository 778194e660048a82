bugfixes:
  - pgbackrest - a standby that returns together with the old primary no longer replays that primary's last archived segment past the fork.
