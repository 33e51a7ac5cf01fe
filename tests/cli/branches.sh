# shellcheck shell=sh
# A conflict, for the tests of clients.  Source remote.sh first.  The nodes $winner and $loser follow
# different versions of amendment 2, and each has its own log of the member d, which only these amendments admit.
newest() { fedcat charter show --json --dir "$(dir "$1")" | jq -er .hash; }

expect 0 fedcat federation create Test --out federation --council a,b --threshold 1 \
	--member a=A,country=KE --member b=B,country=KE
id=$(newest a)
on a charter propose --checkpoint-seconds 1
on b charter submit "$(dir a)/charter"
common=$(newest a)
on d_a join federation/charter --as d=D,country=KE
cp -a "$(dir d_a)" "$(dir d_b)"
for side in a b; do
	on "$side" charter propose --name "Branch $side" --admit-request "$(dir "d_$side")/joining"
done
winner=d_a loser=d_b
on "${loser#d_}" charter propose --retention 90 # the losing branch is longer
for side in a b; do
	on "d_$side" charter submit "$(dir "$side")/charter"
	lines 1 2 "d_$side" >listings.jsonl
	on "d_$side" publish listings.jsonl --force-new-log
	start "d_$side"
done
winning=$(newest "$winner") losing=$(newest "$loser")
winner_url=http://$(address http "$winner") loser_url=http://$(address http "$loser")
export id common winner loser winning losing winner_url loser_url
