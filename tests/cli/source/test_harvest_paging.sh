#!/bin/sh
# Paged sources are read completely, a partial harvest says so, and only listings that are gone are withdrawn.
set -eu
# shellcheck source=tests/cli/lib.sh
. "${srcdir:?}/tests/cli/lib.sh"
# shellcheck source=tests/cli/within.sh
. "$srcdir/tests/cli/within.sh"
found
export FEDCAT_DIR="$work/hd/nbs"
python3 "$srcdir/tests/cli/paged_portal.py" >port &
portal=$!
trap 'kill "$portal" 2>/dev/null || :; rm -rf "$work"' EXIT
within 60 test -s port
web=http://127.0.0.1:$(cat port)

# use PATH: start with an unchanged portal, and a prefix that no listing has.
sources=0
use() {
	rm -f deleted added unindexed shift fault
	sources=$((sources + 1))
	prefix=s$sources-
	url=$web/$1
}

# harvest CODE CONDITION: the exit code, and a jq condition on the report ("-" if there is none).
harvest() {
	: >requests
	expect "$1" fedcat publish "$url" --prefix "$prefix" --withdraw-missing --force-new-log \
		--private-addresses yes --rate 60000 --tries 1 --json
	[ "$2" = - ] || jq -e "$2" out >/dev/null || fail "$url: not $2: $(cat out err)"
}
format() { echo "([.notes[] | select(.kind == \"source\")][0].name == \"$1\")"; }

# Every form of paging is followed to its end.  When the list shifts between two pages, dataset 50 is on neither
# although the count is right.  It must stay; the next harvest withdraws dataset 3, which is really gone.
for path in unmarked/data.json header/list.csv udata/api/1/datasets/ opendatasoft/api/explore alias/catalog.jsonld \
	ckan/ nada/ 'csw/csw?request=GetCapabilities' 'repository/oai?verb=Identify' 'pycsw/csw?mode=oaipmh&verb=Identify'; do
	use "$path"
	harvest 0 '.new == 125 and .complete'
	touch shift
	harvest 0 '.new == 1 and .withdrawn == 0 and .complete'
	harvest 0 '.new == 0 and .withdrawn == 1 and ([.findings[] | select(.what == "withdrawn")][0].first[0].id
		| endswith("-set-3"))'
done

# Other conventions: pages counted from 0, offsets without a total, ArcGIS, and a redirect that drops the query.
# shellcheck disable=SC2016
for path in drupal/export offset/items 'offset/items?$limit=50' arcgis/search moved/here; do
	use "$path"
	harvest 0 '.new == 125 and .read == 125 and .complete'
done

# EPrints is read from oai_dc, although it lists another format with the same namespace first.
use 'eprints/cgi/oai2?verb=Identify'
harvest 0 '.new == 125 and .complete'

# A web page gives way to its JSON form.  If that cannot be read, or a page follows, the harvest is incomplete.
use web/items
harvest 0 '.new == 125 and .complete'
for path in web/broken web/paged; do
	use "$path"
	harvest 4 '.new == 10 and (.complete | not)'
	says err "a link to the next page or to a JSON form"
done
use web/blog
harvest 0 '.new == 10 and .complete'

# Tables are paged too, and are incomplete if that is impossible.
for path in "soda/resource/abcd-1234.csv?\$limit=33" "soda/resource/abcd-1234.csv?\$limit=125" \
	"soda/table.xml?\$limit=200" 'layer/query?f=json'; do
	use "$path"
	harvest 0 '.new == 125 and .complete'
done
echo gone >fault
harvest 4 '.withdrawn == 0 and .missing == 59'
for path in "soda/table.xml?\$limit=33" counted/X-Total-Count counted/Content-Range; do
	use "$path"
	harvest 4 '.new == 33 and (.complete | not)'
done
harvest 4 '.unchanged == 33 and (.complete | not)'
use soda/resource/abcd-1234.csv
seq 125 1010 >added
expect 0 fedcat publish "$url" --prefix "$prefix" --dry-run --private-addresses yes --rate 60000 --json
jq -e '.read == 1011' out >/dev/null
use 'layer/query?f=geojson'
echo 'def record: .properties;' >layer.jq
expect 0 fedcat publish "$url" --mapping layer.jq --prefix "$prefix" --dry-run --private-addresses yes --rate 60000 --json
jq -e '.read == 125' out >/dev/null

# A saved response that states that it is truncated, with and without a mapping.
echo 'def records: .features[].attributes; def record: {title: .Title};' >layer.jq
for title in Wells Ponds; do
	jq -n --arg t $title '{attributes: {Title: $t, Description: "Levels.", Licence: "CC0-1.0"}}'
done | jq -s '{features: .}' >saved.json
expect 0 fedcat publish saved.json --prefix s1-
for flag in '"exceededTransferLimit": true' '"properties": {"exceededTransferLimit": true}'; do
	echo '{"features": [{"attributes": {"Title": "Wells", "Description": "Levels.", "Licence": "CC0-1.0"}}],' \
		"$flag}" >saved.json
	expect 4 fedcat publish saved.json --prefix s1- --withdraw-missing --dry-run
	says err "next page that was not read"
	expect 4 fedcat publish saved.json --prefix s1- --withdraw-missing --mapping layer.jq --dry-run
	says err "next page that was not read"
done

# Its last page completes it; a file of another format, or a longer one, does not.
printf 'identifier,title\nother,Rivers\n' >other.csv
jq 'del(.properties) | .features[0].attributes.Title = "Lakes"' saved.json >last.json
jq '.features += [.features[0] | .attributes.Title = "Dams"]' last.json >longer.json
for file in other.csv longer.json; do
	expect 4 fedcat publish saved.json "$file" --prefix s1- --withdraw-missing --yes
	says err "next page that was not read"
done
expect 0 fedcat publish last.json saved.json --prefix s1- --withdraw-missing --yes --dry-run

# A page of a shared portal stands for its own datasets only.
for path in dataverse/water group/water 'dataset?organization=water' fr/organization/water; do
	use "shared/$path"
	harvest 0 '.new == 3'
done
harvest 0 '.unchanged == 3 and .new == 0'
# The cache of release 0.3.0 may name the catalogue of the whole portal.
cached=$(grep -rl '"entrance".*&fq=organization:water' "$work")
echo "$cached" | while read -r file; do sed -i '/"entrance"/s/&fq=organization:water//' "$file"; done
harvest 0 '.unchanged == 3 and .new == 0'
for path in people/water 'dataset?tags=water' 'organization/water?q=wells'; do
	use "shared/$path"
	harvest 3 -
	says err "to publish the whole portal, give '$web/shared/api/3/action/package_search"
done
use 'shared/old/api/3/action/package_search?fq=organization:water'
harvest 1 -
says err "drops the filter"
use shared/fr/dataset
harvest 0 '.new == 9'

# An unchanged last page has gained a successor.
use header/more.csv
seq 100 124 >deleted
harvest 0 '.new == 100'
rm deleted
harvest 0 '.new == 25'

# A refused second page is not the end of the list.
use unmarked/other.json
harvest 0 '.new == 125'
echo forbidden >fault
harvest 4 '.withdrawn == 0 and (.complete | not)'

# A protocol with lookups is asked for the missing dataset alone.  One that only the list lacks stays.
for path in ckan/ 'csw/csw?request=GetCapabilities' 'repository/oai?verb=Identify'; do
	use "$path"
	harvest 0 '.new == 125'
	echo 7 >deleted
	echo 8 >unindexed
	harvest 0 '.read == 123 and .withdrawn == 1 and any(.notes[]; .text | startswith("set-8 still exists"))'
	[ "$(grep -cE 'package_show|GetRecordById|verb=GetRecord' requests)" -eq 2 ] || fail "lookups: $(cat requests)"
	[ "$(grep -cE 'start=100|startPosition=101|%2[fF]100' requests)" -eq 1 ] || fail "listed again: $(cat requests)"
done

# A lookup that gives no answer of the protocol confirms nothing: the source is listed again.
use ckan/api/3/action/package_search
harvest 0 '.new == 125'
echo no-lookup >fault
touch shift
harvest 0 '.withdrawn == 0 and .read == 126'

# A file of a round length is complete once the server has shown that it has no second page.
use static/data.json
harvest 0 '.new == 100 and .complete'
use 'static/data.json?limit=100'
harvest 4 '.new == 100 and (.complete | not)'
says err "the source may have more"

use stuck/api
harvest 4 '.new == 50 and (.complete | not)'
says err "read 50 of 125 records"
use 'unmarked/data.json?page=2'
harvest 4 '.new == 75'
says err "does not start at the first page"

# NADA reports a failed search as an empty page, and any failure of a study as 400.
use nada/
harvest 0 '.new == 125'
echo search >fault
harvest 4 '.withdrawn == 0 and .missing == 75'
says err "read 50 of 125 records"
echo studies >fault
harvest 0 '.changed == 0 and .withdrawn == 0'

# A temporary error changes neither the protocol nor the format, in the first harvest or in a later one.
use 'ckan/?lang=en'
echo busy >fault
harvest 1 -
says err "returned HTTP 503"
rm fault
harvest 0 ".new == 125 and $(format CKAN)"
echo maintenance >fault
harvest 1 -
says err "previously harvested catalogue is not available"

use 'csw/other?request=GetCapabilities'
echo constraint >fault
harvest 1 -
says err "the server returned an error: Invalid"
echo outputschema >fault
harvest 0 '.new == 125'
rm fault
harvest 0 '.changed == 125'
echo outputschema >fault
harvest 1 -

# Records that the richest format lacks are read in one that has them all.
use 'mixed/oai?verb=Identify'
harvest 0 ".new == 125 and .read == 125 and $(format 'OAI-PMH (iso, oai_dc)')"
[ "$(fedcat export --format native | grep -F "\"$prefix" | grep -c 'Water levels')" -eq 60 ] || fail "not 60 in ISO"
echo 100 >deleted
harvest 0 '.withdrawn == 1 and .changed == 0'
echo no-size >fault
touch shift
harvest 0 '.changed == 0'
echo iso >fault
harvest 1 -
says err "has no records in the previously harvested format iso"
use 'some-dcat/oai?verb=Identify'
harvest 0 ".new == 125 and $(format 'OAI-PMH (oai_dc)')"

# Papers and software are skipped in every format, and a page of nothing else is a page like any other.
use 'zenodo/oai?verb=Identify'
harvest 0 ".new == 42 and $(format 'OAI-PMH (dcat)')"
use 'papers/oai?verb=Identify'
harvest 0 '.new == 55'
echo 0 >deleted
harvest 0 '.withdrawn == 1'
