#!/bin/sh
# fedcat hide, unhide and hidden: rules with and without fedcatd, on a mirror, and their expiry.
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs uni
dir=$(dir nbs)

# run STATUS TEXT ARGUMENT...: fedcat exits with STATUS and prints TEXT.
run() {
	wanted=$1 text=$2 code=0
	shift 2
	fedcat "$@" --dir "$dir" >out 2>&1 || code=$?
	[ "$code" -eq "$wanted" ] || fail "$*: exit status $code instead of $wanted: $(cat out)"
	grep -qF -e "$text" out || fail "$*: \"$text\" is missing: $(cat out)"
}
has_rules() { fedcat hidden --json --dir "$dir" >rules && jq -e "$1" rules >/dev/null; }
rules() { has_rules "$1" || fail "not $1: $(cat rules)"; }
soon() { date -u -d '+4 seconds' +%Y-%m-%dT%H:%M:%SZ; }
has_passed() { [ "$(date +%s)" -ge "$(date -d "$1" +%s)" ]; }

# Without fedcatd.
run 0 'hides nothing' hidden
lines 1 5 >five.jsonl
echo '{"id": "a/b?c:d", "listing": {"title": {"en": "Odd"}}}' >>five.jsonl
run 0 '' publish --force-new-log five.jsonl
run 0 '1 listing is hidden' hide nbs/rice-1 --reason legal --note "$(printf 'Case 17\033[2J')"
run 0 'Case 17' hidden
! grep -q "$(printf '\033')" out || fail "a note controls the terminal"
run 0 'no listing with that id' hide nbs/rice-9 --reason other
run 0 'Replaced the rule' hide nbs/rice-9 --reason copyright --until 2999-12-31
rules '.listings == 1 and (.rules | map([.id, .reason, .until, .listings])) ==
	[["rice-1", "legal", null, 1], ["rice-9", "copyright", "3000-01-01T00:00:00Z", 0]]'

# A repeated rule keeps its note, unless another is given.
run 0 '' hide nbs/rice-9 --reason copyright --note 'Case 9'
run 0 '' hide nbs/rice-9 --reason copyright --until 2999-12-31
rules '.rules[1].note == "Case 9"'
run 0 '' hide nbs/rice-9 --reason copyright --until 2999-12-31 --note ''
rules '.rules[1].note == null'

# Invalid input changes nothing.
run 2 '--reason is missing' hide nbs/rice-2
run 2 'is not one of' hide nbs/rice-2 --reason whim
run 3 'member "nobody" not found' hide nobody/rice-2 --reason legal
run 2 'not a valid listing id' hide nbs/ --reason legal
run 2 'not a valid listing id' hide 'nbs/a b' --reason legal
run 2 'in the past' hide nbs/rice-2 --reason legal --until 2020-01-01
run 2 'must end in the future' hide nbs/rice-2 --reason legal --until 1969-12-31
run 2 'expected a date' hide nbs/rice-2 --reason legal --until 2999-02-30
run 1 note hide nbs/rice-2 --reason legal --note "$(printf '%01001d' 0)"
run 2 'not the URL or URN' hide https://data.example.org/member/nbs --reason legal
run 2 'not the URL or URN' hide "https://data.example.org/listing/nbs/$(printf '%0900d' 0)" --reason legal
run 3 'no hiding rule' unhide nbs/rice-2
rules '.rules | length == 2'

# Several targets change together or not at all.
run 3 'not found' hide nbs/rice-2 nobody/rice-3 --reason legal
run 3 'no hiding rule for nbs/rice-2' unhide nbs/rice-1 nbs/rice-2
# shellcheck disable=SC2046
run 2 '1000' hide $(seq -f nbs/x%g 1001) --reason legal
rules '.rules | length == 2'
run 0 changed hide nbs/rice-3 uni nbs/rice-2 nbs/rice-3 https://data.example.org/listing/nbs/rice-4 --reason legal --json
jq -e '.changed == 3 and (.rules | map(.id)) == ["rice-3", null, "rice-2", "rice-4"]' out >/dev/null || fail "$(cat out)"
run 0 rice-5 search rice --json
! grep -q 'rice-[1-4]' out || fail "a hidden listing is found: $(cat out)"
run 0 'Removed the rule for uni' unhide nbs/rice-4 nbs/rice-2 uni nbs/rice-3 nbs/rice-2
run 0 rice-3 search rice --json
rules '.listings == 1 and (.rules | length) == 2'

# With fedcatd: pages' URLs, overlapping rules and the log.
start nbs
created() { get nbs /api/3/action/package_search?q=variety | jq -r '.result.results[].metadata_created'; }
published=$(created | sort -u)
run 0 'nbs/a/b?c:d' hide 'https://data.example.org/x/listing/nbs/a%2Fb%3Fc%3Ad?lang=fr#top' --reason legal
run 0 '1 listing is shown again' unhide 'nbs/a/b?c:d'
run 0 '6 listings are hidden' hide nbs --reason personal-data --note Confidential
run 4 "fedcat unhide nbs'" unhide nbs/rice-2
run 0 'still hidden by the rule for all listings of nbs' unhide nbs/rice-9
run 0 '5 listings are shown again' unhide nbs
grep -q '1 listing is still hidden' out || fail "the other rule is not mentioned: $(cat out)"
grep -q 'added the hiding rule for nbs (personal-data' nbs.log || fail "hiding is not logged"
grep -q 'removed the hiding rule for nbs;' nbs.log || fail "unhiding is not logged"
! grep -q Confidential nbs.log || fail "the note is logged"

# A rule expires while fedcatd runs, before it starts, and without it.
run 0 until hide nbs/rice-2 --reason legal --until "$(soon)"
within 60 grep -q 'rule for nbs/rice-2 has expired' nbs.log
rules '.listings == 1'
stop nbs
end=$(soon)
run 0 until hide nbs/rice-3 --reason legal --until "$end"
within 60 has_passed "$end"
start nbs
await_log nbs 'rule for nbs/rice-3 has expired'
stop nbs
end=$(soon)
run 0 until hide nbs/rice-4 --reason legal --until "$end"
within 60 has_passed "$end"
run 0 'county 4' show nbs/rice-4
rules '.listings == 1'

# Hiding and unhiding do not change when CKAN says that a listing was created.
lines 2 2 harvest >two.jsonl
run 0 '' publish two.jsonl
start nbs
[ "$(created | grep -cxF "$published")" -eq 4 ] || fail "created at $(created), not at $published"
stop nbs

# The council's delistings are listed, and an operator cannot remove them.
fedcat charter propose --delist nbs/rice-1 --reason copyright --dir "$dir" --output delist.txt >out 2>&1 &&
	fedcat charter sign delist.txt --dir "$(dir uni)" >out 2>&1 || fail "no amendment: $(cat out)"
run 0 '' charter submit delist.txt
rules '.listings == 1 and (.rules | map([.by, .id, .reason])) ==
	[["operator", "rice-1", "legal"], ["council", "rice-1", "copyright"]]'
run 0 'the council has delisted it' unhide nbs/rice-1
run 4 'an operator cannot unhide' unhide nbs/rice-1

# A mirror has no member key.
fedcat init --charter "$dir/charter" --dir mirror >out 2>&1 || fail "no mirror: $(cat out)"
dir=$work/mirror
run 0 '0 listings are hidden' hide uni --reason other
run 0 '0 listings are shown again' unhide uni
