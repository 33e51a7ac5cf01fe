#!/bin/sh
# A cancelled key rotation is not adopted, and the member keeps a valid key even if the council adopts it after all.
set -eu
. "${srcdir:?}/tests/cli/nodes.sh"

on() {
	name=$1
	shift
	fedcat "$@" --dir "$(dir "$name")"
}
state() { on "$1" charter list --json | jq -r --arg id "$2" '.motions[] | select(.id == $id) | .state'; }
is_state() { [ "$(state "$1" "$2")" = "$3" ]; }
key() { on "$1" key show --json | jq -r ".$2.public"; }
has_key() { [ "$(key "$1" member)" = "$2" ]; }

fedcat federation create Test --out federation --council a,b,c --member a=A,country=KE --member b=B,country=KE \
	--member c=C,country=KE --member d=D,country=KE >out
hurry a b c d
start a
start b --peers="a@$(address gossip a)"
start d --peers="a@$(address gossip a)"

# A key that is kept elsewhere is no reason to cancel.
elsewhere=$(fedcat key make elsewhere.key --member --json | jq -r .public)
kept=$(on b charter propose --online --rotate "b=$elsewhere" --json | jq -r .id)

for member in b d b; do
	[ "$(key "$member" next)" = null ] || fail "$member has a next key"
	id=$(on "$member" key rotate --online --json | jq -r .id)
	[ "$(key "$member" next)" != null ] || fail "the next key of $member is not shown"
	within 60 is_state a "$id" open
	file=$(on "$member" key rotate --cancel --json | jq -r .file)
	[ -s "$file" ] || fail "the key of $member is not kept"
	within 60 is_state a "$id" expired
	! on a charter vote "$id" >out 2>&1 || fail "a cancelled motion gets votes"
done
! on b key rotate --cancel >out 2>&1 && grep -q "no key rotation is pending" out || fail "nothing to cancel: $(cat out)"

on a charter list | grep -q "cancelled by its proposer" || fail "no motion is shown as cancelled"

# An unreadable file may still be the key. Each proposal makes the node review its motions.
id=$(on b key rotate --online --json | jq -r .id)
cp -p "$(dir b)/member.key.next" next.key
echo damaged >"$(dir b)/member.key.next"
on b charter propose --online --listings 5000 >out
cp -p next.key "$(dir b)/member.key.next"
is_state b "$id" open || fail "an unreadable key has cancelled the rotation"
on b key rotate --cancel >out

# The node notices that the key was removed.
id=$(on b key rotate --online --json | jq -r .id)
rm "$(dir b)/member.key.next"
within 60 is_state b "$id" expired
is_state b "$kept" open || fail "the rotation to a key that is kept elsewhere was cancelled"

# Like a motion of version 0.5.0, this one lacks the new key's vote.
cp -p elsewhere.key "$(dir b)/member.key.next"
! on b key rotate --cancel --node >out 2>&1 || fail "--cancel --node is accepted"
on b key rotate --cancel >out
is_state b "$kept" expired || fail "a motion without the new key's vote is not cancelled"

# A restore does not bring back a cancelled key.
on d key rotate --online >out
on d backup night >out
on d key rotate --cancel >out
stop d
on d restore night --yes >out 2>&1
start d --peers="a@$(address gossip a)"
[ "$(key d next)" = null ] || fail "the cancelled key is pending again"

# An amendment file cannot be recalled, so the node switches to the cancelled key.
on d key rotate --output rotate.txt --force-new-log >out 2>&1 # d has not finished its recovery
new=$(key d next)
on d key rotate --cancel >out
on a charter sign rotate.txt >out
on b charter sign rotate.txt >out
on a charter submit rotate.txt >out
within 60 has_key d "$new"
for name in a b d; do stop "$name"; done
