#!/bin/sh
# A forgotten --source, --mapping or source= publishes nothing that a source withholds.
. "${srcdir:?}/tests/cli/source.sh"
found nbs uni
FEDCAT_DIR=$(dir nbs)
export FEDCAT_DIR

cat >health.csv <<END
ID,Title,Description,Case worker,Stage
1,Wells,Depths of wells,Zebra,Cleared
2,Rainfall,Daily rain,Zebra,Cleared
3,Clinics,Locations of clinics,Zebra,Cleared
4,Zebra plan,Inspections,Zebra,Legal
END
exits 0 publish health.csv --source health --prefix h- --accept-layout --map 'Case worker=omit' \
	--map Stage=visibility --public Cleared --private Legal
printf 'ID,Title,Description,Case worker,Stage\n1,Roads,Lengths,Ann,Done\n2,Bridges,Spans,Bob,Done\n' >roads.csv
sed '1s/.*/Identifier,Title,Description,Officer,Step/' health.csv >renamed.csv
sed -n '1p;5p' health.csv >private.csv
{ head -2 health.csv && seq 10 30 | sed 's/.*/&,Survey &,Round &,Zebra,Cleared/'; } >grown.csv
for arguments in health.csv 'health.csv --yes' 'health.csv --prefix h-' 'health.csv --prefix x-' \
	'health.csv --dry-run' 'roads.csv health.csv' renamed.csv private.csv grown.csv; do
	# shellcheck disable=SC2086 # several arguments
	exits 4 publish $arguments
	says 'updates the source "health"; nothing was published; add --source health'
done
! fedcat publish - <health.csv >out 2>err || fail "standard input was published"
says 'add --source health'
is_absent Roads
# Another department uses the same template and row numbers.
fedcat publish - --answer value:Stage=Done=none <roads.csv >out || fail "another list was refused"
is_public Roads
fedcat export --format native >own.jsonl
gives '.unchanged == 5' publish own.jsonl

# A default or an edit of the terms binds a file too.
printf 'ID,Title,Description,Access\n1,Ferries,Routes,Public\n2,Tides,Heights,Public\n' >sea.csv
printf 'ID,Title,Description\n1,Lakes,Areas\n2,Rivers,Flows\n' >land.csv
exits 0 publish sea.csv --source sea --prefix w- --accept-layout
exits 5 publish sea.csv --prefix w-
says 'or --source to update that listing'
exits 0 source set sea --default 'license=CC BY-NC 4.0'
exits 4 publish sea.csv --prefix w-
says 'add --source sea'
exits 0 source set sea --default license=
fedcat export --format native | jq -c 'select(.id == "w-1") | .listing.accessRights |= sub("PUBLIC"; "RESTRICTED"; "i")' >edit.jsonl
gives '.changed == 1' publish edit.jsonl
exits 4 publish sea.csv --prefix w-
says 'add --source sea'
# Another list with the same ids replaces nothing.
exits 5 publish land.csv --prefix w-
says 'taken by source sea'
is_public Ferries
is_absent Lakes
exits 5 publish land.csv --prefix h-
printf 'ID,Title\n4,Forests\n' >private-id.csv
exits 5 publish private-id.csv --prefix h-
head -2 land.csv >lakes.csv
exits 5 publish lakes.csv --prefix w- --release w-1

cat >shop.json <<END
{"dataset": [{"identifier": "calls", "title": "Zebra name", "label": "Port calls", "tier": "partners"},
 {"identifier": "targets", "title": "Zebra targets", "label": "Zebra", "tier": "board"}]}
END
echo 'def record: select(.tier == "partners") | {identifier, title: .label};' >only.jq
echo 'def record: {identifier, title};' >all.jq
gives '.new == 1' publish shop.json --source shop --mapping only.jq
exits 0 source set shop --lang ''
gives '.new == 0 and .unchanged == 1' publish shop.json --source shop
exits 4 publish shop.json
says 'add --source shop'
exits 4 publish shop.json --mapping all.jq
exits 5 publish shop.json --mapping only.jq --prefix shop- --dry-run
says 'taken by source shop'
gives '.new == 1' publish shop.json --source shop --mapping '' --dry-run
exits 0 source set shop --mapping all.jq
gives '.new == 1' publish shop.json --source shop --dry-run
exits 0 source set shop --mapping only.jq

# A section keeps its mapping if the line is lost.
sed 's/calls/dues/g; s/targets/fees/g; s/name/code/' shop.json >port.json
printf '[harvest port]\nurl = %s\nprefix = p-\nevery = 1d\nmapping = %s\n' "$PWD/port.json" "$PWD/only.jq" >>"$FEDCAT_DIR/config"
exits 0 harvest --once port
is_public 'Port dues'
sed -i '/^mapping/d' "$FEDCAT_DIR/config"
exits 0 harvest --once port
says '0 new, 0 changed'
for format in datajson ckan jsonld; do
	fedcat export --format "$format" >own.json
	fedcat publish own.json --dry-run --json >out 2>err || [ $? -eq 5 ] || fail "$format: $(cat err)"
	jq -e '.new + .changed == 0' out >/dev/null || fail "$format: $(cat out)"
done

start nbs
start uni --peers="nbs@$(address gossip nbs)"
# sends STATUS METHOD PATH FILE [FILTER]
sends() {
	code=$(curl -sS -o out -w '%{http_code}' -X "$2" -H "Authorization: Bearer $token" --data-binary "@$4" \
		"http://$(address http nbs)/api/v1/listings$3")
	[ "$code" = "$1" ] && jq -e "${5:-.}" out >/dev/null || fail "$*: status $code: $(cat out)"
}
exits 0 publish health.csv --source health
token=$(fedcat token make narrow --prefix x- 2>err)
sends 403 POST '?source=health' health.csv
token=$(fedcat token make wide 2>err)
sends 409 POST '' health.csv '.detail | contains("source=health")'
sends 409 POST '?source=' shop.json
sends 404 POST '?source=helth' health.csv
sends 400 POST '?absent_terms=yes' roads.csv
sends 200 POST '' roads.csv '.unchanged == 2'
echo '5,Beds,Beds by ward,Zebra,Cleared' >>health.csv
sends 200 POST '?source=health' health.csv '.new == 1 and .unchanged == 3 and .left_out == 1'
sed -i '$s/Cleared/Legal/' health.csv
wide=$token token=$(fedcat token make careful --may put 2>err)
sends 403 POST '?source=health&withdraw_missing=true' health.csv
sends 200 POST '?source=health' health.csv '.withdrawn == 0 and any(.findings[]; .what == "still listed")'
token=$wide
sends 200 POST '?source=health&dry_run=true' health.csv '.changes == [{id: "h-5", outcome: "withdrawn", reason: "private"}]'
is_public Beds
sends 200 POST '?source=health' health.csv '.withdrawn == 1'
is_absent Beds
head -2 health.csv >short.csv
sends 409 POST '?source=health&withdraw_missing=true' short.csv '.withdrawn == 0 and .questions[0].name == "missing:"'
sends 400 POST '?source=health' shop.json '.detail | contains("not a table")'
sends 400 POST '?source=health' renamed.csv
sends 200 POST '?source=shop' shop.json '.new == 0 and .unchanged == 1'
is_absent Zebra

# The gate's findings, and their confirmation.
survey() { echo "{\"dataset\": [{\"identifier\": \"a\", \"title\": \"Incomes\", \"description\": \"By household\"$1}]}"; }
survey ', "accessLevel": "non-public"' >closed.json
survey '' >silent.json
restrict() { exits 0 publish closed.json --source s; }
restrict
gives '.conflict_ids[0].reason == "absent" and .changed == 0' publish silent.json --source s --yes --accept-layout
exits 0 source show s
says 'change:s-a Incomes The access level was "non-public", and the input no longer states it.'
exits 5 publish silent.json --prefix s- --take-source s-a
gives '.loosened_ids[0].id == "s-a"' publish silent.json --source s --absent-terms remove
restrict
sends 200 POST '?source=s' silent.json '.conflicts == 1 and .changed == 0'
sends 200 POST '?source=s&release=x&release=s-a' silent.json '.conflicts == 0 and .changed == 1'
restrict
sends 200 POST '?source=s&absent_terms=remove' silent.json '.loosened == 1'
restrict
gives '.conflicts == 1' publish silent.json --source s
exits 0 source set s --take-source s-a
gives '.changed == 1' publish silent.json --source s
restrict
exits 0 source set s --absent-terms remove
gives '.conflicts == 1' publish silent.json --source s --absent-terms keep
exits 0 publish silent.json --source s
says 'Restrictions lifted by the input or by changed settings s-a: /accessRights'
exits 0 source set s --absent-terms keep
restrict
echo '{"title": {"und": "Incomes"}, "description": {"und": "By household"}}' >listing.json
jq -c '{id: "s-a", listing: .}' listing.json >native.jsonl
gives '.loosened == 1' publish native.jsonl --dry-run
sends 200 PUT /s-a listing.json '.loosened == 1 and .conflicts == 0'

exits 0 withdraw s-a --erase
gives '.new == 0 and .questions[0].reason == "like_erased"' publish silent.json --yes
gives '.new == 1' publish silent.json --release a --dry-run
exits 0 publish silent.json --source t --yes
says 'Incomes This row looks like the erased listing s-a.'
sends 422 PUT /b listing.json
sends 422 PUT '/b?release=c' listing.json
is_absent Incomes
sends 201 PUT '/b?release=b' listing.json
