#!/bin/sh
# Release 0.4.0 leaves an expelled member its seat.
# shellcheck source=tests/cli/remote.sh
. "${srcdir:?}/tests/cli/remote.sh"
# shellcheck source=tests/upgrade/fixture.sh
. "$srcdir/tests/upgrade/fixture.sh"

create() {
	expect 0 fedcat federation create Test --out federation --threshold 1 --member a=A,country=KE --member b=B,country=KE
	lines 1 1 >listings.jsonl
	expect 0 fedcat publish listings.jsonl --force-new-log --dir "$(dir a)"
	expect 0 fedcat charter propose --expel b --dir "$(dir a)"
}
unpack expelled 0.4.0 create

expect 1 fedcat doctor --dir "$(dir a)"
says out "b is expelled but still has a council seat"
on a charter propose --edition 4 --yes
on a charter propose --retention 90
says err "b is expelled but still has a council seat"
on a charter propose --expel b
on a charter show
says out "Council: 1 of 1"
