#!/bin/sh
# What a run leaves out, and what it withdraws: never more than its source says.
set -eu
. "${srcdir:?}/tests/cli/lib.sh"
found
export FEDCAT_DIR="$work/hd/nbs"
live() { fedcat status --json | jq .listings; }

# ckan STATE-OF-B: an owner's export of a to f, of which only b changes.
ckan() {
	printf '{"success": true, "result": {"count": 6, "results": ['
	for id in a b c d e f; do
		case $id in
		b) say=$1 ;;
		*) say='"private": false, "state": "active"' ;;
		esac
		[ $id = a ] || printf ','
		printf '\n{"id": "%s", "title": "Set %s", %s}' "$id" "$id" "$say"
	done
	echo ']}}'
}

# --- what is not public ---------------------------------------------------------------------
ckan '"private": false, "state": "active"' >public.json
for state in '"private": true, "state": "active"' '"private": false, "state": "draft"' \
	'"private": false, "state": "deleted"'; do
	ckan "$state" >hidden.json
	expect 0 fedcat publish hidden.json --json
	jq -e '.read == 6 and .left_out == 1 and .live == 5 and .rejected == 0' out >/dev/null
	expect 0 fedcat publish public.json --json
	jq -e '.live == 6' out >/dev/null
	# It was public and is not any more.
	expect 0 fedcat publish hidden.json --dry-run --json
	jq -e '.withdrawn == 1' out >/dev/null
	expect 0 fedcat publish hidden.json --json
	jq -e '.withdrawn == 1 and .live == 5 and .withdrawals[0].id == "b" and
		.withdrawn_as[.withdrawals[0].reason] == 1 and .withdrawn_as.missing == 0' out >/dev/null
	expect 0 fedcat show b
	case $state in
	*true*) says out "no longer offered by its source" ;;
	*draft*) says out "a draft at its source" ;;
	*) says out "deleted at its source" ;;
	esac
done
expect 0 fedcat publish hidden.json --include private,draft --json
jq -e '.left_out == 1 and .left_out_as.deleted == 1' out >/dev/null
expect 0 fedcat publish hidden.json --include deleted
says out "left out             0"
[ "$(live)" = 6 ] || fail "--include did not include"
expect 2 fedcat publish hidden.json --include secret

# DKAN says private of what is public, too: that is neither published nor withdrawn.
ckan '"private": true, "state": "Active"' >dkan.json
expect 0 fedcat publish dkan.json --withdraw-missing --json
jq -e '.left_out == 1 and .withdrawn == 0 and .live == 6' out >/dev/null

# What people write beside a dataset counts as much.
printf 'id,title,Confidential,Remarks\nm1,Wells,no,\nm2,Pay,no,\n' >marked.csv
expect 0 fedcat publish marked.csv
sed -i 's/Pay,no,/Pay,no,DO NOT PUBLISH/' marked.csv
expect 0 fedcat publish marked.csv --json
jq -e '.withdrawn == 1 and .withdrawals[0].id == "m2" and .live == 7' out >/dev/null
sed -i 's/Wells,no/Wells,yes/' marked.csv
expect 0 fedcat publish marked.csv
says out "m1: private at the source"
[ "$(live)" = 6 ] || fail "a confidential row is still listed"

# A draft that began as a copy of a public dataset, with its identifier, withdraws nothing.
echo '{"result": {"results": [{"id": "1", "title": "Copy", "state": "draft", "extras": [{"key": "identifier", "value": "a"}]},
	{"id": "2", "title": "Set a", "state": "active", "extras": [{"key": "identifier", "value": "a"}]}]}}' >copy.json
expect 0 fedcat publish copy.json --json
jq -e '.left_out == 1 and .withdrawn == 0 and .rejected == 0' out >/dev/null

# --- what is missing ------------------------------------------------------------------------
fresh() {
	rm -rf hd
	found
	catalogue 1 30 >all.json
	expect 0 fedcat publish all.json
}
# keeps CODE WORDS FILE...: the run withdraws nothing, ends with CODE and says why.
keeps() {
	code=$1 words=$2
	shift 2
	expect "$code" fedcat publish "$@" --withdraw-missing
	says err "$words"
	[ "$(live)" -ge 30 ] || fail "$* withdrew something"
}
fresh
catalogue 1 28 >most.json

# A record without a name may be any of those that are missing.
sed 's/"identifier": "rice-5", "title": "[^"]*"/"x": 1/' most.json >nameless.json
keeps 4 "nameless.json, record 5 (line 6)" nameless.json
says out "rejected             1"
sed 's/"identifier": "rice-5", "title": "[^"]*"/"landingPage": "https:\/\/nbs.example\/5"/' most.json >page.json
keeps 4 "1 record was rejected" page.json
# One that has its name is not missing, but the input may be damaged elsewhere too.
sed 's/"title": "Rice yield in county 5"/"x": 1/' most.json >named.json
keeps 4 "so the input may be damaged" named.json
expect 0 fedcat publish named.json --withdraw-missing --yes --dry-run --json
jq -e '.withdrawn == 2 and .rejected == 1' out >/dev/null
# Where nothing is missing, nothing is refused.
sed 's/"dataset": \[/"dataset": [{"x": 1},/' all.json >more.json
expect 0 fedcat publish more.json --withdraw-missing

# Not the whole source, or nothing that was understood: --yes does not help.
sed 's/{"@type": "dcat:Catalog", "dataset"/{"count": 30, "results"/; s/"identifier"/"id"/' most.json >paged.json
keeps 4 "30 records, but 28 were read" paged.json --yes
echo '{"count": 30, "results": [{"id": "rice-29", "title": "A"}, {"id": "rice-30", "title": "B"}]}' >rest.json
expect 0 fedcat publish paged.json rest.json --withdraw-missing
cat >page.ttl <<END
@prefix hydra: <http://www.w3.org/ns/hydra/core#> .
<urn:c> a dcat:Catalog . <urn:p> a hydra:PagedCollection ; hydra:totalItems 200 .
END
keeps 4 "200 records, but 0 were read" page.ttl --yes
echo '{"dataset": [{"x": 1}, {"x": 2}]}' >none.json
keeps 4 "none.json contains no valid records" most.json none.json --yes
echo '<metadata><title>Soil map</title></metadata>' >other.xml
keeps 1 'unsupported XML format with the root element "metadata"' other.xml --yes
echo '@prefix dct: <http://purl.org/dc/terms/> .' >prefixes.ttl
keeps 1 "no RDF statements" prefixes.ttl --yes
# A copy that did not end, and a page without the next one.
awk 'BEGIN { print "identifier,title,description"; for (i = 1; i < 29; i++) printf "rice-%d,Rice %d,x\n", i, i; printf "rice-29,Ri" }' >cut.csv
keeps 1 "line 30: the file ends in the middle of a row" cut.csv --yes
cat >next.ttl <<END
@prefix hydra: <http://www.w3.org/ns/hydra/core#> .
<urn:1> a dcat:Dataset ; dct:identifier "rice-1" ; dct:title "Rice yield in county 1" . <urn:p> hydra:next <urn:q> .
END
keeps 4 "has a next page that was not read" next.ttl --yes
# An exporter that found nothing is rarely right.
echo '{"dataset": []}' >empty.json
keeps 4 "empty.json contains no records" most.json empty.json
expect 0 fedcat publish most.json empty.json --withdraw-missing --yes --json
jq -e '.withdrawn == 2' out >/dev/null

# --- the same in another order --------------------------------------------------------------
cat >one.nt <<END
<http://a.example/1> <http://www.w3.org/1999/02/22-rdf-syntax-ns#type> <http://www.w3.org/ns/dcat#Dataset> .
<http://a.example/1> <http://purl.org/dc/terms/identifier> "doi:10.1/x" .
<http://a.example/1> <http://purl.org/dc/terms/identifier> "7" .
<http://a.example/1> <http://purl.org/dc/terms/title> "Rice"@en .
<http://a.example/1> <http://purl.org/dc/terms/title> "Maize"@en .
<http://a.example/1> <http://www.w3.org/ns/dcat#keyword> "rice" .
<http://a.example/1> <http://www.w3.org/ns/dcat#keyword> "maize" .
END
tac one.nt >other.nt
for prefix in '' x-; do
	expect 0 fedcat publish one.nt --prefix "$prefix" --json
	jq -e '.new == 1' out >/dev/null
	expect 0 fedcat publish other.nt --prefix "$prefix" --json
	jq -e '.new == 0 and .unchanged == 1' out >/dev/null
done

# --- two sources with the same ids ----------------------------------------------------------
fresh
catalogue 1 10 prices >hospital.json
before=$(fedcat status --json | jq -r .vector)
expect 0 fedcat publish all.json hospital.json --json
jq -e '.rejected == 10 and .rejected_as.id_of_another_file == 10 and .unchanged == 30' out >/dev/null
expect 0 fedcat publish all.json hospital.json
says out "--prefix"
[ "$(fedcat status --json | jq -r .vector)" = "$before" ] || fail "two files replaced each other's listings"
expect 0 fedcat publish hospital.json --prefix hospital- --withdraw-missing --json
jq -e '.new == 10 and .withdrawn == 0 and .live == 40' out >/dev/null
expect 0 fedcat show hospital-rice-1
# Neither source's run takes the other's listings for missing.
expect 0 fedcat publish most.json --withdraw-missing --json
jq -e '.withdrawn == 2 and .live == 38' out >/dev/null
catalogue 1 9 prices >hospital.json
expect 0 fedcat publish hospital.json --prefix hospital- --withdraw-missing --json
jq -e '.withdrawn == 1 and .live == 37' out >/dev/null
# A fifth is one of the source's.
catalogue 1 5 prices >hospital.json
expect 4 fedcat publish hospital.json --prefix hospital- --withdraw-missing
says err '4 of the 9 listings of nbs with prefix "hospital-"'
expect 2 fedcat publish hospital.json --prefix 'a b'
