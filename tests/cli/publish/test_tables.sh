#!/bin/sh
# Tables as institutions have them: what the report says of their encoding and columns, and what --map says of these.
set -eu
. "${srcdir:?}/tests/cli/lib.sh"
found
export FEDCAT_DIR="$work/hd/nbs"

printf 'Titel;Bezug;Notizen;Datei\nBr\374cken;Kenia;Ann fragen;files/b.csv\n' >t.csv
expect 0 fedcat publish t.csv --dry-run --json
jq -e '.new == 1 and (.notes | map([.file, .kind, .name]) == [["t.csv", "encoding", "windows-1252"],
	["t.csv", "links", "Datei"]]) and .omitted_columns == ["Bezug", "Notizen"]' out >/dev/null
expect 0 fedcat publish t.csv --dry-run
says out '"Bezug", "Notizen"'

# Nothing is kept of a rehearsal; what a real run was told is there the next time.
expect 0 fedcat publish t.csv --map Bezug=spatial --dry-run
expect 0 fedcat source --json
jq -e '.sources == []' out >/dev/null
expect 0 fedcat publish t.csv --map Bezug=spatial --map 'NOTIZEN=none' --base https://nbs.example/ --accept-layout --answer links=yes
expect 0 fedcat publish t.csv --base https://nbs.example/ --json
jq -e '.unchanged == 1 and (.notes | map(.kind) == ["encoding"])' out >/dev/null
expect 0 fedcat search --json
jq -e '.total == 1 and (.hits[0].id | test("^[0-9a-f]{16}$"))' out >/dev/null
expect 0 fedcat export --format native
says out https://nbs.example/files/b.csv
expect 0 fedcat publish t.csv --map Bezug= --base https://nbs.example/ --json
jq -e '.changed == 1 and .omitted_columns == ["Notizen"] and .new_columns == ["Bezug"]' out >/dev/null

expect 2 fedcat publish t.csv --map Bezug
expect 2 fedcat publish t.csv --map Bezug=colour
says err 'unknown property "colour"'
expect 0 fedcat publish t.csv --encoding windows-1250 --dry-run --json
jq -e '.notes | map(.kind) | index("encoding") == null' out >/dev/null

# --explain names the layout rules that fired, and only then.
printf '%s\n' 'Inventory 2024,,' 'id,title,description' 'w,Wells,Depths' 'Total,1,' >laid-out.csv
expect 0 fedcat publish laid-out.csv --dry-run --explain --json
jq -e '[.notes[] | select(.kind == "rule") | .name] == ["rows-above-header", "total"]' out >/dev/null
expect 0 fedcat publish laid-out.csv --dry-run --json
jq -e '.notes | map(.kind) | index("rule") == null' out >/dev/null
