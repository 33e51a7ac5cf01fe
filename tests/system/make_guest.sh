#!/bin/bash
# Make a Debian guest for guest.py.  Usage, as root: make_guest.sh DIRECTORY SUITE [PACKAGE]...
#
# Writes kernel, initrd, disk, an SSH key for root and known_hosts into the empty DIRECTORY.  Everything is installed
# in a chroot, and the guest runs no udev, because both are slow under software emulation.
# Exits with 77 if the machine's apt mirror is unavailable.
set -- "$@" systemd systemd-sysv dbus iproute2 kmod openssh-server busybox-static
# shellcheck source=tests/system/make_root.sh
. "$(dirname "$0")/make_root.sh"

# The kernel is only unpacked: installing it would build a large initrd.
inside 'cd /tmp
	kernel=$(apt-cache depends linux-image-cloud-amd64 | grep -o "linux-image-[0-9].*" | sed -n 1p)
	version=${kernel#linux-image-}
	apt-get download "$kernel"
	dpkg-deb --fsys-tarfile "$kernel"_*.deb | tar -x --keep-directory-symlink -C /
	depmod "$version"
	mkdir -p initrd/{dev,modules,root}
	cp /bin/busybox initrd
	modprobe -S "$version" --show-depends -a virtio_pci virtio_blk virtio_net virtio_rng ext4 |
		awk "/^insmod/ && !seen[\$2]++ { print \$2, 100 + NR }" |
		while read -r module order; do cp "$module" "initrd/modules/$order-${module##*/}"; done
	find initrd -name "*.xz" -exec busybox unxz {} +'
cat >root/tmp/initrd/init <<'EOF'
#!/busybox sh
for module in /modules/*; do /busybox insmod "$module"; done
/busybox mount -t devtmpfs none /dev
/busybox mount -t ext4 /dev/vda /root
exec /busybox switch_root /root /sbin/init
EOF
chmod +x root/tmp/initrd/init
inside 'cd /tmp/initrd; find . | busybox cpio -o -H newc' >initrd
mv root/boot/vmlinuz-* kernel

cat >root/etc/systemd/system/guest-network.service <<'EOF'
[Unit]
Description=Static address in QEMU's user network
Wants=network.target
Before=network.target network-online.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=sh -ec 'ip address add 10.0.2.15/24 dev eth0; ip link set eth0 up'

[Install]
WantedBy=multi-user.target
EOF
inside 'systemctl enable guest-network
	systemctl mask systemd-{udevd,udev-trigger,logind,networkd,firstboot}.service getty.target serial-getty@.service \
		e2scrub_reap.service {apt-daily,apt-daily-upgrade,dpkg-db-backup,e2scrub_all,fstrim}.timer
	apt-get clean'
echo guest >root/etc/hostname
echo '127.0.0.1 localhost guest' >root/etc/hosts
: >root/etc/resolv.conf
: >root/etc/apt/sources.list
rm -rf root/usr/sbin/policy-rc.d root/tmp/* root/var/lib/apt/lists/*

ssh-keygen -q -t ed25519 -N '' -C guest -f key
install -D -m 600 key.pub root/root/.ssh/authorized_keys
echo "guest $(cat root/etc/ssh/ssh_host_ed25519_key.pub)" >known_hosts

mke2fs -q -t ext4 -d root disk 8G
rm -rf --one-file-system root
