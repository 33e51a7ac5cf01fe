#!/bin/sh
# A node of release 0.2.0 receives, by gossip, the log that a member published through a host.
. "${srcdir:?}/tests/cli/via.sh"
new=$PATH
old=$("$srcdir/tests/upgrade/build_release.sh" 0.2.0):$PATH || exit
mv out request.txt
PATH=$old
start c --peers="a@$(address gossip a)"
PATH=$new
amend --admit-request request.txt
on a host add ngo

lines 1 1200 >data.jsonl
on ngo publish data.jsonl --via "$a"
on ngo withdraw rice-1 --erase
on ngo member set --interval 7
within 60 are_equal 1199 a c
has c 1199 || fail "the release has $(of c .)"
PATH=$old
on c audit
on c prove ngo/rice-2

# A listing keeps the id that the release would have made of a placeholder.
PATH=$new
echo '{"id": "In-Progress", "listing": {"title": {"und": "Stroke"}}}' >former.jsonl
on ngo publish former.jsonl
printf 'Title,DOI\nAsthma,In Progress\nStroke,In Progress\n' >audits.csv
on ngo publish audits.csv --json
reports '.new == 1 and .changed == 1 and .via.batches_sent == 1'
