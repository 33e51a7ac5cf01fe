#!/bin/sh
# fedcat bundle: what one node holds gets to another in a file, in any order, damaged or not.
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs uni

# bundle CODE ARGUMENT...: it ends with that code.
bundle() {
	wanted=$1
	shift
	code=0
	timeout 120 fedcat bundle "$@" >out 2>err || code=$?
	[ "$code" -eq "$wanted" ] || fail "bundle $* ended with $code instead of $wanted: $(cat out err)"
}
# says FILE TEXT: the text is in it.
says() { grep -qF -e "$2" "$1" || fail "$1 does not say \"$2\": $(cat out err)"; }
listings() { fedcat export --dir "$1" --format native; }
# mirror: a new node, that never had a network.
mirror() {
	rm -rf mirror
	fedcat init --charter federation/nbs/charter --dir mirror >out 2>&1 || fail "no mirror: $(cat out)"
}
publish() {
	lines "$@" >some.jsonl
	fedcat publish --force-new-log --dir "$(dir nbs)" some.jsonl >out 2>&1 || fail "publishing: $(cat out)"
}

bundle 3 export none --dir "$(dir uni)"
start nbs
publish 1 300
bundle 0 export monday --dir "$(dir nbs)" # beside a fedcatd that runs
says out "Wrote 301 entries from 1 log to monday"
publish 1 50 crop
bundle 0 export tuesday --dir "$(dir nbs)" --since monday
says out "Wrote 51 entries"
publish 301 320
bundle 0 export wednesday --dir "$(dir nbs)" --since nbs=352 --json
jq -e '.logs[0].member == "nbs" and .logs[0].from == 352 and .logs[0].entries == 373' out >/dev/null || fail "says: $(cat out)"
bundle 0 vector --dir "$(dir nbs)"
[ "$(cat out)" = nbs=373 ] || fail "the vector is $(cat out)"
listings "$(dir nbs)" >whole.jsonl

# In order, each again, and found.
mirror
bundle 0 import monday --dir mirror
says out "nbs: 301 new entries, 301 in total"
fedcat search yield --dir mirror >out && grep -q "Rice yield" out || fail "does not find: $(cat out)"
bundle 0 import monday --dir mirror
says out "No new entries"
bundle 0 vector --dir mirror
mv out vector
bundle 0 export rest --dir "$(dir nbs)" --since vector
says out "Wrote 72 entries"
bundle 0 import rest --dir mirror --json
jq -e '.members == [.members[0]] and .members[0].new == 72 and .members[0].entries == 373 and
	.members[0].state == "complete" and .problems == []' out >/dev/null || fail "says: $(cat out)"
listings mirror | cmp - whole.jsonl || fail "the mirror lists other things"

# A bundle without new entries still shows that earlier ones are missing.
bundle 0 export thursday --dir "$(dir nbs)" --since wednesday
bundle 0 import thursday --dir mirror
mirror
bundle 0 import monday --dir mirror
bundle 3 import thursday --dir mirror
says out "the log of nbs has 373 entries, but this node has only 301"
bundle 2 import . --dir mirror

# In any order: one at a time it says what is missing; together it finds the order.
mirror
bundle 3 import wednesday --dir mirror
says out "import the bundle with entries 0 to 351 first"
bundle 3 import tuesday --dir mirror
bundle 0 import monday --dir mirror # proven under a checkpoint older than the newest that is known
says out "301 new entries"
bundle 0 import wednesday tuesday --dir mirror
says out "72 new entries, 373 in total"
listings mirror | cmp - whole.jsonl || fail "in another order it lists other things"
mirror
bundle 0 import wednesday tuesday monday --dir mirror
listings mirror | cmp - whole.jsonl || fail "together they list other things"

# Cut off and damaged: what is whole is taken, and the rest later.
size=$(stat -c %s monday)
for len in 0 10 82 100 400 $((size / 2)) $((size - 46)) $((size - 1)); do
	mirror
	head -c "$len" monday >cut
	bundle 8 import cut --dir mirror
	says out "the bundle is truncated"
	bundle 0 import monday --dir mirror
done
{ cat monday && echo more; } >longer
bundle 8 import longer --dir mirror
printf 'no bundle' >not
bundle 8 import not --dir mirror
for at in 84 90 200 350 $((size / 2)) $((size - 10)); do
	mirror
	cp monday flipped
	byte=$(od -An -tu1 -j "$at" -N 1 monday | tr -d ' ')
	printf "\\$(printf %o $((byte ^ 1)))" | dd of=flipped bs=1 seek="$at" conv=notrunc 2>/dev/null
	code=0
	fedcat bundle import flipped --dir mirror >out 2>err || code=$?
	[ "$code" -eq 8 ] || [ "$code" -eq 6 ] || fail "flipped at $at: $code $(cat out err)"
	bundle 0 import monday tuesday wednesday --dir mirror
	listings mirror | cmp - whole.jsonl || fail "after a flip at $at it lists other things"
done
bundle 8 export x --since cut --dir "$(dir nbs)"
bundle 2 export x --since nbs=many --dir "$(dir nbs)"
bundle 3 export x --since who=1 --dir "$(dir nbs)"
bundle 3 import nowhere --dir mirror

# History that was pruned around where a mirror stands: it begins anew, given all of it.
for word in rye oats millet; do
	publish 1 320 $word
done
stop nbs
"$top_builddir/tests/cli/flip" "$(dir nbs)/store" prune || fail "cannot prune"
mirror
bundle 0 import monday --dir mirror
bundle 0 vector --dir mirror
bundle 0 export since --since "$(cat out)" --dir "$(dir nbs)" --json
jq -e '.logs[0].from == 0' out >/dev/null || fail "the bundle begins within what was pruned: $(cat out)"
# The copy stays until the whole log is verified, and a backup omits the unfinished replacement.
listings mirror >before.jsonl
head -c -2000 since >most
bundle 8 import most --dir mirror
says out "the replacement of the log of nbs is unfinished; erasures may already have been applied"
listings mirror | cmp - before.jsonl || fail "an unfinished replacement has changed the listings"
fedcat backup saved --dir mirror >out || fail "backup: $(cat out)"
spooled() { "$top_builddir/tests/cli/flip" "$(dirname "$(find "$1" -name data.mdb)")" spooled; }
[ "$(spooled mirror)" -gt 0 ] && [ "$(spooled saved)" = 0 ] || fail "spooled: $(spooled mirror), $(spooled saved)"
bundle 0 import since --dir mirror
listings "$(dir nbs)" >whole.jsonl
listings mirror | cmp - whole.jsonl || fail "after pruning it lists other things"
fedcat audit --dir mirror >out || fail "the mirror is damaged: $(cat out)"
publish 1 320 yield
publish 1 50 crop
start nbs

# Another federation's.
fedcat federation create Other --out other --member "nbs=Who,country=KE" >/dev/null || fail "no other federation"
bundle 6 import monday --dir other/nbs
says err "another federation"

# A mirror that never has a network learns from a file what the council has decided since.
fedcat federation create Alone --out alone --member "one=One,country=KE" >/dev/null || fail "no federation of one"
cp alone/one/charter first
fedcat key rotate --dir alone/one | grep -q "The amendment is in force" || fail "alone"
lines 1 5 >some.jsonl
fedcat publish some.jsonl --dir alone/one >out 2>&1 || fail "publishing alone: $(cat out)"
bundle 0 export rotated --dir alone/one
rm -rf mirror
fedcat init --charter first --dir mirror >/dev/null || fail "no mirror"
bundle 6 import rotated --dir mirror
says out "the signing key is not in the charter"
fedcat charter submit alone/one/charter --dir mirror >out || fail "the newer charter: $(cat out)"
says out "1 amendment applied"
fedcat charter submit first --dir mirror >out || fail "the older charter: $(cat out)"
says out "already has all amendments"
bundle 0 import rotated --dir mirror
says out "6 new entries"
fedcat charter submit federation/charter --dir mirror >out 2>err && fail "takes another federation's charter"
says err "another federation"

# A listing of a change that has arrived in part cannot be verified yet, which is no failure.
lines 6 1500 >some.jsonl
fedcat publish some.jsonl --dir alone/one >out 2>&1 || fail "publishing alone: $(cat out)"
bundle 0 export more --since rotated --dir alone/one
head -c -200 more >part
bundle 8 import part --dir mirror
code=0
fedcat show one/rice-6 --dir mirror >out 2>err || code=$?
[ "$code" -eq 1 ] || fail "show ended with $code: $(cat out err)"
says err "still arriving; try again later"
fedcat show one/rice-6 --json --dir mirror 2>err | jq -e '.verification_pending and .verified == false' >/dev/null || fail "not pending"
fedcat show one/rice-1 --json --dir mirror | jq -e '.verified and .verification_pending == null' >/dev/null || fail "pending"

# An export has each listing once, even if it changes meanwhile. The first page overfills the pipe.
mv mirror "$(dir late)"
start late
get late /listing/one/rice-6 >out
says out "cannot be verified yet"
! grep -q "could not be verified" out || fail "the page reports a failure"
bundle 0 import more --dir "$(dir late)"
lines 1 1500 rye >some.jsonl
fedcat publish some.jsonl --dir alone/one >out 2>&1 || fail "publishing alone: $(cat out)"
bundle 0 export changed --since more --dir alone/one
listings "$(dir late)" | { read -r line && bundle 0 import changed --dir "$(dir late)" && printf '%s\n' "$line" && cat; } >during
jq -se 'length == 1500 and (map(.id) | unique | length) == 1500' during >/dev/null || fail "exported $(wc -l <during) lines"
says during "Rice rye in county 1500"
stop late

# A fedcatd that runs takes it and tells its peers.
start uni
bundle 0 import monday --dir "$(dir uni)"
stop nbs
# nbs comes back with an empty store, and linked with uni alone: its log comes from there.
mv "$(dir nbs)/store" kept
start nbs --peers="uni@$(address gossip uni)"
within 60 are_equal 300 nbs uni
bundle 0 import tuesday wednesday --dir "$(dir uni)"
within 60 are_equal 320 nbs uni
stop uni
stop nbs
echo ok
