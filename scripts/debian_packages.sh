#!/usr/bin/env bash
# debian_packages.sh PACKAGE...: install the missing Debian packages, as root or with sudo. Does nothing if none is missing.
set -euo pipefail
# `make proof` starts two soaks at once, and `apt-get update` does not wait for its lock.
exec 9<"$0"
flock 9
missing=()
for package in "$@"; do
  dpkg-query --show --showformat='${db:Status-Status}\n' "$package" 2>/dev/null | grep -qx installed || missing+=("$package")
done
[ "${#missing[@]}" -gt 0 ] || exit 0
as_root=()
if [ "$(id -u)" != 0 ]; then
  command -v sudo >/dev/null || {
    echo "Cannot install Debian packages without root or sudo. Missing: ${missing[*]}" >&2
    exit 1
  }
  as_root=(sudo)
fi
# Install PostgreSQL's programs, but do not create a cluster on this machine.
settings=/etc/postgresql-common/createcluster.conf
case " ${missing[*]} " in
*" postgresql "*)
  if [ ! -e "$settings" ]; then
    "${as_root[@]}" mkdir -p "$(dirname "$settings")"
    echo 'create_main_cluster = false' | "${as_root[@]}" tee "$settings" >/dev/null
  fi
  ;;
esac
# promtool and amtool come with services that would start. Mask these services; `systemctl unmask` undoes this.
for package in "${missing[@]}"; do
  case "$package" in
  prometheus*)
    "${as_root[@]}" mkdir -p /etc/systemd/system
    "${as_root[@]}" ln --symbolic --force /dev/null "/etc/systemd/system/$package.service"
    ;;
  esac
done
"${as_root[@]}" apt-get update --quiet
"${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install --yes --quiet --no-install-recommends "${missing[@]}"
