#!/bin/sh
# `fedcat publish URL`: what portals serve, and what becomes of it when they misbehave.
set -eu
# shellcheck source=tests/cli/lib.sh
. "${srcdir:?}/tests/cli/lib.sh"
# shellcheck source=tests/cli/within.sh
. "$srcdir/tests/cli/within.sh"
found
export FEDCAT_DIR="$work/hd/nbs"
catalogue 1 20 >data.json
python3 "$srcdir/tests/cli/portal.py" >port &
portal=$!
trap 'kill "$portal" 2>/dev/null || :; rm -rf "$work"' EXIT
within 60 test -s port
web=http://127.0.0.1:$(cat port)
: >requests

# publish CODE PATH [OPTION...]: and what was asked for is in requests.
publish() {
	code=$1
	from=$2
	shift 2
	: >requests
	expect "$code" fedcat publish "$web/$from" --private-addresses yes --rate 60000 --tries 1 --json "$@"
}
asked() { [ "$(wc -l <requests)" -eq "$1" ] || fail "asked $(wc -l <requests) times instead of $1: $(cat requests)"; }

# A redirect leads to no other private address, even where the portal's own may be private.
: >requests
expect 4 fedcat publish "$web/file/away" --private-addresses given --tries 1
says err "resolves to a private address"
asked 1
expect 0 fedcat publish "$web/file/data.json" --private-addresses given --tries 1 --dry-run
expect 4 fedcat publish "$web/file/data.json" --tries 1
says err "resolves to a private address"

# A file; not sent again when it has not changed.
publish 0 file/data.json
jq -e '.new == 20 and .complete' out >/dev/null
asked 1
publish 0 file/data.json --withdraw-missing
jq -e '.unchanged == 20 and .withdrawn == 0' out >/dev/null
asked 1

publish 0 file/data.json.gz
jq -e '.unchanged == 20' out >/dev/null

# A page for people that describes a dataset, with no catalogue beside it.
publish 0 pages/tides.html --prefix page-
jq -e '.new == 1 and .read == 1' out >/dev/null
expect 0 fedcat withdraw page-tides

# Strangely short, without a word of it.
mv data.json whole.json
catalogue 1 2 >data.json
publish 4 file/data.json.gz --withdraw-missing
says err "18 of the 20"
mv whole.json data.json
publish 0 file/data.json.gz --withdraw-missing # asked for anew
jq -e '.unchanged == 20 and .withdrawn == 0' out >/dev/null

# The portal's own address is enough: CKAN, in pages.
publish 0 ckan/ --prefix ckan-
jq -e '.new == 250 and .read == 250 and ([.notes[] | select(.kind == "source")][0].name == "CKAN")' out >/dev/null
publish 0 ckan/api/3/action/package_search --prefix ckan- --withdraw-missing
jq -e '.unchanged == 250 and .withdrawn == 0' out >/dev/null
asked 4
publish 0 gzip/ --prefix ckan- --withdraw-missing
jq -e '.unchanged == 250' out >/dev/null
# A portal that has two catalogues is not read from the other one while the first is down.
publish 0 two/ --prefix ckan-
touch broken
publish 1 two/ --prefix ckan-
says err "returned HTTP 500"
rm broken
publish 0 two/ --prefix ckan-
jq -e '.unchanged == 250' out >/dev/null
publish 0 dcat/ --prefix dcat-
jq -e '.new == 3' out >/dev/null

publish 0 maps --prefix map- # without the last "/"
jq -e '.new == 3 and ([.notes[] | select(.kind == "source")][0].name == "CSW")' out >/dev/null

publish 0 verse/ --prefix verse- --withdraw-missing
jq -e '.new == 3 and ([.notes[] | select(.kind == "source")][0].name == "Dataverse")' out >/dev/null

# A survey archive that has no study yet.
publish 0 no-surveys/index.php/api/catalog/search --prefix none-
jq -e '.new == 0' out >/dev/null

# Of another the search lists the studies, and each tells more, but for one that is not shown, and one
# of which the server says nothing today.
publish 0 surveys/ --prefix survey- --withdraw-missing
jq -e '.new == 5 and ([.notes[] | select(.kind == "source")][0].name == "NADA")' out >/dev/null
expect 0 fedcat show survey-KEN_4
says out "Who fetches the water of KEN_4"
says out "$web/surveys/index.php/catalog/4"
expect 0 fedcat show survey-KEN_2
says out "Household survey 2"
touch broken
publish 4 surveys/ --prefix survey- --withdraw-missing
jq -e '.unchanged == 4 and .withdrawn == 0 and .missing == 1' out >/dev/null
says err "KEN_3: the server returned HTTP 500"
jq -e '.notes[] | select(.kind == "source") | .text | test("KEN_3: the server returned HTTP 500")' out >/dev/null
rm broken
publish 0 oldsurveys/ --prefix old-
jq -e '.new == 5' out >/dev/null

# OAI-PMH; what was a token when the run broke off is none any more, so all is asked anew.
touch broken
publish 1 archive/ --prefix oai-
jq -e '.new == 4' out >/dev/null
rm broken
echo 2 >epoch
publish 0 archive/ --prefix oai- --withdraw-missing
jq -e '.new == 2 and .unchanged == 4 and .withdrawn == 0
	and ([.notes[] | select(.kind == "source")][0].name == "OAI-PMH (oai_dc)")' out >/dev/null
publish 1 library/
says err "no supported OAI-PMH metadata format (the server offers marc21)"

# "Not now" is waited for.
publish 0 busy/api/3/action/package_search --prefix ckan- --tries 2
jq -e '.unchanged == 250' out >/dev/null

# Broken off: what came is published, nothing is withdrawn, and the next run goes on from there.
touch broken
publish 1 cut/api/3/action/package_search --prefix ckan- --withdraw-missing
jq -e '.read == 100 and .unchanged == 100 and .withdrawn == 0 and .missing == 150' out >/dev/null
says err "partial: read 100 of 250 records"
rm broken
publish 0 cut/api/3/action/package_search --prefix ckan- --withdraw-missing
jq -e '.read == 250 and .withdrawn == 0' out >/dev/null
asked 2

# Pages that repeat, a page for people among them: likewise.
for kind in same login; do
	publish 1 $kind/api/3/action/package_search --prefix ckan- --withdraw-missing
	jq -e '.read == 100 and .withdrawn == 0' out >/dev/null
done

# What was no answer is asked for again.
publish 1 login/api/3/action/package_search --prefix ckan-
grep -q "start=100" requests || fail "the page for people was kept for an answer"

# A count that is not reached: the missing ones are named, and stay.
publish 4 short/api/3/action/package_search --prefix ckan- --withdraw-missing
jq -e '.read == 240 and .withdrawn == 0 and .missing == 10
	and ([.findings[] | select(.what == "missing")][0].first[0].id | test("^ckan-set-20"))' out >/dev/null
says err "read 240 of 250 records"

# No catalogue at all.
publish 1 refuse/api/3/action/package_search
says err "Access denied"
for _ in 1 2; do # a portal may be down for maintenance: it is asked again
	publish 3 nothing/
	says err "no catalogue was found on this site"
	grep -q "GET /nothing/$" requests || fail "not asked again"
done
publish 1 file/round
says err "redirects"
publish 3 file/missing
publish 7 file/slow --max-seconds 1
says err "the total time limit of 1 s was reached"

# Root writes nothing into what another user can fill with links.
if [ "$(id -u)" -eq 0 ]; then
	chown 65534 "$work/hd/uni"
	publish 4 file/data.json --dir "$work/hd/uni"
	says err "belongs to another user"
	asked 0
else
	end_test "another user's directory, which needs root"
fi
