#!/bin/sh
# The feed of a search with a filter by language has what the search finds, by translations too.
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs
cat >data.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "de-beds", "title": {"de": "Betten der Krankenhäuser"}, "language": ["de"]},
	{"identifier": "de-clinic", "title": {"de": "Krankenhaus Kiel"}, "language": ["de"]},
	{"identifier": "de-name", "title": {"de": "Hospital zum Heiligen Geist"}, "language": ["de"]},
	{"identifier": "de-sea", "title": {"de": "Wasser der Meere"}, "language": ["de"]},
	{"identifier": "fr-clinic", "title": {"fr": "Hôpital de Lyon"}, "language": ["fr"]},
	{"identifier": "en-beds", "title": {"en": "Hospital beds"}, "language": ["en"]}
	]}
END
printf '%s\t%s\n' hospital Krankenhaus bed Bett water Wasser >our-eng-deu.tsv
printf '%s\t%s\n' hospital hôpital >our-eng-fra.tsv
fedcat publish data.json --dir "$(dir nbs)" >out || fail "not published"
fedcat dictionary add our-eng-deu.tsv our-eng-fra.tsv --dir "$(dir nbs)" >out || fail "no dictionary"
start nbs
at=http://$(address http nbs)

# fed TARGET: the ids of a feed, of all its pages.
fed() {
	next=$at$1
	while [ -n "$next" ]; do
		curl -fsS --max-time 60 "$next" >page.json || fail "no feed at $next"
		jq -r '.items[].id | sub(".*:"; "")' page.json
		next=$(jq -r '.next_url // ""' page.json)
	done | sort | paste -sd' '
}
# agree WANTED QUERY: search and feed both find these.
agree() {
	got=$(get nbs "/api/v1/search?$2" | jq -r '[.hits[:.total][].id] | sort | join(" ")')
	[ "$got" = "$1" ] || fail "the search $2 finds \"$got\" instead of \"$1\""
	got=$(fed "/feed.json?$2&limit=2")
	[ "$got" = "$1" ] || fail "the feed $2 has \"$got\" instead of \"$1\""
}
agree "de-beds de-clinic de-name" "q=hospital&language=de&lang=en"
agree "de-beds de-clinic de-name fr-clinic" "q=hospital&language=de&language=fr&lang=en"
agree "de-beds" "q=beds+of+the+hospital&language=de&lang=en"
agree "de-name" "q=hospital&language=de&lang=en&translate=no"
agree "de-beds de-clinic de-name en-beds fr-clinic" "q=hospital&lang=en"
get nbs "/feed.atom?q=water&language=de&lang=en" | grep -q "Wasser der Meere" || fail "Atom is not translated"
curl -sS --max-time 60 "$at/feed.json?q=water&translate=only" | jq -e '.status == 400 and (.detail | contains("is not one of yes, no"))' >out ||
	fail "a feed of the second list is not refused"

# linked WANTED QUERY: the page of a reader of English links to this feed.
linked() {
	got=$(curl -fsS --max-time 60 -H "Accept-Language: en" "$at/?$2" |
		grep -o 'href="/feed.json[^"]*' | sed 's/^href="//; s/&amp;/\&/g' | sort -u)
	[ "$got" = "/feed.json?$1" ] || fail "the page $2 links to $got"
	get nbs "$got" >out || fail "there is no feed at $got"
}
linked "q=hospital&language=de&lang=en&partial=close&semantic=no" "q=hospital&language=de"
linked "q=hospital&language=de&lang=en&translate=no&partial=close&semantic=no" "q=hospital&language=de&translate=no"
linked "q=hospital&lang=en" "q=hospital&translate=only&others=3&like=all"

# The language that it is translated from makes it another feed, and is named in it.
id_of() { get nbs "/feed.atom?$1" | grep -m1 -o '<id>[^<]*'; }
[ "$(id_of 'q=pain&language=de&lang=en')" != "$(id_of 'q=pain&language=de&lang=fr')" ] || fail "two feeds have one id"
[ "$(id_of 'q=pain&lang=en')" = "$(id_of 'q=pain&lang=fr')" ] || fail "one feed has two ids"
curl -fsS --max-time 60 -H "Accept-Language: en" "$at/feed.json?q=hospital&language=de&limit=1" |
	jq -e '[.feed_url, .next_url] | all(contains("lang=en"))' >out || fail "a feed does not name its language"

# A new dictionary is a change.
sea="$at/feed.json?q=sea&language=de&lang=en"
is_dated() { curl -fsS --max-time 60 -o /dev/null -D - "$sea" | tr -d '\r' | sed -n 's/^Last-Modified: //p' | grep . >modified; }
within 60 is_dated
printf '%s\t%s\n' sea Meer >sea-eng-deu.tsv
fedcat dictionary add sea-eng-deu.tsv --dir "$(dir nbs)" >out || fail "no further dictionary"
curl -fsS --max-time 60 -H "If-Modified-Since: $(cat modified)" "$sea" | grep -q "Wasser der Meere" ||
	fail "a feed is said to be as it was before a dictionary came"
