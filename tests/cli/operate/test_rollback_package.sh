#!/bin/bash
# With the package, `fedcat rollback` stops the services itself, but not if it refuses.  A script stands in for systemctl.
set -euo pipefail
if [ -z "${IN_OWN_MOUNTS-}" ]; then
	for options in -m -rm; do
		if unshare $options true 2>/dev/null; then IN_OWN_MOUNTS=yes exec unshare $options bash "$0"; fi
	done
	echo "cannot mount a small file system here"
	exit 77
fi
. "${srcdir:?}/tests/cli/lib.sh"
. "$srcdir/tests/cli/within.sh"
mount -t tmpfs none /run
mount -t tmpfs none /var/lib
mkdir -p /run/systemd/system bin
cat >bin/systemctl <<END
#!/bin/sh
echo "\$*" >>"$work/calls"
exec fedcat stop
END
chmod +x bin/systemctl
export FEDCAT_DIR=/var/lib/fedcat PATH=$work/bin:$PATH

found
mv hd/nbs $FEDCAT_DIR
fedcatd --listen 127.0.0.1:0 2>log &
trap 'kill $! 2>/dev/null || :; wait; rm -rf "$work"' EXIT
within 60 test -s $FEDCAT_DIR/addresses
expect 0 fedcat status --wait-equal 0
expect 0 fedcat member set --contact data@nbs.invalid
expect 0 fedcat backup first
expect 0 fedcat hide nbs/rice --reason other
expect 0 fedcat backup second

expect 4 fedcat rollback first
says out "The hiding rule for nbs/rice was added"
[ ! -e calls ] || fail "a refused rollback has stopped the services"
expect 0 fedcat rollback second
says out "Nobody is emailed or restricted"
[ "$(<calls)" = "stop fedcat*" ] || fail "systemctl was called with: $(<calls)"
