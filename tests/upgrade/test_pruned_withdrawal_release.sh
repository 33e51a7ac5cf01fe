#!/bin/sh
# Released nodes accept a log whose superseded withdrawals were pruned: one that was offline throughout, and a new one.
# Usage: test_pruned_withdrawal_release.sh [VERSION]       The default is 0.1.0.
# The released programs are built from the git history, unless OLD_FEDCAT names a directory that has them.
. "${srcdir:?}/tests/cli/nodes.sh"
programs=${OLD_FEDCAT:-}
[ -n "$programs" ] && [ "$programs" != build ] || programs=$("$srcdir/tests/upgrade/build_release.sh" "${1:-0.1.0}") || exit
new=$PATH old=$programs:$PATH

publish() { fedcat publish "$@" --yes --dir "$(dir a)" >out 2>&1 || fail "publish $*: $(cat out)"; }
# follow NAME: the released node fetches from a.
follow() {
	PATH=$old
	start "$1" --peers="a@$(address gossip a)"
	PATH=$new
}
stored() { fedcat members --json --dir "$(dir a)" | jq '.members[] | select(.name == "a") | .stored'; }

PATH=$old
found a offline fresh
PATH=$new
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
	PATH=$old fedcat audit --dir "$(dir "$name")" >out 2>&1 || fail "$name is damaged: $(cat out)"
done
