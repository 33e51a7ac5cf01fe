#!/bin/sh
# One lost key never fixes a charter for ever, if nobody chose that it does: one and two members get a spare key of the
# council's, with which the others replace what is lost.
. "${srcdir:?}/tests/cli/nodes.sh"

is_at() { [ "$(fedcat charter show --dir "$(dir "$2")" --json | jq .amendment)" = "$1" ]; }

found a b
[ "$(stat -c %a federation/council-spare.key)" = 600 ] || fail "the spare key is open to others"
[ "$(fedcat charter show --dir "$(dir a)" --json | jq -c '[.threshold, .council]')" = "[2,3]" ] || fail "the council"
mkdir elsewhere
mv federation/council-spare.key elsewhere/
lines 1 3 >listings.jsonl
start a
start b --peers="a@$(address gossip a)"
fedcat publish listings.jsonl --dir "$(dir b)" >/dev/null || fail "publish"
within 60 are_equal 3 a b

# All of b is lost.  One of a and the spare key is not enough, both are.
stop b
rm -rf "$(dir b)"
fedcat key make new.key --member --json | jq -r .public >new.pub
fedcat charter propose --rotate "b=$(cat new.pub)" --dir "$(dir a)" >out || fail "propose"
grep -q "Signatures: 1 of 2 required" out || fail "a alone: $(cat out)"
code=0
fedcat charter submit amendment-1.txt --dir "$(dir a)" >out 2>&1 || code=$?
[ "$code" -eq 4 ] || fail "one is enough: $(cat out)"
fedcat charter sign amendment-1.txt --key elsewhere/council-spare.key --dir "$(dir a)" >out || fail "the spare key"
grep -q "has enough signatures" out || fail "it is not enough: $(cat out)"
code=0
fedcat charter sign amendment-1.txt --key elsewhere/council-spare.key --dir "$(dir a)" 2>err || code=$?
[ "$code" -eq 4 ] && grep -q "has already signed this amendment" err || fail "twice: $code $(cat err)"
code=0
fedcat charter sign amendment-1.txt --key new.key --dir "$(dir a)" >out 2>err || code=$?
[ "$code" -eq 0 ] || fail "the new key is on the new council: $code $(cat err)"
fedcat charter submit amendment-1.txt --dir "$(dir a)" >/dev/null || fail "submit"
# The lost key is off the council.
[ "$(fedcat charter show --dir "$(dir a)" | sed -n '/^Council/,/^Members/p' | sed -n 3p)" = "  b" ] ||
	fail "the council: $(fedcat charter show --dir "$(dir a)")"
code=0
fedcat charter propose --online --key new.key --suspend b --dir "$(dir a)" 2>err || code=$?
[ "$code" -eq 2 ] || fail "--key with --online: $code $(cat err)"

# b begins anew with it.  Another node's key is let in when its member's log names it.
fedcat init --charter "$(dir a)/charter" --key new.key --dir "$(dir b)" --json >out || fail "init"
fedcat bundle export all --dir "$(dir a)" >/dev/null || fail "bundle export"
fedcat bundle import all --dir "$(dir b)" >/dev/null || fail "bundle import"
fedcat key delegate "$(jq -r .node out)" --role publisher --force-new-log --dir "$(dir b)" >/dev/null 2>&1 || fail "delegate"
fedcat bundle export named --dir "$(dir b)" >/dev/null || fail "bundle export"
fedcat bundle import named --dir "$(dir a)" >/dev/null || fail "bundle import"
start b --peers="a@$(address gossip a)"
lines 1 5 >listings.jsonl
fedcat publish listings.jsonl --dir "$(dir b)" >/dev/null || fail "publish with the new key"
within 60 are_equal 5 a b
stop a
stop b

# Alone, with a lost key: the spare one gives the member another, at a node that holds its log.
rm -rf federation
found a
[ "$(fedcat charter show --dir "$(dir a)" --json | jq -c '[.threshold, .council]')" = "[1,2]" ] || fail "the council of one"
fedcat publish listings.jsonl --dir "$(dir a)" >/dev/null || fail "publish alone"
rm "$(dir a)/member.key"
fedcat charter propose --rotate "a=$(cat new.pub)" --key federation/council-spare.key --dir "$(dir a)" >out ||
	fail "the spare key alone"
grep -q "in force" out || fail "it is not in force: $(cat out)"
cp -p new.key "$(dir a)/member.key"
lines 6 7 >listings.jsonl
fedcat publish listings.jsonl --dir "$(dir a)" | grep -q "has 7 published datasets" || fail "publish with the new key"

# Who says otherwise gets what he says.
fedcat federation create Two --out two --member "a=A,country=KE" --member "b=B,country=KE" --threshold 2 >out || fail "two"
[ ! -e two/council-spare.key ] && grep -q "can never be amended again" out || fail "two of two: $(cat out)"
fedcat federation create Four --out four --member "a=A,country=KE" --member "b=B,country=KE" \
	--member "c=C,country=KE" --member "d=D,country=KE" --council a,b,d --json >out || fail "four"
[ "$(jq -c '[.threshold, .council, .spare_key]' out)" = "[2,3,null]" ] || fail "a council of three: $(cat out)"
code=0
fedcat federation create X --member "a=A,country=KE" --council a,z 2>err || code=$?
[ "$code" -eq 2 ] && grep -q '"z" does not match any --member' err || fail "nobody on the council: $code $(cat err)"
