#!/bin/sh
# Proposals remove an expelled member's seat, and warn about councils that can split or cannot decide online.
# shellcheck source=tests/cli/remote.sh
. "${srcdir:?}/tests/cli/remote.sh"

create() {
	rm -rf federation
	expect 0 fedcat federation create Test --out federation --member a=A,country=KE --member b=B,country=KE \
		--member c=C,country=KE --member d=D,country=KE "$@"
}
draft() { on a charter propose --output draft "$@"; }
rejects() {
	status=$1 text=$2
	shift 2
	refuses "$status" "$text" fedcat charter propose --dir "$(dir a)" "$@"
}
adopt() {
	draft "$@"
	on b charter sign draft
	on a charter submit draft
	on b charter submit draft
}
warns() { tr '\n' ' ' <err | grep -qF -e "$1" || fail "no warning \"$1\": $(cat err)"; }
doctor() { fedcat doctor --json --dir "$(dir a)" >out || :; } # it fails without fedcatd

create
is_empty err
draft --expel d
says out "of which 3 must sign: a, b, c"
draft --expel d --expel c
says out "of which 2 must sign: a, b"
draft --threshold 2 --expel d
says out "of which 2 must sign: a, b, c"
is_empty err
rejects 2 "--threshold" --threshold 4 --expel d
rejects 2 "cannot have a seat" --council a,b,d --expel d
rejects 2 "no council seat would remain" --expel a --expel b --expel c --expel d
draft --threshold 2
warns "2 of 4 is not a majority"

create --council a,b,c
draft --expel d
! grep -q "must sign" out || fail "the council changed: $(cat out)"
adopt --expel c
rejects 2 "cannot have a seat" --council a,b,c
rejects 4 "expelled" --expel c

# --after does not revoke a whole log unasked.
lines 1 3 >listings.jsonl
on a publish listings.jsonl --force-new-log
rejects 4 "use --after 0" --suspend a --after 1
answer() { echo "$1" | script -qec "fedcat charter propose --output draft --suspend a --after 1 --dir $(dir a)" /dev/null; }
expect 4 answer n
expect 0 answer y
says out "Revoke its whole log?"
draft --suspend a --after 1 --yes
draft --suspend a --after 0
says out "The cut-off is fixed"

on a charter propose --online --suspend d --force-new-log
says out "during the vote are kept"
is_empty err
on a charter propose --online --expel d --after 0 --force-new-log
says out "The cut-off is fixed"
adopt --suspend b
on a charter propose --online --retention 90 --force-new-log
warns "needs 2 of its seats, but only 1 can sign online"

create --threshold 2
warns "2 of 4 is not a majority"
doctor
says out "2 of 4 is not a majority"

# One member with a spare key is no divided council, also during a rotation.
rm -r federation
expect 0 fedcat federation create Test --out federation --member a=A,country=KE
is_empty err
doctor
! grep -q "majority\|edition 4" out || fail "doctor warns: $(cat out)"
on a key rotate --output rotation
is_empty err
draft --threshold 2
warns "destroy the old key"

# The spare key cannot complete an online expulsion.
rm -r federation
found a b
on a charter propose --online --expel b --force-new-log
warns "the new council needs 2 of its seats"
