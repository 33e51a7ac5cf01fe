#!/bin/sh
# A seat's ballot does not complete its own rotation if the new key is lost, but does if the key is only set aside.
# shellcheck source=tests/cli/remote.sh
. "${srcdir:?}/tests/cli/remote.sh"

# carry FROM TO: the import also lets the receiver write its ballots.
carry() {
	rm -f bundle
	on "$1" bundle export bundle
	on "$2" bundle import bundle
}
# decide: b and c exchange ballots without a.
decide() {
	for _ in 1 2 3; do
		carry c b
		carry b c
	done
}
amendment() { fedcat charter show --json --dir "$(dir "$1")" | jq .amendment; }

# A minute earlier, b loses another key. That rotation has the second place in b's log, and the first becomes free.
(
	export CLOCK_AHEAD_SECONDS=-60 LD_PRELOAD="$top_builddir/tests/cli/clock_ahead.so" \
		ASAN_OPTIONS="verify_asan_link_order=0:${ASAN_OPTIONS:-}"
	expect 0 fedcat federation create Test --out federation --council a,b,c --member a=A,country=KE --member b=B,country=KE \
		--member c=C,country=KE
	lines 1 1 >listings.jsonl
	for name in a b c; do on "$name" publish listings.jsonl --force-new-log; done
	on b charter propose --online --listings 5000 --json
	id=$(jq -r .id out)
	on b key rotate --online
	rm "$(dir b)/member.key.next"
	carry b c
	on c charter vote "$id"
	decide
)
[ "$(amendment b)$(amendment c)" = 11 ] || fail "the first motion is not adopted"
on b key rotate --online --json
id=$(jq -r .id out)

# The other seats leave the first round, so a cancellation comes too late.
carry b a
on a charter vote "$id"
carry a c
cp -a federation before

rm "$(dir b)/member.key.next"
decide
[ "$(amendment b)$(amendment c)" = 11 ] || fail "b has helped to adopt its lost key"

# A suspended member cannot write, so its node does not try to cancel the motion.
rm -r federation
cp -a before federation
on a charter propose --suspend b --output suspension
on c charter sign suspension
on b charter submit suspension --yes
on b key rotate --cancel

rm -r federation
mv before federation
on b key rotate --cancel
decide
[ "$(amendment b)$(amendment c)" = 22 ] || fail "b blocks a rotation whose key it still has"
on b publish listings.jsonl
