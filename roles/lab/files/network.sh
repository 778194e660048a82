#!/usr/bin/env bash
# Creates or removes the lab's network and the unreachable route around it: network.sh up|down NAME SUBNET RANGE [IPV6_PREFIX].
# Prints what it changed.
#
# Podman removes a network's bridge and route with its last container. Packets to the subnet would then leave the machine by the default
# route. So an unreachable route for the whole range exists before the first network, and until the last network is removed.
set -euo pipefail
verb=$1 name=$2 subnet=$3 range=$4 prefix=${5:-}
# Reserved for benchmarks, like the range of IPv4.
range6=2001:2::/48
label=fraiseql.resilience.lab=$name

# The lock keeps one lab from removing the route while another lab creates its network.
exec 9</run/lock
flock --timeout 60 9

caught() { # FAMILY RANGE
  ip "$1" route show exact "$2" | grep -q '^unreachable'
}

catch() { # FAMILY RANGE
  caught "$@" && return
  ip "$1" route add unreachable "$2" metric 4000000
  echo "route: $2 is unreachable but for the labs in it"
}

# All podman networks in the range need the route, also those that no lab created.
release() { # FAMILY RANGE PATTERN
  local subnets
  subnets=$(podman network ls --quiet | xargs --no-run-if-empty podman network inspect --format '{{range .Subnets}}{{.Subnet}} {{end}}') || {
    echo "The route for $2 stays, because podman could not list its networks" >&2
    return 0
  }
  if ! grep -qE "$3" <<<"$subnets" && caught "$1" "$2"; then
    ip "$1" route del unreachable "$2" metric 4000000
    echo "route: $2"
  fi
}

case $verb in
up)
  addresses=(--subnet "$subnet" --gateway "${subnet%.*}.1")
  catch -4 "$range"
  if [ -n "$prefix" ]; then
    addresses+=(--ipv6 --subnet "$prefix/64" --gateway "${prefix}1")
    catch -6 "$range6"
  fi
  if ! podman network exists "$name"; then
    podman network create --internal --disable-dns "${addresses[@]}" --label "$label" "$name" >/dev/null
    echo "network: $name"
  fi
  ;;
down)
  if podman network ls --quiet --filter "label=$label" | grep -qx "$name"; then
    podman network rm "$name" >/dev/null
    echo "network: $name"
  fi
  release -4 "$range" '198\.1[89]\.'
  release -6 "$range6" '2001:2:(0|):'
  ;;
esac
