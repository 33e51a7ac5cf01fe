#!/bin/sh
# Motions that do not contradict each other are all decided, whichever is first: votes are given again by the nodes. And
# a member outside the council gets another key without anybody sending a file.
set -eu
. "${srcdir:?}/tests/cli/nodes.sh"

is_at() { [ "$(fedcat charter show --dir "$(dir "$2")" --json | jq .amendment)" -ge "$1" ]; }
standing() { fedcat charter show --dir "$(dir "$1")" --json | jq -r --arg name "$2" '.members[] | select(.name == $name) | .standing'; }
# has NAME ID STATE [VOTES]: what the node says of a motion.
has() {
	fedcat charter list --dir "$(dir "$1")" --json |
		jq -e --arg id "$2" --arg state "$3" --argjson votes "${4:-null}" \
			'.motions[] | select(.id == $id) | .state == $state and ($votes == null or .signed == $votes)' >/dev/null
}
fingerprint() { fedcat members --dir "$(dir "$1")" --json | jq -r --arg name "$2" '.members[] | select(.name == $name) | .fingerprint'; }

fedcat federation create "Test" --out federation --council one,two,three --threshold 3 --member "one=One,country=KE" \
	--member "two=Two,country=KE" --member "three=Three,country=KE" --member "four=Four,country=KE" \
	--member "five=Five,country=KE" >/dev/null || fail "no federation"
start one
for node in two three four; do start $node --peers="one@$(address gossip one)"; done

# An expulsion has two of three votes when four, who is not on the council, asks for another key.
expulsion=$(fedcat charter propose --online --expel five --dir "$(dir one)" --json | jq -r .id)
within 60 has two "$expulsion" open
fedcat charter vote "$expulsion" --dir "$(dir two)" >/dev/null || fail "two votes"
before=$(fingerprint one four)
fedcat key rotate --online --dir "$(dir four)" --json >out || fail "four asks for another key"
jq -e '.signed == 0 and .needed == 3 and (.taken | not)' out >/dev/null || fail "asked: $(cat out)"
rotation=$(jq -r .id out)
for node in one two three; do
	within 60 has $node "$rotation" open
	fedcat charter vote "$rotation" --dir "$(dir $node)" >/dev/null || fail "$node votes for the key"
done
for node in one two three four; do within 60 is_at 1 $node; done
[ "$(fingerprint one four)" != "$before" ] || fail "four has its old key"

# The expulsion is still there, under the id that people were told, with the votes that it had.
within 60 has three "$expulsion" open 2
fedcat charter vote "$expulsion" --dir "$(dir three)" --json | jq -e .taken >/dev/null || fail "three of three is not enough"
for node in one two four; do within 60 is_at 2 $node; done
[ "$(standing four five)" = expelled ] || fail "five is $(standing four five)"
within 60 has one "$expulsion" adopted

# Nobody heeds anything else from outside the council.
code=0
fedcat charter propose --online --expel two --dir "$(dir four)" >/dev/null 2>err || code=$?
[ "$code" -eq 4 ] || fail "four expels two: $code"

# Three motions that each have all votes but one: the last voter gives them in a row.
a=$(fedcat charter propose --online --name "Renamed" --dir "$(dir one)" --json | jq -r .id)
within 60 proposes_suspension one four
b=$(jq -r .id out)
within 60 has two "$a" open
within 60 has two "$b" open
for id in "$a" "$b"; do fedcat charter vote "$id" --dir "$(dir two)" >/dev/null || fail "two votes for $id"; done
within 60 has three "$a" open 2
within 60 has three "$b" open 2
for id in "$a" "$b"; do fedcat charter vote "$id" --dir "$(dir three)" >/dev/null || fail "three votes for $id"; done
for node in one two three four; do within 90 is_at 4 $node; done
[ "$(standing one four)" = suspended ] || fail "four is $(standing one four)"
[ "$(fedcat status --dir "$(dir one)" --json | jq -c .federation.conflicts)" = "[]" ] || fail "two amendments of one number"
