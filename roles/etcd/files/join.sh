#!/usr/bin/env bash
# Puts a host without data in the place of a lost member of etcd, which refuses a known member that has lost its data.
#
#   ROOT_PASSWORD=… join.sh NAME PEER_URL OTHER_PEER_URL...
#
# The environment has etcdctl's variables, with the other hosts as endpoints. After an interrupted run, the next run completes the work.
set -euo pipefail
export ETCDCTL_DIAL_TIMEOUT=30s ETCDCTL_COMMAND_TIMEOUT=30s ETCDCTL_USER="root:$ROOT_PASSWORD"
name=$1 url=$2
shift 2

if ! members=$(etcdctl member list); then
  echo "The other hosts of etcd have no quorum, or refuse resilience_etcd_password. Start etcd there, then run this command again" >&2
  exit 1
fi

# A member that is added but cannot start would count against the quorum.
others=$(awk -F ', ' -v url="$url" '$4 != url { print $4 }' <<<"$members" | sort | xargs)
if [ "$others" != "$(printf '%s\n' "$@" | sort | xargs)" ]; then
  echo "The other members of etcd are $others, but the inventory has $*. Remove a lost member with etcdctl first, and add one host at a time" >&2
  exit 1
fi

known=$(awk -F ', ' -v url="$url" '$4 == url { print $1 }' <<<"$members")
[ -z "$known" ] || etcdctl member remove "$known"
etcdctl member add "$name" --peer-urls="$url"
