#!/usr/bin/env bash
# Enables authentication in etcd. Patroni's password can change only the keys of its cluster, that of the fast failover only three
# of them, and root's password everything.
#
#   ROOT_PASSWORD=… PATRONI_PASSWORD=… FENCER_PASSWORD=… require_login.sh CLUSTER FILE
#
# FILE keeps root's password on this host, so that a later run can change it. Passwords must not contain blanks, because etcdctl reads them
# up to the first blank.
# Output: "changed" if anything changed; "refused" if etcd accepts neither ROOT_PASSWORD nor the password in FILE.
# After an interrupted run, the next run completes the work.
set -euo pipefail
# The default timeouts of etcdctl are too short for a slow host.
export ETCDCTL_DIAL_TIMEOUT=30s ETCDCTL_COMMAND_TIMEOUT=30s

keys="/service/$1/"
file=$2
kept=
if [ -e "$file" ]; then kept=$(<"$file"); fi
root=$ROOT_PASSWORD

as_root() { ETCDCTL_USER="root:$root" etcdctl "$@"; }
reads_as() { ETCDCTL_USER="$1:$2" etcdctl get --prefix --keys-only --limit=1 "$keys" >/dev/null 2>&1; }
# Whether the lines $1 contain the line $2.
has() { [[ $'\n'"$1"$'\n' == *$'\n'"$2"$'\n'* ]]; }

if ! users=$(as_root user list 2>&1); then
  if [[ $users != *"authentication failed"* ]]; then
    echo "$users" >&2
    exit 1
  fi
  root=$kept
  if [ -z "$kept" ] || ! users=$(as_root user list 2>/dev/null); then
    echo refused
    exit 0
  fi
fi

# While authentication is disabled, etcd accepts every password. So also check that it refuses a wrong one.
if [ "$kept" = "$ROOT_PASSWORD" ] && reads_as patroni "$PATRONI_PASSWORD" && reads_as fencer "$FENCER_PASSWORD" &&
  ! reads_as patroni "not $PATRONI_PASSWORD"; then
  exit 0
fi

set_password() {
  if has "$users" "$1"; then
    as_root user passwd --interactive=false "$1" <<<"$2"
  else
    as_root user add --interactive=false "$1" <<<"$2"
  fi
}

{
  if ! has "$(as_root role list)" patroni; then as_root role add patroni; fi
  as_root role grant-permission --prefix=true patroni readwrite "$keys"
  set_password patroni "$PATRONI_PASSWORD"
  as_root user grant-role patroni patroni
  if ! has "$(as_root role list)" fencer; then as_root role add fencer; fi
  as_root role grant-permission --prefix=true fencer read "$keys"
  for key in leader failover resilience-fenced; do as_root role grant-permission fencer readwrite "$keys$key"; done
  set_password fencer "$FENCER_PASSWORD"
  as_root user grant-role fencer fencer
  set_password root "$ROOT_PASSWORD"
  root=$ROOT_PASSWORD
  as_root user grant-role root root
  as_root auth enable
} >&2
(umask 077 && printf '%s\n' "$ROOT_PASSWORD" >"$file")
echo changed
