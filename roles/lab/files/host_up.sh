#!/usr/bin/env bash
# Starts one host and waits until it accepts SSH: host_up.sh HOST ADDRESS. Prints what it changed.
#
# Environment: LAB (name), LAB_DIRECTORY, LAB_IMAGE, LAB_HOSTS (host:address ...), LAB_LOGIN (root, sudo or su), LAB_SANDBOX (yes: systemd
# can confine services), LAB_COMPILE_ONCE (yes: install compile_once.py), LAB_JUMP (address of the jump host, if any),
# LAB_TIMEOUT (seconds), LAB_SAVED (if set, a new host starts from the image LAB_SAVED-HOST, with its saved disks).
# LAB_CHECK=yes only prints what would change.
set -euo pipefail
host=$1 address=$2
here=$(dirname "$(realpath "${BASH_SOURCE[0]}")")
user=root
[ "$LAB_LOGIN" = root ] || user=ops
container=$LAB-$host
label=fraiseql.resilience.lab
# A host that is created again keeps its hardware address. Otherwise, its neighbours would send to the old one for ten more seconds.
IFS=. read -r -a octets <<<"$address"
mac=02:00:$(printf '%02x:%02x:%02x:%02x' "${octets[@]}")
deadline=$((SECONDS + LAB_TIMEOUT))

fail() {
  echo "$host: $*" >&2
  exit 1
}

not_removed() {
  if [ -e "$LAB_DIRECTORY/removing" ] || [ ! -e "$LAB_DIRECTORY/lab.yml" ]; then fail "the lab is being removed"; fi
}

run() {
  local options=() addresses=ip=$address image=${LAB_SAVED:+$LAB_SAVED-$host}
  for pair in $LAB_HOSTS; do
    options+=(--add-host "$pair")
    [[ $pair != "$host":*::* ]] || addresses+=,ip6=${pair#*:}
  done
  # A hardened host runs no program from /tmp.
  [ "$LAB_LOGIN" = root ] || options+=(--tmpfs "/tmp:noexec,mode=1777")
  # NET_ADMIN lets root close connections of other processes, like on a real host, and keepalived needs NET_RAW. The network belongs to
  # this container alone. If the container does not start, it is removed, so that the next run creates it again.
  # In Podman's default cgroup, all hosts together get only the CPU time of one worker of Ansible. Commits then wait for seconds.
  podman run --detach --quiet --name "$container" --hostname "$host" --label "$label=$LAB" --systemd=always --cgroup-parent / \
    --network "$LAB:$addresses,mac=$mac" "${options[@]}" --shm-size 256m --security-opt label=disable \
    --cap-add "NET_ADMIN,NET_RAW${LAB_SANDBOX:+,SYS_ADMIN}" --volume "$LAB_DIRECTORY/hosts/$host:/etc/lab-host:ro" "${image:-$LAB_IMAGE}" >/dev/null 8>&- || {
    podman rm --force --volumes --ignore "$container" >/dev/null
    fail "podman could not run it"
  }
}

booted() {
  local state
  while true; do
    state=$(timeout "$((deadline - SECONDS + 1))" podman exec "$container" systemctl is-system-running --wait 2>/dev/null) || true
    case $state in
    running) return ;;
    degraded)
      [ "$fresh" != created ] && return # a service failed later, which is not the lab's fault
      fail "booted, but failed: $(podman exec "$container" systemctl list-units --failed --plain --no-legend | cut -d' ' -f1 | xargs)"
      ;;
    esac
    not_removed
    [ "$SECONDS" -lt "$deadline" ] || fail "did not boot within $LAB_TIMEOUT s: ${state:-no answer from systemd}"
    sleep 0.2
  done
}

reached() {
  local config=/dev/null
  [ -z "$LAB_JUMP" ] || config=$LAB_DIRECTORY/ssh/config
  until ssh -F "$config" -i "$LAB_DIRECTORY/ssh/id_ed25519" -o BatchMode=yes -o IdentitiesOnly=yes -o ConnectTimeout=2 \
    -o "UserKnownHostsFile=$LAB_DIRECTORY/ssh/known_hosts" -o StrictHostKeyChecking=yes "$user@$address" true 2>"$LAB_DIRECTORY/ssh/$host.log"; do
    not_removed
    [ "$SECONDS" -lt "$deadline" ] || fail "no SSH within $LAB_TIMEOUT s: $(tail -n 1 "$LAB_DIRECTORY/ssh/$host.log")"
    sleep 0.2
  done
  rm -f "$LAB_DIRECTORY/ssh/$host.log"
}

read -r state owner <<<"$(podman container inspect --format "{{.State.Status}} {{index .Config.Labels \"$label\"}}" "$container" 2>/dev/null || echo absent)"
[ "$state" = absent ] || [ "$owner" = "$LAB" ] || fail "a container $container exists that no lab made; rename it, or set lab_name"

# lab_down waits until this lock is released, and no host starts after that. Podman must not inherit the lock, because its monitor process
# continues to run.
if [ -z "${LAB_CHECK:-}" ]; then
  exec 8<"$LAB_DIRECTORY"
  flock --shared --timeout 60 8
fi
[ -n "${LAB_CHECK:-}" ] || not_removed

fresh=
case $state in
running) ;;
absent) fresh=created ;;
paused) fail "is paused: podman unpause $container" ;;
*) fresh=started ;;
esac
if [ -n "${LAB_CHECK:-}" ]; then
  [ -z "$fresh" ] || echo "$host would be $fresh"
  exit 0
fi
case $fresh in
created) run ;;
started) podman start "$container" >/dev/null 8>&- || fail "podman could not start it" ;;
esac
exec 8<&-
booted
for unit in "$LAB_DIRECTORY/hosts/$host"/*.service; do
  [ ! -e "$unit" ] || podman exec "$container" systemctl enable --now --quiet "/etc/lab-host/${unit##*/}" ||
    fail "$(basename "$unit") does not start"
done
[ "$LAB_LOGIN" = root ] || podman exec --interactive "$container" sh -s "$LAB_LOGIN" <"$here/login.sh" || fail "ops cannot log in"
if [ -n "$LAB_JUMP" ] && [ "$address" != "$LAB_JUMP" ]; then
  podman exec "$container" sh -c "echo 'AllowUsers *@$LAB_JUMP' >/etc/ssh/sshd_config.d/jump.conf && systemctl reload ssh.service" ||
    fail "sshd could not be limited to the jump host"
fi
if [ -n "${LAB_COMPILE_ONCE:-}" ]; then
  podman exec --interactive "$container" sh -c 'install -D -m 0600 /dev/stdin "$(python3 -m site --user-site)/usercustomize.py"' \
    <"$here/compile_once.py" || fail "compile_once.py could not be installed"
fi
reached
[ -z "$fresh" ] || echo "$host: $fresh"
