#!/bin/sh
# The status marks a log that grows much faster than its listings.
# shellcheck source=tests/cli/remote.sh
. "${srcdir:?}/tests/cli/remote.sh"

is_growing() { fedcat status --json --dir "$(dir a)" | jq '.members[0].growing'; }

found a
for round in 1 2 3 4 5 6 7 8 9 10; do
	[ "$(is_growing)" = false ] || fail "a false alarm before round $round"
	lines 1 2000 "round $round" >listings.jsonl
	on a publish listings.jsonl --yes
done
[ "$(is_growing)" = true ] || fail "the growth is not reported"
