#!/bin/sh
# A secretariat's table founds a federation: its council gets keys, and everybody else a letter whose command works.
set -eu
. "${srcdir:?}/tests/cli/lib.sh"

# As a spreadsheet in German saves it: Windows-1252, semicolons, a line above the header, a sum below.
printf '%s\r\n' "Members, 2026;;;;" "Short name;Institution;Country;Sector;Address" \
	"NBS;National Bureau of Statistics;Kenya;statistics;nbs.example.org" "UNI;University;KEN;education;" \
	"MoH;Minist\0350re de la Sant\0351;Senegal;health;P.O. Box 12" ";Institut f\0374r Meereskunde;Georgia;;" \
	"x;O'Hara \$(touch owned) & Sons;ie;;" ";5 institutions;;;" >lines
printf '%b' "$(cat lines)" >members.csv
expect 0 fedcat federation create Many --members members.csv --council NBS,uni --threshold 1 --out many --json
jq -e '([.members[].name] == ["nbs", "uni"]) and .invited == 3 and .threshold == 1' out >/dev/null || fail "$(cat out)"
[ "$(ls many/to_send)" = "$(printf '%s\n' institut-fur-meereskunde.txt moh.txt x.txt)" ] || fail "letters: $(ls many/to_send)"
[ ! -e many/moh ] || fail "there is a key for who is invited"

# The commands of the letters, as a shell takes them; and what they print is admitted at once.
mkdir inbox
for name in institut-fur-meereskunde moh x; do
	grep "^    fedcat join" "many/to_send/$name.txt" >join.sh
	(cd many && sh ../join.sh) >"inbox/$name.txt" || fail "the letter to $name"
done
[ ! -e many/owned ] || fail "a title was run"
expect 0 fedcat charter propose --admit-request inbox --dir many/nbs
expect 0 fedcat members --dir many/nbs --json
jq -e '[.members[] | [.name, .title, .country]] | .[3] == ["moh", "Ministère de la Santé", "SN"] and .[2][2] == "GE" and
	.[4][1] == "O'"'"'Hara $(touch owned) & Sons"' out >/dev/null || fail "admitted: $(cat out)"

# Who is there, sorted and chosen.
names() { fedcat members --dir many/nbs --json "$@" | jq -r '[.members[].name] | join(" ")'; }
[ "$(names --only council)" = "nbs uni" ] || fail "council: $(names --only council)"
[ "$(names --sort country)" = "institut-fur-meereskunde x nbs uni moh" ] || fail "by country: $(names --sort country)"
[ "$(names --country Kenya --sector education)" = uni ] || fail "chosen: $(names --country Kenya --sector education)"
expect 0 fedcat charter propose --suspend moh --dir many/nbs
[ "$(names --only suspended)" = moh ] || fail "suspended: $(names --only suspended)"
expect 0 fedcat members --only suspended --dir many/nbs
says out "1 of 5 members"

# Rows that cannot be used are named, and nothing is made.
printf 'name,title,country\na,A,Kenya\nb,B,Atlantis\na,C,KE\n' >wrong.csv
expect 1 fedcat federation create Wrong --members wrong.csv --council a --out wrong
says err 'wrong.csv, line 3: unknown country (expected an ISO 3166-1 code or name): "Atlantis"'
says err 'wrong.csv, line 4: duplicate name'
[ ! -e wrong ] || fail "something was made of it"
expect 2 fedcat federation create Wrong --members members.csv --out wrong
says err "--council"
expect 2 fedcat federation create Wrong --members members.csv --council nbs,who --out wrong
says err '"who" does not match any institution in members.csv'
