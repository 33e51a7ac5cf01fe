#!/bin/bash
# Run the commands of the reference pages on finding data, and on the APIs.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
pages='search semantic-search reuse receipts data python api ckan standards mcp feeds dictionaries
	tested-systems'
# shellcheck source=tests/manual/lib.sh
. "$srcdir/tests/manual/lib.sh"

expect 0 fedcat federation create "Health and Data" --out hd --member "nbs=Bureau of Statistics,country=KE"
expect 0 fedcat publish "$srcdir/tests/manual/datasets.csv" --dir hd/nbs

# search.md, semantic-search.md, dictionaries.md and reuse.md
shows search.md hd/nbs 'fedcat search rice yield'
shows search.md hd/nbs 'fedcat search --country KE --country TZ --facets year'
shows search.md hd/nbs 'fedcat search riz --lang fr'
shows semantic-search.md hd/nbs 'fedcat search "where can children learn to read" --semantic'
shows dictionaries.md hd/nbs 'fedcat dictionary'
shows reuse.md hd/nbs 'fedcat show nbs/rice-prices'
shows reuse.md hd/nbs 'fedcat search rice --availability open --permits commercial'
says out '1  Rice yield 2024'

# receipts.md
typed hd/nbs 'fedcat prove nbs/rice-yield-2024 --output rice.tlog-proof'
shows receipts.md hd/nbs 'fedcat verify rice.tlog-proof --charter hd/charter'

# data.md: the scan has a node of its own, whose listings have no files to download.
expect 0 fedcat federation create Scans --out scans --member "nbs=Bureau,country=KE"
catalogue 2023 2024 >unlinked.json
expect 0 fedcat publish unlinked.json --dir scans/nbs
typed scans/nbs 'fedcat scan'
says out 'Nothing was signed'

fedcatd --dir hd/nbs --listen 127.0.0.1:0 --http 127.0.0.1:0 2>fedcatd.log &
trap 'fedcat stop --dir "$work/hd/nbs" >/dev/null || :; rm -rf "$work"' EXIT
within 60 test -s hd/nbs/addresses
http=$(awk '$1 == "http" {print $2}' hd/nbs/addresses)
export XDG_STATE_HOME=$PWD/state XDG_CACHE_HOME=$PWD/cache

# responds PAGE COMMAND [PLACEHOLDER VALUE]...: like shows, for a request to the running node.
responds() {
	shows "$1" hd/nbs "$2" localhost:7480 "$http" https://data.example.org "http://$http" "${@:3}"
}

# contains COMMAND TEXT [PLACEHOLDER VALUE]...: the response to a request whose output no page shows has the text.
contains() {
	typed hd/nbs "$1" localhost:7480 "$http" "${@:3}"
	says out "$2"
}

# api.md
responds api.md "curl -s 'localhost:7480/api/v1/search?q=rice+yield&limit=1' | jq '.total, (.hits[] | {member, id, title})'"
responds api.md "curl -s 'localhost:7480/search.csv?q=rice&bom=true'"
says out '"Rice prices","Bureau of Statistics","TZ","CC BY-NC 4.0","xlsx","2024-06-10",'
typed '' 'curl -so all.json localhost:7480/api/openapi.json' localhost:7480 "$http"
typed '' "$(grep -F 'all.json >api.json' printed)"
jq -e '[.paths[][].operationId] | contains(["search", "put"]) and all' api.json || fail "api.json has other operations"
typed '' 'curl -OJ localhost:7480/api/v1/listings/nbs/rice-yield-2024/receipt' localhost:7480 "$http"
contains 'fedcat verify nbs-rice-yield-2024.tlog-proof --charter charter' 'newest version' '--charter ' '--charter hd/'
typed '' 'curl -fo nbs.bundle localhost:7480/api/v1/bundles/nbs' localhost:7480 "$http"
expect 0 fedcat init --charter hd/charter --dir auditor
expect 0 fedcat bundle import nbs.bundle --dir auditor
expect 0 fedcat show nbs/rice-yield-2024 --dir auditor
curl -fsS "$http/api/openapi.json" | jq -r '.components.parameters as $all |
	.paths["/api/v1/search"].get.parameters[] | if .name then . else $all[.["$ref"] | split("/") | last] end |
	select(.description | startswith("Filter by ") | not) | "\(.name) \(.description)"' >described
in_table api.md
[ "$(curl -s -H 'Accept: image/png' -w '%{http_code} ' -o out "$http/catalog" -o out "$http/api/v1/search")" = "406 200 " ] ||
	fail "api.md says that only a path with several formats gives 406"

# Behaviour that search.md and api.md describe without an example.
cat >unprinted <<'END'
    $ fedcat search "rice Kenya 2024"
    ...
    Understood: in Kenya; 2024. Add --literal to search for the words only.
    ...
    $ fedcat search "primery schools"
    ...
    Did you mean: primary schools
    ...
    $ fedcat search rice --explain
    ...
         1.408 = 1.408 ("rice": rarity 0.693, weight in the listing 2.031)
    ...
    $ curl -s 'localhost:7480/api/v1/search?q=accidents+Taiwan+2015' | jq -c '.understood[]'
    {"code":"TW","countries":["TW"],"kind":"place","name":"Taiwan","text":"Taiwan"}
    {"from":2015,"kind":"period","text":"2015","to":2015}
    $ curl -s 'localhost:7480/api/v1/search?q=where+children+learn&semantic=yes' | jq -c .semantic
    {"pending":0,"used":false}
    $ curl -s 'localhost:7480/api/v1/search?q=rice+yield' | jq -c '.hits[0].use.because'
    {"by":"CC BY 4.0","terms":["source","changes"],"why":"licence-permits"}
    $ curl -s 'localhost:7480/api/v1/search?limit=0'
    {"detail":"limit: 0 is out of range; expected a number from 1 to 100","status":400,"title":"Bad Request","type":"about:blank"}
END
mapfile -t commands < <(sed -n 's/^    \$ //p' unprinted)
for line in "${commands[@]}"; do
	FEDCAT_DIR=hd/nbs bash -c "${line//localhost:7480/$http}" >out 2>err || fail "$line: $(cat err)"
	python3 "$srcdir/tests/manual/shown_output.py" unprinted "$line" out err || fail "unexpected output of: $line"
done

# ckan.md, standards.md, mcp.md and feeds.md
responds ckan.md \
	"curl -s 'localhost:7480/api/3/action/package_search?q=rice&fq=res_format:CSV&fl=name,title' | jq -c .result.results"
responds standards.md "curl -s 'localhost:7480/catalog.ttl?modified_since=2026-12-20'" 2026 2020
responds standards.md 'curl -s localhost:7480/listing/nbs/rice-yield-2024.bib'
contains "curl -s 'localhost:7480/oai?verb=ListRecords&metadataPrefix=oai_dc&from=2026-12-01'" 'Rice yield 2024' 2026 2020
contains "curl -s 'localhost:7480/feed.atom?theme=HEAL&since=2026-11-01'" '</feed>'
responds mcp.md \
	"curl -s localhost:7480/mcp --json '{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"tools/list\"}' | jq -r '.result.tools[].name'"
responds feeds.md "curl -s 'localhost:7480/api/v1/changes.ndjson?limit=1'"

# data.md and python.md
responds data.md 'fedcat show nbs/rice-yield-2024 --url https://data.example.org'
example="python3 -c 'import fedcat; print(fedcat.connect(\"https://data.example.org\").search(\"rice yield\")[0].title)'"
if python3 -c 'import cryptography, msgpack' 2>/dev/null; then
	PYTHONPATH=$srcdir/tools/python PYTHONDONTWRITEBYTECODE=1 responds python.md "$example"
else
	echo "not run without cryptography and msgpack: $example"
	echo "$example" >>run
fi

finish <<'COMMANDS'
cli/api/test_feed.sh fedcat feed postgresql://analyst@localhost/catalogue
cli/api/test_opensearch.sh fedcat feed opensearch https://search.example.org:9200
cli/download/test_remote_pin.sh fedcat show nbs/rice-yield-2024 --url https://data.example.org --federation HASH
cli/download/test_get.sh fedcat get nbs/rice-yield-2024 --output rice
cli/download/test_get.sh fedcat verify rice
cli/search/test_dictionary_install.sh sudo fedcat dictionary install en fr es --dir /var/lib/fedcat
semantic/test_granite.py sudo fedcat model install && sudo systemctl reload fedcatd
integration/test_scan_unit.sh systemctl enable --now fedcat-scan.timer
COMMANDS
