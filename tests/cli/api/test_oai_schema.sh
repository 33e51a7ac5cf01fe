#!/bin/sh
# OAI-PMH responses are valid by the XML schemas, including errors, later pages and hidden listings.
. "${srcdir:?}/tests/shared_data.sh"
require_shared conformance/oai-pmh/all.xsd
. "$srcdir/tests/cli/nodes.sh"

found nbs uni
python3 "$srcdir/tests/catalog/export/hard.py" >listings.jsonl
lines 1 150 >>listings.jsonl
start nbs --public-url=https://data.example.org --contact=data@example.org
fedcat publish listings.jsonl --dir "$(dir nbs)" >out || fail "cannot publish"
fedcat withdraw rice-7 --dir "$(dir nbs)" >out || fail "cannot withdraw"

# valid QUERY: leaves the response in oai.xml.
valid() {
	get nbs "/oai?$1" >oai.xml
	xmllint --nonet --noout --schema "$shareddir/conformance/oai-pmh/all.xsd" oai.xml 2>errors ||
		fail "$1: $(head -n 5 errors)"
}

for query in verb=Identify verb=ListSets verb=ListMetadataFormats verb=junk \
	"verb=ListRecords&metadataPrefix=oai_dc" "verb=ListIdentifiers&metadataPrefix=oai_dc" \
	"verb=ListRecords&metadataPrefix=dcat_ap" "verb=ListRecords&metadataPrefix=a+b" \
	"verb=ListRecords&metadataPrefix=oai_dc&set=%3C%22+%3E" \
	"verb=GetRecord&metadataPrefix=oai_dc&identifier=invalid%22id%3C%F0%9F%8C%BE" \
	"verb=ListRecords&metadataPrefix=oai_dc&until=1971-01-01"; do
	valid "$query"
done
valid "verb=ListRecords&metadataPrefix=oai_dc"
valid "verb=ListRecords&resumptionToken=$(sed -n 's/.*>\(1[^<]*\)<.resumptionToken>/\1/p' oai.xml)"
grep -q 'status="deleted"' oai.xml || fail "the last page lacks the withdrawn listing"

urn=$(get nbs /api/v1/changes.ndjson | jq -r 'select(.id == "rice-1") | .uri')
for action in "hide nbs/rice-1 --reason personal-data" "unhide nbs/rice-1" "hide nbs --reason legal"; do
	# shellcheck disable=SC2086 # several words
	fedcat $action --dir "$(dir nbs)" >out 2>&1 || fail "$action: $(cat out)"
	for verb in "GetRecord&identifier=$urn" ListRecords ListIdentifiers "ListRecords&set=member:nbs"; do
		valid "metadataPrefix=oai_dc&verb=$verb"
		grep -q '<header' oai.xml || fail "$verb after $action: $(cat oai.xml)"
	done
done
stop nbs
