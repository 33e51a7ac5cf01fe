#!/bin/bash
# Run every command that docs/reference or docs/security.md prints in a code block.  A command that is neither run here
# nor listed at the end fails the test.  test_guides.sh covers docs/guides.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/cli/lib.sh
. "$srcdir/tests/cli/lib.sh"
# shellcheck source=tests/cli/within.sh
. "$srcdir/tests/cli/within.sh"
reference=$srcdir/docs/reference

# Block lines that start with a prompt or with a program, without their comments.
programs='fedcatd?|curl|jq|echo|sudo|systemctl|apt-get|buildah|docker|lt-print'
sed -nE "s/^    \\$ (.*)/\1/p; s/^    ((($programs) |[A-Z]+=\\$\().*)/\1/p" \
	"$reference"/*.md "$reference/../security.md" |
	sed -E 's/  +# .*//' | sort -u >printed
: >run

# typed DIR COMMAND [PLACEHOLDER VALUE]...: run a printed command on the node in DIR, after replacing placeholders
# such as KEY or an absolute path.
typed() {
	local dir=$1 line=$2
	grep -qxF -e "$line" printed || fail "no page has the command: $line"
	echo "$line" >>run
	shift 2
	while [ $# -gt 0 ]; do
		line=${line//"$1"/"$2"}
		shift 2
	done
	FEDCAT_DIR=$dir bash -c "$line" >out 2>err || fail "$line: $(cat err)"
}

# block PAGE NUMBER: print that code block of a page.
block() {
	awk -v wanted="$2" '/^    / { if (!inside++) n++; if (n == wanted) print substr($0, 5); next } { inside = 0 }' \
		"$reference/$1"
}

expect 0 fedcat federation create "Health and Data" --out hd --member "nbs=Bureau,country=KE" \
	--member "uni=University,country=TZ" --member "moh=Ministry of Health,country=UG"
catalogue 2023 2024 >schools.json
sed 's/Rice/Hospital/g; s/rice/rice-yield/g' schools.json >hospitals.json

# tables.md, input-formats.md and mappings.md: dry runs
block tables.md 1 >inventory.csv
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

# publishing.md and receipts.md: two sources of one member, and a receipt
typed hd/nbs 'fedcat publish schools.json --withdraw-missing'
typed hd/nbs 'fedcat publish hospitals.json --withdraw-missing --prefix hospital-'
grep -qE '^ +new +2$' out || fail "$(cat out)"
typed hd/nbs 'fedcat links --output links.csv' # these listings have no links
says links.csv since
typed hd/nbs 'fedcat scan'
says out 'Nothing was signed'
typed hd/nbs 'fedcat prove nbs/rice-yield-2024 --output rice.tlog-proof' nbs/ nbs/hospital-
typed hd/nbs 'fedcat verify rice.tlog-proof --charter hd/charter'
says out 'newest version'

# editor.md
typed hd/nbs 'fedcat quality'
says out 'Rice yield'
mkdir -p hd/nbs/editor
block editor.md 1 >hd/nbs/editor/config
typed hd/nbs 'sudo fedcat editor invite amina@example.org --role admin' 'sudo ' ''
says out https://edit.example.org/invitation/

# takedown.md
expect 0 fedcat federation create Surveys --out surveys --member "nbs=Bureau,country=KE"
printf 'ID,Title,Licence\nsurvey-2019,Household survey,CC0\n' >datasets.csv
expect 0 fedcat publish datasets.csv --dir surveys/nbs
typed surveys/nbs 'fedcat hide nbs/survey-2019 --reason personal-data --note "case 2031/17"'
typed surveys/nbs 'fedcat hidden'
says out 'case 2031/17'
typed surveys/nbs 'fedcat unhide nbs/survey-2019'
typed surveys/nbs 'fedcat charter propose --delist nbs/survey-2019 --reason copyright'
typed surveys/nbs 'fedcat hidden'
says out copyright
sed -i 's/Household/Farm/' datasets.csv
typed surveys/nbs 'fedcat publish datasets.csv --erase-older'
typed surveys/nbs 'fedcat withdraw survey-2019 --erase'

# charter.md: create a federation from a table
printf 'name,title,country\nnbs,Bureau,KE\nuni,University,TZ\nmoh,Health,UG\nmet,Weather,KE\nfao,Food,IT\nsea,Sea,KE\n' >members.csv
typed . 'fedcat federation create "Health and Data" --members members.csv --council nbs,uni,moh,met,fao --threshold 3 --out hd' \
	'--out hd' '--out table'
says table/to_send/sea.txt "fedcat join charter"

# charter.md: two of three members sign an amendment file
typed hd/nbs 'fedcat charter propose --suspend moh' moh 'moh --output amendment-7.txt'
typed hd/nbs 'fedcat charter show amendment-7.txt'
says out moh
typed hd/uni 'fedcat charter sign amendment-7.txt'
typed hd/uni 'fedcat charter submit amendment-7.txt'
expect 0 fedcat charter submit amendment-7.txt --dir hd/nbs

# networking.md, installation.md and troubleshooting.md: bundles, a snapshot and an audit
typed hd/nbs 'fedcat bundle export /media/usb/monday' /media/usb/ "$work/"
cp hd/charter charter
typed hd/nbs 'fedcat init --charter charter --dir mirror'
typed hd/nbs 'fedcat bundle import /media/usb/monday --dir mirror' /media/usb/ "$work/"
typed hd/nbs 'fedcat bundle export /media/usb/tuesday --since /media/usb/monday' /media/usb/ "$work/"
cp -r hd/nbs snapshot
typed hd/uni 'fedcat search rice --dir /mnt/snapshot/fedcat' /mnt/snapshot/fedcat snapshot
says out 'Rice yield'
typed hd/nbs 'fedcat audit --dir /var/lib/fedcat' /var/lib/fedcat hd/nbs

# backup.md and configuration.md: backups and settings
typed hd/nbs 'fedcat backup /var/backups/nbs' /var/backups/nbs "$work/backup-of-nbs"
typed hd/nbs 'fedcat restore /var/backups/nbs --dir /var/lib/fedcat' /var/backups/nbs "$work/backup-of-nbs" \
	/var/lib/fedcat brought-back
typed hd/nbs 'fedcat backup /var/backups/rolled-back --dir /var/lib/fedcat' /var/backups "$work" /var/lib/fedcat snapshot
typed hd/nbs 'fedcat restore /var/backups/rolled-back --dir /var/lib/fedcat --yes' /var/backups "$work" /var/lib/fedcat snapshot
expect 4 fedcat publish schools.json --dir snapshot
typed hd/nbs 'fedcat doctor --watch scanner=on'
typed hd/nbs 'fedcat doctor --watch backup=8'
typed hd/nbs 'fedcat doctor --watch editor=off'
typed hd/nbs 'fedcat config'
says out retention-days
typed hd/nbs 'fedcat harvests'
typed hd/nbs 'fedcatd --dir /var/lib/fedcat --check' /var/lib/fedcat hd/nbs

# charter.md and keys.md: admission, rules and key rotation
typed '' 'fedcat join https://data.example.org --as "moh=Ministry of Health,country=UG,sector=health" --dir moh' \
	https://data.example.org "hd/charter --wait no" '"moh=' '"who=' '--dir moh' '--dir who'
cp out request.txt
typed hd/nbs 'fedcat charter propose --admit-request request.txt' request.txt 'request.txt --output admitted.txt'
typed hd/nbs 'fedcat charter propose --licences https://creativecommons.org/licenses/by/4.0/,odbl --listings 50000 --retention 90' \
	'retention 90' 'retention 90 --output rules.txt'
typed hd/uni 'fedcat key rotate --output rotate.txt'
typed hd/nbs 'fedcat charter list'
typed hd/nbs 'fedcat members'
says out Bureau

# backup.md: register a node key through another member
expect 0 fedcat publish schools.json --dir hd/uni
expect 0 fedcat bundle export first --dir hd/uni
expect 0 fedcat bundle import first --dir hd/nbs
expect 0 fedcat init --charter charter --key hd/uni/member.key --dir again
typed hd/nbs 'fedcat bundle export log'
fedcatd --dir again --listen 127.0.0.1:0 --http off 2>again.log &
trap 'fedcat stop --dir "$work/again" >/dev/null || :; rm -rf "$work"' EXIT
within 60 test -s again/addresses
typed again 'fedcat bundle import log'
size=$(fedcat status --dir hd/nbs | awk '$1 == "uni" {print $NF}')
typed again 'fedcat confirm MEMBER=SIZE...' MEMBER=SIZE... "nbs=$size moh=0"
expect 0 fedcat key make other.key
typed again 'fedcat key delegate KEY --role publisher' KEY "$(grep -oE '[0-9a-f]{64}' out | head -n 1)"
typed again 'fedcat bundle export named'
typed hd/nbs 'fedcat bundle import named'
expect 0 fedcat stop --dir again

# keys.md: the spare council key replaces a lost member key
mv hd before
typed '' 'fedcat federation create "Health and Data" --out hd --member "nbs=National Bureau of Statistics,country=KE" ...' \
	... '--member "uni=University,country=TZ"'
typed '' 'fedcat key make new.key --member'
key=$(grep -oE '[0-9a-f]{64}' out | head -n 1)
typed hd/nbs 'fedcat charter propose --rotate uni=KEY' KEY "$key"
mv hd/council-spare.key .
typed hd/nbs 'fedcat charter sign amendment-1.txt --key council-spare.key'
typed hd/nbs 'fedcat charter submit amendment-1.txt'

# keys.md and hosting.md: a cut-off after a theft, and recovery files
typed hd/nbs 'fedcat log --member ngo --checkpoints' ngo uni
expect 0 fedcat key make newer.key --member
typed hd/nbs 'fedcat charter propose --rotate ngo=KEY --after N' ngo uni KEY "$(grep -oE '[0-9a-f]{64}' out | head -n 1)" 'after N' 'after 0'
(umask 077 && echo "a long passphrase" >passphrase)
FEDCAT_PASSPHRASE_FILE=passphrase expect 0 fedcat key export ngo-recovery.json --dir hd/nbs
FEDCAT_PASSPHRASE_FILE=passphrase typed moved 'fedcat init --charter https://example.org --key ngo-recovery.json' \
	https://example.org hd/nbs/charter

# hosting.md: the host list
mkdir -p hd/nbs/editor
block editor.md 1 >hd/nbs/editor/config
typed hd/nbs 'fedcat host invite "ngo=Water Network,country=MW"'
says out https://edit.example.org/hosted/ngo/invitation/
typed hd/nbs 'fedcat host add ngo'
typed hd/nbs 'fedcat host'
says out waiting
typed hd/nbs 'fedcat host remove ngo'

# The examples that read rice-yield-2024, on a running node of a federation of one.
expect 0 fedcat federation create One --out one --member "nbs=Bureau,country=KE"
expect 0 fedcat publish inventory.csv --dir one/nbs
fedcatd --dir one/nbs --listen 127.0.0.1:0 --http 127.0.0.1:0 2>fedcatd.log &
trap 'fedcat stop --dir "$work/one/nbs" >/dev/null || :; rm -rf "$work"' EXIT
within 60 test -s one/nbs/addresses
http=$(awk '$1 == "http" {print $2}' one/nbs/addresses)

# shown COMMAND TEXT [PLACEHOLDER VALUE]...: the command's output contains the text.
shown() {
	typed one/nbs "$1" localhost:7480 "$http" "${@:3}"
	says out "$2"
}

# as_printed PAGE COMMAND: the output matches the lines below the command on the page.  "...", numbers, times and
# cursors may differ.
as_printed() {
	local pattern
	typed one/nbs "$2" localhost:7480 "$http"
	pattern=$(block "$1" 1 | sed -E '1d; s/[][(){}.*+?^$|\\]/\\&/g; s/(\\\.){3}/.*/g; s/[0-9]+ GB/.*B/' |
		sed -E 's/"(signed|after)":"[^"]*"/"\1":"[^"]*"/' | tr '\n' ' ')
	[[ "$(cat out) " =~ ^${pattern// /[[:space:]]}$ ]] || fail "$1 shows another output than: $(cat out)"
}

as_printed api.md "curl -s 'localhost:7480/api/v1/search?q=rice&limit=1'"
as_printed monitoring.md 'fedcat health'

# in_table PAGE: each line of the file "described" has a name and a text, which are the ends of a row on the page.
# The tables are generated from the sources, so this detects a definition that the generator does not recognise.
in_table() {
	local name text
	[ "$(wc -l <described)" -gt 20 ] || fail "the node describes too little for $1: $(cat described)"
	while read -r name text; do
		grep -F "| \`$name\` |" "$reference/$1" | grep -F "| $text |" >/dev/null || fail "$1 lacks $name: $text"
	done <described
}

curl -fsS -H 'Accept: text/plain' "$http/metrics" | sed -n 's/^# HELP //p' >described
in_table monitoring.md
curl -fsS "$http/api/openapi.json" | jq -r '.components.parameters as $all |
	.paths["/api/v1/search"].get.parameters[] | $all[.["$ref"] | split("/") | last] |
	select(.description | startswith("Filter by ") | not) | "\(.name) \(.description)"' >described
in_table api.md

shown 'fedcat search "rice yield" --country KE' nbs/rice-yield-2024
shown 'fedcat search --country KE --country TZ --facets year' nbs/rice-yield-2024
typed one/nbs 'fedcat harvest --usage'
shown 'fedcat usage' counted
shown 'fedcat search rice --explain' nbs/rice-yield-2024
shown 'fedcat search "where can children learn to read" --semantic' 'words only'
shown "curl -s 'localhost:7480/api/v1/search?q=where+children+learn&semantic=yes'" '"semantic":'
shown "curl -s 'localhost:7480/api/v1/search?q=rice&country=KE&country=TZ&facets=year'" 'Rice yield 2024'
shown "curl -s 'localhost:7480/search.csv?q=rice&bom=true'" 'Rice yield 2024'
shown 'fedcat search rice --use yes' nbs/rice-yield-2024
shown "curl -s 'localhost:7480/api/v1/usage?member=nbs&from=2026-03'" '"usage":'
shown 'fedcat search rice --availability open --permits commercial' nbs/rice-yield-2024
shown 'fedcat show nbs/rice-yield-2024 --cite bibtex' 'title = {Rice yield 2024}'
shown 'curl -s localhost:7480/listing/nbs/rice-yield-2024.bib' 'title = {Rice yield 2024}'
shown "curl -s 'localhost:7480/catalog.ttl?modified_since=2026-12-20'" 'Rice yield 2024' 2026 2020
shown "curl -s 'localhost:7480/oai?verb=ListRecords&metadataPrefix=oai_dc&from=2026-12-01'" 'Rice yield 2024' 2026 2020
shown "curl -s 'localhost:7480/feed.atom?theme=HEAL&since=2026-11-01'" '</feed>'
shown "curl -s 'localhost:7480/api/3/action/package_search?q=rice&fq=res_format:CSV&rows=5'" '"success":true'
typed one/nbs 'fedcat export --member nbs --output nbs.jsonld'
says nbs.jsonld 'Rice yield 2024'
typed '' 'curl -OJ localhost:7480/api/v1/listings/nbs/rice-yield-2024/receipt' localhost:7480 "$http"
shown 'fedcat verify nbs-rice-yield-2024.tlog-proof --charter charter' 'newest version' '--charter ' '--charter one/'
as_printed feeds.md 'curl -s localhost:7480/api/v1/changes.ndjson'

# data.md
XDG_STATE_HOME=$PWD/state
export XDG_STATE_HOME
shown 'fedcat search rice yield --url https://data.example.org' 'Rice yield 2024' https://data.example.org "http://$http"
shown 'fedcat show nbs/rice-yield-2024 --url https://data.example.org' Attested https://data.example.org "http://$http"

# write-api.md
shown 'TOKEN=$(fedcat token make library --prefix library-)' library ')' '); echo "$TOKEN" >token; fedcat token'
TOKEN=$(cat token)
export TOKEN
typed '' "echo '{\"title\": {\"en\": \"Rice yield\"}}' >rice.json"
shown 'curl -T rice.json -H "Authorization: Bearer $TOKEN" localhost:7480/api/v1/listings/library-rice' '"outcome":"new"'
printf 'ID,Title,Licence\nlibrary-maps,Maps,CC0\n' >maps.csv
shown 'curl -H "Authorization: Bearer $TOKEN" --data-binary @inventory.xlsx localhost:7480/api/v1/listings' '"new":1' \
	inventory.xlsx maps.csv

# Commands that need several nodes, a portal, a terminal, root or systemd.  Each follows the test that comes closest;
# "-" marks commands of other software, which no test runs.
while read -r test line; do
	[ "$test" = - ] || [ -x "$srcdir/tests/$test" ] || fail "tests/$test does not exist"
	grep -qxF -e "$line" printed || fail "no page has the command: $line"
	echo "$line" >>run
done <<'COMMANDS'
cli/test_admit.sh fedcat charter propose --admit-request inbox/ --online
cli/test_feed.sh fedcat feed postgresql://analyst@localhost/catalogue
cli/test_opensearch.sh fedcat feed opensearch https://search.example.org:9200
cli/test_harvests.sh fedcat harvest --once
editor/test_repositories.py fedcat publish https://zenodo.org/communities/NAME
cli/test_source_shape.sh fedcat source set health --sheet Clinics --sheet Laboratories --heading-row 3 --group-by Title
cli/test_harvest.sh fedcat publish https://data.example.org --withdraw-missing
cli/test_mapping.sh fedcat publish https://museum.example/api/search --mapping museum.jq
cli/test_motions.sh fedcat charter vote ID
cli/test_motions.sh fedcat charter propose --online --suspend moh
cli/test_motions.sh fedcat charter vote 3f9a07c1
council/test_decisions.py fedcat charter propose --edition 4 --online
cli/test_rivals.sh fedcat charter submit CHARTER --replace
cli/test_remote_pin.sh fedcat show nbs/rice-yield-2024 --url https://data.example.org --federation HASH
cli/test_delist.sh fedcat charter propose --delist moh/patients-2024 --reason personal-data --online
cli/test_base.sh fedcat charter propose --base https://data.example.org --online
cli/test_rotate.sh fedcat key rotate --online
cli/test_cancel_rotation.sh fedcat key rotate --cancel
cli/test_member_gone.sh fedcat charter propose --expel moh --council nbs,uni,met --output expel.txt
cli/test_member_gone.sh fedcat charter sign expel.txt
cli/test_member_gone.sh fedcat charter submit expel.txt
editor/test_revoked.py fedcat revoked
editor/test_revoked.py fedcat revoked --sign DIGEST
editor/test_revoked.py fedcat revoked --dismiss DIGEST
cli/test_confirm.sh fedcat confirm moh=1204 uni=1198
cli/test_key.sh fedcat key encrypt
cli/test_get.sh fedcat get nbs/rice-yield-2024 --output rice
cli/test_get.sh fedcat verify rice
cli/test_dictionary_install.sh sudo fedcat dictionary install en fr es --dir /var/lib/fedcat
integration/test_setup_proxy.sh sudo fedcat setup
integration/test_container.sh sudo make install && sudo systemd-sysusers && sudo systemd-tmpfiles --create
cli/test_via.sh fedcat join https://data.example.org --as "ngo=Water Network,country=MW" --hosted
cli/test_via.sh fedcat publish wells.csv --via https://data.example.org
editor/signer/test_nodes.sh curl -fsS https://edit.example.org/hosted/ngo/scripts/signer.js | sha256sum
editor/test_mail.py fedcat doctor --mail you@example.org
editor/test_apply.py fedcat member set --applications yes
editor/test_dataset_page.py fedcat member set --inbox https://example.org/requests
cli/test_reload.sh systemctl reload fedcatd
integration/test_service.sh systemctl start fedcatd
integration/test_editor_unit.sh sudo systemctl enable --now fedcat-editor
integration/test_embedder_unit.sh systemctl enable --now fedcat-embedder
integration/test_scan_unit.sh systemctl enable --now fedcat-scan.timer
integration/test_package.sh sudo apt install ./build-package/fedcat_*.deb
system/test_apt.py sudo install -D -m 644 /srv/fedcat-release/fedcat.gpg /etc/apt/keyrings/fedcat.gpg
system/test_apt.py echo "deb [signed-by=/etc/apt/keyrings/fedcat.gpg] file:/srv/fedcat-release/apt $VERSION_CODENAME main" |
system/test_apt.py sudo apt-get update --error-on=any && sudo apt-get install fedcat
integration/test_container.sh buildah bud --format docker -t fedcat -f tools/container/Containerfile .
integration/test_container.sh docker compose exec -T bureau fedcat publish - <data.json
integration/test_container.sh docker build -t fedcat -f tools/container/Containerfile .
integration/test_container.sh docker run --rm -it --no-healthcheck -p 127.0.0.1:7500-7509:7500-7509 --entrypoint fedcat-demo fedcat
system/test_compose.py docker compose up -d
system/test_compose.py docker compose logs setup
cli/test_first_start.sh docker run -v fedcat:/var/lib/fedcat -e FEDCAT_JOIN=https://example.org -e FEDCAT_JOIN_AS=moh=MoH,country=UG fedcat
editor/test_invalid_listings.py fedcat show nbs/rice
cli/test_source_forgotten.sh curl -H "Authorization: Bearer $TOKEN" --data-binary @inventory.xlsx 'localhost:7480/api/v1/listings?source=health'
COMMANDS

comm -23 printed <(sort -u run) >left
[ ! -s left ] || fail "the manual has commands that no test runs: $(cat left)"
echo "$(wc -l <printed) commands of the reference are run or listed"
