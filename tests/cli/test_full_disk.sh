#!/bin/bash
# On a full disk what is there is served, also after a restart; what cannot be kept is refused with a word that says why,
# and loses nothing; and when there is room again all goes on.
: "${srcdir:?}"
# The disk is one of our own, in a mount namespace that goes with us.
if [ -z "${IN_NAMESPACE:-}" ]; then
	if [ "$(id -u)" -ne 0 ] || ! unshare --mount --propagation private true 2>/dev/null; then
		echo "SKIPPED: to mount a small disk needs root"
		exit 77
	fi
	IN_NAMESPACE=1 exec unshare --mount --propagation private "$0" "$@"
fi
. "$srcdir/tests/cli/nodes.sh"

found a
mv federation made
mkdir federation
mount -t tmpfs -o size=8m none federation || {
	echo "SKIPPED: nothing can be mounted here"
	exit 77
}
trap 'umount -l "$work/federation"; clean' EXIT
cp -a made/. federation/

start a
lines 1 40 >some.jsonl
lines 1 20000 maize >many.jsonl
fedcat publish --dir "$(dir a)" some.jsonl >out || fail "there is room: $(cat out)"
code=0
fedcat publish --dir "$(dir a)" many.jsonl >out 2>err || code=$?
[ "$code" -eq 1 ] && grep -q "the disk is full" err || fail "20,000 listings fit on 8 MB, or $code: $(cat out err)"
dd if=/dev/zero of=federation/fill bs=4k 2>/dev/null && fail "it is not full"
# Small changes still find room in the store's own pages, which is no end of the trouble.
is_unwell() { ! curl -sfo /dev/null "http://$(address http a)/healthz"; }
within 30 is_unwell
get a /operator | sed "s/<[^>]*>//g" >page
grep -q "Cannot write to the store: the disk is full" page || fail "the operator's page is content"
held=$(ask a .listings)
[ "$held" -ge 40 ] || fail "$held listings are left of 40"

stop a
dd if=/dev/zero of=federation/rest bs=4k 2>/dev/null && fail "what it let go of is free"
fedcatd --dir="$(dir a)" --listen=127.0.0.1:0 --http=127.0.0.1:0 2>>a.log &
pid_a=$! nodes="$nodes $!"
within 60 grep -q "cannot write .*/addresses: no space left" a.log
fedcat show a/rice-7 --dir "$(dir a)" >out || fail "what is there is not shown"
fedcat search "county 33" --dir "$(dir a)" | grep -q "county 33" || fail "nothing is found"
! fedcat health --dir "$(dir a)" >out || fail "it is well"
grep -q "free on the disk of .*: the disk is full" out || fail "health says $(cat out)"

stop a
rm federation/fill federation/rest
mount -o remount,size=200m federation
start a
fedcat publish --dir "$(dir a)" many.jsonl >out || fail "there is room again: $(cat out)"
[ "$(ask a .listings)" -eq 20000 ] || fail "$(ask a .listings) listings of 20,000"
fedcat audit --dir "$(dir a)" >out || fail "$(cat out)"
