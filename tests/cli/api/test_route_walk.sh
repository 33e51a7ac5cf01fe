#!/bin/sh
# No route of fedcatd shows the text of a hidden listing (route_walk.py), and its owner can still change it.
. "${srcdir:?}/tests/cli/nodes.sh"
walk=$srcdir/tests/cli/route_walk.py
found nbs uni
nbs=$(dir nbs)

for version in old new; do
	python3 "$walk" listings $version >$version.jsonl
	fedcat publish $version.jsonl --answer links=yes --dir "$nbs" >out 2>&1 || fail "$(cat out)"
done
fedcat withdraw case-18 --reason "Named Zorblatt" --dir "$nbs" >out 2>&1 || fail "$(cat out)"
fedcat member set --description Vexmoor --contact vexmoor@example.org --homepage https://example.org/vexmoor \
	--dir "$nbs" >out 2>&1 || fail "$(cat out)"
lines 1 3 glacier >uni.jsonl
fedcat publish uni.jsonl --dir "$(dir uni)" >out 2>&1 || fail "$(cat out)"
start nbs
start uni --peers="nbs@$(address gossip nbs)"
within 60 are_equal 5 nbs uni

"$top_builddir/tests/cli/route_table" >routes.tsv
python3 "$walk" walk routes.tsv "$(address http nbs)" "$nbs" "$srcdir" || fail "the route walk"

# Commands that show a listing give the reason.
fedcat hide nbs/case-17 --reason copyright --dir "$nbs" >out 2>&1 || fail "$(cat out)"
for command in "show nbs/case-17" "log nbs/case-17" "prove nbs/case-17" "prove nbs/case-17 --absent" \
	"prove nbs/case-17 --entry 1" "prove nbs/open-1 --entry 1"; do
	# shellcheck disable=SC2086 # several arguments
	! fedcat $command --dir "$nbs" >out 2>&1 || fail "fedcat $command succeeds"
	grep -q "hidden by .* (reason: copyright)" out || fail "fedcat $command: $(cat out)"
done
fedcat show nbs/case-17 --json --dir "$nbs" >out 2>&1 || :
grep -q '"hidden"' out || fail "no error code: $(cat out)"
fedcat export --member nbs --dir "$nbs" >out 2>err || fail "$(cat err)"
grep -q open-1 out && ! grep -qi zorblatt out || fail "the export: $(cat out)"

# The owner still assesses, replaces and withdraws it.
fedcat quality case-17 --dir "$nbs" >out 2>&1 || fail "$(cat out)"
token=$(fedcat token make library --dir "$nbs" 2>err) || fail "$(cat err)"
send() {
	curl -sS --max-time 60 -H "Authorization: Bearer $token" "$@" "http://$(address http nbs)/api/v1/listings/case-17"
}
is_replaced() { send -X PUT -d '{"title": {"en": "Corrected"}}' | jq -e '.outcome == "changed"' >/dev/null; }
within 60 is_replaced
send | jq -e '.status == 451' >/dev/null || fail "a new version is shown"
send -X DELETE | jq -e '.outcome == "withdrawn"' >/dev/null || fail "not withdrawn"
stop uni
stop nbs
