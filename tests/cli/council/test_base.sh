#!/bin/sh
# A federation's own address: once decided, every node calls listings by it.
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs
start nbs --public-url=https://node.example.org
dir=$(dir nbs)
lines 1 1 >one.jsonl
fedcat publish --force-new-log --dir "$dir" one.jsonl >out || fail "not published"
iri() { get nbs /catalog.nt | grep -o '<https://[a-z.]*/dataset/nbs/rice-1>' | sort -u; }
[ "$(iri)" = "<https://node.example.org/dataset/nbs/rice-1>" ] || fail "not by the node's address: $(iri)"
fedcat charter propose --base https://data.example.org --online --dir "$dir" >out || fail "no address: $(cat out)"
is_by_it() { [ "$(iri)" = "<https://data.example.org/dataset/nbs/rice-1>" ]; }
within 60 is_by_it
stop nbs
