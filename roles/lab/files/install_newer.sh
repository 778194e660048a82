#!/bin/sh
# Installs packages of Debian's next release on Debian 13: install_newer.sh PACKAGE/forky...
set -eu

# shellcheck disable=SC2016 # apt expands this variable.
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Release: trixie' | head -n 1)
echo "deb [check-valid-until=no] $mirror forky main" >/etc/apt/sources.list.d/forky.list
# The newer systemd does not boot on a machine with cgroups v1.
cat >/etc/apt/preferences.d/forky <<'PINS'
Package: src:systemd
Pin: release n=forky
Pin-Priority: -1

Package: *
Pin: release n=forky
Pin-Priority: 100
PINS
apt-get update --quiet
apt-get install --yes --quiet --no-install-recommends --target-release forky \
  --option Dpkg::Options::=--force-confold "$@"
