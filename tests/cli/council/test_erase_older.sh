#!/bin/sh
# fedcat publish --erase-older: the older versions are gone from every node, and the listings stay.
. "${srcdir:?}/tests/cli/nodes.sh"
found a b c
hurry a b c
secret=Wanjiru

# on NAME COMMAND...
on() (
	directory=$(dir "$1")
	shift
	fedcat "$@" --dir "$directory"
)
# publish EXPECTED ARGUMENT...: EXPECTED is "NEW CHANGED UNCHANGED ERASED WITHDRAWN LOG-SIZE".
publish() {
	expected=$1
	shift
	on a publish "$@" --json >report || fail "cannot publish $*"
	got=$(jq -r '[.new, .changed, .unchanged, .erased_older, .withdrawn, .checkpoint.size] | map(tostring) | join(" ")' report)
	[ "$got" = "$expected" ] || fail "publish $*: $got instead of $expected"
}
# Entries 1 to 4 are the first versions of rice-1 to rice-4.
prove() { rm -f receipt && on "$1" prove "a/rice-$2" --entry "$2" --output receipt >out 2>err; }
has_receipt() { prove "$@" && grep -q "$secret" out; }
history() { for i in 1 2 3; do get "$1" "/api/v1/listings/a/rice-$i/history" && get "$1" "/listing/a/rice-$i"; done; }
# A bundle is compressed, so an empty node imports it.
import_bundle() {
	rm -rf bundle "$(dir c)/store"
	on "$1" bundle export bundle >/dev/null || fail "$1 exports no bundle"
	on c bundle import bundle >/dev/null || fail "cannot import the bundle of $1"
}

{ lines 1 3 "$secret" && lines 4 4 Other && lines 5 5; } >first.jsonl
lines 2 2 >second.jsonl
lines 4 4 >fourth.jsonl
# rice-1 is changed, rice-2 unchanged with a history, rice-3 withdrawn, rice-4 absent, rice-5 unchanged and rice-6 new.
{ lines 1 3 && lines 5 6; } >corrected.jsonl
start a
start b --peers="a@$(address gossip a)"
publish "5 0 0 null 0 6" first.jsonl
publish "0 2 0 null 0 9" second.jsonl fourth.jsonl
on a withdraw rice-3 >/dev/null || fail "cannot withdraw"
within 60 are_equal 4 a b
for one in a b; do
	history $one | grep "$secret" >/dev/null || fail "the history of $one lacks the old text"
	get $one /log/a/tile/entries/000.p/4 | grep -q "$secret" || fail "the log of $one lacks the old text"
	import_bundle $one
	for entry in 1 2 3; do
		has_receipt $one $entry && has_receipt c $entry || fail "$one or its bundle lacks entry $entry: $(cat err)"
	done
done
place=$(on a changes | jq -rs '.[-1].after')

publish "2 1 2 3 0 11" corrected.jsonl --erase-older --dry-run
on a publish corrected.jsonl --erase-older --dry-run | grep -q "older versions of 3 listings would be erased" ||
	fail "the report does not count the erasures"
# Three pairs, one new listing and one state entry.
publish "2 1 2 3 0 19" corrected.jsonl --erase-older
publish "0 0 5 0 0 19" corrected.jsonl --erase-older
publish "0 0 5 0 0 19" corrected.jsonl --erase-older --dry-run
within 60 are_equal 6 a b

on a changes --after "$place" >changes.ndjson
[ "$(jq -r 'select(.listing != null) | .id' changes.ndjson | xargs)" = "rice-1 rice-2 rice-3 rice-6" ] &&
	[ "$(jq -r 'select(.id != null) | .id' changes.ndjson | wc -l)" = 4 ] || fail "the change feed has $(cat changes.ndjson)"

is_erased() {
	for entry in 1 2 3; do
		! has_receipt "$1" $entry && grep -Eq 'erased|pruned' err || fail "$1 has entry $entry: $(cat err)"
	done
	prove "$1" 4 && grep -q Other out || fail "$1 lost a version of a listing that was not in the input"
	on "$1" show a/rice-3 | grep -q "Rice yield" || fail "$1 lacks the new version"
	on "$1" audit >/dev/null || fail "the audit of $1 fails"
}
for one in a b; do
	is_erased $one
	{
		history $one
		for path in /log/a/tile/entries/000.p/4 /log/a/tile/entries/000.p/19 /feed.atom /api/v1/changes.ndjson; do
			get $one $path
		done
		# Releases suggest erased words until their index is next merged.
		get $one '/api/v1/suggest?q=wanj' && get $one '/api/v1/search?q=wanjiro'
	} >answers
	! grep -qi "$secret" answers || fail "$one still serves the old text: $(grep -i "$secret" answers)"
	import_bundle $one
	is_erased c
done
# Only rice-3 was really withdrawn.
for expected in "1 0" "3 1"; do
	id=rice-${expected% *}
	get a "/listing/a/$id" >page
	on a log "a/$id" >versions
	for file in page versions; do
		[ "$(grep -ci 'earlier versions erased' $file) $(grep -ci withdrawn $file)" = "1 ${expected#* }" ] ||
			fail "the history of $id is wrong: $(cat $file)"
	done
done
[ "$(get a /api/v1/listings/a/rice-3/history | jq -c '[.versions[] | [.state, .erases_older]]')" = \
	'[["listed",null],["withdrawn",true],["withdrawn",null]]' ] || fail "the API does not mark the erasing step"
never 'fedcat search' get a /listing/a/none
get a /feed.atom >feed && grep -q '<feed' feed || fail "there is no Atom feed: $(cat feed)"
! grep -i withdrawn feed || fail "the Atom feed reports a withdrawal"

# A new node fills from the peer alone.
stop a
rm -rf "$(dir c)/store"
start c --peers="b@$(address gossip b)"
within 60 are_equal 6 b c
is_erased c
stop c

# Erasing every listing is not a mass withdrawal; only the missing rice-4 is withdrawn.
start a --peers="b@$(address gossip b)"
{ lines 1 3 price && lines 5 6 price; } >all.jsonl
publish "0 5 0 5 1 32" all.jsonl --erase-older --withdraw-missing
within 60 are_equal 5 a b
stop a
stop b
