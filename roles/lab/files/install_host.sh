#!/bin/sh
# Runs in a container of the base image, and turns it into a host of the lab: install_host.sh PACKAGE...
#
# A PACKAGE such as patroni/forky comes from Debian's next release, with the libraries that it needs.
set -eu
here=$(dirname "$0")
export DEBIAN_FRONTEND=noninteractive

# Keep packages from starting services and from creating a PostgreSQL cluster.
printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d
chmod +x /usr/sbin/policy-rc.d
mkdir -p /etc/postgresql-common
echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.conf
echo force-unsafe-io >/etc/dpkg/dpkg.cfg.d/lab
printf 'path-exclude=/usr/share/%s/*\n' doc man info locale >>/etc/dpkg/dpkg.cfg.d/lab

apt-get update --quiet
printf '%s\n' "$@" | grep -v / | xargs apt-get install --yes --quiet --no-install-recommends
case $* in */forky*) printf '%s\n' "$@" | grep / | xargs sh "$here/install_newer.sh" ;; esac
apt-get clean
rm /usr/sbin/policy-rc.d

# The roles start the services. Timers that a lab does not need would disturb measurements.
for unit in etcd haproxy keepalived patroni pgbouncer postgresql nftables; do
  systemctl disable "$unit.service"
done
for unit in /usr/lib/systemd/system/prometheus*.service; do
  if [ -e "$unit" ]; then systemctl disable "$(basename "$unit")"; fi
done
# Debian's unit uses sandbox settings that fail in a container without CAP_SYS_ADMIN.
mkdir -p /etc/systemd/system/prometheus.service.d
cat >/etc/systemd/system/prometheus.service.d/lab.conf <<'UNIT'
[Service]
DeviceAllow=
DevicePolicy=auto
LockPersonality=no
MemoryDenyWriteExecute=no
PrivateDevices=no
PrivateUsers=no
ProtectKernelModules=no
ProtectKernelTunables=no
RestrictNamespaces=no
RestrictRealtime=no
SystemCallArchitectures=
UNIT
systemctl mask apt-daily.timer apt-daily-upgrade.timer dpkg-db-backup.timer e2scrub_all.timer fstrim.timer \
  systemd-networkd-wait-online.service getty.target console-getty.service

# SSH host keys and authorized keys are in the folder that the lab mounts, so a host that is created again has the same keys.
rm -f /etc/ssh/ssh_host_*
cat >/etc/ssh/sshd_config.d/lab.conf <<'CONFIG'
HostKey /etc/lab-host/ssh_host_ed25519_key
AuthorizedKeysFile /etc/lab-host/authorized_keys
PermitRootLogin prohibit-password
PasswordAuthentication no
MaxSessions 100
MaxStartups 100
CONFIG
# Since version 9.8, sshd blocks an address for a while after a few refused logins.
if dpkg --compare-versions "$(dpkg-query --show --showformat='${Version}' openssh-server)" ge 1:9.8; then
  echo 'PerSourcePenalties no' >>/etc/ssh/sshd_config.d/lab.conf
fi
mkdir -p /run/sshd /etc/lab-host
systemctl enable ssh.service

install -D -m 0755 "$here/prepare_store.sh" /usr/local/lib/lab/prepare_store
install -m 0644 "$here/store_policy.json" /usr/local/lib/lab/store_policy.json
install -m 0644 "$here/minio.service" /etc/systemd/system/minio.service
systemctl enable minio.service
ln -sf /usr/share/zoneinfo/Etc/UTC /etc/localtime
# Each host creates its own machine-id when it boots.
: >/etc/machine-id
