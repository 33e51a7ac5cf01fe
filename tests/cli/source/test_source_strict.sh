#!/bin/sh
# A strict run publishes nothing new while a person is needed, but restrictions never wait.
. "${srcdir:?}/tests/cli/source.sh"
found nbs uni
FEDCAT_DIR=$(dir nbs)
export FEDCAT_DIR

cat >list.csv <<END
ID,Title,Description,Access,Rights,Stage
1,Wells,Depths of wells,Public,,Cleared
2,Rainfall,Daily rain,Public,,Cleared
3,Clinics,Locations of clinics,Public,,Cleared
4,Roads,Lengths of roads,Public,Non-commercial use only,Cleared
5,Ferries,Routes of ferries,Public,,Cleared
6,Bridges,Spans of bridges,Public,,Cleared
END
exits 0 publish list.csv --source list --prefix h- --accept-layout --map Stage=visibility --public Cleared --private Legal
start nbs
start uni --peers="nbs@$(address gossip nbs)"
token=$(fedcat token make nightly 2>err)
exits 0 publish list.csv --source list

# sends STATUS QUERY FILE [FILTER]
sends() {
	code=$(curl -sS -o out -w '%{http_code}' -H "Authorization: Bearer $token" --data-binary "@$3" \
		"http://$(address http nbs)/api/v1/listings?$2")
	[ "$code" = "$1" ] && jq -e "${4:-.}" out >/dev/null || fail "$*: status $code: $(cat out)"
}
# listed ID FILTER
listed() {
	exits 0 export --format native
	jq -se --arg id "$1" "map(select(.id == \$id))[0].listing | $2" out >/dev/null || fail "$*: $(cat out)"
}
strict='source=list&strict=true&withdraw_missing=true'
sends 400 'source=list&strict=perhaps' list.csv
sed -i 's/Depths of wells/Depths of all wells/' list.csv
sends 200 "$strict" list.csv '.changed == 1 and .unchanged == 5 and .dry_run == false'

# Each of these needs a person, and stops the changed and the new row.
{ sed 's/Daily rain/Hourly rain/' list.csv && echo '7,Schools,Places in schools,Public,,Cleared'; } >next.csv
{ cat next.csv && echo '8,Taxes,Taxes by ward,Public,,Pending'; } >value.csv
{ cat next.csv && echo '8,,Taxes by ward,Public,,Cleared'; } >rejected.csv
sed '1s/$/,Margin/; 2,$s/$/,40%/' next.csv >column.csv
sed 's/Non-commercial use only//' next.csv >looser.csv
sed '/^[156],/d' next.csv >missing.csv
nothing='.new == 0 and .changed == 0 and .withdrawn == 0'
sends 422 "$strict&dry_run=true" value.csv '.dry_run and .new == 1 and .changed == 1'
sends 422 "$strict" rejected.csv "$nothing and .rejected == 1 and (.rejections | length) == 1"
for case in value:value:Stage=Pending column:column:Margin looser:change:h-4 missing:missing:; do
	sends 422 "$strict" "${case%%:*}.csv" "$nothing and [.questions[].name] == [\"${case#*:}\"]"
done
is_absent Hourly
is_absent Schools
is_public Ferries

# A private row is withdrawn, and stricter terms are signed without the row's other changes.  A deleted row stays.
sed '/^3,/s/Cleared/Legal/; /^2,/s/Public/Restricted/; /^5,/d' value.csv >closed.csv
sends 422 "$strict" closed.csv '.new == 0 and .changed == 1 and .withdrawals == [{id: "h-3", reason: "private"}]'
is_absent Clinics
is_absent Schools
is_public Ferries
listed h-2 '(.accessRights | test("restricted"; "i")) and .description[] == "Daily rain"'
sends 422 "$strict" closed.csv "$nothing"
sed '/^6,/s/Cleared/Pending/' closed.csv >undecided.csv
sends 422 "$strict" undecided.csv '.new == 0 and [.withdrawals[].id] == ["h-6"]'
is_absent Bridges

# With the answer, all that was postponed is published.
sends 200 "$strict&answer=value:Stage=Pending=private&answer=missing:=accept" closed.csv '.new == 2 and .changed == 1 and .withdrawn == 1 and .questions == []'
listed h-2 '(.accessRights | test("restricted"; "i")) and .description[] == "Hourly rain"'
is_public Schools
is_absent Ferries
is_absent Taxes
sed -i 's/Non-commercial use only//' closed.csv
sends 422 "$strict" closed.csv "$nothing"
sends 200 "$strict&answer=change:h-4=accept" closed.csv '.changed == 1 and .questions == []'
listed h-4 '.rights == null'

# The same holds for whole listings, which have no source.
line() { echo "{\"id\": \"$1\", \"listing\": {\"title\": {\"en\": \"$2\"}${3:-}}}"; }
{ line lakes Lakes && line tides Tides; } >whole.jsonl
sends 200 strict=true whole.jsonl '.new == 2'
{ line lakes 'Deep lakes' ', "accessRights": "restricted"' && line tides 'High tides' && line soils Soils &&
	echo '{"id": "bad", "listing": {}}'; } >whole.jsonl
sends 422 strict=true whole.jsonl '.new == 0 and .changed == 1 and .rejected == 1'
listed lakes '.title.en == "Lakes" and .accessRights == "restricted"'
is_absent 'High tides'
is_absent Soils

# The command follows the same rule.  If nothing restricts, it only shows a dry run.
printf '%s\n' ID,Title,Stage 1,Kilns,Cleared 2,Mills,Cleared 3,Forges,Cleared 4,Looms,Cleared >works.csv
set -- publish works.csv --source works --strict --withdraw-missing --json
exits 0 "$@" --prefix w- --accept-layout --map Stage=visibility --public Cleared --private Legal
reports() { jq -e "$1" out >/dev/null || fail "not $1: $(cat out)"; }
echo 5,Docks,Pending >>works.csv
sed -i 's/Looms/Steam looms/' works.csv
exits 5 "$@"
reports '.dry_run and .changed == 1'
sed -i '/^1,/s/Cleared/Legal/' works.csv
exits 5 "$@"
reports '(.dry_run | not) and .changed == 0 and [.withdrawals[].id, .questions[].name] == ["w-1", "value:Stage=Pending"]'
is_absent Kilns
sed -i '/^2,/s/Cleared/Legal/; /^[35],/d' works.csv
exits 4 "$@"
reports '[.withdrawals[].id, .questions[].name] == ["w-2", "missing:"]'
is_absent Mills
is_absent Steam
is_public Forges
