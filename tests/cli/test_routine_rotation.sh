#!/bin/sh
# A routine key rotation keeps the changes that the member's own node signs during the vote, but not a thief's.
set -eu
# shellcheck source=tests/cli/nodes.sh
. "${srcdir:?}/tests/cli/nodes.sh"

on() {
	node=$1
	shift
	fedcat "$@" --dir "$(dir "$node")" >out 2>err || fail "$node: $*: $(cat out err)"
}
expect() { jq -e "$1" out >/dev/null || fail "expected $1: $(cat out)"; }
publish() {
	lines "$2" "$3" >data.jsonl
	on "$1" publish data.jsonl --json
}
start_one() { start one --peers="two@$(address gossip two)"; }
has_node_state() {
	fedcat nodes one --dir "$(dir two)" --json | jq -e ".nodes[] | select(.key == \"$1\") | .state == \"$2\"" >/dev/null
}
has_motion() { fedcat charter list --dir "$(dir two)" --json | grep -q "$1"; }

found one two
hurry one two
start two
start_one
publish one 1 5
on one key show --json
old_node=$(jq -r .node.public out)

# By file.  Meanwhile, the member publishes, erases, proposes a motion and replaces its node key.
on one key rotate --output first.txt
grep -q "are kept" out || fail "no promise: $(cat out)"
grep -q -e --after out || fail "no advice: $(cat out)"
publish one 6 8
expect '.warning == null'
on one withdraw rice-1 --erase
on one charter propose --online --rename two=Second --json
motion=$(jq -r .id out)
on one key rotate --node
within 60 has_node_state "$old_node" withdrawn
within 60 are_equal 7 one two
crash one
on two charter sign first.txt
on two charter submit first.txt
on one charter submit first.txt

# The log is not confirmed, so the new key has not signed yet.
has_node_state "$old_node" good || fail "the peer has not rolled back"
on one audit
on one backup unsigned
start_one
within 60 are_equal 7 one two
has_node_state "$old_node" withdrawn || fail "the old node key is valid again"
has_motion "$motion" || fail "the motion is lost"
on one revoked --json
expect '.count == 0 and .node_withdrawals == []'

# A restored node finds that the new key has signed more.
publish one 9 9
within 60 are_equal 8 one two
stop one
on one restore unsigned --yes
start_one
within 60 are_equal 8 one two

# By vote.
on one key rotate --online --json
motion=$(jq -r .id out)
publish one 10 10
expect '.warning == null'
on two charter vote "$motion"
within 60 test ! -e "$(dir one)/member.key.next"
within 60 are_equal 9 one two
for name in one two; do
	stop "$name"
	on "$name" audit
done

# Without fedcatd.  The node receives a thief's entry and continues the log after it.
rm -r federation
found sole
on sole key rotate --output theft.txt
lines 1 2 >source.jsonl
on sole publish source.jsonl --source rice
cp -a "$(dir sole)" "$(dir thief)"
publish thief 3 3
on thief bundle export stolen.bundle
on sole bundle import stolen.bundle
publish sole 4 4
expect '.warning != null'
on sole charter submit theft.txt
on sole prove rice-2 --output kept.proof
on sole revoked --json
expect '[.changes[].id] == ["rice-3", "rice-4"]'
lines 1 2 harvest >source.jsonl
on sole publish source.jsonl --source rice --json
expect '.changed == 2 and .new == 0'
size=$(jq .checkpoint.size out)

# --after cancels the record, even for the same key and cut-off.
on sole key rotate --output routine.txt
publish sole 5 5
on sole key rotate --after "$size"
on sole revoked --json
expect 'any(.changes[]; .id == "rice-5")'
on sole audit

# A cut-off whose state was pruned is not signed.
on sole key rotate --output late.txt
publish sole 6 6
"$top_builddir/tests/cli/flip" "$(dir sole)/store" prune
code=0
fedcat charter sign late.txt --key federation/council-spare.key --dir "$(dir sole)" 2>err || code=$?
[ "$code" -eq 4 ] || fail "signing a pruned cut-off exits with $code: $(cat err)"
grep -q "pruned at the cut-off" err || fail "no reason: $(cat err)"
