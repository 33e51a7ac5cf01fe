#!/bin/sh
# A federation's own address: once decided, every node calls listings by it.
. "${srcdir:?}/tests/cli/nodes.sh"
FOUND_EDITION=1 found nbs
start nbs --public-url=https://node.example.org
dir=$(dir nbs)
lines 1 1 >one.jsonl
fedcat publish --force-new-log --dir "$dir" one.jsonl >out || fail "not published"
iri() { get nbs /catalog.nt | grep -o '<https://[a-z.]*/dataset/nbs/rice-1>' | sort -u; }
[ "$(iri)" = "<https://node.example.org/dataset/nbs/rice-1>" ] || fail "not by the node's address: $(iri)"
code=0
fedcat charter propose --base https://data.example.org --online --dir "$dir" >out 2>err || code=$?
[ "$code" -ne 0 ] && grep -q "edition 2" err || fail "an address before edition 2: $code $(cat out err)"
fedcat charter propose --edition 2 --online --dir "$dir" >out || fail "no edition 2: $(cat out)"
is_two() { fedcat charter show --dir "$dir" | grep -q "^Edition: 2"; }
within 60 is_two
fedcat charter propose --base https://data.example.org --online --dir "$dir" >out || fail "no address: $(cat out)"
is_by_it() { [ "$(iri)" = "<https://data.example.org/dataset/nbs/rice-1>" ]; }
within 60 is_by_it
stop nbs
