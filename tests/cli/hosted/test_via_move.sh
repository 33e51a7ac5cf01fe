#!/bin/sh
# After one device has changed hosts, another device does not move the member back unless it is told to.
. "${srcdir:?}/tests/cli/via.sh"
mv out request.txt
amend --admit-request request.txt
on a host add ngo
on b host add ngo
for n in 1 2 3; do
	lines "$n" "$n" >"$n.jsonl"
done
is_at() { [ "$(of a '"\(.details.host) \(.details.inbox)"')" = "$1" ] && agree; }

on ngo member set --via "$a" --inbox https://a.example/hosted/ngo
within 60 agree
second other
on other publish 1.jsonl --via "$b"
within 60 agree
exits 4 ngo publish 2.jsonl
says "ngo has moved to the host b"
exits 4 ngo publish 2.jsonl --via "$a"
exits 4 ngo withdraw rice-1
exits 4 ngo member set --interval 7
is_at "b null" || fail "details: $(of a .details)"

echo "moving back keeps an inbox that the member runs itself"
on other member set --inbox https://ngo.example/requests
within 60 agree
on ngo member set --via "$a"
within 60 is_at "a https://ngo.example/requests"

echo "the other device follows, although it has nothing to send"
on other publish 1.jsonl --via "$a"
on other member set --inbox https://a.example/hosted/ngo
within 60 is_at "a https://a.example/hosted/ngo"

echo "a node of its own"
start c --peers="a@$(address gossip a),b@$(address gossip b)"
start other --peers="a@$(address gossip a),b@$(address gossip b),c@$(address gossip c)"
within 60 is_at "null null"
exits 4 ngo publish 3.jsonl
says "ngo has moved to its own node"
