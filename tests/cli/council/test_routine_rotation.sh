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

# A node that knows of no entry may be new, so it writes a file at once.  A signer that has the entries is warned.
mkdir -m 700 "$(dir volume)"
cp -p "$(dir one)/charter" "$(dir one)/member.key" "$(dir one)/node.key" "$(dir volume)"
start volume --peers=
on volume key rotate --output emptied.txt
grep -q 'no other node has confirmed that your log is empty' err || fail "no warning: $(cat out err)"
stop volume
within 60 are_equal 5 one two
on two charter sign emptied.txt
grep -q 'the cut-off is 0' err || fail "the signer is not warned: $(cat out err)"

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
# Until it has recovered, a cut-off at the end of its log would revoke the later changes.
if fedcat key rotate --output early.txt --dir "$(dir one)" >out 2>err; then fail "a recovering node rotates its key"; fi
grep -q 'must first be confirmed by other members' err || fail "wrong refusal: $(cat err)"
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

says() { cat out err | tr -s ' \n' ' ' | grep -q -e "$1" || fail "expected $1: $(cat out err)"; }
send() {
	rm -f sent.bundle
	on "$1" bundle export sent.bundle
	on "$2" bundle import sent.bundle
}

# A restore does not revive a cancelled record, also if the store is lost.
rm -r federation
found sole
publish sole 1 2
on sole key rotate --output cancelled.txt
publish sole 3 3
on sole backup uncancelled
on sole key rotate --after 0 --output instead.txt
rm -r "$(dir sole)/store"
on sole restore uncancelled --yes --json
expect '.kept == ["A routine key rotation stays cancelled."]'

# A restore carries over the newer record, and warns if there is none.
rm -r federation
found sole
publish sole 1 2
on sole key rotate --output restored.txt
on sole backup pending
on sole withdraw rice-1
on sole bundle export newer.bundle
on elsewhere restore pending
says "may revoke the changes made since the backup"
on sole restore pending --yes
on sole bundle import newer.bundle
on sole charter submit restored.txt
on sole revoked --json
expect '.count == 0'
on sole members --json
expect '.members[0].live == 1'

# A member without a seat replaces its rotation motion.
rm -r federation
found one two three
on one charter propose --council one,two --threshold 2 --output council.txt
on two charter sign council.txt
for name in one two three; do on "$name" charter submit council.txt; done
publish three 1 3
size=$(jq .checkpoint.size out)
on three key rotate --online --json
motion=$(jq -r .id out)
publish three 4 4
on three key rotate --online --after "$size" --json
says "cancelled, even if this proposal fails"
on three key rotate --online --json
newest=$(jq -r .id out)
send three two
has_motion "$newest" || fail "the new motion is missing"
! has_motion "$motion" || fail "the old motion is still listed"

# A suspension before the new key has signed would leave a withdrawal revoked.
on three key rotate --output kept.txt
on three withdraw rice-1
send three one
for name in one two; do on "$name" charter sign kept.txt; done
for name in one two three; do on "$name" charter submit kept.txt; done
on one charter propose --suspend three --output early.txt
says "would stay revoked"
publish three 5 5
send three one
on one charter propose --suspend three --output suspend.txt --json
expect '.consequences.warnings == null'

# The first ballot fixes the cut-off of an expulsion.
on one charter propose --expel three --online --json
motion=$(jq -r .id out)
send one three
publish three 6 6
expect '.warning == null'
send one two
on two charter vote "$motion"
send two three
on three withdraw rice-2 --erase
says "may be revoked"

# A file suspends the member first.  Its key has signed past the cut-off.
send three two
on two charter sign suspend.txt
for name in one two three; do on "$name" charter submit suspend.txt --force; done
! fedcat charter propose --readmit three --output readmit.txt --dir "$(dir two)" >out 2>err || fail "a spent key returns"
says "add --rotate"
key=$(fedcat key make readmit.key --member --json | jq -r .public)
on two charter propose --readmit three --rotate "three=$key" --output readmit.txt
on one charter propose --expel three --output expel.txt
on two charter sign expel.txt
on three charter submit expel.txt --force
on three revoked
says "An expelled member cannot sign"

# Files whose number is taken.
for verb in show submit; do
	! fedcat charter "$verb" expel.txt --dir "$(dir three)" >out 2>err || fail "$verb accepts it twice"
	says "already in force"
	! fedcat charter "$verb" readmit.txt --dir "$(dir three)" >out 2>err || fail "$verb accepts a rival"
	says "another amendment has its number"
done

# A rival discards a rotation after the new key has erased a listing.  The old key's batch cannot return.
reports() { fedcat health --dir "$(dir two)" | grep -q "$1"; }
rm -r federation
found one two
on one charter propose --rename two=Second --output rival.txt
on two charter sign rival.txt
publish two 1 1
on two key rotate --output discarded.txt
publish two 2 4
on one charter sign discarded.txt
on two charter submit discarded.txt
on two withdraw rice-2 --erase
on one charter submit rival.txt
start two
on two charter submit "$(dir one)/charter" --replace --yes
within 60 reports "missing or retired.*; see 'fedcat doctor'"
fedcat doctor --dir "$(dir two)" >out 2>err || true
says "member.key.old"
[ "$(grep -c "missing or retired" out)" = 1 ] && ! grep -qi "see 'fedcat" out || fail "doctor repeats itself: $(cat out)"
[ "$(fedcat health --dir "$(dir two)" | grep -o "missing or retired" | wc -l)" = 1 ] || fail "health repeats itself"
stop two
mv "$(dir two)/member.key.old" "$(dir two)/member.key"
start two
within 60 reports "run 'fedcat key rotate', and then 'fedcat revoked'"
stop two
on two key rotate --output repair.txt
on one charter sign repair.txt
for name in one two; do on "$name" charter submit repair.txt; done
on two revoked --json
expect '[.changes[].id] == ["rice-3", "rice-4"]'
on two revoked --sign "$(jq -r .digest out)"
send two one
on one members --json
expect '.members[1].live == 3'
for name in one two; do on "$name" audit; done
