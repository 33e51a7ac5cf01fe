#!/bin/sh
# Nodes accept a log whose superseded withdrawals were pruned: one that was offline throughout, and a new one.
. "${srcdir:?}/tests/cli/nodes.sh"

publish() { fedcat publish "$@" --yes --dir "$(dir a)" >out 2>&1 || fail "publish $*: $(cat out)"; }
follow() { start "$1" --peers="a@$(address gossip a)"; }
stored() { fedcat members --json --dir "$(dir a)" | jq '.members[] | select(.name == "a") | .stored'; }

found a offline fresh
lines 1 40 >all.jsonl
lines 1 30 >most.jsonl
lines 1 10 >few.jsonl
start a
follow offline
follow fresh
publish all.jsonl
publish most.jsonl --withdraw-missing
within 60 are_equal 30 a offline fresh
stop offline
stop fresh
rm -r "$(dir fresh)/store"

for _ in 1 2 3; do
	publish few.jsonl --withdraw-missing
	publish all.jsonl
done
publish most.jsonl --withdraw-missing
stop a
"$top_builddir/tests/cli/flip" "$(dir a)/store" prune || fail "cannot prune"
# Besides one entry for each listing, there are a state entry and the node's announcements.
[ "$(stored)" -ge 41 ] && [ "$(stored)" -le 45 ] || fail "the pruned log has $(stored) entries"
fedcat members --dir "$(dir a)" | grep -q "^a .* 30  *$(stored) " || fail "members does not show the log's size"

start a
follow offline
follow fresh
within 60 are_equal 30 a offline fresh
publish all.jsonl
within 90 are_equal 40 a offline fresh
for name in offline fresh; do
	stop "$name"
	fedcat audit --dir "$(dir "$name")" >out 2>&1 || fail "$name is damaged: $(cat out)"
done
