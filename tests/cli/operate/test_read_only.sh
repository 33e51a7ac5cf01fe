#!/bin/bash
# Commands that read leave a node's directory as it is: before the first start, as another user, on a read-only mount.
# What root makes there is for the directory's owner.  Parts that need root or a mount say so where there is none.
: "${srcdir:?}"
# The mount is in a namespace that goes with us.
if [ -z "${MAY_MOUNT:-}" ]; then
	if [ "$(id -u)" -eq 0 ] && unshare --mount --propagation private true 2>/dev/null; then
		MAY_MOUNT=yes exec unshare --mount --propagation private "$0" "$@"
	fi
	MAY_MOUNT=no
fi
. "$srcdir/tests/cli/lib.sh"
set -u
found
dir=$work/hd/nbs

# Everything in a directory, with the time of its last change; LMDB notes in lock.mdb who reads.
# An audit records its result in store/, if it may write there.
listing() {
	(cd "$1" && find . -path ./store/audit.result -o \( -name lock.mdb -o -path ./store \) -printf '%p %u %m\n' \
		-o -printf '%p %u %m %s %C@\n' | sort)
}

# reads DIRECTORY [COMMAND...]: what reads succeeds, run by COMMAND, and changes nothing.
reads() {
	where=$1
	shift
	listing "$where" >before
	for words in status members nodes "charter show" "charter list" "search rice"; do
		# shellcheck disable=SC2086 # a command and its words
		expect 0 "$@" fedcat $words --dir "$where"
	done
	if [ -e "$where/store" ]; then
		for words in audit "bundle vector" "show nbs/rice-7" "prove nbs/rice-7" export; do
			# shellcheck disable=SC2086
			expect 0 "$@" fedcat $words --dir "$where"
		done
		says out "rice-20"
		expect 0 "$@" fedcat bundle export "$(mktemp -u)" --dir "$where"
	fi
	listing "$where" >after
	cmp before after || fail "it was changed: $(diff before after)"
}

reads "$dir"
expect 0 fedcat status --dir "$dir"
says out "National Bureau"

catalogue 1 20 >data.json
expect 0 fedcat publish data.json --dir "$dir" --force-new-log
reads "$dir"
grep -q . "$dir/lock"

# A copy without locks, which this user may not write to; root may all the same.
cp -r "$dir" copy
rm copy/lock copy/store/lock.mdb
chmod -R a-w copy
reads "$work/copy"

# Who reads keeps out who would write, and the other way round.
chmod -R u+w copy
exec 9<copy
flock -s 9
expect 7 fedcat publish data.json --dir "$work/copy"
says err "in use by another command"
exec 9<"$dir/lock"
flock -x 9
expect 7 fedcat search rice --dir "$dir"
says err "in use by process"
exec 9<&-

if [ "$(id -u)" -ne 0 ]; then
	end_test "other users and mounts, which need root"
fi

# The service's directory, and root beside it.
as() { setpriv --reuid="$1" --regid="$1" --clear-groups env HOME=/nowhere "${@:2}"; }
chmod 755 "$work"
if as 4321 fedcat --version >/dev/null 2>&1; then
	fresh=$work/hd/uni
	chown -R 4321:4321 "$fresh"
	expect 4 fedcat publish data.json --dir "$fresh" --force-new-log
	says err "owned by user 4321, not by the current user"
	expect 0 fedcat status --dir "$fresh"
	mkdir mirror
	chown 4321:4321 mirror
	expect 0 fedcat init --charter hd/charter --dir "$work/mirror"
	expect 0 fedcat bundle export bundle --dir "$dir"
	expect 0 fedcat bundle import bundle --dir "$work/mirror"
	[ -z "$(find "$fresh" mirror ! -user 4321)" ] || fail "root's: $(find "$fresh" mirror ! -user 4321)"
	expect 0 as 4321 fedcat publish data.json --dir "$fresh" --force-new-log
	# Root looks after it: says whether it could start, and keeps a copy.
	expect 0 fedcatd --dir "$fresh" --check
	expect 0 fedcat backup "$work/kept" --dir "$fresh"
	mkdir restored
	chown 4321:4321 restored
	expect 0 fedcat restore "$work/kept" --dir "$work/restored"
	[ -z "$(find "$fresh" restored ! -user 4321)" ] || fail "root's: $(find "$fresh" restored ! -user 4321)"
	# Another user, who may not even read, and then only that.
	expect 1 as 1234 fedcat status --dir "$fresh"
	says err "owned by user 4321, running as user 1234"
	chmod -R a+rX "$fresh"
	chmod 600 "$fresh"/*.key
	(umask 077 && as 4321 python3 -c "import socket, sys
socket.socket(socket.AF_UNIX).bind(sys.argv[1])" "$fresh/control.sock")
	where=$fresh
	listing "$where" >before
	for words in status "search rice" audit export "bundle vector"; do
		# shellcheck disable=SC2086
		expect 0 as 1234 fedcat $words --dir "$where"
	done
	listing "$where" >after
	cmp before after || fail "another user changed it"
else
	omit "other users, who may not run the programs in $top_builddir"
fi

if [ "$MAY_MOUNT" = yes ] && mkdir mounted && mount --bind "$dir" mounted 2>/dev/null &&
	mount -o remount,ro,bind mounted 2>/dev/null; then
	reads "$work/mounted"
	umount mounted
else
	omit "a read-only mount, which is not allowed here"
fi
end_test
