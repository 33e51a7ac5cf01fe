#!/bin/sh
# A federation that governs itself: admissions and suspensions are amendments that its council signs, and every node goes
# by them at once.
set -eu
. "${srcdir:?}/tests/cli/nodes.sh"

is_at() { [ "$(fedcat charter show --dir "$(dir "$2")" --json | jq .amendment)" = "$1" ]; }
holds() { [ "$(ask "$2" .listings)" = "$1" ]; }

# A council of one: what its member proposes is in force.
found one
start one
lines 1 20 >listings.jsonl
fedcat publish listings.jsonl --dir "$(dir one)" --force-new-log >/dev/null || fail "publish"
fedcat join federation/charter --as "two=Institute two,country=UG" --dir "$(dir two)" >request.txt || fail "join"
fedcat join federation/charter --as "two=Institute two,country=UG" --dir "$(dir two)" >again.txt || fail "join again"
sed -n "/BEGIN/,/END/p" request.txt >block.txt
sed -n "/BEGIN/,/END/p" again.txt | cmp -s block.txt - || fail "it made other keys"
# What is read aloud at one end is shown at the other.
print=$(fedcat key show --dir "$(dir two)" --json | jq -r .member.fingerprint)
grep -q "^  $print\$" request.txt || fail "who joins is not told the key's fingerprint"
fedcat charter propose --dir "$(dir one)" --admit-request request.txt --output draft.txt | grep -q "key $print\$" ||
	fail "who admits is not shown it"
sed 's/a/b/' request.txt >damaged.txt
if fedcat charter propose --dir "$(dir one)" --admit-request damaged.txt >/dev/null 2>&1; then fail "a damaged request"; fi
start two --peers="one@$(address gossip one)"
grep -q "waiting for the council to admit this member" two.log || fail "it does not wait"
fedcat charter propose --dir "$(dir one)" --admit-request request.txt --json >out || fail "no admission"
jq -e '.taken and .number == 1 and .signed == 1' out >/dev/null || fail "not taken: $(cat out)"
[ "$(fedcat charter show --dir "$(dir one)" --json | jq -c '[.amendment, .members[].name]')" = '[1,"one","two"]' ] ||
	fail "not admitted"
# The newcomer has the charter of before, knows where one is, and learns the rest.
within 60 is_at 1 two
within 60 grep -q "admitted as two" two.log
within 60 grep -q "two of Test" two.log
within 60 test -s "$(dir two)/addresses"
within 60 holds 20 two
fedcat publish listings.jsonl --dir "$(dir two)" >/dev/null || fail "two cannot publish"
within 60 are_equal 40 one two

# Two of two must sign now: neither can alone.
fedcat charter propose --dir "$(dir one)" --council one,two --threshold 2 --output council.txt >/dev/null || fail "propose"
code=0
fedcat charter submit council.txt --dir "$(dir one)" >/dev/null 2>&1 || code=$?
[ "$code" -eq 4 ] || fail "the new council did not sign, and it ended with $code"
fedcat charter sign council.txt --dir "$(dir two)" >/dev/null || fail "two cannot sign"
fedcat charter submit council.txt --dir "$(dir two)" >/dev/null || fail "submit"
within 60 is_at 2 one
fedcat charter propose --dir "$(dir one)" --suspend two --output suspend.txt >/dev/null || fail "propose to suspend"
head -c 99999 suspend.txt | fedcat charter show /dev/stdin --dir "$(dir one)" >/dev/null || fail "show what a pipe holds"
fedcat charter show suspend.txt --dir "$(dir one)" >out
grep -q "suspend two, with the cut-off after entry" out || fail "not shown: $(cat out)"
grep -q "Signatures: 1 of 2 required" out || fail "not counted: $(cat out)"
code=0
fedcat charter submit suspend.txt --dir "$(dir one)" >/dev/null 2>&1 || code=$?
[ "$code" -eq 4 ] || fail "one of two is not enough, and it ended with $code"
cp suspend.txt "suspend (1).txt"
fedcat charter submit "suspend (1).txt" --dir "$(dir one)" >/dev/null 2>err || :
grep -qF "fedcat charter sign 'suspend (1).txt'" err || fail "the file's name is not quoted: $(cat err)"

entries=$(ask one '.members[1].entries')
fedcat backup unaware.backup --dir "$(dir one)" >out && fedcat restore unaware.backup --dir "$(dir unaware)" >out 2>&1 ||
	fail "no copy"

# What two publishes after the line does not count, wherever it went.
lines 21 30 >more.jsonl
fedcat publish more.jsonl --dir "$(dir two)" >/dev/null || fail "publish more"
within 60 are_equal 50 one two
{ echo "> Dear council,"; sed 's/^/> /' suspend.txt; echo "> Yours"; } >mail.txt # it survives a mail
fedcat charter sign mail.txt --dir "$(dir two)" >/dev/null || fail "two signs its own suspension"
head -c 99999 mail.txt | fedcat charter submit /dev/stdin --dir "$(dir one)" >/dev/null || fail "submit the suspension"
within 60 is_at 3 two
within 60 are_equal 40 one two
fedcat charter show --dir "$(dir two)" | grep -q "two (Institute two), UG, .*, suspended" || fail "not shown as suspended"
code=0
fedcat publish more.jsonl --dir "$(dir two)" >/dev/null 2>out || code=$?
[ "$code" -ne 0 ] || fail "a suspended member publishes"
grep -q "two is suspended" out || fail "it does not say why: $(cat out)"
fedcat status --dir "$(dir one)" | grep -q "^two .* suspended" || fail "the status does not show it"

# decide FLAG...: both of the council sign.
decide() {
	fedcat charter propose --dir "$(dir one)" "$@" --output decided.txt >/dev/null || fail "propose $*"
	fedcat charter sign decided.txt --dir "$(dir two)" >/dev/null || fail "two signs $*"
	fedcat charter submit decided.txt --dir "$(dir one)" >/dev/null || fail "submit $*"
}
# Only a node that never had the revoked entries proposes a readmission with the same key.
fedcat charter submit mail.txt --dir "$(dir unaware)" >out || fail "submit the suspension to the copy"
fedcat charter propose --readmit two --after "$entries" --output readmit.txt --dir "$(dir unaware)" >out || fail "readmit"
fedcat charter sign readmit.txt --dir "$(dir two)" >out || fail "two signs its readmission"
fedcat charter submit readmit.txt --dir "$(dir one)" >out || fail "submit the readmission"
within 60 is_at 4 two
fedcat charter show --dir "$(dir one)" >out
! grep -q "two (Institute two), .* suspended" out || fail "it is suspended still: $(cat out)"

# Who is to be on a council is said to those who sign.
fedcat charter propose --dir "$(dir one)" --council one --output council.txt | grep -q "of which 1 must sign: one$" ||
	fail "the new council is not named"
fedcat charter propose --dir "$(dir one)" --threshold 1 --output threshold.txt >out || fail "a threshold alone"
grep -q "of which 1 must sign: one, two" out || fail "the council does not stay: $(cat out)"

# The file that others sign is not replaced by the next.
fedcat charter propose --dir "$(dir one)" --council one >/dev/null || fail "propose into a file"
cp amendment-5.txt signed.txt
code=0
fedcat charter propose --dir "$(dir one)" --threshold 1 >/dev/null 2>&1 || code=$?
[ "$code" -eq 4 ] || fail "proposing over what is signed ended with $code"
cmp -s amendment-5.txt signed.txt || fail "what is signed was replaced"

# All of it is there after a start.
stop one
start one
is_at 4 one || fail "an amendment is lost"
holds 40 one || fail "listings are back"
cmp -s "$(dir one)/charter" "$(dir two)/charter" || fail "two charters"
printf x >>suspend.txt
sed 's/A/B/' suspend.txt >damaged.txt
code=0
fedcat charter show damaged.txt --dir "$(dir one)" >/dev/null 2>&1 || code=$?
[ "$code" -ne 0 ] || fail "a damaged amendment is read"

# For good.
decide --expel two
fedcat charter show --dir "$(dir one)" | grep -q "two (Institute two), UG, .*, expelled" || fail "not shown as expelled"

# Without fedcatd the file says it, too.
fedcat federation create "Alone" --out alone --member "one=One,country=KE" >/dev/null || fail "founding"
fedcat charter propose --name "Not alone" --dir alone/one >/dev/null || fail "a council of one"
fedcat charter show --dir alone/one | grep -q "^Not alone .*amendment 1" || fail "the charter's file is behind its store"
