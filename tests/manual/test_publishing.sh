#!/bin/bash
# Run the commands of the reference pages on publishing.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
pages='editor sources tables publishing files inbox member-site harvesting input-formats mappings listing translation
	usage write-api editor-api'
# shellcheck source=tests/manual/lib.sh
. "$srcdir/tests/manual/lib.sh"
prepare

# tables.md, input-formats.md and mappings.md: dry runs
block tables.md 1 | cmp - inventory.csv
shows tables.md hd/nbs 'fedcat publish inventory.csv --dry-run --explain'
inventory=$(cat out)
block tables.md 3 >calls.csv
shows tables.md hd/nbs 'fedcat publish calls.csv --dry-run'
shows tables.md hd/nbs "fedcat publish calls.csv --dry-run --map 'Recording device=extra'"
block tables.md 6 >rates.csv
shows tables.md hd/nbs 'fedcat publish rates.csv --dry-run'
block tables.md 8 >files.csv
shows tables.md hd/nbs 'fedcat publish files.csv --dry-run'
block tables.md 13 >patients.csv
shows tables.md hd/nbs 'fedcat publish patients.csv' .csv '.csv; [ $? = 1 ]'
counts=$(block publishing.md 3)
[[ $inventory == *"$counts"* ]] || fail "publishing.md shows other input counts than: $inventory"
gzip -k schools.json
shows input-formats.md hd/nbs 'fedcat publish schools.json.gz --dry-run'
printf 'ID,Title\n1,Skol\347ni\n' >list.csv
shows input-formats.md hd/nbs 'fedcat publish list.csv' list.csv 'list.csv; [ $? -eq 4 ]'
rm list.csv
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
shows mappings.md '' "jq -L . 'include \"museum\"; records | record' page.json"
shows mappings.md hd/nbs 'fedcat publish page.json --mapping museum.jq --dry-run'

# sources.md
# excerpt NUMBER: the output has each line that this block shows below its command, apart from "...".
excerpt() {
	local line
	while read -r line; do
		cat out err | tr -s ' ' | grep -F -e "$line" >/dev/null || fail "sources.md shows \"$line\", but: $(cat out err)"
	done < <(block sources.md "$1" | tr -s ' ' | sed -E '1d; /^\.\.\.$/d; s/([]:]) [ory]$/\1/')
}

expect 0 fedcat federation create Sources --out sources --member "bw=Water Board,country=GB"
block sources.md 1 >register.csv
update='fedcat publish register.csv --source assets'
printf '\n\n\no\nr\n\ny\n' | FEDCAT_DIR=sources/bw NO_COLOR=1 script -qec "$update" /dev/null >out 2>err || fail "$(cat out)"
excerpt 2
says out 'Each row is a dataset, such as "Reservoir levels". Correct?'
says out 'Which columns decide who can get the data?'
expect 0 fedcat show bw/BW-1 --dir sources/bw
says out 'CC BY 4.0'
typed sources/bw 'fedcat publish register.csv' .csv '.csv; [ $? = 4 ]'
excerpt 3
sed -i '/^BW-2/s/Public/Commercial/; $a BW-5,Leak reports,,,A. Okello,Partners' register.csv
typed sources/bw "$update"
excerpt 4
grep -qE '^ +changed +1$' out || fail "$(cat out)"
shows sources.md sources/bw "$update --answer value:Classification=Partners=request"
sed -i 's/,GBP 500 per year/CC BY 4.0,/' register.csv
shows sources.md sources/bw "$update --dry-run"
typed sources/bw "$update"
shows sources.md sources/bw 'fedcat source set assets --answer change:BW-3=refuse'
shows sources.md sources/bw 'fedcat withdraw BW-1'
typed sources/bw "$update"
says out 'BW-1: withdrawn'
shows sources.md sources/bw 'fedcat source set assets --answer row:BW-1=accept'
typed sources/bw "$update"
grep -qE '^ +new +1$' out || fail "$(cat out)"
sed -i '1s/$/,Download URL/; 2,$s|$|,https://example.org/data.csv|' register.csv
typed sources/bw "$update"
excerpt 9
typed sources/bw 'fedcat source set assets --default license=CC-BY-4.0 --default country=KE'
typed sources/bw 'fedcat publish register.csv --source assets --current-rules --dry-run'
typed sources/bw 'fedcat source set assets --current-rules'
typed sources/bw 'fedcat source set assets --url https://portal.example.org/register.csv --every 6h'
shows sources.md sources/bw 'fedcat source remove assets'

# publishing.md: two sources of one member
shows publishing.md hd/nbs 'fedcat publish schools.json --withdraw-missing'
typed hd/nbs 'fedcat publish hospitals.json --withdraw-missing --prefix hospital-'
grep -qE '^ +new +2$' out || fail "$(cat out)"
typed hd/nbs 'fedcat links --output links.csv' # these listings have no links
says links.csv since

# editor.md and inbox.md
mkdir -p hd/nbs/editor
block editor.md 2 >hd/nbs/editor/config
shows editor.md hd/nbs 'sudo fedcat editor invite amina@example.org --role admin' 'sudo ' ''
shows editor.md hd/nbs 'sudo fedcat editor users' 'sudo ' ''
shows inbox.md hd/nbs 'fedcat member set --inbox https://example.org/requests'
typed hd/nbs 'fedcat member set --applications yes'
says out accepted

# usage.md and listing.md
serve
curl -fsS -A Mozilla/5.0 -H 'Content-Type: application/json' -o out \
	-d '{"member": "nbs", "id": "rice-yield-2024", "event": "view"}' "$http/api/v1/usage/report"
is_counted() { curl -fsS "$http/api/v1/usage?member=nbs" | grep -qF '"views":1'; }
within 60 is_counted
typed one/nbs 'fedcat harvest --usage'
shows usage.md one/nbs 'fedcat usage'
shows usage.md one/nbs "curl -s 'localhost:7480/api/v1/usage?member=nbs&from=2026-03'" localhost:7480 "$http" 2026 2020
shows listing.md one/nbs 'fedcat show nbs/rice-yield-2024 --json | jq -c .listing'
shows listing.md one/nbs 'fedcat export --member nbs --output nbs.jsonld'
says nbs.jsonld 'Rice yield 2024'

# A portal, a translation service and an inbox, each of which prints its address when it is ready.
python3 -B "$srcdir/tests/cli/portal.py" >portal &
servers=($!)
PYTHONPATH=$srcdir/tests/editor python3 -B -c \
	'import signal, translator; print(translator.Translator().url, flush=True); signal.pause()' >translator &
servers+=($!)
fedcat editor serve --dir one/nbs --listen 127.0.0.1:0 --inbox-listen 127.0.0.1:0 --json >inbox 2>editor.log &
servers+=($!)
trap 'kill "${servers[@]}" || :; wait "${servers[@]}" || :
	fedcat stop --dir "$work/one/nbs" >/dev/null || :; rm -rf "$work"' EXIT
for server in portal translator inbox; do
	within 60 test -s $server
done

# harvesting.md
portal=http://127.0.0.1:$(cat portal)/ckan
shows harvesting.md hd/moh 'fedcat publish https://data.example.org --withdraw-missing' \
	https://data.example.org "$portal" --withdraw-missing '--withdraw-missing --private-addresses yes --rate 6000' \
	'rate 6000' "rate 6000 >report && sed 's|$portal|https://data.example.org|' report"

# files.md: the file is stored as the editor stores an approved one
printf 'village,depth_m\nKisumu,40\n' >village-wells.csv
key=$(printf 'fedcat-thing-v1\0\1village-wells' | sha256sum | cut -c -64)
sum=$(sha256sum <village-wells.csv | cut -c -64)
install -D village-wells.csv "$key/$sum"
mkdir -p one/nbs/editor/files
mv "$key" one/nbs/editor/files # the editor would remove an empty folder
jq -c --arg key "$key" --arg sum "$sum" '{id: "village-wells",
	listing: {title: {en: "Village wells"}, license: "CC BY 4.0", distribution: [{
		downloadURL: "\(.inbox)/files/\($key)/village-wells.csv",
		checksum: {algorithm: "SHA-256", value: $sum}}]}}' inbox >wells.json
expect 0 fedcat publish wells.json --dir one/nbs
shows files.md one/nbs 'fedcat get nbs/village-wells --output wells' --output '--private-addresses yes --output'

# translation.md
shows translation.md one/nbs 'fedcat translate --to fr,zh --translator http://localhost:5000' \
	http://localhost:5000 "$(cat translator)"
shows translation.md one/nbs 'fedcat translate --remove --to fr'

# write-api.md
shown 'TOKEN=$(fedcat token make library --prefix library-)' library ')' '); echo "$TOKEN" >token; fedcat token'
TOKEN=$(cat token)
export TOKEN
typed '' "echo '{\"title\": {\"en\": \"Rice yield\"}}' >rice.json"
shows write-api.md one/nbs \
	'curl -s -T rice.json -H "Authorization: Bearer $TOKEN" localhost:7480/api/v1/listings/library-rice' \
	localhost:7480 "$http"
printf 'ID,Title,Licence\nlibrary-maps,Maps,CC0\n' >maps.csv
shown 'curl -H "Authorization: Bearer $TOKEN" --data-binary @inventory.xlsx localhost:7480/api/v1/listings' '"new":1' \
	inventory.xlsx maps.csv

finish <<'COMMANDS'
editor/portals/test_repositories.py fedcat publish https://zenodo.org/communities/NAME
cli/source/test_source_shape.sh fedcat source set health --sheet Clinics --sheet Laboratories --heading-row 3 --group-by Title
integration/test_editor_unit.sh sudo systemctl enable --now fedcat-editor
integration/test_compose_setup.py sudo fedcat setup --member-sites ferries=data.ferries.example
editor/operate/test_invalid_listings.py fedcat show nbs/rice
cli/source/test_source_forgotten.sh curl -H "Authorization: Bearer $TOKEN" --data-binary @inventory.xlsx 'localhost:7480/api/v1/listings?source=health'
manual/test_token_recipe.py FEDCAT_TOKEN=...
manual/test_token_recipe.py api=https://edit.example.org/hosted/ports/api/v1
manual/test_token_recipe.py curl -H "Authorization: Bearer $FEDCAT_TOKEN" --data-binary @prices.xlsx "$api/listings?source=prices"
manual/test_token_recipe.py curl -H "Authorization: Bearer $FEDCAT_TOKEN" -T calls.csv "$api/listings/port-calls/files/calls.csv"
editor/usual/test_requests_api.py curl -H "Authorization: Bearer $FEDCAT_TOKEN" "$api/requests?cursor=$cursor"
editor/usual/test_requests_api.py curl -H "Authorization: Bearer $FEDCAT_TOKEN" -H 'If-Match: "0"' \
COMMANDS
