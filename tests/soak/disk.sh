#!/usr/bin/env bash
# Gives a host a disk for /var/lib, and breaks it. The disk outlasts a reboot, and disappears with the container.
#   disk.sh own        CONTAINER IMAGE   Moves /var/lib of a stopped host to a new disk.
#   disk.sh lose_cache CONTAINER IMAGE   Drops what a stopped host has written without fsync, as a power failure does.
#   disk.sh fill       CONTAINER IMAGE   Takes all free blocks, without writing them.
#   disk.sh free       CONTAINER IMAGE   Gives them back.
set -euo pipefail
verb=$1 container=$2 image=$3
root=$(podman mount "$container")
folder=$root/var/lib
# This machine keeps its power, so an fsync of the host need not reach this machine's disk.
options=loop,discard,nobarrier
# The mount of `own` stays, so that Podman does not unmount the disk when the host stops.
[ "$verb" = own ] || trap 'podman unmount "$container" >/dev/null' EXIT
# On another file system, these faults would hit this machine.
[ "$verb" = own ] || [[ $(findmnt --noheadings --output SOURCE --mountpoint "$folder") = /dev/loop* ]]

case $verb in
own)
  mkdir -p "${image%/*}"
  mkfs.ext4 -q -m 0 -E nodiscard,assume_storage_prezeroed=1 -d "$folder" "$image" 8G
  mount -o "$options" "$image" "$folder"
  ;;
lose_cache)
  xfs_io -x -c shutdown "$folder"
  umount --lazy "$folder"
  while [ -n "$(losetup --associated "$image")" ]; do sleep 0.1; done
  mount -o "$options" "$image" "$folder"
  ;;
fill)
  touch "$folder/.full"
  for step in 256M 16M 1M 64K 4K; do
    while fallocate --offset "$(stat --format %s "$folder/.full")" --length "$step" "$folder/.full" 2>/dev/null; do :; done
  done
  ;;
free) rm -f "$folder/.full" ;;
esac
