#!/usr/bin/env bash
# Injects a fault on this host, or ends it:
#   fault.sh make NAME SECONDS   |   fault.sh undo NAME   |   fault.sh undo_all
#
# `make` needs two bash scripts in the environment: MADE injects the fault, UNDONE ends it. UNDONE also runs by itself after SECONDS, even
# if the drill was killed.
set -euo pipefail
# Without this, psql could start a pager on the terminal and wait for a key.
exec </dev/null
verb=$1 name=${2-}
place=/var/lib/lab-fault
kept=$place/$name

if [ ! -e /etc/lab-host/ssh_host_ed25519_key ]; then
  echo "$(hostname) does not belong to a lab, and faults are injected only in labs. Next: run the playbook lab_up, and use its inventory." >&2
  exit 3
fi

undo() {
  if [ -e "$kept" ]; then
    timeout 120 bash "$kept/undo.sh"
    rm -rf "$kept"
  fi
  if systemctl is-active --quiet "lab-fault-$name.timer"; then systemctl stop "lab-fault-$name.timer"; fi
}

case $verb in
make)
  undo
  mkdir -p "$kept"
  cp "$0" "$kept/fault.sh"
  printf 'set -euo pipefail\n%s\n' "$UNDONE" >"$kept/undo.sh"
  systemd-run --quiet --collect --unit="lab-fault-$name" --on-active="$3" bash "$kept/fault.sh" undo "$name"
  timeout 120 bash -euo pipefail -c "$MADE"
  ;;
undo) undo ;;
undo_all)
  for kept in "$place"/*; do
    name=$(basename "$kept")
    if [ -e "$kept/undo.sh" ]; then
      undo
      echo "$name has ended"
    fi
  done
  ;;
*)
  echo "no such verb: $verb" >&2
  exit 2
  ;;
esac
