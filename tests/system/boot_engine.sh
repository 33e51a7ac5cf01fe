#!/bin/bash
# The first process of a machine in engine.py.  Usage, in new namespaces: boot_engine.sh ROOT DIRECTORY MEDIA
#
# Runs Docker in the Debian system ROOT.  All changes go to DIRECTORY, and the directory MEDIA appears as /media.
set -euo pipefail
[ $$ = 1 ]
cd "$2"
umask 022
mkdir -p changes docker root work
mount -t overlay -o "lowerdir=$1,upperdir=changes,workdir=work" none root
cd root
mkdir -p var/lib/docker
mount --bind ../docker var/lib/docker # Docker's overlays cannot be stored in another one
mount --bind "$3" media
mount -t proc none proc
for shared in proc/sys/{fs,kernel,vm}; do # namespaces do not separate these settings from the host's
	mount --bind -o ro "$shared" "$shared"
done
mount -t sysfs -o ro none sys
mount -t cgroup2 none sys/fs/cgroup
mount -t tmpfs -o mode=755 none run
mount -t tmpfs -o mode=755 none dev
cp -a /dev/{fd,full,null,random,stderr,stdin,stdout,tty,urandom,zero} dev
mkdir dev/pts dev/shm
mount -t devpts -o newinstance,ptmxmode=666 none dev/pts
ln -s pts/ptmx dev/ptmx
# A control group that passes on controllers cannot have processes.
mkdir sys/fs/cgroup/init
echo 1 >sys/fs/cgroup/init/cgroup.procs
pivot_root . mnt
hash -r
umount -l /mnt
mount --make-rshared /

echo mounted
read -r _ # until the network is configured
exec tini -- dockerd --exec-opt native.cgroupdriver=cgroupfs >&2
