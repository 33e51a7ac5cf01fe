#!/bin/sh
# fedcat changes and /api/v1/changes.ndjson: an engine that follows ends with what the node has, whatever happens.
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs uni
start nbs
start uni --peers="nbs@$(address gossip nbs)"
dir=$(dir nbs)
lines 1 20 >twenty.jsonl
fedcat publish --force-new-log --dir "$dir" twenty.jsonl >out || fail "not published"

# An engine that keeps the larger version of each key: FILE... -> "uri version withdrawn", sorted.
keep() { cat "$@" | jq -s -r 'map(select(has("uri"))) | group_by(.uri) | map(max_by(.version)) | .[] | [.uri, .version, (.withdrawn // false)] | @tsv'; }
after() { tail -n 1 "$1" | jq -r .after; }

fedcat changes --dir "$dir" >first || fail "no changes"
[ "$(grep -c '"listing"' first)" -eq 20 ] || fail "not all: $(wc -l first)"
fedcat withdraw rice-3 --dir "$dir" --reason "Wrong" >out || fail "not withdrawn"
lines 5 6 "harvest" >two.jsonl
fedcat publish --dir "$dir" two.jsonl >out || fail "not published"
get nbs "/api/v1/changes.ndjson?after=$(after first)" >second
[ "$(grep -c '"uri"' second)" -eq 3 ] || fail "not what has changed: $(cat second)"
[ "$(jq -r 'select(.id == "rice-3") | .withdrawn' second)" = true ] || fail "no withdrawal"
[ "$(keep first second | grep -c true)" -eq 1 ] || fail "an engine would have another state"
get nbs "/api/v1/changes.ndjson?after=$(after second)" >third
[ "$(wc -l <third)" -eq 1 ] && [ "$(after third)" = "$(after second)" ] || fail "changes without a change: $(cat third)"
get nbs "/api/v1/changes.ndjson?limit=7" >page
[ "$(wc -l <page)" -eq 8 ] && [ "$(tail -n 1 page | jq .level)" = false ] || fail "a page: $(cat page)"

# Another node has the same keys and versions, and other places.
within 60 are_equal 19 nbs uni
fedcat changes --dir "$(dir uni)" >other || fail "no changes there"
[ "$(keep first second)" = "$(keep other)" ] || fail "another node has others: $(keep first second; keep other)"
code=0
fedcat changes --dir "$(dir uni)" --after "$(after second)" >out 2>err || code=$?
[ "$code" -ne 0 ] && grep -q 'start again without "after"' err || fail "took another store's place: $code"
[ "$(curl -s -o out -w '%{http_code}' "http://$(address http uni)/api/v1/changes.ndjson?after=$(after second)")" = 410 ] || fail "not 410: $(cat out)"

# What comes is written while it comes.
fedcat changes --dir "$dir" --after "$(after second)" --follow >live &
follower=$! nodes="$nodes $!"
lines 30 30 >one.jsonl
fedcat publish --dir "$dir" one.jsonl >out || fail "not published"
within 60 grep -q rice-30 live
kill -INT "$follower"
wait "$follower" || :
fedcat changes --dir "$dir" --after "$(after second)" --format bulk >bulk 2>place || fail "no bulk"
jq -s -e '.[0].index.version_type == "external" and .[0].index._id == "nbs/" + .[1].id and .[0].index.version == .[1].version' bulk >/dev/null || fail "$(cat bulk)"
jq -e .after place >/dev/null || fail "no place: $(cat place)"

# The same as server-sent events, which come by themselves; who comes again says where it was.
at=http://$(address http nbs)/api/v1/changes.ndjson
listen() { exec curl -sSN -H 'Accept: text/event-stream' "$@"; }
listen "$at?after=$(after second)" >events 2>events.err &
listener=$! nodes="$nodes $!"
within 60 grep -q '^event: place' events
[ "$(sed -n 's/^data: //p' events | jq -r 'select(.uri) | .id')" = rice-30 ] || fail "other events: $(cat events)"
lines 31 31 >one.jsonl
fedcat publish --dir "$dir" one.jsonl >out || fail "not published"
within 60 grep -q rice-31 events
within 60 eval '[ "$(grep -c "^event: place" events)" -eq 2 ]'
place=$(sed -n 's/^id: //p' events | head -n 1)
kill "$listener"
wait "$listener" || :
listen -H "Last-Event-ID: $place" "$at" >again 2>again.err &
listener=$! nodes="$nodes $!"
within 60 grep -q '^event: place' again
[ "$(grep -c '"uri"' again)" -eq 1 ] && grep -q rice-31 again || fail "not from where it was: $(cat again)"
[ "$(curl -s -o out -w '%{http_code}' -H 'Accept: text/event-stream' -H 'Last-Event-ID: 0000000000000000-1' "$at")" = 410 ] || fail "not 410: $(cat out)"
[ "$(curl -s -o out -w '%{http_code}' -0 -H 'Accept: text/event-stream' "$at")" = 426 ] || fail "not 426: $(cat out)"
stop uni
stop nbs # whoever listens keeps it from nothing
wait "$listener" || :
