#!/bin/sh
# fedcat feed opensearch: an index ends with what the node has, though its engine is busy, refuses or is new.
. "${srcdir:?}/tests/cli/nodes.sh"
python3 "$srcdir/tests/cli/engine.py" >port 2>engine.log &
nodes="$nodes $!"
within 60 test -s port
url=http://127.0.0.1:$(cat port)
holds() { jq -e "$1" documents >/dev/null || fail "not $1: $(head -c 1500 documents)"; }
found nbs
start nbs
dir=$(dir nbs)
lines 1 40 >forty.jsonl
echo '{"id": "odd", "listing": {"title": {"fr": "Eau potable", "en": "Water"}, "spatial": [{"bbox": [33.9, -4.7, 41.9, 5.5]}], "extra": {"a": 1}}}' >>forty.jsonl
fedcat publish --force-new-log --dir "$dir" forty.jsonl >out 2>&1 || fail "not published: $(cat out)"

fedcat feed opensearch "$url/" --once --dir "$dir" --json >out 2>err || fail "not fed: $(cat out err)"
jq -e '.changes == 41 and .level' out >/dev/null || fail "not all: $(cat out)"
holds '[.fedcat[] | select(.withdrawn | not)] | length == 41'
holds '.fedcat["nbs/odd"] | .title == ["Water", "Eau potable"] and (.words | index("Eau potable") != null) and .area.coordinates == [[33.9, 5.5], [41.9, -4.7]]'
[ "$(grep -c _bulk requests)" -gt 1 ] || fail "it was not busy, as it should have been"
fedcat feed opensearch "$url" --once --dir "$dir" --json | jq -e '.changes == 0 and .level' >/dev/null || fail "fed twice"

# The position of 0.3.0 has no version, so every document is sent again, once.
place=$(jq -r '.fedcat | keys[] | select(startswith("place-"))' documents)
curl -fsS -X PUT -d "$(jq ".fedcat[\"$place\"] | del(.version)" documents)" "$url/fedcat/_doc/$place" >out
for changes in 41 0; do
	[ "$(fedcat feed opensearch "$url" --once --dir "$dir" --json | jq .changes)" = $changes ] || fail "expected $changes changes"
done

# What changes and what goes; a document that the engine refuses is named, and keeps nothing up.
echo nbs/rice-2 >refuse
fedcat withdraw rice-1 --dir "$dir" >out || fail "not withdrawn"
lines 2 3 harvest >two.jsonl
fedcat publish --dir "$dir" two.jsonl >out || fail "not published"
fedcat feed opensearch "$url" --once --dir "$dir" >out 2>err || fail "not fed: $(cat err)"
grep -q 'nbs/rice-2 was rejected (HTTP 400): failed to parse' err || fail "it is not named: $(cat err)"
holds '.fedcat["nbs/rice-1"].withdrawn and (.fedcat["nbs/rice-3"].title[0] | contains("harvest")) and (.fedcat["nbs/rice-2"] | .withdrawn and .listing == null and .title == null)'
rm refuse

# A rejected withdrawal stops the feed, which delivers it later.
echo nbs/rice-2 >refuse-all
version=$(jq '.fedcat["nbs/rice-2"].version' documents)
fedcat withdraw rice-2 --dir "$dir" >out || fail "not withdrawn"
! fedcat feed opensearch "$url" --once --dir "$dir" >out 2>err || fail "a withdrawal was skipped"
rm refuse-all
fedcat feed opensearch "$url" --once --dir "$dir" >out 2>err || fail "not fed: $(cat err)"
holds ".fedcat[\"nbs/rice-2\"].version > $version"
fedcat publish --dir "$dir" two.jsonl >out || fail "not published"

# Hiding removes a listing's text and unhiding restores it, although the version is the same.
shown=$(jq -c '.fedcat["nbs/odd"]' documents)
fedcat hide nbs/odd --reason legal --dir "$dir" >out || fail "not hidden"
fedcat feed opensearch "$url" --once --dir "$dir" >out 2>err || fail "not fed: $(cat err)"
holds '.fedcat["nbs/odd"] | .withdrawn and (tostring | test("potable|area|hidden") | not)'
fedcat unhide nbs/odd --dir "$dir" >out || fail "not unhidden"
fedcat feed opensearch "$url" --once --dir "$dir" >out 2>err || fail "not fed: $(cat err)"
holds ".fedcat[\"nbs/odd\"] == $shown"

# It runs on while the engine is away, and fills a new one from the beginning.
fedcat feed opensearch "$url" --index second --dir "$dir" >out 2>feed.err &
feeder=$! nodes="$nodes $!"
has() { jq -e "$1" documents >/dev/null 2>&1; }
within 60 has '[.second[]? | select(.withdrawn | not)] | length == 40'
touch away
lines 50 50 >one.jsonl
fedcat publish --dir "$dir" one.jsonl >out || fail "not published"
within 60 grep -q "trying again" feed.err
rm away
within 60 has '[.second[]? | select(.withdrawn | not)] | length == 41'
kill -INT "$feeder"
wait "$feeder" || fail "did not end well: $(cat feed.err)"

code=0
fedcat feed opensearch "http://user:secret@127.0.0.1:$(cat port)" --once --dir "$dir" 2>err || code=$?
[ "$code" -eq 2 ] && grep -q netrc err || fail "a password in an address: $(cat err)"
code=0
fedcat feed opensearch "$url" --index Fedcat --once --dir "$dir" 2>err || code=$?
[ "$code" -eq 2 ] || fail "a name that is none: $(cat err)"
stop nbs
