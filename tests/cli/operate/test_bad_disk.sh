#!/bin/sh
# A disk that fails under a running fedcatd: it says so at once and everywhere, serves what it has, loses nothing that
# it acknowledged, and goes on by itself when the disk does.
. "${srcdir:?}/tests/cli/nodes.sh"
found a
BAD_DISK=$work/order
export BAD_DISK
# AddressSanitizer wants to be the first library, which it need not be for this one.
LD_PRELOAD=$top_builddir/tests/cli/bad_disk.so ASAN_OPTIONS=verify_asan_link_order=0:${ASAN_OPTIONS:-} \
	start a
dir=$(dir a)
web=http://$(address http a)
health() { fedcat health --dir "$dir" >out; }
unwell() { ! health; }

lines 1 20 >some.jsonl
lines 21 40 >more.jsonl
fedcat publish --dir "$dir" some.jsonl >out || fail "the disk is well: $(cat out)"
health || fail "not healthy: $(cat out)"

# LMDB's meta page once: nothing but that publishing is refused (EIO, ENOSPC, and EROFS: it has turned read only).
for code in 5 28 30; do
	echo "meta 0 1 $code 0" >order
	! fedcat publish --dir "$dir" more.jsonl >out 2>err || fail "a failed write was acknowledged"
	fedcat search rice --dir "$dir" >out || fail "nothing can be read: $(cat out)"
	[ "$(ask a .listings)" -eq 20 ] || fail "$(ask a .listings) listings of 20"
	within 60 health
done

# Each write, for a while.
echo "any 0 1000000 5 0" >order
! fedcat publish --dir "$dir" more.jsonl >out 2>err || fail "stored on a disk that fails"
! grep -q "move" err || fail "advises to move a sound store away: $(cat err)"
unwell || fail "healthy on a disk that fails"
grep -q "cannot write to the store" out || fail "health says $(cat out)"
[ "$(curl -s -o out -w '%{http_code}' "$web/healthz")" = 503 ] || fail "healthz: $(cat out)"
grep -q "cannot write to the store" out || fail "healthz says $(cat out)"
fedcat audit --dir "$dir" >out || fail "the store is sound: $(cat out)"
grep -q "cannot write to the store" out || fail "audit says $(cat out)"
within 60 grep -q "cannot write to the store" a.log
[ "$(ask a .listings)" -eq 20 ] || fail "$(ask a .listings) listings of 20"
rm order
within 60 health
[ "$(curl -s "$web/healthz")" = ok ] || fail "it is over"
within 60 grep -q "the store is writable again" a.log

# Any write, as a seed chooses; whatever was acknowledged is there.
seed=${SEED:-$$}
echo "seed $seed"
held=20
for i in 1 2 3 4 5 6 7 8 9 10 11 12; do
	seed=$(((seed * 1103515245 + 12345) % 2147483648))
	echo "any $((seed / 65536 % 12)) $((seed / 7 % 3 + 1)) 5 $((seed / 1024 % 2))" >order
	lines $((i * 100)) $((i * 100 + 9)) >round.jsonl
	until fedcat publish --dir "$dir" round.jsonl >out 2>err; do
		grep -q "stop\|shutting down\|closed the connection without responding" err && fail "it ended: $(cat err)"
	done
	held=$((held + 10))
	[ "$(ask a .listings)" -eq $held ] || fail "$(ask a .listings) listings of $held"
done
rm -f order
fedcat audit --dir "$dir" >out || fail "$(cat out)"
stop a
start a
[ "$(ask a .listings)" -eq $held ] || fail "$(ask a .listings) listings of $held after a restart"
