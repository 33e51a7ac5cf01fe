#!/bin/sh
# What a later version adds: this one keeps it, passes it on and says that it does not understand it.
. "${srcdir:?}/tests/cli/nodes.sh"
later=$top_builddir/tests/cli/later

found one two three
reserve one
place=$(cat one.at)
start one --listen="$place"
start two --peers="one@$place"
lines 1 5 >data.jsonl
fedcat publish data.jsonl --dir "$(dir one)" >/dev/null || fail "publish"
within 60 are_equal 5 one two

code=0
fedcat charter propose --edition 5 --yes --dir "$(dir one)" >out 2>err || code=$?
[ "$code" = 2 ] || fail "an edition that is not there yet: $code $(cat out err)"
fedcat publish data.jsonl --dir "$(dir two)" >/dev/null || fail "publish at two"
within 60 are_equal 10 one two
fedcat members --dir "$(dir one)" >out
[ "$(grep -c ", edition 4" out)" = 2 ] || fail "members says $(cat out)"

# An entry of a kind that only a later version has.
stop one
stop two
"$later" "$(dir one)" entry 200 model-1 "a model" || fail "later"
start one --listen="$place"
start two --peers="one@$place"
within 60 are_equal 10 one two
fedcat audit --dir "$(dir two)" >out || fail "audit: $(cat out)"
grep -q "^Entries not supported by this version: 1\." out || fail "audit says $(cat out)"
code=0
fedcat show one/model-1 --dir "$(dir two)" >out 2>err || code=$?
[ "$code" = 3 ] && tr '\n' ' ' <err | tr -s ' ' | grep -q "of a kind (200) that this version does not support" ||
	fail "show: $code $(cat out err)"
entry=$(sed 's/.*its entry \([0-9]*\).*/\1/;t;d' err)
get two /api/v1/listings/one/model-1 | grep -q "that this version does not support" || fail "http: $(get two /api/v1/listings/one/model-1)"
get two /listing/one/model-1 | grep -q "that this version does not support" || fail "the page: $(get two /listing/one/model-1)"
fedcat prove one/model-1 --entry "$entry" --dir "$(dir two)" --output proof >out || fail "prove"
tr '\n' ' ' <out | tr -s ' ' | grep -q "whose kind (200) is not supported by this version" || fail "prove says $(cat out)"
fedcat verify proof --charter federation/charter >out || fail "verify: $(cat out)"
[ "$(fedcat verify proof --charter federation/charter --json | jq -r .claim)" = "not understood" ] || fail "the claim"
[ "$(get two "/feed.json?since=2000-01-01" | jq '._fedcat.not_understood[0].kind')" = 200 ] ||
	fail "the feed: $(get two "/feed.json?since=2000-01-01")"

# A change of the charter that only a later version has: it is voted for there, and counts here.
"$later" "$(dir one)" amendment weights "$(dir two)" >later.txt || fail "later amendment"
fedcat charter show later.txt --dir "$(dir one)" >out || fail "show an amendment"
grep -q "weights: not supported by this version" out || fail "charter show FILE says $(cat out)"
code=0
fedcat charter sign later.txt --dir "$(dir two)" 2>err || code=$?
[ "$code" = 4 ] && grep -q "install a newer fedcat" err || fail "sign: $code $(cat err)"
fedcat charter submit later.txt --dir "$(dir one)" >/dev/null || fail "submit what is not understood"
counts() { [ "$(ask "$1" .federation.not_understood)" = 1 ]; }
within 60 counts two
fedcat charter show --dir "$(dir two)" | grep -q 'Amendment 1 contains the change "weights", which this version does not support' || fail "charter show"
fedcat status --dir "$(dir two)" | grep -q "not supported by this version" || fail "status"
