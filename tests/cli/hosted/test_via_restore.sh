#!/bin/sh
# A restored host accepts no batch before it has compared the member's log with its peers.
. "${srcdir:?}/tests/cli/via.sh"
. "$srcdir/tests/cli/kept_key.sh"
mv out request.txt
amend --admit-request request.txt
on a host add ngo
for n in 1 2 3; do
	lines "$n" "$n" >"$n.jsonl"
done
restart() {
	start "$@"
	address http "$1" >"mock-$1/upstream"
}

on ngo publish 1.jsonl --via "$a"
second other
on other publish 1.jsonl --via "$a"
on a backup copy
on ngo publish 2.jsonl
within 60 has b 2
stop a
stop b
rm -r "$(dir a)"
on a restore copy
restart a

echo "a device that knows no more than the backup is refused, and keeps its batch"
exits 7 other publish 3.jsonl
says "still comparing the log of ngo"
says "the signed batches are stored"
has a 1 || fail "the log has changed: $(of a .)"

echo "without kept keys, 'fedcat confirm' needs no --yes"
size=$(ask a '.members[] | select(.name == "a") | .entries')
on a confirm "c=$size"
! grep -q warning err || fail "$(cat err)"

echo "the log continues from the peer's copy"
restart b --peers="a@$(address gossip a)"
within 60 has a 2
on other publish 3.jsonl --json
reports '.via.entries_discarded > 0'
within 60 has b 3

echo "a host that was recovered on another machine accepts no batch"
lines 4 4 >4.jsonl
touch "$(dir a)/offsite/superseded"
exits 7 other publish 4.jsonl
has a 3 || fail "the log has changed: $(of a .)"
rm "$(dir a)/offsite/superseded"

echo "with a kept key, 'fedcat confirm' needs --yes"
keep_key a
exits 4 a confirm c=0
says "add --yes"
on a confirm c=0 --yes
says "warning: this command concerns only this member's log"
