#!/bin/sh
# A council signs two amendments of one number: after a successor, both nodes end with one charter,
# and anybody can check the proof.
. "${srcdir:?}/tests/cli/nodes.sh"

# expect CODE COMMAND...: it ends with that; what it said is in out and err.
expect() {
	wanted=$1 code=0
	shift
	"$@" >out 2>err || code=$?
	[ "$code" -eq "$wanted" ] || fail "$* ended with $code instead of $wanted: $(cat out err)"
}
says() { grep -qF -e "$2" "$1" || fail "$1 does not say \"$2\": $(cat "$1")"; }
is_at() { [ "$(fedcat charter show --dir "$(dir "$2")" --json | jq .amendment)" = "$1" ]; }
members() { fedcat charter show --dir "$(dir "$1")" --json | jq -c '[.members[].name]'; }
has_proof() { [ "$(ask "$1" '.federation.conflicts | tostring')" = '[3]' ]; }

found one
reserve one
reserve two
at_one=$(cat one.at) at_two=$(cat two.at)
start one --listen="$at_one"
expect 0 fedcat join federation/charter --as "two=Institute two,country=UG" --dir "$(dir two)"
mv out request.txt
expect 0 fedcat charter propose --dir "$(dir one)" --admit-request request.txt
start two --listen="$at_two" --peers="one@$at_one"
within 60 is_at 1 two
within 60 grep -q "admitted as two" two.log
within 60 grep -q "two of Test" two.log
expect 0 fedcat charter propose --dir "$(dir one)" --council one,two --threshold 2 --output council.txt
expect 0 fedcat charter sign council.txt --dir "$(dir two)"
expect 0 fedcat charter submit council.txt --dir "$(dir one)"
within 60 is_at 2 two

# Two drafts of amendment 3, and both sign both.
for name in three four; do
	expect 0 fedcat join federation/charter --as "$name=Institute $name,country=KE" --dir "$(dir $name)"
	mv out request.txt
	expect 0 fedcat charter propose --dir "$(dir one)" --admit-request request.txt --output "$name.txt"
	expect 0 fedcat charter sign "$name.txt" --dir "$(dir two)"
done
stop two
expect 0 fedcat charter submit three.txt --dir "$(dir one)"
stop one
expect 0 fedcat charter submit four.txt --dir "$(dir two)"
[ "$(members one)" != "$(members two)" ] || fail "they go one way"
cp "$(dir two)/charter" four.charter
start one --listen="$at_one" --peers="two@$at_two"
start two --listen="$at_two" --peers="one@$at_one"
within 60 has_proof one
within 60 has_proof two
expect 0 fedcat charter propose --dir "$(dir one)" --retention 90 --key "$(dir two)/member.key"
within 60 is_at 4 two
within 60 grep -q "charter conflict resolved in favour of" two.log
[ "$(cat one.log two.log | grep -c "charter conflict resolved in favour of")" = 1 ] || fail "one of the two changes course, and one alone"
[ "$(members one)" = "$(members two)" ] || fail "they still go two ways: $(members one), $(members two)"
cat one.log two.log | grep -q "CHARTER CONFLICT" || fail "nobody says so"
expect 0 fedcat status --dir "$(dir one)"
says out "two conflicting versions of amendment 3 were signed"

expect 0 fedcat charter submit "$(dir two)/charter" --dir "$(dir one)" --replace # nothing differs
expect 4 fedcat charter submit four.charter --dir "$(dir one)"
says err "this node keeps its own"

# The proof, from the command and over HTTP, and who verifies it.
expect 0 fedcat charter conflict 3 --dir "$(dir one)" --output 3.conflict
says out "(in this charter)"
get two /api/v1/charter/3/conflict >http.conflict
cmp 3.conflict http.conflict || fail "another proof over HTTP"
expect 0 fedcat verify 3.conflict --charter "$(dir one)/charter"
expect 0 fedcat verify http.conflict --charter "$(dir two)/charter" --json
[ "$(jq -r .claim out)" = council-conflict ] || fail "claims $(cat out)"
sed 's/KE/UG/' 3.conflict >damaged.conflict
expect 6 fedcat verify damaged.conflict --charter "$(dir two)/charter"
expect 6 fedcat verify 3.conflict --charter federation/charter # which is of the founding
says err "the local charter is too old"
expect 3 fedcat charter conflict 2 --dir "$(dir one)"
get one /metrics | grep -q '^fedcat_council_conflicts 1$' || fail "no metric"
get one /members | grep -q 'api/v1/charter/3/conflict' || fail "not on the members page"
[ "$(get one /api/v1/charter/2/conflict | jq .status)" = 404 ] || fail "there is none of 2"

# It is known after a restart, without anybody's help.
stop two
stop one
start one
has_proof one || fail "one has forgotten"
stop one
