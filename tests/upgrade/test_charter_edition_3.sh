#!/bin/sh
# Nodes of release 0.2.0 join, mirror and follow a federation that starts at edition 3.  After an upgrade they apply
# the changes that they stored.
# shellcheck source=tests/cli/nodes.sh
. "${srcdir:?}/tests/cli/nodes.sh"

programs=$("$srcdir/tests/upgrade/build_release.sh" 0.2.0) || exit
new=$PATH old=$programs:$PATH
start_old() {
	PATH=$old
	start "$1" --peers="one@$(address gossip one)"
	PATH=$new
}
is_at() { [ "$(ask "$2" .federation.amendment)" = "$1" ]; }
finds() { [ "$(get "$1" "/api/v1/search?$2" | jq .total)" = "$3" ]; }

fedcat federation create Test --out federation --edition 3 --council one,two --threshold 1 \
	--member "one=One,country=KE" --member "two=Two,country=KE" >/dev/null
start one
start_old two
PATH=$old fedcat join "http://$(address http one)" --as "three=Three,country=KE" --dir "$(dir three)" --wait no >request 2>err ||
	fail "the release cannot join: $(cat err)"
PATH=$old fedcat init --charter federation/charter --dir "$(dir mirror)" >out 2>&1 || fail "the release cannot mirror: $(cat out)"
node=$(PATH=$old fedcat key show --dir "$(dir mirror)" | grep -oE '[0-9a-f]{64}' | tail -n 1)
lines 1 3 >data.jsonl
fedcat publish data.jsonl --force-new-log --dir "$(dir one)" >/dev/null
fedcat key delegate "$node" --dir "$(dir one)" >/dev/null
fedcat charter propose --admit-request request --dir "$(dir one)" >/dev/null
start_old three
start_old mirror
PATH=$old fedcat publish data.jsonl --force-new-log --dir "$(dir two)" >/dev/null
within 60 are_equal 6 one two three mirror

# A malformed change is adopted by both versions, and has no effect.
"$top_builddir/tests/cli/later" "$(dir one)" amendment delist "$(dir two)" >malformed.txt
fedcat charter submit malformed.txt --dir "$(dir one)" >out
grep -q "change 1 will have no effect: it is malformed" out || fail "submit: $(cat out)"
fedcat charter propose --delist two/rice-1 --rename "two=Second,country=TZ" --dir "$(dir one)" >out
grep -q "two (0.2.0, edition 2)" out || fail "propose does not name the older node: $(cat out)"
for name in two three mirror; do within 60 is_at 3 $name; done
PATH=$old fedcat charter propose --listings 100 --dir "$(dir two)" >/dev/null || fail "the release cannot amend the charter"
for name in one three mirror; do within 60 is_at 4 $name; done
finds one q=rice 5 && finds two q=rice 6 || fail "only the new node should hide the listing"

stop mirror
start mirror --peers="one@$(address gossip one)"
finds mirror q=rice 5 || fail "the upgraded node shows the delisted listing"
within 60 finds mirror country=TZ 2
[ "$(ask mirror .vector)" = "$(ask two .vector)" ] || fail "the versions have different logs"
fedcat charter show --dir "$(dir mirror)" | grep -q "^Change 1 of amendment 2 has no effect" || fail "charter show"
