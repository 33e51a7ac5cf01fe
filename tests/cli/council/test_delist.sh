#!/bin/sh
# The council delists, relists and renames.
# shellcheck source=tests/cli/nodes.sh
. "${srcdir:?}/tests/cli/nodes.sh"

# propose STATUS OPTION...: one's signature is enough.  The output is in out, as one line.
propose() {
	expected=$1 code=0
	shift
	fedcat charter propose "$@" --dir "$(dir one)" >raw 2>&1 || code=$?
	tr '\n' ' ' <raw | tr -s ' ' >out
	[ "$code" = "$expected" ] || fail "propose $* ended with $code: $(cat out)"
}
says() { grep -qF -e "$1" out || fail "expected \"$1\" in: $(cat out)"; }
charter() { fedcat charter show --json --dir "$(dir one)" | jq -c "$1"; }
status_of() { curl -s -o /dev/null -w '%{http_code}' "http://$(address http "$1")/api/v1/listings/$2"; }
answers() { [ "$(status_of "$1" "$2")" = "$3" ]; }
finds() { [ "$(get "$1" "/api/v1/search?$2" | jq .total)" = "$3" ]; }

fedcat federation create Test --out federation --council one --member "one=One,country=KE" \
	--member "two=Two,country=KE" --member "three=Three,country=KE" --member "idle=Idle,country=KE" >/dev/null
lines 1 3 >data.jsonl

# Editions.
propose 0 --edition 4
says "already uses edition 4"
propose 0 --edition 1 --json
[ "$(jq .unchanged out) $(charter .amendment)" = "true 0" ] || fail "an older edition changed the charter"

# The index follows a new country even without a running node.
fedcat publish data.jsonl --force-new-log --dir "$(dir one)" >/dev/null
propose 0 --rename "one=First, Ltd, country=Uganda"
says "rename one to First, Ltd (country: UG)"
[ "$(fedcat search --country UG --json --dir "$(dir one)" | jq .total)" = 3 ] || fail "the index kept the old country"
[ "$(fedcat search Ltd --json --dir "$(dir one)" | jq .total)" = 3 ] || fail "the index kept the old title"

start one
for name in two three; do
	start $name --peers="one@$(address gossip one)"
	fedcat publish data.jsonl --force-new-log --dir "$(dir $name)" >/dev/null
done
within 60 are_equal 9 one two three

# Invalid and pointless changes.
for change in --delist=nobody --delist=two/ "--delist=two/a b" --reason=legal --rename=two --rename=two= \
	--rename=nobody=X --rename=two=X,country=Atlantis --rename=two=X,country= --rename=two=X,sector=health; do
	propose 2 "$change"
done
propose 2 --delist two --reason boring
propose 4 --relist two/rice-1
says "cannot relist two/rice-1: it is not delisted"
propose 4 --rename two=Two
for id in three/rice-1 https://data.example.org/listing/three/rice-1; do
	propose 4 --delist "two/$id"
	says "it belongs to Three (three)"
done
[ "$(charter .amendment)" = 1 ] || fail "a refused proposal changed the charter"

# A delisting applies on every node.
propose 0 --rename "two=<b>Second</b>,country=TZ" --delist two/rice-1 --delist two/typo --reason copyright --online
says "delist two/rice-1 (reason: copyright)"
says "this node has no listing two/typo"
grep -q "no listing two/rice-1" out && fail "a warning about a listing that exists"
for name in one two three; do within 60 answers $name two/rice-1 451; done
answers two two/rice-2 200 || fail "another listing is hidden"
fedcat publish data.jsonl --dir "$(dir two)" >out
says "Delisted by the council: 1."
[ "$(fedcat publish data.jsonl --json --dir "$(dir two)" | jq -c '[.live, .delisted]')" = "[3,1]" ] || fail "publish --json"
propose 4 --delist two/rice-1 --reason copyright
says "it is already delisted"
[ "$(charter '.delistings[0]')" = '{"amendment":2,"id":"rice-1","member":"two","reason":"copyright"}' ] ||
	fail "charter show: $(charter .delistings)"
[ "$(ask three .federation.delistings)" = 2 ] || fail "the status: $(ask three .federation)"
get three /federation >page
grep -q "Delisting of a dataset of" page && grep -q "Renaming of the member" page || fail "the federation page lacks the changes"
grep -q -e rice-1 -e "<b>Second" page && fail "the federation page has the id or unescaped markup"

# Answers follow the rename.
get three /api/v1/search?member=two | jq -e '.hits[0].member_title == "<b>Second</b>"' >/dev/null || fail "the title in a search"
get three /catalog.nt | grep -qF '<b>Second</b>' || fail "the title in an export"
within 60 finds three country=TZ 2
finds three country=KE 3 || fail "the old country"
finds three q=Second 2 || fail "the new title, without the delisted listing"
[ "$(get three '/api/v1/search?q=Second&bbox=0,0,1,1' | jq -c .left_out)" = '{"bbox":2}' ] || fail "left_out"

# An expulsion leaves the listings until they are delisted.
propose 0 --expel three
says "3 listings of three will stay in the catalogue. To hide its listings: fedcat charter propose --delist three"
answers one three/rice-1 200 || fail "an expulsion hid a listing"
propose 0 --delist three --json
[ "$(jq -c '[.consequences.shown_by[] | .member]' out)" = '["three"]' ] || fail "propose --json: $(cat out)"
within 60 answers two three/rice-1 451
propose 0 --relist three --relist two/rice-1
within 60 answers two three/rice-1 200
within 60 finds two country=TZ 3
fedcat audit --dir "$(dir two)" >out || fail "audit: $(cat out)"
