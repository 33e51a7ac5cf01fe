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
	ckan/ nada/ 'csw/csw?request=GetCapabilities' 'eprints/oai?verb=Identify' 'pycsw/csw?mode=oaipmh&verb=Identify'; do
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
for path in ckan/ 'csw/csw?request=GetCapabilities' 'eprints/oai?verb=Identify'; do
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
use 'ckan/?first'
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
