#!/bin/sh
# A hosted member is current while it keeps its interval, and overdue afterwards.  Its receipts verify.
. "${srcdir:?}/tests/cli/via.sh"

mv out request.txt
amend --admit-request request.txt
on a host add ngo
lines 1 3 >data.jsonl
on ngo publish data.jsonl --via "$a"
on ngo member set --interval 30
within 60 agree
on b prove ngo/rice-1 --output receipt
fedcat verify receipt --charter "$(dir a)/charter" >out 2>err || fail "the receipt does not verify: $(cat err)"
on b member show ngo
says "Host a Update interval 30 days"

# after DAYS: restart b alone, with its clock so far ahead.  b is given the address of a, so it does not attest until
# a has answered.  Otherwise that would depend on whether a had time to announce its address.
peer=a@$(address gossip a)
after() {
	stop b
	CLOCK_AHEAD_DAYS=$1 LD_PRELOAD=$top_builddir/tests/cli/clock_ahead.so \
		ASAN_OPTIONS=verify_asan_link_order=0:${ASAN_OPTIONS:-} start b --peers="$peer"
}

stop a
after 34
on b members --only hosted --json
reports '[.members[] | [.name, .old, .has_node, .hosting.host]] == [["ngo", false, false, "a"]]'
on b members --only overdue --json
reports '.members == []'
on b status
says "Stale: b" # it cannot attest without a
! grep -E '(Stale|Overdue): ngo' out || fail "ngo has kept its interval"

after 36
on b members --only overdue --json
reports '[.members[].name] == ["ngo"]'
on b members --only old --json
reports 'all(.members[]; .name != "ngo")'
on b status
says "Overdue: ngo"
