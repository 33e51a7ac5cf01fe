#!/bin/bash
# With the mounts of fedcat-harvest.service, the harvester publishes but reaches neither the keys nor
# control.sock, also after fedcatd has restarted.  The test makes those mounts itself, from the unit's text.
: "${srcdir:?}" "${top_builddir:?}"
if [ "$(id -u)" -ne 0 ] || ! unshare --mount --propagation private true 2>/dev/null; then
	echo "SKIPPED: a mount namespace needs root"
	exit 77
fi
. "$srcdir/tests/cli/nodes.sh"
. "$srcdir/tests/integration/unit_mounts.sh"

sed "s|@bindir@|$top_builddir|" "$srcdir/tools/systemd/fedcat-harvest.service.in" >fedcat-harvest.service
systemd-analyze verify --man=no "$work/fedcat-harvest.service" >out 2>&1 && [ ! -s out ] || fail "$(cat out)"
grep -qx PrivateUsers=yes fedcat-harvest.service || fail "/proc/PID/root of fedcatd leads to the keys"

found nbs
dir=$(dir nbs)
printf '[harvest table]\nurl = %s\n' "$work/table.csv" >"$dir/config"
start nbs
# The commands that fedcatd.service runs after the start.
sed -n "s|%S/fedcat|$dir|g; s|^ExecStartPost=-||p" "$srcdir/tools/systemd/fedcatd.service.in" | sh -e

cp /etc/ssl/certs/ca-certificates.crt "$dir/ca.pem"
(umask 077 && echo user:password >"$dir/proxy-credentials" && echo key >"$dir/translator-key")
mkdir -p "$dir/editor/mail"
confine fedcat-harvest.service

is_confined() {
	[ -s "$dir/member.key" ] && [ -s "$dir/node.key" ] && [ -S "$dir/control.sock" ] || fail "nothing to hide"
	[ "$(inside ls -A "$dir" | xargs)" = "ca.pem columns config harvest proxy-credentials publish spool translator-key" ] ||
		fail "it sees $(inside ls -A "$dir")"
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
fedcat publish table.csv --source table --map xq7=description --dir "$dir" >out || fail "not mapped: $(cat out)"
harvest 3 && grep -q 'table: 1 new, 0 changed' out || fail "the mapping was lost: $(cat out)"
[ "$(fedcat show d3 --dir "$dir" --json | jq -r '.listing.description[]')" = "By station" ] || fail "no description"
stop nbs
