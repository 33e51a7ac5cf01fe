#!/bin/sh
# kill -9 in the middle of a publish and in the middle of a pull: what was acknowledged is there, and what was
# begun can be done again.
. "${srcdir:?}/tests/cli/nodes.sh"
found a b
count=10000
# With this description, a request of 256 KiB has fewer than 350 listings.
lines 1 $count | sed "s/By variety and season\./$(printf '&%.0s' $(seq 32))/" >many.jsonl

# holds NAME LEAST: so many entries of a at least.
holds() { [ "$(ask "$1" '.members[] | select(.name == "a").entries')" -ge "$2" ]; }

start a
start b --peers="a@$(address gossip a)"

# The run cannot come to its end.  It first surveys its files, and while it reads standard input, which has more than a
# pipe holds, the second file becomes a pipe that opens only when the node is dead.  --encoding makes the survey the
# first pass over the files.
lines 1 1 >second.jsonl
{
	lines $((count + 1)) $((2 * count))
	rm second.jsonl
	mkfifo second.jsonl
} | fedcat publish --dir "$(dir a)" --encoding utf-8 many.jsonl second.jsonl - >out 2>err &
publishing=$!
(within 60 holds a 7000) || { exec 3<>second.jsonl && kill $publishing && exit 1; } # or the run would wait for ever
crash a
exec 3<>second.jsonl
! wait $publishing || fail "publishing ended well without a node"
grep -q "repeat the command to publish the rest" err || fail "$(cat err)"
told=$(sed -n 's/.* read, \([0-9,]*\) are confirmed .*/\1/p' err | tr -d ,)
[ -n "$told" ] || fail "it does not say how many were acknowledged: $(cat err)"
start a --peers="b@$(address gossip b)"
kept=$(ask a .listings)
[ "$kept" -ge $((7 * 999)) ] || fail "$kept listings are left of those that were on disk"
[ "$kept" -lt $count ] || fail "nothing was in the middle"
# Every acknowledged listing is there.  So may be those of four unanswered requests, and of the four batches of 999 that
# the node was gathering or writing at its last answer.
[ "$told" -le "$kept" ] && [ $((kept - told)) -le $((4 * 350 + 4 * 999)) ] || fail "$told were acknowledged, $kept are there"
fedcat publish --dir "$(dir a)" many.jsonl --json >out || fail "publishing again"
[ "$(jq .unchanged out)" = "$kept" ] && [ "$(jq .new out)" = $((count - kept)) ] ||
	fail "$kept were there, and then: $(cat out)"
within 60 are_equal $count a b

# In the middle of a pull: b begins anew, at a rate at which it needs minutes, and is killed when it has some.
stop b
rm -rf "$(dir b)/store"
start b --peers="a@$(address gossip a)" --limit-rate=1k
within 60 holds b 1
crash b
start b
state=$(ask b '[.listings > 0, .listings < '$count', (.members[] | select(.name == "a").state)] | @csv')
[ "$state" = 'true,true,"partial"' ] || fail "b is in the middle, and says $state"
stop b
start b --peers="a@$(address gossip a)"
within 60 are_equal $count a b
[ "$(get b "/api/v1/listings/a/rice-$count" | jq .verified)" = true ] || fail "the last one does not verify"
stop a
stop b
