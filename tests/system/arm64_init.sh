#!/bin/bash
# The first process of the guest of test_arm64_demo.py.  The guest stops if a step fails.
set -euo pipefail
export PATH=/usr/bin:/usr/sbin
mount -t proc none /proc
mount -t devtmpfs none /dev
ln -s /proc/self/fd /dev/fd
for module in /*.ko; do /busybox insmod "$module"; done
/busybox ifconfig lo up
/busybox ifconfig eth0 10.0.2.15
[ "$(uname -m)" = aarch64 ]

as_user() { setpriv --reuid=fedcat --regid=fedcat --clear-groups "$@"; }
demo() { FEDCAT_DEMO_BUILD=/usr/bin FEDCAT_DEMO_DIR=/tmp/demo as_user /usr/share/fedcat/tools/demo "$@"; }
demo
demo --more
demo --stop

export FEDCAT_DIR=/node
chown -R fedcat: /node
as_user fedcat publish /usr/share/fedcat/tools/demo-data/university.ttl
as_user fedcatd --listen=0.0.0.0:7420 --http=0.0.0.0:7480 --http-open=yes &
until [ -s /node/addresses ]; do
	kill -0 $!
	sleep 1
done
as_user fedcat doctor >/tmp/doctor || : # this node has no backup or peer
grep 'sandboxed with Landlock and seccomp' /tmp/doctor
echo "the node has started"
as_user fedcat status --wait-equal 1 --timeout 600
as_user fedcat show amd/rice | grep 'Rice yield 水稻'
as_user fedcat audit
echo "the audit has passed"
wait
