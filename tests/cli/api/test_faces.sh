#!/bin/sh
# Programs that know nothing of fedcat read a node: OAI-PMH, the sitemap, RDF, data.json and CKAN.
. "${srcdir:?}/tests/cli/nodes.sh"

found nbs uni
# RDF/XML alone would omit a property that is named by a digit; test_strangers.sh checks that.
python3 "$srcdir/tests/catalog/export/hard.py" | sed 's|"http://example.org/1"|"http://example.org/p1"|g' >listings.jsonl
lines 1 150 >>listings.jsonl
start nbs --public-url=https://data.example.org --contact=data@example.org
fedcat publish listings.jsonl --dir "$(dir nbs)" >out || fail "cannot publish"
fedcat withdraw rice-7 --dir "$(dir nbs)" >out || fail "cannot withdraw"

well_formed() { xmllint --nonet --noout "$1" 2>errors || fail "$1: $(head -n 5 errors)"; }

get nbs "/oai?verb=Identify" >identify.xml
get nbs "/oai?verb=ListRecords&metadataPrefix=oai_dc" >first.xml
well_formed identify.xml
well_formed first.xml
grep -q "<adminEmail>data@example.org<" identify.xml || fail "no contact: $(cat identify.xml)"
token=$(sed -n 's/.*>\(1[^<]*\)<.resumptionToken>/\1/p' first.xml)
[ -n "$token" ] || fail "no token: $(tail -n 3 first.xml)"
stop nbs # the token outlives it
start nbs --public-url=https://data.example.org
get nbs "/oai?verb=ListRecords&resumptionToken=$token" >last.xml
well_formed last.xml
[ "$(cat first.xml last.xml | grep -c '<record>')" = 151 ] || fail "records: $(grep -c '<record>' last.xml)"
[ "$(cat first.xml last.xml | grep -c 'status="deleted"')" = 1 ] || fail "no deleted record"
get nbs /sitemap.xml >map.xml
get nbs /sitemap-1.xml >map-1.xml
xmllint --nonet --noout map.xml map-1.xml || fail "the sitemap is no XML"

# Each format of a page makes the same statements.
for format in ttl:turtle rdf:rdfxml nt:ntriples; do
	get nbs "/catalog.${format%:*}?limit=1000" | sed "s/catalog\.${format%:*}/catalog/g" >page
	rapper -q -i "${format#*:}" -o ntriples page http://example.org/ | sed -E 's/_:[A-Za-z0-9]+/_:b/g' | sort >"said.${format%:*}"
done
cmp said.ttl said.rdf || fail "Turtle and RDF/XML differ"
cmp said.ttl said.nt || fail "Turtle and N-Triples differ"
[ "$(grep -c 'type> <http://www.w3.org/ns/dcat#Dataset> ' said.nt)" = 150 ] || fail "datasets"

# One of CKAN's harvesters asks for pages of data.json until there is none, and looks into each list of files.
get nbs "/data.json?page=1" | jq -e '.dataset | length == 150 and all(.distribution | type == "array")' >/dev/null || fail "data.json"
[ "$(curl -sS -o /dev/null -I -w '%{http_code}' "http://$(address http nbs)/data.json?page=2")" = 404 ] || fail "a second page of data.json"
get nbs "/catalog.nt?q=yield&limit=1000" | grep -c 'type> <http://www.w3.org/ns/dcat#Dataset> ' | grep -qx 100 || fail "a page of a search"

# What harvesters get is published again without a change.
for path in "/catalog.ttl?limit=1000" "/catalog.jsonld?limit=1000" /data.json /dcat-us-3.json "/api/3/action/package_search?rows=1000"; do
	get nbs "$path" >again
	fedcat publish again --dir "$(dir nbs)" --json >out || fail "cannot publish $path"
	[ "$(jq -r '[.new, .changed, .unchanged] | @tsv' out)" = "0	0	150" ] || fail "$path: $(cat out)"
done

# So is what stands behind a node's front page, its OAI-PMH and its CKAN.
for path in / /oai /api/3/action/package_search; do
	fedcat publish "http://$(address http nbs)$path" --private-addresses given --dir "$(dir nbs)" --json >out || fail "cannot publish $path"
	[ "$(jq -r '[.new, .changed, .unchanged] | @tsv' out)" = "0	0	150" ] || fail "$path: $(cat out)"
done
