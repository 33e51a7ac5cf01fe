#!/bin/sh
# Unsent batches reach other nodes only through a host, and a store that is behind the log is completed before it signs.
. "${srcdir:?}/tests/cli/via.sh"
mv out request.txt
amend --admit-request request.txt
on a host add ngo
for number in 1 2 3 4 5; do
	lines $number $number >$number.jsonl
done

# refuses_to_start NAME WORDS
refuses_to_start() {
	! timeout 60 fedcatd --dir="$(dir "$1")" --listen=127.0.0.1:0 --http=127.0.0.1:0 \
		--peers="a@$(address gossip a)" >out 2>err || fail "fedcatd ran in $1"
	says "$2"
	[ -e "$(dir "$1")/host" ] || fail "$1 has forgotten its host"
}

echo "another device overtakes a stored batch"
on ngo publish 1.jsonl --via "$a"
echo behind >mock-a/fault
exits 7 ngo publish 2.jsonl
rm mock-a/fault
second other
on other publish 3.jsonl --via "$a"
advice="fedcat member set --via $a"
refuses_to_start ngo "$advice"
exits 4 ngo bundle export ngo.bundle
says "$advice"
[ ! -e ngo.bundle ] || fail "an unsent batch was exported"
on a bundle export a.bundle
exits 4 ngo bundle import a.bundle
says "$advice"

echo "a backup of that directory, also without the key and with a damaged file"
on ngo backup copy
on ngo backup copy
on restored restore copy
refuses_to_start restored "$advice"
rm "$(dir restored)/member.key"
refuses_to_start restored "$advice"
echo junk >"$(dir restored)/host"
refuses_to_start restored "is damaged"

echo "the advice settles it"
on ngo member set --via "$a" --json
reports '.via.entries_discarded == 2 and .via.entries_unsent == 0'
on ngo bundle export ngo.bundle

echo "the store falls behind the log, and becomes a node's"
on other publish 4.jsonl
within 60 has b 3
start ngo
is_recovering() { [ "$(ask ngo .signing.recovering)" = true ]; }
within 60 is_recovering
exits 4 ngo publish 5.jsonl --timeout 1
stop ngo
start c --peers="a@$(address gossip a)"
within 60 has c 3
start ngo --peers="a@$(address gossip a),b@$(address gossip b),c@$(address gossip c)"
on ngo publish 5.jsonl --json --timeout 60
reports '.new == 1 and .live == 4'
within 60 has a 4
