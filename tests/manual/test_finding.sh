#!/bin/bash
# Run the commands of the reference pages on finding data, and on the APIs.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
pages='search semantic-search reuse receipts data python api ckan standards mcp feeds dictionaries
	tested-systems'
# shellcheck source=tests/manual/lib.sh
. "$srcdir/tests/manual/lib.sh"
prepare

# data.md and receipts.md
expect 0 fedcat publish hospitals.json --prefix hospital- --dir hd/nbs
typed hd/nbs 'fedcat scan'
says out 'Nothing was signed'
typed hd/nbs 'fedcat prove nbs/rice-yield-2024 --output rice.tlog-proof' nbs/ nbs/hospital-
typed hd/nbs 'fedcat verify rice.tlog-proof --charter hd/charter'
says out 'newest version'

serve
as_printed api.md "curl -s 'localhost:7480/api/v1/search?q=rice&limit=1'"
curl -fsS "$http/api/openapi.json" | jq -r '.components.parameters as $all |
	.paths["/api/v1/search"].get.parameters[] | $all[.["$ref"] | split("/") | last] |
	select(.description | startswith("Filter by ") | not) | "\(.name) \(.description)"' >described
in_table api.md

shown 'fedcat search "rice yield" --country KE' nbs/rice-yield-2024
shown 'fedcat search --country KE --country TZ --facets year' nbs/rice-yield-2024
shown 'fedcat search rice --explain' nbs/rice-yield-2024
shown 'fedcat search "where can children learn to read" --semantic' 'words only'
shown "curl -s 'localhost:7480/api/v1/search?q=where+children+learn&semantic=yes'" '"semantic":'
shown "curl -s 'localhost:7480/api/v1/search?q=rice&country=KE&country=TZ&facets=year'" 'Rice yield 2024'
shown "curl -s 'localhost:7480/search.csv?q=rice&bom=true'" 'Rice yield 2024'
shown 'fedcat search rice --use yes' nbs/rice-yield-2024
shown 'fedcat search rice --availability open --permits commercial' nbs/rice-yield-2024
shown 'curl -s localhost:7480/listing/nbs/rice-yield-2024.bib' 'title = {Rice yield 2024}'
shown "curl -s 'localhost:7480/catalog.ttl?modified_since=2026-12-20'" 'Rice yield 2024' 2026 2020
shown "curl -s 'localhost:7480/oai?verb=ListRecords&metadataPrefix=oai_dc&from=2026-12-01'" 'Rice yield 2024' 2026 2020
shown "curl -s 'localhost:7480/feed.atom?theme=HEAL&since=2026-11-01'" '</feed>'
shown "curl -s 'localhost:7480/api/3/action/package_search?q=rice&fq=res_format:CSV&rows=5'" '"success":true'
typed '' 'curl -OJ localhost:7480/api/v1/listings/nbs/rice-yield-2024/receipt' localhost:7480 "$http"
shown 'fedcat verify nbs-rice-yield-2024.tlog-proof --charter charter' 'newest version' '--charter ' '--charter one/'
as_printed feeds.md 'curl -s localhost:7480/api/v1/changes.ndjson'

# data.md
XDG_STATE_HOME=$PWD/state
export XDG_STATE_HOME
shown 'fedcat search rice yield --url https://data.example.org' 'Rice yield 2024' https://data.example.org "http://$http"
shown 'fedcat show nbs/rice-yield-2024 --url https://data.example.org' Attested https://data.example.org "http://$http"

finish <<'COMMANDS'
cli/api/test_feed.sh fedcat feed postgresql://analyst@localhost/catalogue
cli/api/test_opensearch.sh fedcat feed opensearch https://search.example.org:9200
cli/download/test_remote_pin.sh fedcat show nbs/rice-yield-2024 --url https://data.example.org --federation HASH
cli/download/test_get.sh fedcat get nbs/rice-yield-2024 --output rice
cli/download/test_get.sh fedcat verify rice
cli/search/test_dictionary_install.sh sudo fedcat dictionary install en fr es --dir /var/lib/fedcat
integration/test_embedder_unit.sh systemctl enable --now fedcat-embedder
integration/test_scan_unit.sh systemctl enable --now fedcat-scan.timer
COMMANDS
