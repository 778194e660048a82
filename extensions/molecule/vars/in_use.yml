---
# What tests/soak/in_use.sql and the clients of the soak need. See ../move_in.yml.
lab_packages: "{{ lab_packages_always + ['postgresql-17-cron', 'postgresql-17-postgis-3', 'postgresql-17-timescaledb'] }}"
postgresql_wal_level: logical
# For a layout without a gateway.
postgresql_peer_networks: "{{ [] if 'gateways' in groups else ['198.18.0.0/15'] }}"
# Reports on the standbys are long.
postgresql_standby_delay_seconds: 300
postgresql_settings:
  shared_preload_libraries: timescaledb,pg_cron
  cron.use_background_workers: "on"
  max_worker_processes: 16
