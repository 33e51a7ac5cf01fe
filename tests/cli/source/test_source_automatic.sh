#!/bin/sh
# Runs without --source, and the report of every run.
. "${srcdir:?}/tests/cli/source.sh"

# fresh: use a new member.
fresh() {
	rm -rf federation
	fedcat federation create Test --out federation --member "a=Harbour,country=NL" >/dev/null || fail "no federation"
	export FEDCAT_DIR="$PWD/federation/a"
}
# table FILE LINE...
table() {
	file=$1
	shift
	printf '%s\n' "$@" >"$file"
}
sources() { gives "[.sources[] | select(.kind == \"automatic\")] | length == $1" source; }

# Unknown columns are omitted, and private and unknown values hold their rows.
fresh
head=ID,Title,Licence,Classification,Margin
table a.csv $head '1,Tides,CC BY-NC 4.0,Public,76%' '2,Berths,CC BY 4.0,Public,12%' '3,Debts,,Confidential,9%'
gives '.new == 2 and .questions == [] and .changes == [{id: "1", outcome: "new"}, {id: "2", outcome: "new"}]' publish a.csv
is_absent 76%
gives '.unchanged == 2 and .changes == []' publish a.csv
table b.csv $head '1,Tides,ODbL,Public,76%' '2,Berths,CC BY 4.0,Confidential,12%' '4,Winds,CC0,Public,1%' '5,Deals,,Partners,2%'
exits 0 publish b.csv --dry-run
says 'new 4 Winds'
says 'changed 1 /license: '
says 'withdrawn 2 private'
says 'waiting 5 value:Classification=Partners'
says '"Margin"'
gives '.changes[0].properties[0] | .path == "/license" and (.was | tostring | test("NC"; "i")) and (.now | tostring | test("odbl"; "i"))' \
	publish b.csv --dry-run
exits 5 publish b.csv --strict
is_absent Winds
is_absent Berths
gives '.new == 2 and .withdrawn == 0' publish b.csv --strict --answer value:Classification=Partners=request
gives '.questions == [] and .new + .changed == 0' publish b.csv

# A table with these rows has their source, which misses its deciding column, and keeps private rows out without it.
table c.csv ID,Title,Licence '1,Tides,ODbL' '3,Debts,' '7,Waves,CC0'
exits 1 publish c.csv
says 'deciding column "Classification" is missing'
is_absent Waves
gives '.new == 1 and .changed == 0 and .held == 1' publish c.csv --answer column:Classification=omit
is_absent Debts
sources 1
exits 0 show a/4
gives '.new == 1' publish c.csv --answer row:3=accept
table d.csv ID,Title,Licence '8,Berths,CC BY 4.0'
gives '.new == 0 and .questions[0].reason == "like_withheld"' publish d.csv

# An omitted column holds a row that it marks as private.
fresh
table a.csv ID,Title,Licence,Tier 1,Tides,CC0,Public 2,Berths,CC0,Public
gives '.new == 2' publish a.csv
table a.csv ID,Title,Licence,Tier 1,Tides,CC0,Public 3,Debts,CC0,Confidential
gives '.new == 0' publish a.csv

# Edits stay, withdrawn rows are held, and --withdraw-missing spares later whole listings.
fresh
table a.csv ID,Title,Licence 1,Tides,CC0 2,Berths,CC0
gives '.new == 2' publish a.csv
table edit.jsonl '{"id": "1", "listing": {"title": {"und": "Tide tables"}}}' '{"id": "9", "listing": {"title": {"und": "Ferries"}}}'
gives '.changed == 1 and .source == null' publish edit.jsonl
exits 0 withdraw 2
gives '.changed == 0 and .held == 1 and .changes == []' publish a.csv --withdraw-missing --yes
is_public 'Tide tables'

# Erased text waits in a whole listing.
table edit.jsonl '{"id": "6", "listing": {"title": {"und": "Patients"}, "description": {"und": "Home addresses of the patients"}}}'
gives '.new == 1' publish edit.jsonl
exits 0 withdraw 6 --erase
exits 5 publish edit.jsonl
is_absent Patients
gives '.new == 1' publish edit.jsonl --answer row:6=accept

# Records without identifiers are recognised, but a namesake from another file replaces nothing.
fresh
table a.csv 'Title,Description,Landing page' 'Budget,Of the port,https://example.org/port'
gives '.changes[0] | (.id | test("^[0-9a-f]{16}$")) and .title == "Budget"' publish a.csv
table a.csv 'Title,Description,Landing page' 'Budget,Of the whole port,https://example.org/port'
gives '.changed == 1 and .new == 0' publish a.csv
table b.csv 'Title,Description,Landing page' 'Budget,Of the airport,https://example.org/air'
gives '.changed == 0 and .new == 1' publish b.csv

# A named source adopts the listings with their choices, and the empty automatic source is deleted.
fresh
table a.csv Title,Description,Hours,Margin 'Speech,Calls in Dutch,1200,76%' 'Signs,Videos of signs,30,12%'
gives '.new == 2' publish a.csv --map Hours=extra
gives '.unchanged == 2 and .new == 0' publish a.csv --source corpora --accept-layout
sources 0
exits 4 publish a.csv

# The options that describe one file do not apply to the next.
fresh
table a.json '{"dataset": [{"identifier": "1", "title": "Marées"}]}'
table b.json '{"dataset": [{"identifier": "2", "title": "Berths"}]}'
gives '.new == 1' publish a.json --lang fr --default license=CC0-1.0 --default accessRights=restricted
gives '.new == 1' publish b.json
gives '.listing | .license == null and .title.fr == null' show a/2
exits 0 publish a.json --lang fr
gives '.listing.accessRights | test("restricted"; "i")' show a/1

# The language of the data tags only text that is in that language.
fresh
table a.csv ID,Title,Description,Language 1,公共債務情形,每月公共債務資訊,zh-Hant \
	'2,Marées,Les hauteurs de la mer dans le port,fr' '3,Speech,Recordings of the calls to the port,fr' \
	4,Wells,Depths,fr 5,人口統計,市の人口をまとめたデータです,ja
gives '.new == 5' publish a.csv
for pair in 1=zh-Hant 2=fr 3=und 4=und 5=ja; do
	gives "[.listing.title, .listing.description | keys[]] | unique == [\"${pair#*=}\"]" show "a/${pair%=*}"
done
exits 0 publish a.csv --lang en
gives '.listing.title == {en: "Wells"}' show a/4

# An unchanged text keeps its published tag, unless that is clearly wrong.
fresh
table a.jsonl '{"id": "1", "listing": {"identifier": ["1"], "title": {"fr": "Puits"}, "description": {"fr": "Profondeurs"}, "language": ["fr"]}}' \
	'{"id": "2", "listing": {"identifier": ["2"], "title": {"fr": "Speech"}, "description": {"fr": "Recordings of the calls to the port"}, "language": ["fr"]}}'
exits 0 publish a.jsonl --format native
table a.csv ID,Title,Description,Language 1,Puits,Profondeurs,fr '2,Speech,Recordings of the calls to the port,fr'
gives '.unchanged == 1 and [.changes[].id] == ["2"]' publish a.csv
gives '.unchanged == 2' publish a.csv
gives '.listing.title == {und: "Speech"}' show a/2
sed -i s/Profondeurs/Depths/ a.csv
gives '.changed == 1' publish a.csv
gives '.listing | .title == {fr: "Puits"} and .description == {und: "Depths"}' show a/1

# A table of data is refused.
table data.csv Name,Age,Town Ann,31,Delft Bob,45,Gouda
exits 1 publish data.csv
is_absent Ann

# Rows that gain identifiers keep their listings, also when they change or become private later.
fresh
table a.csv Title,Description,Classification Rice,Yields,Public Maize,Yields,Public
gives '.new == 2' publish a.csv
table a.csv ID,Title,Description,Classification r,Rice,Yields,Public m,Maize,Yields,Public w,Wheat,Yields,Public
gives '[.new, .changed, .live] == [1, 2, 3]' publish a.csv --map ID=identifier
gives '.unchanged == 3' publish a.csv
table b.csv Identifier,Title,Description other,Rice,Yields more,Oats,Prices most,Rye,Prices
gives '.new == 3' publish b.csv
table a.csv ID,Title,Description,Classification r,Paddy,Yields,Public m,Maize,Yields,Confidential w,Wheat,Yields,Public
gives '[.new, .changed, .withdrawn, .live] == [0, 1, 1, 5]' publish a.csv

# Files with different columns can be published together, and each follows its own deciding column.
fresh
table a.csv ID,Title,Description,Classification 1,Rice,Yields,Public 2,Debts,Sums,Confidential
table b.csv Title,Description,Status Oats,Yields,Published Rye,Yields,Draft
table c.csv Title,Description,Licence Maize,Yields,CC0-1.0
gives '.new == 3 and .questions == []' publish c.csv a.csv b.csv
table b.csv Title,Description,Status Oats,Yields,Published Rye,Yields,Published
gives '[.new, .unchanged] == [1, 3]' publish c.csv a.csv b.csv

# A private row stays held if its own file loses the column that another file keeps.
table d.csv ID,Title,Description,Classification 3,Beans,Yields,Public
gives '.new == 1' publish a.csv d.csv
table a.csv ID,Title,Description 1,Rice,Yields 2,Debts,Sums
gives '[.new, .held] == [0, 1]' publish a.csv d.csv
gives '[.new, .held] == [0, 1]' publish a.csv d.csv

# A deciding column still decides if its cells are published, as the report suggests.
for source in '' '--source s --accept-layout'; do
	fresh
	table a.csv 'ID,Title,Description,Publish on portal?' 1,Clinics,Places,yes 2,Patients,Names,no
	# shellcheck disable=SC2086
	gives '[.changes[] | select(.outcome == "new").id] == ["1"]' publish a.csv --map 'Publish on portal?=extra' $source
done
