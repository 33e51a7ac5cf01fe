#!/bin/sh
# Keys are replaced while the nodes run: a member's by its council, online and by a file, a node's by its member. What
# was published before is proven as before, and what comes after is signed with the new key.
set -eu
. "${srcdir:?}/tests/cli/nodes.sh"

is_at() { [ "$(fedcat charter show --dir "$(dir "$2")" --json | jq .amendment)" = "$1" ]; }
are_at() {
	number=$1
	shift
	for name in "$@"; do is_at "$number" "$name" || return 1; done
}
key() { fedcat key show --dir "$(dir "$1")" --json | jq -r ".$2.public"; }
is_key() { [ "$(key "$1" "$2")" = "$3" ]; }
publish() { fedcat publish data.jsonl --dir "$(dir "$1")" >/dev/null || fail "$1 publishes"; }

found one two three
start one
start two --peers="one@$(address gossip one)"
start three --peers="one@$(address gossip one),two@$(address gossip two)"
lines 1 5 >data.jsonl
publish one
within 60 are_equal 5 one two three
fedcat prove rice-1 --dir "$(dir one)" --output before.proof >/dev/null || fail "prove"

# By votes.  The new key sits on the council from then on, and signs there, too: two of three are enough.
old=$(key one member)
fedcat backup old-backup --dir "$(dir one)" >/dev/null || fail "backup"
fedcat key rotate --online --dir "$(dir one)" >out || fail "rotate"
grep -q "rotate the key of one to .* after entry" out || fail "what it changes is not said: $(cat out)"
new=$(fedcat charter list --dir "$(dir one)" --json | jq -r '.motions[0].id')
[ -s "$(dir one)/member.key.next" ] && is_key one member "$old" || fail "the old key is gone too early"
next=$(sed -n 's/.*rotate the key of one to \(.*\) after entry.*/\1/p' out)
fedcat key show --dir "$(dir one)" | grep -q "^Next key  *$next " || fail "the new key is not shown"
lines 1 6 >data.jsonl
publish one # meanwhile, with the old key
within 60 are_equal 6 one two three
id=$(fedcat key rotate --online --dir "$(dir one)" --json | jq -r .id)
[ "$id" = "$new" ] && fail "the line has not moved"
fedcat charter vote "$id" --dir "$(dir two)" --json >out || fail "vote"
jq -e .taken out >/dev/null || fail "two of three are not enough: $(cat out)"
within 60 are_at 1 one two three
within 60 test -e "$(dir one)/member.key.old"
within 60 grep -q "switched to the new member key" one.log
[ "$(key one member)" != "$old" ] || fail "the key is the old one"
within 60 are_equal 6 one two three
within 60 test -s "$(dir one)/addresses"
lines 1 9 >data.jsonl
publish one
within 60 are_equal 9 one two three
code=0
fedcat charter vote "$id" --dir "$(dir three)" >out 2>err || code=$?
[ "$code" -eq 4 ] && grep -q "cannot vote: motion .* is adopted" err || fail "a vote for what is in force: $code, $(cat err)"
fedcat prove one/rice-9 --dir "$(dir three)" --output after.proof >/dev/null || fail "prove after"
for proof in before after; do
	fedcat verify $proof.proof --charter "$(dir three)/charter" >out || fail "$proof: $(cat out)"
done
fedcat verify before.proof --key "$old" >/dev/null || fail "before, by the old key"
code=0
fedcat verify after.proof --key "$old" >/dev/null 2>&1 || code=$?
[ "$code" -eq 6 ] || fail "the old key signs on: $code"
code=0
fedcat verify after.proof --charter federation/charter >out 2>&1 || code=$?
[ "$code" -eq 6 ] && grep -q "download the current charter" out || fail "an old charter: $code, $(cat out)"

[ -z "${TEST_SHORT:-}" ] || exit 0

# By a file.
fedcat key rotate --output rotate.txt --dir "$(dir two)" >out || fail "rotate by a file"
grep -q "Signatures: 1 of 2 required (new council: 1 of 2)" out || fail "both keys do not sign: $(cat out)"
fedcat charter sign rotate.txt --dir "$(dir one)" >/dev/null || fail "one signs with its new key"
fedcat charter submit rotate.txt --dir "$(dir three)" >/dev/null || fail "submit"
within 60 are_at 2 one two three
within 60 test -e "$(dir two)/member.key.old"
within 60 grep -q "switched to the new member key" two.log
within 60 test -s "$(dir two)/addresses"
lines 20 22 >data.jsonl
publish two
within 60 are_equal 12 one two three

# A node's key, and a mirror's.
old=$(key one node)
fedcat key rotate --node --dir "$(dir one)" | grep -q "fedcatd will switch to the new key" || fail "rotate --node"
renewed() { [ "$(key one node)" != "$old" ] && [ ! -e "$(dir one)/node.key.old" ] && [ ! -e "$(dir one)/node.key.next" ]; }
within 60 renewed
state() { fedcat nodes one --dir "$(dir three)" --json | jq -r --arg key "$1" '.nodes[] | select(.key == $key) | .state'; }
is_state() { [ "$(state "$1")" = "$2" ]; }
within 60 is_state "$old" withdrawn
is_state "$(key one node)" good || fail "the new key is $(state "$(key one node)")"
within 60 test -s "$(dir one)/addresses"
lines 1 10 >data.jsonl
publish one
within 60 are_equal 13 one two three
stop one

# A restore keeps the rotated key.
current=$(key one member)
cp "$(dir one)/node.key" current-node.key
fedcat restore old-backup --yes --dir "$(dir one)" >out 2>err || fail "restore: $(cat err)"
is_key one member "$current" && grep -q "member key stays rotated" out && ! grep -q "member.key back" err ||
	fail "the current key is not kept: $(cat out err)"

# With --exact, a backup from before the rotation has a key that cannot sign.
fedcat restore old-backup --yes --exact --dir "$(dir one)" >out 2>err || fail "restore: $(cat err)"
grep -q "copy .*/replaced-.*/member.key back" err || fail "the current key is not mentioned: $(cat err)"
cp current-node.key "$(dir one)/node.key"
start one --peers="two@$(address gossip two)"
is_replaced() { [ "$(ask one .signing.key_replaced)" = true ]; }
within 60 is_replaced
fedcat doctor --dir "$(dir one)" | grep -q "^bad  *keys  *one cannot sign: the charter names another" || fail "doctor"
! fedcat health --strict --dir "$(dir one)" >out && grep -q "another member key" out || fail "health: $(cat out)"
for name in one two three; do stop "$name"; done

# Stolen: a thief with the key and a copy of the log publishes, and is believed, until the line is drawn before it.
fedcat federation create "Theft" --member "bank=Bank,country=KE" --member "other=Other,country=TZ" --threshold 1 \
	--out theft >/dev/null
ln -s "$work/theft/bank" federation/bank
ln -s "$work/theft/other" federation/other
start bank
start other --peers="bank@$(address gossip bank)"
lines 1 4 >data.jsonl
publish bank
within 60 are_equal 4 bank other
entries=$(ask bank '.members[0].entries')
lines 1 4 forged >forged.jsonl
fedcat publish forged.jsonl --dir "$(dir bank)" >/dev/null || fail "the thief publishes"
forged() { fedcat show bank/rice-1 --dir "$(dir other)" --json | jq -e '.listing.title.en | contains("forged")' >/dev/null; }
within 60 forged
fedcat key rotate --after $((entries + 2)) --dir "$(dir bank)" >out || fail "rotate after"
grep -q "after entry $entries\$" out || fail "the line is not at the checkpoint before: $(cat out)"
within 60 is_at 1 other
gone() { ! forged; }
within 60 gone
within 60 are_equal 4 bank other
within 60 test -e "$(dir bank)/member.key.old"
within 60 test -s "$(dir bank)/addresses"
lines 1 6 >data.jsonl
publish bank
within 60 are_equal 6 bank other

# A suspension revokes a batch.  After readmission the member needs a new key, and is told so.
has_key_spent() { [ "$(ask bank .signing.key_spent)" = "$1" ]; }
has_key_spent false || fail "a valid key is reported as spent"
entries=$(ask bank '.members[0].entries')
within 60 are_equal 6 bank other
fedcat backup unaware.backup --dir "$(dir other)" >out && fedcat restore unaware.backup --dir unaware >out 2>&1 || fail "copy"
lines 7 7 >late.jsonl
fedcat publish late.jsonl --dir "$(dir bank)" >out || fail "publish before the suspension"
within 60 are_equal 7 bank other
fedcat charter propose --suspend bank --after "$entries" --output suspend.txt --dir "$(dir other)" >out || fail "suspend"
fedcat charter submit suspend.txt --dir "$(dir other)" >out || fail "submit the suspension"
within 60 are_at 2 bank other
# Only a node that never had the batch proposes a readmission without a new key.
! fedcat charter propose --readmit bank --output readmit.txt --dir "$(dir other)" >out 2>&1 || fail "a spent key returns"
fedcat charter submit suspend.txt --dir unaware >out || fail "submit the suspension to the copy"
fedcat charter propose --readmit bank --after "$entries" --output readmit.txt --dir unaware >out || fail "readmit"
fedcat charter submit readmit.txt --dir "$(dir other)" >out || fail "submit the readmission"
within 60 are_at 3 bank other
within 60 has_key_spent true
fedcat doctor --dir "$(dir bank)" | grep -q "^bad  *keys  *bank needs a new key" || fail "doctor accepts the key"
fedcat status --dir "$(dir bank)" | grep -q "new member key needed" || fail "status accepts the key"
! fedcat health --strict --dir "$(dir bank)" >out && grep -q "^degraded: .*bank needs a new key.*doctor" out || fail "health: $(cat out)"
old=$(key bank member)
fedcat key rotate --output again.txt --dir "$(dir bank)" >out || fail "rotate after readmission"
fedcat charter sign again.txt --dir "$(dir other)" >out || fail "sign the rotation"
fedcat charter submit again.txt --dir "$(dir other)" >out || fail "submit the rotation"
has_new_key() { ! is_key bank member "$old"; }
within 60 has_new_key
within 60 has_key_spent false
fedcat publish late.jsonl --dir "$(dir bank)" >out || fail "publish with the new key"
within 60 are_equal 7 bank other

# A suspension that revokes nothing leaves the key valid, but still blocks publishing.
fedcat charter propose --suspend bank --output pause.txt --dir "$(dir other)" >out || fail "suspend again"
fedcat charter submit pause.txt --dir "$(dir other)" >out || fail "submit the second suspension"
within 60 are_at 5 bank other
has_key_spent false || fail "a suspension alone spends the key"
fedcat doctor --dir "$(dir bank)" | grep -q "^warning  *keys  *bank cannot publish" || fail "doctor ignores it"
stop bank
stop other

# A council of one, and no fedcatd: at once.
fedcat federation create "Alone" --member "alone=Alone,country=KE" --out alone >/dev/null
old=$(fedcat key show --dir alone/alone --json | jq -r .member.public)
fedcat publish data.jsonl --dir alone/alone >/dev/null || fail "publish"
fedcat key rotate --dir alone/alone | grep -q "The amendment is in force" || fail "alone"
lines 1 12 >data.jsonl
fedcat publish data.jsonl --dir alone/alone --json >out || fail "publish with the new key"
jq -e ".new == 6" out >/dev/null || fail "not six: $(cat out)"
[ "$(fedcat key show --dir alone/alone --json | jq -r .member.public)" != "$old" ] || fail "it is the old one"
fedcat audit --dir alone/alone >/dev/null || fail "audit"

# A key under a passphrase: the new one is, too, and whoever needs it finds the words in the file.
echo "correct horse battery" >words
chmod 600 words
export FEDCAT_PASSPHRASE_FILE="$work/words"
fedcat federation create "Sealed" --member "sealed=Sealed,country=KE" --out sealed >/dev/null
fedcat key encrypt --dir sealed/sealed >/dev/null || fail "encrypt"
ln -s "$work/sealed/sealed" federation/sealed
start sealed
fedcat publish data.jsonl --dir "$(dir sealed)" >/dev/null || fail "publish, sealed"
fedcat key rotate --dir "$(dir sealed)" | grep -q "The amendment is in force" || fail "rotate, sealed"
within 60 test -e "$(dir sealed)/member.key.old"
within 60 test -s "$(dir sealed)/addresses"
fedcat key show --dir "$(dir sealed)" --json | jq -e .member.encrypted >/dev/null || fail "the new key is in clear"
lines 1 15 >data.jsonl
fedcat publish data.jsonl --dir "$(dir sealed)" --json >out || fail "publish, sealed anew"
jq -e ".new == 3" out >/dev/null || fail "not three: $(cat out)"

# A node that begins anew with the key that it has needs no passphrase again.
rm words
old=$(key sealed node)
fedcat key rotate --node --dir "$(dir sealed)" >/dev/null || fail "rotate --node, sealed"
renewed() { [ "$(key sealed node)" != "$old" ] && [ -s "$(dir sealed)/addresses" ]; }
within 60 renewed
lines 1 16 >data.jsonl
fedcat publish data.jsonl --dir "$(dir sealed)" --json >out || fail "publish, without the words"
stop sealed
