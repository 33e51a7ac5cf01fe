#!/bin/bash
# With the mounts of fedcat-harvest.service, the harvester publishes but reaches neither the keys nor
# control.sock, also after fedcatd has restarted.  The test makes those mounts itself, from the unit's text.
: "${srcdir:?}" "${top_builddir:?}"
if [ "$(id -u)" -ne 0 ] || ! unshare --mount --propagation private true 2>/dev/null; then
	echo "SKIPPED: a mount namespace needs root"
	exit 77
fi
. "$srcdir/tests/cli/nodes.sh"

sed "s|@bindir@|$top_builddir|" "$srcdir/tools/systemd/fedcat-harvest.service.in" >fedcat-harvest.service
systemd-analyze verify --man=no "$work/fedcat-harvest.service" >out 2>&1 && [ ! -s out ] || fail "$(cat out)"
grep -qx PrivateUsers=yes fedcat-harvest.service || fail "/proc/PID/root of fedcatd leads to the keys"

found nbs
dir=$(dir nbs)
printf '[harvest table]\nurl = %s\n' "$work/table.csv" >"$dir/config"
start nbs
# The commands that fedcatd.service runs after the start.
sed -n "s|^ExecStartPost=-\(.*\)%S/fedcat|\1$dir|p" "$srcdir/tools/systemd/fedcatd.service.in" | sh -e

# paths SETTING: its paths within the node's directory, relative to that.
paths() {
	sed -n "s/^$1=//p" fedcat-harvest.service | tr ' ' '\n' |
		sed -n -E 's#^(-?/var/lib/)?fedcat(/([^:]*))?(:ro)?$#./\3#p'
}
mkfifo hold
unshare --mount --propagation private sh -c 'touch unshared && read -r _ <hold' &
service=$! nodes="$nodes $!"
within 60 test -e unshared
inside() { nsenter --target "$service" --mount -- "$@"; }

# bind OPTION PATH
bind() {
	if [ -d "$dir/$2" ]; then inside mkdir -p "$dir/$2"; else inside touch "$dir/$2"; fi
	inside mount --bind -o "$1" "$work/host/$2" "$dir/$2"
}
mkdir host
inside mount --bind "$dir" "$work/host"
for path in $(paths TemporaryFileSystem); do inside mount -t tmpfs none "$dir/$path"; done
for path in $(paths StateDirectory); do mkdir -p "$dir/$path" && bind rw "$path"; done
for path in $(paths BindPaths); do bind rw "$path"; done
for path in $(paths BindReadOnlyPaths); do bind ro "$path"; done
for path in $(paths TemporaryFileSystem); do inside mount -o remount,bind,ro "$dir/$path"; done
inside umount "$work/host"

is_confined() {
	[ -s "$dir/member.key" ] && [ -s "$dir/node.key" ] && [ -S "$dir/control.sock" ] || fail "nothing to hide"
	[ "$(inside ls -A "$dir" | xargs)" = "columns config harvest publish" ] || fail "it sees $(inside ls -A "$dir")"
	! inside fedcat stop --dir "$dir" >out 2>&1 || fail "it stopped fedcatd"
	! inside touch "$dir/config" 2>/dev/null || fail "it can change the configuration"
	! inside rm "$dir/publish/sock" 2>/dev/null || fail "it can replace the socket"
}
# harvest COUNT: that many listings, one of them new.
harvest() {
	{ echo identifier,title,xq7 && seq "$1" | sed 's/.*/d&,Rainfall &,By station/'; } >table.csv
	inside fedcat harvest --once --dir "$dir" >out 2>&1
}
is_confined
harvest 1 && grep -q 'table: 1 new' out || fail "not published: $(cat out)"

stop nbs
! harvest 2 && grep -q 'start fedcatd' out || fail "without fedcatd: $(cat out)"
start nbs
is_confined
harvest 2 && grep -q 'table: 1 new' out || fail "not published after a restart: $(cat out)"

# A column that is mapped outside the service stays mapped in it.
fedcat publish table.csv --map xq7=description --dir "$dir" >out || fail "not mapped: $(cat out)"
harvest 3 && grep -q 'table: 1 new, 0 changed' out || fail "the mapping was lost: $(cat out)"
[ "$(fedcat show d3 --dir "$dir" --json | jq -r '.listing.description[]')" = "By station" ] || fail "no description"
stop nbs
