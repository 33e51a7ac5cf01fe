#!/bin/bash
# What people type is not what titles say to the letter: words together or apart, an identifier, a whole title,
# small words of other languages, a licence by any of its names; and a date that is yet to come.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/cli/lib.sh
. "$srcdir/tests/cli/lib.sh"

cat >data.json <<'EOF'
{"dataset": [
{"identifier": "urn:uuid:0f8fad5b-d9cb-469f-a165-70867728950e", "title": "COVID-19 cases by district", "license": "CC-BY-4.0", "language": ["en"]},
{"identifier": "stat.example:7781", "title": "Beds for COVID19 patients", "license": "https://creativecommons.org/licenses/by/4.0/deed.sw", "language": ["en"]},
{"identifier": "e-1", "title": "E-learning in rural schools", "license": "Creative Commons Attribution 4.0 International", "language": ["en"]},
{"identifier": "horizon", "title": "Grants of Horizon 2020", "license": "notspecified", "language": ["en"]},
{"identifier": "roads", "title": "Roads of Uganda", "modified": "2091-05-01", "language": ["en"]},
{"identifier": "den", "title": "Den sites of hyenas in Uganda", "modified": "2020-05-01", "language": ["en"]},
{"identifier": "whole", "title": "Register of land titles", "description": "Who owns what.", "language": ["en"]},
{"identifier": "parts", "title": "Schedule of register extracts", "keyword": ["land titles", "register"],
 "description": "Land titles, register of titles, and the register of land titles; titles of land in the register.", "language": ["en"]}]}
EOF
expect 0 fedcat federation create Spellings --out f --member "a=Institute,country=UG"
export FEDCAT_DIR=f/a
expect 0 fedcat publish data.json

# finds N QUERY OPTION...: so many listings have all of it.
finds() {
	local count=$1
	shift
	expect 0 fedcat search "$@" --json
	grep -q "\"total\":${count}[,}]" out || fail "$*: not $count but $(grep -o '"total":[0-9]*' out)"
}
finds 2 covid19
finds 2 covid-19
finds 1 elearning
finds 1 horizon2020
finds 1 0f8fad5b-d9cb-469f-a165-70867728950e
finds 1 STAT.EXAMPLE:7781
finds 1 "den Uganda" --lang en # an article in Danish, German and Swedish
finds 3 --licence "CC BY 4.0"
finds 3 --licence https://spdx.org/licenses/CC-BY-4.0.html

# first ID QUERY...: that listing is the first.
first() {
	local id=$1
	shift
	expect 0 fedcat search "$@" --json
	grep -qE "\"hits\":\[\{[^}]*\"id\":\"$id\"" out || fail "$*: $id is not the first: $(head -c 600 out)"
}
first whole "register of land titles"
cat >new.json <<'EOF'
{"dataset": [{"identifier": "new", "title": "Really new", "modified": "TODAY"}]}
EOF
sed -i "s/TODAY/$(date -u +%F)/" new.json
expect 0 fedcat publish new.json
first new --sort modified

# A licence is found by name even after 10,000 listings with terms of their own.
seq 10001 | sed 's|.*|{"id": "t&", "listing": {"title": {"en": "Wells"}, "license": "https://data.example/&"}}|' >own.jsonl
expect 0 fedcat publish own.jsonl --format native --yes
echo '{"dataset": [{"identifier": "late", "title": "Springs", "license": "CC-BY-3.0"}]}' >late.json
expect 0 fedcat publish late.json
finds 4 --licence "CC BY"
finds 1 --licence "CC BY 3.0"
