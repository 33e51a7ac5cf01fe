#!/bin/bash
# A dataset's columns: every stored shape in search, pages, MCP and exports, and tables with one row for each column.
. "${srcdir:?}/tests/cli/nodes.sh"
found a
export FEDCAT_DIR
FEDCAT_DIR=$(dir a)

run() { "$@" >out 2>err || fail "$*: $(cat out err)"; }
says() { grep -qF -e "$2" "$1" || fail "no '$2' in: $(cat "$1")"; }
publish() { run fedcat publish --force-new-log "$@"; }
# holds FILTER: it is true of the file "out".
holds() { jq -e "$1" out >/dev/null || fail "not true: $1: $(cat out)"; }
listing() { fedcat show "a/$1" --json | jq .listing >out; }
# finds QUERY ID COLUMN: the only result, and the column that it names.
finds() {
	run fedcat search "$1" --json
	holds "[.hits[] | [.id, .column.name]] == [[\"$2\", $3]]"
}
get_dataset() {
	jq -nc --arg id "$1" '{jsonrpc: "2.0", id: 1, method: "tools/call",
		params: {name: "get_dataset", arguments: {member: "a", id: $id}}}' | fedcat mcp |
		jq .result.structuredContent >out
}

# --- stored shapes
cat >package.json <<'X'
{"name": "package", "title": "Tide gauges", "resources": [{"path": "https://example.org/t.csv", "schema": {"fields": [
 {"name": "gauge", "description": "Name of the pier"}, {"name": "surgeHeight", "type": "number"}]}}]}
X
cat >ddi.xml <<'X'
<codeBook xmlns="ddi:codebook:2_5"><stdyDscr><citation><titlStmt><titl>Farm census</titl><IDNo>ddi</IDNo></titlStmt>
</citation></stdyDscr><dataDscr><var name="v4"><labl>Keeps goats</labl></var></dataDscr></codeBook>
X
cat >schema.json <<'X'
{"@context": "https://schema.org/", "@type": "Dataset", "identifier": "schema", "name": "Buoys",
 "variableMeasured": ["salinity", {"@type": "PropertyValue", "name": "ntu", "description": "Turbidity"}]}
X
cat >croissant.json <<'X'
{"@context": {"@vocab": "https://schema.org/", "@language": "en", "cr": "http://mlcommons.org/croissant/"},
 "@type": "Dataset", "identifier": "croissant", "name": "Birds", "cr:recordSet": {"@type": "cr:RecordSet", "@id": "rings",
 "cr:field": {"@type": "cr:Field", "@id": "rings/wingspan", "cr:dataType": {"@id": "https://schema.org/Float"}}}}
X
cat >catalogue.json <<'X'
{"results": [{"permalink": "https://example.org/d/aaaa-1111", "resource": {"id": "aaaa-1111", "name": "Permits",
 "columns_field_name": ["fee", "zone"], "columns_name": ["Fee", "Zone"], "columns_description": ["", "Borough code"]}}]}
X
echo '{"id": "bbbb-2222", "name": "Trees", "viewType": "tabular", "columns": [{"fieldName": "dbh", "name": "Girth"}]}' >view.json
echo '{"dataset_id": "ods", "metas": {"title": "Bikes"}, "fields": [{"name": "docks", "type": "int"}]}' >ods.json
cat >argentina.json <<'X'
{"dataset": [{"identifier": "argentina", "title": "Cosecha", "distribution": [
 {"downloadURL": "https://example.org/c.csv", "field": [{"title": "hectareas", "type": "number"}]}]}]}
X
jq -nc '{id: "wide", listing: {title: {en: "Ledger"}, extra: {tables: [
	{name: "entries", columns: [range(400) | {name: "c\(.)"}]}, 7, {name: "<b>", columns: [{name: "iban"}, null]}]}}},
	{id: "odd", listing: {title: {en: "Odd"}, extra: {tables: "oak", fields: ["oak"], variables: [1], columns: {a: "oak"}}}}' >own.jsonl
publish ./*.json ddi.xml own.jsonl

finds surge package '"surgeHeight"'
finds 'tide pier' package '"gauge"'
finds 'tide gauges' package null
finds column:gauge package '"gauge"'
finds goat ddi '"v4"'
holds '.hits[0].column.description == "Keeps goats"'
finds salinity schema '"salinity"'
finds turbidity schema '"ntu"'
finds wingspan croissant '"wingspan"'
finds borough aaaa-1111 '"zone"'
finds girth bbbb-2222 '"dbh"'
finds docks ods '"docks"'
finds hectareas argentina '"hectareas"'
finds iban wide '"iban"'
fedcat search oak --json >out || :
holds '.total == 0'
run fedcat search goat
says out 'Column: v4 - Keeps goats'
run fedcat show a/ods
says out 'docks (int)'
get_dataset croissant
holds '[.columns[] | [.name, .type]] == [["wingspan", "Float"]]'
get_dataset wide
holds '(.columns | length) == 300 and .columns_in_all == 401 and .columns[0] == {table: "entries", name: "c0"}'

start a
page() { get a "$1" | tr -d '\n'; }
[[ $(page /listing/a/wide) == *'id="columns"'*'>c19<'*'380 more columns'*'>c399<'*'&lt;b&gt;'*'>iban<'* ]] ||
	fail "the page does not fold the tables"
[[ $(page /listing/a/odd) != *'id="columns"'* ]] || fail "other values are shown as columns"
[[ $(page /listing/a/ddi) == *'"variableMeasured"'*'Keeps goats'* ]] || fail "the variables are not exported"
[[ $(page '/?q=goats') == *'Matching column:'*v4* ]] || fail "the result does not name the column"

# --- one row for each column
names='[.extra.tables[].columns[].name]'
cat >rows.csv <<'X'
ID,Title,Rights,Download URL,column.name,column.type,column.description,Publish
ships,Ships,No resale,https://example.org/s.csv,owner,text,,no
,,,,total,integer,Crew and passengers,yes
,,,,na,,,yes
ports,Ports,,https://example.org/p.csv,secret,text,,yes
ships,,,,flag,text,,yes
,Ports,,https://example.org/p.csv,depth,number,,yes
,,,,tariff,number,Do not publish,
,,,,berths,,,
staff,Staff,,,salary,number,,no
,,,,grade,text,,
X
publish rows.csv --json --answer links=yes
holds '.input | [.rows_total, .rows_published, .rows_merged, .rows_held] == [10, 2, 4, 4]'
listing ships
holds "$names"' == ["total", "na", "flag"] and .title.und == "Ships" and .rights.und == "No resale"'
holds '.extra.tables[0].columns[0] == {name: "total", type: "integer", description: "Crew and passengers"}'
listing ports
holds "$names"' == ["secret", "depth", "berths"] and (.distribution | length) == 1'
fedcat export --format native >out
! grep -E 'owner|tariff|salary|grade' out || fail "a private row was published"

# A title alone begins a dataset, and a remark in the first row hides only its column.
cat >mapped.csv <<'X'
Dataset,Sheet,Field,Meaning
Mines,,,
,pits,ore,
,shafts,level,
,pits,tonnes,
Quarries,,blaster,Do not publish
Quarries,,stone,
Note: the list is incomplete.,,,
X
maps=(--map Sheet=column.table --map Field=column.name --map Meaning=column.description)
publish mapped.csv --source mines --accept-layout "${maps[@]}"
finds tonnes "$(fedcat search title:mines --json | jq -r '.hits[0].id')" '"tonnes"'
fedcat export --format native | jq -s 'map(.listing | {(.title.und // ""): .extra.tables}) | add' >out
holds '.Mines == [{name: "pits", columns: [{name: "ore"}, {name: "tonnes"}]}, {name: "shafts", columns: [{name: "level"}]}]'
holds '.Quarries == [{columns: [{name: "stone"}]}]'
publish mapped.csv --source mines --json
holds '.unchanged == 2'

# Where each row has its title, a title alone is a section heading.
printf '%s\n' 'Dataset,column.name,column.type' 'Transport,,' 'Trams,line,text' 'Trams,stop,text' >sections.csv
publish sections.csv --json
holds '.new == 1'

# Headings: both a name and a type are needed, and a source keeps its layout.
printf '%s\n' 'ID,信息资源名称,信息项名称,数据类型' 'bus,公交线路,线路号,字符型C' 'bus,公交线路,票价,数值型N' >guide.csv
publish guide.csv
listing bus
holds "$names"' == ["线路号", "票价"] and .type == null'
printf '%s\n' 'ID,Dataset,Data type' 'maps,Maps,Raster' >plain.csv
publish plain.csv
listing maps
holds '.extra.tables == null'
printf '%s\n' 'ID,Dataset,column_name,data_type' 'kept,Kept,x,y' >kept.csv
publish kept.csv --source kept --accept-layout --map column_name=extra --map data_type=extra
publish kept.csv --source kept
listing kept-kept
holds '.extra == {column_name: "x", data_type: "y", "fedcat:shown": ["column_name", "data_type"]}'

{
	echo 'ID,Dataset,column.name,column.description'
	for i in $(seq 1500); do printf 'huge,Huge,c%d,%0200d\n' "$i" "$i"; done
} >huge.csv
publish huge.csv
says out 'the listing would be too large'

# --- properties that only properties.txt names
printf '%s\n' 'ID,Dataset,Step,Download URL,Terms' 'rain,Rain,P1D,https://example.org/r.csv,No resale' >rain.csv
publish rain.csv --map Step=temporalResolution --map Terms=distribution.rights
listing rain
holds '.extra.temporalResolution == "P1D" and .distribution[0].rights.und == "No resale"'
! fedcat publish rain.csv --map Step=policy 2>err || fail "a policy is no simple property"
says err 'unknown property'

# --- example values are data
printf 'ID,Title,column.name,column.type,Example\npay,Payroll,salary,int,91234\n' >examples.csv
publish examples.csv
listing pay
holds '.extra == {tables: [{columns: [{name: "salary", type: "int"}]}]}'
