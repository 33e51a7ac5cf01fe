#!/bin/sh
# The manual's steps for a member that is gone free a restored seat, and a council that needs every key is reported.
set -eu
. "${srcdir:?}/tests/cli/nodes.sh"

warning="if any council key is lost"
fedcat federation create Test --out federation --council nbs,uni,moh --member nbs=A,country=KE \
	--member uni=B,country=KE --member moh=C,country=KE --member met=D,country=KE >out
cp -a "$(dir nbs)" alone

# Two of three would become two of two.
fedcat charter propose --expel moh --output two.txt --dir alone | grep -q "$warning" || fail "propose does not warn"
fedcat charter sign two.txt --dir "$(dir uni)" | grep -q "$warning" || fail "sign does not warn"
fedcat doctor --dir alone >out || :
! grep -q "$warning" out || fail "doctor warns about two of three"
fedcat charter submit two.txt --dir alone >out
fedcat doctor --dir alone >out || :
grep -q "$warning" out || fail "doctor does not warn: $(cat out)"

has_newest() { fedcat show moh/rice-1 --json --dir "$(dir "$1")" 2>/dev/null | grep -q yield; }
start nbs
start moh --peers="nbs@$(address gossip nbs)"
lines 1 1 >data.jsonl
lines 1 1 harvest >older.jsonl
fedcat publish older.jsonl --dir "$(dir moh)" >out
within 60 are_equal 1 nbs moh
first=$(ask nbs '.members[] | select(.name == "moh") | .entries')
fedcat publish data.jsonl --dir "$(dir moh)" >out
within 60 has_newest nbs
within 60 are_equal 1 nbs moh
stop moh
fedcat backup backup --dir "$(dir nbs)" >out
stop nbs
fedcat restore backup --yes --dir "$(dir nbs)" >out 2>&1

# Until a peer has answered, the restored node cannot know where the log ends.
needs_after() {
	status=0
	fedcat charter propose --expel moh --output blind.txt --dir "$(dir nbs)" >out 2>err || status=$?
	[ "$status" -eq 4 ] && tr -s '\n ' ' ' <err | grep -q "no peer has answered.*--after [1-9]" ||
		fail "a cut-off without any peer: $status $(cat err)"
}
needs_after
start nbs
needs_after
start uni --peers="nbs@$(address gossip nbs)"
start met --peers="nbs@$(address gossip nbs)"
fedcat doctor --dir "$(dir nbs)" >out || :
tr -s '\n ' ' ' <out | grep -q "gone for good" || fail "doctor has no hint: $(cat out)"

# A file from an outdated copy of the log would undo the member's last changes.
has_answer() { [ "$(ask nbs .signing.answered)" -gt 0 ]; }
declines() {
	! echo n | script -qec "fedcat charter $1 outdated.txt --dir '$(dir uni)'" /dev/null >out &&
		grep -q "Continue?" out || fail "$1 does not stop on a terminal: $(cat out)"
}
within 60 are_equal 1 nbs uni
fedcat charter propose --expel moh --after 0 --output outdated.txt --dir "$(dir nbs)" >out 2>&1
declines sign
fedcat charter sign outdated.txt --dir "$(dir uni)" >out 2>err
grep -q "entries after the cut-off" err || fail "sign does not warn: $(cat err)"
declines submit
key=$(fedcat key make new.key --member --json | jq -r .public)
fedcat charter propose --rotate "moh=$key" --after "$first" --output rotate.txt --dir "$(dir nbs)" >out 2>&1
fedcat charter sign rotate.txt --dir "$(dir uni)" >out 2>err
grep -q "entries after the cut-off" err || fail "sign does not warn about a rotation: $(cat err)"
within 60 has_answer

fedcat charter propose --expel moh --council nbs,uni,met --output expel.txt --dir "$(dir nbs)" >out 2>err
! grep -q "$warning" out || fail "a warning about two of three"
grep -q "was restored" err || fail "the restored node does not warn: $(cat err)"
fedcat charter sign expel.txt --dir "$(dir uni)" >out 2>err
[ ! -s err ] || fail "a false alarm: $(cat err)"
fedcat charter submit expel.txt --dir "$(dir nbs)" >out
fedcat publish data.jsonl --timeout 60 --dir "$(dir nbs)" >out || fail "the restored seat still waits"
get nbs /metrics | grep -qx "fedcat_members_with_node 3" || fail "the expelled member is still expected as a peer"

# An outdated file stands in for an amendment that arrives while `propose` is running.
within 60 cmp -s "$(dir nbs)/charter" "$(dir uni)/charter"
cp federation/charter "$(dir nbs)/charter"
fedcat charter propose --online --listings 5000 --json --dir "$(dir nbs)" >out || fail "propose fails after an amendment"
jq -e '.number == 2' out >/dev/null || fail "the motion is not renumbered: $(cat out)"
fedcat charter vote "$(jq -r .id out)" --json --dir "$(dir uni)" | jq -e .approved >/dev/null || fail "no approval"
for name in nbs uni met; do stop "$name"; done
