#!/bin/sh
# A run without --source continues the source whose rows it has, and no other list gets its choices.
. "${srcdir:?}/tests/cli/source.sh"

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

# Next month's file keeps the choices.  Another list with the same headings gets none that opens.
fresh
head=ID,Title,Description,Customer
table may.csv $head A1,Tides,Heights,Sailors A2,Winds,Speeds,Pilots
gives '.new == 2' publish may.csv --map Customer=extra --default license=CC0-1.0 --lang en
table june.csv $head A1,Tides,Heights,Sailors A2,Winds,Speeds,Pilots A3,Waves,Periods,Surfers
gives '[.new, .changed, .unchanged] == [1, 0, 2]' publish june.csv
gives '.listing | .title == {en: "Waves"} and .license != null' show a/A3
is_public Surfers
table sold.csv $head B1,Calls,Arrivals,Nordbank B2,Rates,Prices,Sudbank
gives '.new == 2' publish sold.csv
gives '.listing | .license == null and .title.en == null' show a/B1
is_absent Nordbank
sources 2
[ ! -s "$FEDCAT_DIR/columns" ] || fail "a mapping was saved for the whole node"

# One run cannot have the choices of both lists.
exits 4 publish june.csv sold.csv
says 'whose choices differ'
is_absent Nordbank

# --withdraw-missing spares the other list, and a default can be removed.
gives '[.withdrawn, .live] == [1, 4]' publish may.csv --withdraw-missing --yes
gives '.changed == 2' publish may.csv --default license=
gives '.listing.license == null' show a/A1
gives '.unchanged == 2' publish may.csv

# A new column waits, even if its heading is known.
table july.csv $head,Licence A1,Tides,Heights,Sailors,ODbL A2,Winds,Speeds,Pilots,ODbL
gives '.changed == 0 and [.questions[].name] == ["column:Licence"]' publish july.csv
gives '.changed == 2' publish july.csv --map Licence=license
gives '.unchanged == 2 and .questions == []' publish july.csv

# A new source inherits the omissions, private values and restricted access of all similar ones.
fresh
head=ID,Title,Description,Keywords,Tier
table a.csv $head A1,Tides,Heights,sea,Gold A2,Debts,Sums,money,Blue
gives '.new == 1' publish a.csv --map Description=omit --answer value:Tier=Gold=none --answer value:Tier=Blue=private
table b.csv $head B1,Winds,Speeds,air,Gold
gives '.new == 1' publish b.csv --map Keywords=omit --answer value:Tier=Gold=none --default accessRights=restricted
table c.csv $head C1,Waves,Periods,surf,Gold C2,Loans,Terms,money,Blue
gives '.new == 0 and [.questions[].name] == ["value:Tier=Gold"]' publish c.csv
gives '.new == 1' publish c.csv --answer value:Tier=Gold=none
gives '.listing | .description == null and .keyword == null and (.accessRights | test("restricted"; "i"))' show a/C1
is_absent Loans

# A row whose id belongs to another list changes nothing there, whether it is public, sold or private.
fresh
table ports.csv ID,Title,Description 1,Calls,Arrivals 2,Rates,Prices 3,Berths,Depths
gives '.new == 3' publish ports.csv
table air.csv ID,Title,Price,Classification '1,Dust,EUR 5,Public' 2,Noise,,Confidential 4,Ozone,,Public
for _ in 1 2; do
	gives '[.changed, .withdrawn, .live] == [0, 0, 4] and [.questions[] | .name, .reason] == ["row:1", "replaced"]' \
		publish air.csv --withdraw-missing
	gives '.unchanged == 3 and .questions == []' publish ports.csv
done
gives '.changed == 1' publish air.csv --answer row:1=accept
gives '.unchanged == 2 and .questions == []' publish air.csv

# The same name, headings and ids suffice, but a wholly different dataset still waits.
fresh
table list.csv ID,Title,Description 1,Calls,Arrivals 2,Rates,Prices
gives '.new == 2' publish list.csv
table list.csv ID,Title,Description '1,Port calls,Arrivals' 2,Noise,Levels
gives '.changed == 1 and [.questions[] | .name, .reason] == ["row:2", "replaced"]' publish list.csv
gives '.changed == 1' publish list.csv --answer row:2=accept
fresh
table list.csv ID,Title 1,Calls 2,Rates
gives '.new == 2' publish list.csv
table list.csv ID,Title '1,Port calls' '2,Freight rates'
gives '.changed == 2' publish list.csv
table other.csv ID,Title 1,Dust 2,Noise
gives '[.changed, .held] == [0, 2]' publish other.csv
sources 1

# Renumbered rows keep their ids.
table list.csv ID,Title 1,Berths '2,Port calls' '3,Freight rates'
gives '.new == 1 and .questions == []' publish list.csv
gives '.listing.title.und == "Port calls"' show a/1
gives '.unchanged == 3' publish list.csv

# A file is found even if only its source's choices give it the same titles.
fresh
table a.csv Title,Alias,Keywords 'Deal with Nordbank,Calls,sea' 'Deal with Sudbank,Rates,sea'
gives '.new == 2' publish a.csv --map Title=omit --map Alias=title
cp a.csv b.csv
gives '[.new, .unchanged] == [0, 2]' publish b.csv
gives '[.new, .unchanged] == [0, 2]' publish b.csv --source deals --accept-layout
is_absent Nordbank

# A workbook keeps its sheet.  With wholly new rows, it needs the choice again.
# book FILE ROW [NAME]: the sheet "All" has a private product, and the sheet "Offer", or NAME, has this row.
book() {
	python3 - "$@" <<'END'
import sys, zipfile
sheets = {"All": "P9,Feed for Nordbank", (sys.argv[3:] or ["Offer"])[0]: sys.argv[2]}
with zipfile.ZipFile(sys.argv[1], "w") as book:
    book.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
    book.writestr("content.xml", "<o:document-content " + " ".join(
        f'xmlns:{short}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"'
        for short, name in (("o", "office"), ("t", "table"), ("x", "text"))) + "><o:body><o:spreadsheet>" + "".join(
        f'<t:table t:name="{name}">' + "".join("<t:table-row>" + "".join(
            f"<t:table-cell><x:p>{cell}</x:p></t:table-cell>" for cell in line.split(",")) + "</t:table-row>"
            for line in ("ID,Title", row)) + "</t:table>"
        for name, row in sheets.items()) + "</o:spreadsheet></o:body></o:document-content>")
END
}
fresh
book may.ods P1,Calls
gives '.new == 1' publish may.ods --sheet Offer
book june.ods P1,Calls
gives '[.new, .unchanged] == [0, 1]' publish june.ods
book july.ods P2,Rates
exits 4 publish july.ods
says 'the sheet "All" was left out'
gives '.new == 1' publish july.ods --sheet Offer
book august.ods P1,Calls
gives '[.new, .unchanged] == [0, 1]' publish august.ods
book august.ods P1,Calls Renamed
exits 4 publish august.ods
says 'the sheet "All" was left out'
is_absent Nordbank

# So does a workbook whose --source is forgotten.
fresh
gives '.new == 1' publish may.ods --sheet Offer --source offers --accept-layout
exits 4 publish may.ods
says 'the sheet "All" was left out'
is_absent Nordbank

# An unknown value withdraws its listing even if the heading was only guessed to decide.
fresh
printf '%s\n' ID,Title,機密区分 1,Calls,公開 2,Tides,公開 >levels.csv
gives '.new == 2' publish levels.csv
sed -i '$s/公開/役員限り/' levels.csv
gives '[.withdrawn, .live, (.questions | length)] == [1, 1, 1]' publish levels.csv

# A proposed encoding may be the reason why no heading is known.
printf 'Caf\351s,Gr\366\337en\nZ\374rich,gro\337\n' >latin.csv
for source in '' --source=latin; do
	exits 1 publish latin.csv $source
	says 'the file is not UTF-8, and was read as'
done

# A title column that only the headings suggest is found, in later runs too.
fresh
gives '.new > 0' publish "$srcdir/tools/demo-data/price-list.csv"
cp "$srcdir/tools/demo-data/price-list.csv" prices.csv
gives '.new + .changed == 0 and .unchanged > 0' publish prices.csv
sources 1

# The mappings that an earlier release saved for the node open nothing in a new list.
fresh
printf '%s\n' Customer=extra Keywords=omit >"$FEDCAT_DIR/columns"
table a.csv ID,Title,Keywords,Customer 1,Calls,harbour,Nordbank
gives '.new == 1' publish a.csv
is_absent Nordbank
is_absent harbour
# They are imported for listings that were published with them.
table old.jsonl '{"id": "7", "listing": {"identifier": ["7"], "title": {"und": "Tides"}, "extra": {"Customer": "Sailors"}}}'
gives '.new == 1' publish old.jsonl
table b.csv ID,Title,Customer 7,Tides,Sailors
gives '.layout.columns.customer == "extra"' publish b.csv
: >"$FEDCAT_DIR/columns"
gives '.unchanged == 1' publish b.csv

# With many sources, files without a choice share one.  A choice takes its file out again.
fresh
for n in $(seq 53); do
	table "$n.json" "{\"dataset\": [{\"identifier\": \"d$n\", \"title\": \"Berth $n\"}]}"
	exits 0 publish "$n.json"
done
sources 51
gives '.changed == 1' publish 52.json --default license=CC0-1.0
gives '.unchanged == 1' publish 52.json
gives '.unchanged == 1' publish 53.json
gives '[.withdrawn, .live] == [0, 53]' publish 51.json --withdraw-missing --yes

# After a rejection, missing listings stay until they are confirmed.
fresh
# catalogue FILE RECORD...: nine good records, and the given ones.
catalogue() {
	file=$1
	shift
	{
		seq 9 | jq '{identifier: "d\(.)", title: "Berth \(.)"}'
		printf '%s\n' "$@"
	} | jq -s '{dataset: .}' >"$file"
}
catalogue a.json '{"identifier": "x", "title": "Cranes"}' '{"identifier": "y", "title": "Tugs"}'
gives '.new == 11' publish a.json
catalogue a.json '{"identifier": "x", "size": 1}'
exits 4 publish a.json --withdraw-missing
says '1 record was rejected'
is_public Tugs
gives '[.withdrawn, .live] == [1, 10]' publish a.json --withdraw-missing --yes

# The report ends with a command that answers, whatever characters the names have.
fresh
table "it's a list.csv" ID,Title,Classification 1,Calls,Public "2,Rates,\$(touch ran) 'A' \\ b" 3,Tugs,-x
exits 0 publish "it's a list.csv" --default 'publisher=Port & Co'
tail -n 1 out | sed 's/=ANSWER/=request/g' >answer.sh
sh answer.sh >out 2>err </dev/null || fail "$(cat answer.sh out err)"
[ ! -e ran ] || fail "a cell was run as a command"
gives '.unchanged == 3 and .questions == []' publish "it's a list.csv"
# So does a refusal.
printf 'ID,Title\nR1,Stra\337en und Pl\344tze in M\374nchen\n' >roads.csv
for source in '' '--source roads'; do
	# shellcheck disable=SC2086
	exits 4 publish roads.csv $source --prefix "r${source:+s}-" --yes
	tail -n 1 err >answer.sh
	sh answer.sh >out 2>err </dev/null || fail "$(cat answer.sh out err)"
done
is_public 'Straßen'

# On a terminal, a first run asks at once, and a later one does not.
fresh
table a.csv ID,Title,Classification 1,Calls,Public 2,Rates,Partners
printf 'request\n' | script -qec "fedcat publish a.csv" /dev/null >out || fail "$(cat out)"
is_public Rates
echo 3,Tugs,Board >>a.csv
printf 'request\n' | script -qec "fedcat publish a.csv" /dev/null >out || fail "$(cat out)"
says "fedcat publish a.csv --answer 'value:Classification=Board=ANSWER'"
is_absent Tugs
