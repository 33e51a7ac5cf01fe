#!/bin/sh
# The rows of the results page: series of years, partial and translated matches, and highlighting.
. "${srcdir:?}/tests/cli/nodes.sh"

fedcat federation create Test --out federation --member 'a=Harbour Office,country=TW' \
	--member 'b=Lake Institute,country=PE' >/dev/null || fail "no federation"
for member in a b; do
	python3 "$srcdir/tests/cli/result_rows.py" listings $member >$member.jsonl || fail "no listings"
	fedcat publish $member.jsonl --format native --dir "$(dir $member)" --force-new-log >/dev/null 2>&1 ||
		fail "cannot publish for $member"
done
fedcat bundle export b.bundle --dir "$(dir b)" >/dev/null || fail "cannot export"
fedcat bundle import b.bundle --dir "$(dir a)" >/dev/null || fail "cannot import"
start a --peers=
python3 "$srcdir/tests/cli/result_rows.py" check "http://$(address http a)" || fail "the rows are wrong"

# The terminal counts and warns as the page does.
for node in "--dir=$(dir a)" "--url=http://$(address http a)"; do
	fedcat search rye bread prices "$node" >out
	grep -q '^No dataset matches .*; 2 match some' out || fail "an accidental match is counted: $(cat out)"
done
fedcat search rye bread prices --json --dir "$(dir a)" |
	jq -e '[.total, .more, .demoted, .hits[].partial_match] == [1, 1, 1, true, false]' || fail "wrong JSON counts"
fedcat search rye OR tolls --dir "$(dir a)" >out
grep -q 'joined by OR' out || fail "untranslated alternatives are not reported"
fedcat show a/minutes --dir "$(dir a)" >out
grep -q 'Licence  *CC0 1.0$' out || fail "the licence is not named once: $(grep CC0 out)"

# Hiding rewrites the segment, which must keep the series.
fedcat hide a/ferry-2019 --reason legal --dir "$(dir a)" >/dev/null || fail "cannot hide the listing"
curl -fsS "http://$(address http a)/?q=ferry" >page.html || fail "no page"
! grep -q ferry-2019 page.html || fail "a hidden year is linked"
grep -q 'ferry-2017">2017</a>' page.html || fail "the series is lost"
