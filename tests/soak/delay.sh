#!/usr/bin/env bash
# Delays all packets between some hosts and the rest of a lab. It needs no netem in the kernel.
#   delay.sh link   LAB MILLISECONDS   Joins a second bridge to that of the lab, until standard input ends.
#   delay.sh behind LAB CONTAINER ...  Moves running hosts to the second bridge. A host that boots is on that of the lab again.
set -euo pipefail
verb=$1 lab=$2
shift 2
bridge=$(podman network inspect --format '{{.NetworkInterface}}' "$lab")
far=$bridge-far

ports() { ip -oneline link show master "$1" | cut -d: -f2 | cut -d@ -f1; }

end_link() {
  local port
  for port in $(ports "$far"); do [ "$port" = "$bridge-a" ] || ip link set "$port" master "$bridge" || true; done
  ip link delete "$far"
  kill "$(cat "$folder/pid")"
  rm -rf "$folder"
}

case $verb in
link)
  folder=$(mktemp --directory)
  ip link show "$far" >/dev/null 2>&1 || ip link add "$far" arp off up type bridge
  trap end_link EXIT
  vde_switch --daemon --pidfile "$folder/pid" --hub --tap "$bridge-a" --sock "$folder/hub" </dev/null >/dev/null
  wirefilter -v "$folder/hub:tap://$bridge-b" -d "$1" <&0 >/dev/null &
  until ip link set "$bridge-b" up master "$bridge" 2>/dev/null; do
    kill -0 $!
    sleep 0.1
  done
  ip link set "$bridge-a" up master "$far"
  echo ready
  wait $! || true
  ;;
behind)
  for pid in $(podman container inspect --format '{{.State.Pid}}' "$@"); do
    [ "$pid" != 0 ] || continue
    peer=$(nsenter --net --target "$pid" ip -oneline link show eth0 | sed -E 's/.*@if([0-9]+):.*/\1/') || continue
    ip link set "$(ip -oneline link | sed -nE "s/^$peer: ([^@]+)@.*/\1/p")" master "$far"
  done
  ;;
esac
