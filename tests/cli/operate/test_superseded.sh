#!/bin/sh
# A host that a recovery has replaced neither attests nor cosigns, and does both again after taking over.
. "${srcdir:?}/tests/cli/nodes.sh"

# restart DAYS: start both nodes with their clocks so far ahead.  An attestation is renewed after one day.
restart() {
	export CLOCK_AHEAD_DAYS="$1" LD_PRELOAD="$top_builddir/tests/cli/clock_ahead.so"
	export ASAN_OPTIONS="verify_asan_link_order=0:${ASAN_OPTIONS:-}"
	start peer
	start old --peers="peer@$(address gossip peer)"
	unset LD_PRELOAD
}
attested() { ask old ".members[] | select(.name == \"$1\") | .current"; }
has_renewed() { [ "$(attested "$1")" != "$2" ]; }
publish() { fedcat publish --dir "$(dir "$1")" listings.jsonl --witnesses 1 >out.log 2>&1; }

found old peer
lines 1 2 >listings.jsonl
restart 0
publish old && publish peer || fail "a node does not cosign"
within 60 are_equal 4 old peer
within 60 has_renewed peer null
old_time=$(attested old) peer_time=$(attested peer)
stop old
stop peer

mkdir "$(dir old)/offsite"
touch "$(dir old)/offsite/superseded"
restart 2
within 60 has_renewed peer "$peer_time"
lines 1 3 >listings.jsonl
! publish peer || fail "the replaced host cosigned"
grep -q "0 of the 1 required" out.log || fail "publishing failed for another reason"
! has_renewed old "$old_time" || fail "the replaced host attested"
stop old
stop peer

rm "$(dir old)/offsite/superseded"
restart 2
within 60 has_renewed old "$old_time"
publish peer || fail "the host does not cosign after taking over"
