#!/bin/sh
# Release 0.4.0 leaves an expelled member its seat, and cannot write ballots.
# shellcheck source=tests/cli/remote.sh
. "${srcdir:?}/tests/cli/remote.sh"
old=$("$srcdir/tests/upgrade/build_release.sh" 0.4.0) || exit

expect 0 "$old/fedcat" federation create Test --out federation --threshold 1 --member a=A,country=KE --member b=B,country=KE
lines 1 1 >listings.jsonl
expect 0 "$old/fedcat" publish listings.jsonl --force-new-log --dir "$(dir a)"
expect 0 "$old/fedcat" charter propose --expel b --dir "$(dir a)"

expect 1 fedcat doctor --dir "$(dir a)"
says out "b is expelled but still has a council seat"
on a charter propose --retention 90
says err "b is expelled but still has a council seat"
on a charter propose --expel b
on a charter show
says out "Council: 1 of 1"

refuses 4 "a (0.4.0, edition 3) does not support edition 4" fedcat charter propose --edition 4 --dir "$(dir a)"
on a charter propose --edition 4 --yes
