#!/bin/sh
# Each fault between a hosted member and its host ends in a completed batch or a clear refusal, and never in a fork.
. "${srcdir:?}/tests/cli/via.sh"
mv out request.txt
amend --admit-request request.txt
on a host add ngo

fault() { echo "$1" >mock-a/fault.new && mv mock-a/fault.new mock-a/fault; }
posts() { grep -c POST mock-a/requests; }

# one NUMBER: the name of a file with that listing.
one() { lines "$1" "$1" >"$1.jsonl" && echo "$1.jsonl"; }

# hold NUMBER: ngo publishes that listing as process $held, and its batch waits at the mock.
hold() {
	rm -f mock-a/held
	fault hold
	fedcat publish "$(one "$1")" --dir "$(dir ngo)" >held.out 2>&1 &
	held=$!
	nodes="$nodes $held"
	within 60 test -e mock-a/held
}

# release CODE: let the batch through, and expect this exit status.
release() {
	fault none
	code=0
	wait "$held" || code=$?
	cp held.out out
	[ "$code" -eq "$1" ] || fail "the held command ended with $code: $(cat out)"
}

kill_held() {
	kill -9 "$held"
	wait "$held" 2>/dev/null || :
}

drop_held() {
	kill_held
	fault drop
	within 60 test ! -e mock-a/held
	fault none
}

echo "a lost reply"
fault lose
on ngo publish "$(one 1)" --via "$a"
[ "$(posts) $(of a .entries)" = "2 3" ] || fail "$(posts) requests gave $(of a .entries) entries"
get a /log/ngo/checkpoint >first.note

echo "a killed command whose batch did not arrive, and one whose batch did"
hold 2
drop_held
on ngo publish 2.jsonl --json
reports '.unchanged == 1 and .via.batches_sent == 1'
hold 3
kill_held
fault none
within 60 has a 3
on ngo publish 3.jsonl --json
reports '.unchanged == 1 and .via.batches_sent == 0 and .via.entries_discarded == 0'

echo "two commands at once"
hold 4
exits 7 ngo publish "$(one 5)"
release 0

echo "a second directory, and a damaged download"
second other
fault damage
exits 6 other publish 5.jsonl --via "$a"
says "does not verify"
fault none
on other publish 5.jsonl --via "$a" --json
reports '.live == 5 and .via.entries_recovered == 9'

echo "the second directory wins a race"
address http a >direct
hold 6
on other publish "$(one 7)" --via "http://$(cat direct)"
release 7
says "the unsent changes were discarded"
on ngo publish 6.jsonl --json
reports '.new == 1 and .live == 7'

echo "it overtakes a stored erasure"
fault behind
exits 7 ngo withdraw rice-1 --erase
fault none
on other publish "$(one 8)"
on other publish "$(one 9)"
before=$(posts)
on ngo publish 9.jsonl --json
reports '.live == 9 and .via.entries_discarded == 2'
[ "$(posts)" = "$before" ] || fail "an overtaken batch was sent"
on ngo audit

echo "a host that shows an older state than another node"
get a /log/ngo/checkpoint >mock-a/checkpoint
fault behind
exits 7 ngo publish "$(one 10)"
fault none
on other publish "$(one 11)"
within 60 has b 10
before=$(posts)
exits 4 ngo publish 10.jsonl
says "shows an old state"
# The newer checkpoint is remembered when the other node also goes back.
cp mock-a/checkpoint mock-b/checkpoint
exits 4 ngo publish 10.jsonl --force-new-log
says "shows an old state"
[ "$(posts)" = "$before" ] || fail "a batch was sent to a host with an old state"
rm mock-a/checkpoint mock-b/checkpoint
on ngo publish 10.jsonl --json
reports '.new == 1 and .live == 11 and .via.entries_discarded == 2'

echo "a node that lies cannot block the member, and a host that lies is refused"
sed '2s/.*/999/' first.note >mock-b/checkpoint
on ngo publish "$(one 12)"
says "Only the host could be asked"
mv mock-b/checkpoint mock-a/checkpoint
exits 6 ngo publish "$(one 13)"
rm mock-a/checkpoint

echo "a batch that the host will never accept"
fault invalid
exits 4 ngo publish 13.jsonl
says "--force-new-log"
fault none
on ngo publish "$(one 14)" --force-new-log --json
reports '.live == 13 and .via.entries_discarded == 2'

echo "a host that was restored from a backup is brought up to date"
within 60 agree
stop b
echo junk >mock-b/checkpoint
stop a
cp -R "$(dir a)/store" backup
start a
address http a >mock-a/upstream
on ngo publish "$(one 15)"
stop a
rm -r "$(dir a)/store"
mv backup "$(dir a)/store"
start a
address http a >mock-a/upstream
cp -R "$(dir ngo)" "$(dir lost)"
rm -r "$(dir lost)/store"
exits 4 lost publish "$(one 16)"
says "shows an old state"
on ngo publish 16.jsonl --json
reports '.live == 15 and .via.batches_sent == 2'

echo "large listings are split by size"
python3 - >wide.jsonl <<'PYTHON'
import base64, json, random
random.seed(1)
for i in range(25):
    links = [{"downloadURL": "https://example.org/" + base64.urlsafe_b64encode(random.randbytes(750)).decode()} for _ in range(200)]
    print(json.dumps({"id": f"wide-{i}", "listing": {"title": {"en": "Wide"}, "distribution": links}}))
PYTHON
on ngo publish wide.jsonl --json
reports '.new == 25 and .via.batches_sent == 2'

echo "a large file stops at the daily limit and at the limit of listings"
lines 100 10099 >large.jsonl
fault limit
exits 7 ngo publish large.jsonl --json
reports '.new == 9960 and .rejected == 40 and .via.batches_sent == 1'
says tomorrow
fault none
on ngo withdraw rice-1 --json
reports '.via.batches_sent == 10 and .via.entries_unsent == 0'
has a 9999 || fail "the host has $(of a .)"
