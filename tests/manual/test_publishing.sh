#!/bin/bash
# Run the commands of the reference pages on publishing.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
pages='editor sources tables publishing files inbox harvesting input-formats mappings listing translation
	usage write-api'
# shellcheck source=tests/manual/lib.sh
. "$srcdir/tests/manual/lib.sh"
prepare

# tables.md, input-formats.md and mappings.md: dry runs
block tables.md 1 | cmp - inventory.csv
typed hd/nbs 'fedcat publish inventory.csv --dry-run --explain'
says out 'rows-above-header'
gzip -k schools.json
typed hd/nbs 'fedcat publish schools.json.gz --dry-run'
grep -qE '^ +new +2$' out || fail "$(cat out)"
cat >contract.yaml <<'END'
apiVersion: v3.0.2
kind: DataContract
id: trips
name: Ferry trips
status: active
schema:
  - {name: stg_trips, properties: [{name: raw_line}]}
  - {name: trips, properties: [{name: port}, {name: captain, classification: restricted}]}
END
typed hd/uni 'fedcat publish contract.yaml --source trips --map stg_trips=omit --map trips.captain=extra@restricted' \
	'--source trips' '--source trips --accept-layout'
fedcat export --format native --dir hd/uni >out
grep -q captain out && ! grep -q raw_line out || fail "$(cat out)"
block mappings.md 1 >page.json
block mappings.md 2 >museum.jq
typed '' "jq -L . 'include \"museum\"; records | record' page.json"
says out '"title": "Coins"'
typed hd/nbs 'fedcat publish page.json --mapping museum.jq --dry-run'
grep -qE '^ +new +1$' out || fail "$(cat out)"

# sources.md
# excerpt NUMBER: the output has each line that this block shows below its command, apart from "...".
excerpt() {
	local line
	while read -r line; do
		cat out err | tr -s ' ' | grep -F -e "$line" >/dev/null || fail "sources.md shows \"$line\", but: $(cat out err)"
	done < <(block sources.md "$1" | tr -s ' ' | sed -E '1d; /^\.\.\.$/d; s/: [or]$/:/')
}

expect 0 fedcat federation create Sources --out sources --member "bw=Water Board,country=GB"
block sources.md 1 >register.csv
update='fedcat publish register.csv --source assets'
printf '\n\no\nr\n\n' | FEDCAT_DIR=sources/bw NO_COLOR=1 script -qec "$update" /dev/null >out 2>err || fail "$(cat out)"
excerpt 2
typed sources/bw 'fedcat publish register.csv' .csv '.csv; [ $? = 4 ]'
excerpt 3
sed -i '/^BW-2/s/Public/Commercial/; $a BW-5,Leak reports,,A. Okello,Partners' register.csv
typed sources/bw "$update"
excerpt 4
sed -i 's/GBP 500 per year//' register.csv
typed sources/bw "$update"
excerpt 5
typed sources/bw 'fedcat source set assets --answer change:BW-3=refuse'
excerpt 6
typed sources/bw 'fedcat source'
typed sources/bw 'fedcat source show assets'
typed sources/bw 'fedcat source set assets --default license=CC-BY-4.0 --default country=KE'
typed sources/bw 'fedcat source set assets --url https://portal.example.org/register.csv --every 6h'
typed sources/bw 'fedcat source remove assets'

# publishing.md: two sources of one member
typed hd/nbs 'fedcat publish schools.json --withdraw-missing'
typed hd/nbs 'fedcat publish hospitals.json --withdraw-missing --prefix hospital-'
grep -qE '^ +new +2$' out || fail "$(cat out)"
typed hd/nbs 'fedcat links --output links.csv' # these listings have no links
says links.csv since

# editor.md
typed hd/nbs 'fedcat quality'
says out 'Rice yield'
mkdir -p hd/nbs/editor
block editor.md 1 >hd/nbs/editor/config
typed hd/nbs 'sudo fedcat editor invite amina@example.org --role admin' 'sudo ' ''
says out https://edit.example.org/invitation/

# usage.md and listing.md
serve
typed one/nbs 'fedcat harvest --usage'
shown 'fedcat usage' counted
shown "curl -s 'localhost:7480/api/v1/usage?member=nbs&from=2026-03'" '"usage":'
shown 'fedcat show nbs/rice-yield-2024 --cite bibtex' 'title = {Rice yield 2024}'
typed one/nbs 'fedcat export --member nbs --output nbs.jsonld'
says nbs.jsonld 'Rice yield 2024'

# write-api.md
shown 'TOKEN=$(fedcat token make library --prefix library-)' library ')' '); echo "$TOKEN" >token; fedcat token'
TOKEN=$(cat token)
export TOKEN
typed '' "echo '{\"title\": {\"en\": \"Rice yield\"}}' >rice.json"
shown 'curl -T rice.json -H "Authorization: Bearer $TOKEN" localhost:7480/api/v1/listings/library-rice' '"outcome":"new"'
printf 'ID,Title,Licence\nlibrary-maps,Maps,CC0\n' >maps.csv
shown 'curl -H "Authorization: Bearer $TOKEN" --data-binary @inventory.xlsx localhost:7480/api/v1/listings' '"new":1' \
	inventory.xlsx maps.csv

finish <<'COMMANDS'
editor/portals/test_repositories.py fedcat publish https://zenodo.org/communities/NAME
cli/source/test_source_shape.sh fedcat source set health --sheet Clinics --sheet Laboratories --heading-row 3 --group-by Title
cli/source/test_harvest.sh fedcat publish https://data.example.org --withdraw-missing
cli/publish/test_mapping.sh fedcat publish https://museum.example/api/search --mapping museum.jq
cli/download/test_get.sh fedcat get nbs/rice-yield-2024 --output rice
editor/officers/test_apply.py fedcat member set --applications yes
editor/attached/test_dataset_page.py fedcat member set --inbox https://example.org/requests
integration/test_editor_unit.sh sudo systemctl enable --now fedcat-editor
editor/operate/test_invalid_listings.py fedcat show nbs/rice
cli/source/test_source_forgotten.sh curl -H "Authorization: Bearer $TOKEN" --data-binary @inventory.xlsx 'localhost:7480/api/v1/listings?source=health'
COMMANDS
