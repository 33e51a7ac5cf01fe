#!/bin/sh
# The change feed and OAI-PMH report hiding and unhiding, without the listing's text.
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs
start nbs
dir=$(dir nbs)
must() { fedcat "$@" --dir "$dir" >out 2>&1 || fail "$*: $(cat out)"; }
secret() { echo "{\"id\": \"case\", \"listing\": {\"title\": {\"en\": \"Quokka $1\"}, \"theme\": [\"Health\"]}}"; }
{ secret one && lines 1 3; } >four.jsonl
must publish --force-new-log four.jsonl

# changes FILTER: the changes since the last call, as a list, satisfy the filter.
after=
changes() {
	get nbs "/api/v1/changes.ndjson${after:+?after=$after}" >feed
	jq -s -e ".[:-1] | $1" feed >/dev/null || fail "not $1: $(cat feed)"
	before=$after after=$(tail -n 1 feed | jq -r .after)
}
# oai QUERY RECORDS DELETED: the response is well formed and has so many records, of which some are deleted.
oai() {
	get nbs "/oai?metadataPrefix=oai_dc&verb=$1" >oai.xml
	xmllint --nonet --noout oai.xml 2>errors || fail "$1: $(cat errors)"
	[ "$(grep -c '<header' oai.xml) $(grep -c 'status="deleted"' oai.xml)" = "$2 $3" ] || fail "$1: $(cat oai.xml)"
}
stamp() { sed -n 's/.*<datestamp>\([^<]*\)<.*/\1/p' oai.xml; }
is_later() { [ "$(date +%s)" -gt "$(date -d "$1" +%s)" ]; }
no_text() { ! grep -qi 'quokka\|confidential' "$@" || fail "hidden text: $(cat "$@")"; }

changes 'length == 4 and all(has("hidden") | not)'
urn=$(jq -r 'select(.id == "case") | .uri' feed)
version=$(jq -r 'select(.id == "case") | .version' feed)
oai "GetRecord&identifier=$urn" 1 0
published=$(stamp)
oai 'ListRecords&set=theme:HEAL' 1 0
curl -sSN -H 'Accept: text/event-stream' "http://$(address http nbs)/api/v1/changes.ndjson?after=$after" >events 2>events.err &
nodes="$nodes $!"
within 60 grep -q '^event: place' events

within 60 is_later "$published"
must hide "$urn" --reason personal-data --note Confidential
changes "map([.id, .version, .withdrawn, .hidden, .hidden_reason, .listing]) == [[\"case\", $version, true, true, \"personal-data\", null]]"
within 60 grep -q '"hidden":true' events
fedcat changes --dir "$dir" >all || fail "no changes"
[ "$(grep -c '"uri"' all)" -eq 4 ] || fail "a listing is missing or repeated: $(cat all)"
fedcat changes --dir "$dir" --after "$before" --format bulk >bulk 2>place || fail "no bulk"
jq -s -e '.[0].index.version_type == "external_gte" and .[1].withdrawn' bulk >/dev/null || fail "$(cat bulk)"
no_text feed events all bulk

oai "GetRecord&identifier=$urn" 1 1
no_text oai.xml
hidden=$(stamp)
[ "$hidden" != "$published" ] || fail "the deletion has the old datestamp"
for verb in ListRecords ListIdentifiers; do
	oai "$verb" 4 1
	no_text oai.xml
	oai "$verb&from=$hidden" 1 1
	oai "$verb&until=$published" 3 0
	oai "$verb&set=member:nbs" 4 1
	oai "$verb&set=theme:HEAL" 1 1
	oai "$verb&set=theme:ENER" 1 1 # the sets do not reveal its theme
done

# A new version arrives hidden.
secret two >one.jsonl
must publish one.jsonl
changes "length == 1 and .[0].hidden and .[0].withdrawn and .[0].version > $version"
no_text feed
version=$(jq -r 'select(.id == "case") | .version' feed)
oai "GetRecord&identifier=$urn" 1 1
hidden=$(stamp)

within 60 is_later "$hidden"
must unhide nbs/case
changes "map([.version, .withdrawn, .hidden, .listing.title.en]) == [[$version, null, false, \"Quokka two\"]]"
within 60 grep -q '"hidden":false' events
oai "GetRecord&identifier=$urn" 1 0
grep -q 'Quokka two' oai.xml && [ "$(stamp)" != "$hidden" ] || fail "not shown again: $(cat oai.xml)"
oai "ListRecords&from=$(stamp)" 1 0
oai 'ListRecords&set=theme:ENER' 0 0

# A rule for a member gives each listing a position of its own.
must hide nbs --reason legal
get nbs "/api/v1/changes.ndjson?after=$after&limit=3" >feed
after=$(tail -n 1 feed | jq -r .after)
[ "$(grep -c '"hidden":true' feed)" -eq 3 ] || fail "not a page: $(cat feed)"
changes 'length == 1 and .[0].hidden'
oai ListRecords 4 4
stop nbs
