#!/bin/sh
# A federation of one has nobody to ask where its log stands: a node whose store is lost, or older than what was signed,
# signs nothing, says what to do, and goes on when the rest is back.  Who has saved only the member's key gets along.
. "${srcdir:?}/tests/cli/nodes.sh"
found a
a=$(dir a)

# lost WORDS COMMAND...: it is refused for that, at once, and says what to do.
lost() {
	words=$1 code=0
	shift
	"$@" >out 2>err || code=$?
	[ "$code" -eq 4 ] || fail "$* ended with $code instead of 4: $(cat err)"
	for said in "$words" "bundle import" "--force-new-log"; do
		grep -qF -e "$said" err || fail "$* does not say \"$said\": $(cat err)"
	done
}
publish() { fedcat publish --dir "$a" "$@" >out 2>err || fail "publish $*: $(cat err)"; }

lines 1 24 >first.jsonl
lines 30 33 >second.jsonl
start a
publish first.jsonl
fedcat bundle export all --dir "$a" >/dev/null || fail "bundle export"
crash a # nothing is written in peace
cp -a "$a/store" old
rm -rf "$a/store"

lost "had 25 entries, but the store has only 0" fedcat publish --dir "$a" second.jsonl
start a --address=127.0.0.1:7420
lost "had 25 entries, but the store has only 0" fedcat publish --dir "$a" second.jsonl
lost "cannot withdraw" fedcat withdraw --dir "$a" rice-1
fedcat publish --dir "$a" second.jsonl --json 2>err || :
[ "$(jq -r .error.code err)" = lost ] || fail "the code: $(cat err)"
fedcat status --dir "$a" | grep -q "^Signing *not ready; 25 entries" || fail "status says $(fedcat status --dir "$a")"
fedcat health --dir "$a" | grep -q "^degraded: 25 entries" || fail "health says $(fedcat health --dir "$a")"
fedcat doctor --dir "$a" | grep -q "missing from the store (25)" || fail "doctor omits the loss"
get a /operator >page
grep -q "25 entries" page && ! grep -q "confirmations:" page || fail "wrong alerts: $(cat page)"
[ "$(ask a .entries)" = 0 ] || fail "something was signed"
fedcat bundle import all --dir "$a" >/dev/null || fail "bundle import"
publish second.jsonl
[ "$(ask a .listings)" = 28 ] || fail "not all is back: $(ask a .)"
[ "$(ask a .signing.lost)" = 0 ] || fail "something is lost: $(ask a .signing)"
stop a

# An old backup; also what was published without fedcatd counts.
lines 34 34 >third.jsonl
publish third.jsonl
rm -rf "$a/store"
mv old "$a/store"
lost "but the store has only 25" fedcat publish --dir "$a" second.jsonl
start a
lost "but the store has only 25" fedcat publish --dir "$a" second.jsonl
publish second.jsonl --force-new-log
lines 35 35 >fourth.jsonl
publish fourth.jsonl
stop a
publish third.jsonl

# A backup that is older than what was there knows how long the log was.  A store that was cut off is named.
fedcat backup "$PWD/backup" --dir "$a" >/dev/null || fail "backup"
lines 36 36 >fifth.jsonl
publish fifth.jsonl
fedcat restore "$PWD/backup" --dir "$a" --yes --exact >out || fail "restore"
grep -q "no other member to fetch missing entries from" out || fail "restore does not tell what is missing: $(cat out)"
lines 37 37 >sixth.jsonl
lost "but the store has only" fedcat publish --dir "$a" sixth.jsonl
truncate -s 20000 "$a/store/data.mdb"
code=0
fedcat publish --dir "$a" sixth.jsonl 2>err || code=$?
[ "$code" -eq 8 ] && grep -q "data.mdb is truncated" err || fail "a torn store: $code $(cat err)"

# Only the member's key is left, and the charter, which others have.
found_with() { rm -rf federation && found "$@"; }
found_with a b
start b
start a --peers="b@$(address gossip b)"
publish first.jsonl
within 60 are_equal 24 a b
stop a
mv "$a/member.key" saved.key
start a # a member's key that is lost is no mirror's quiet beginning
within 60 grep -q "member.key is missing" a.log
fedcat doctor --dir "$a" >out && fail "all is well without the key: $(cat out)"
grep -q "^bad *keys .*key is missing" out || fail "no word of the lost key: $(cat out)"
! fedcat health --strict --dir "$a" >out && grep -q "key is missing" out || fail "health: $(cat out)"
stop a
rm -rf "$a"
fedcat init --charter federation/charter --key saved.key --dir "$a" --json >out || fail "init"
[ "$(jq .known out)" = true ] || fail "the others do not know the node: $(cat out)"
start a --peers="b@$(address gossip b)"
publish second.jsonl
within 60 are_equal 28 a b
stop a

# The same by hand, without init.
rm -rf "$a"
mkdir -m 700 "$a"
cp federation/charter "$a/charter"
cp -p saved.key "$a/member.key"
start a --peers="b@$(address gossip b)"
publish third.jsonl
within 60 are_equal 29 a b
stop a
stop b
