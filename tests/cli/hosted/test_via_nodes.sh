#!/bin/sh
# Of four announced nodes, --via asks three that answer, and one newer checkpoint among them stops it.
others="c d e"
. "${srcdir:?}/tests/cli/via.sh"
mv out request.txt
amend --admit-request request.txt
on a host add ngo
lines 1 1 >1.jsonl
lines 2 2 >2.jsonl

for node in $others; do
	start "$node" --peers="a@$(address gossip a),b@$(address gossip b)"
	mock "$node"
done
for node in $others; do
	on "$node" member set --url "http://127.0.0.1:$(cat "mock-$node/port")" --timeout 60
done
are_announced() { [ "$(get a /api/v1/members | jq '[.members[].details.url // empty] | length')" = 4 ]; }
within 60 are_announced

echo "all four answer"
on ngo publish 1.jsonl --via "$a" --json
reports '.via.nodes_asked == 3'
[ "$(cat mock-[b-e]/requests | grep -c /log/ngo/checkpoint)" = 3 ] || fail "requests: $(cat mock-[b-e]/requests)"

echo "e is down, and only d shows what another device has published"
get a /log/ngo/checkpoint >old.note
second other
on other publish 2.jsonl --via "$a"
within 60 has d 2
stop e
for node in a b c; do
	cp old.note "mock-$node/checkpoint"
done
lines 3 3 >3.jsonl
posts=$(grep -c POST mock-a/requests)
cp "$(dir ngo)/host" host.before
# The first node is chosen at random, and the result must not depend on it.
for _ in 1 2 3 4; do
	cp host.before "$(dir ngo)/host"
	exits 4 ngo publish 3.jsonl
	says "shows an old state of the log of ngo (3 of 5 entries)"
done
[ "$(grep -c POST mock-a/requests)" = "$posts" ] || fail "a batch was sent to a host with an old state"

echo "the host catches up"
rm mock-a/checkpoint
on ngo publish 3.jsonl --json
reports '.live == 3 and .via.nodes_asked == 3 and .via.entries_recovered == 2 and .via.entries_discarded == 0'
