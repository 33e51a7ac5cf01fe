#!/bin/sh
# Paths, access codes, passwords and the download links of closed data are not published.
. "${srcdir:?}/tests/cli/source.sh"
found nbs uni
FEDCAT_DIR=$(dir nbs)
export FEDCAT_DIR

cat >cells.csv <<'TABLE'
ID,Title,Description,Licence,Link,Download URL,Documentation,Sample
1,Berths,"At ftp://bob:SECRET@ftp.example.org/a, or https://example.org:8080/a@b",CC0,\\files01\SECRET\b.xlsx,S:\SECRET\a.csv,file:///home/SECRET/a.pdf,https://u:SECRET@example.org/s.csv
2,Tides,Hourly,CC0,https://example.org/s/1abc 提取码: SECRET,/mnt/SECRET/a.csv,smb://files01/SECRET/a,
3,Tugs,Daily,CC0,Portal: https://example.org/p password SECRET,Data: https://example.org/a.csv pw SECRET; Docs: https://example.org/b.csv,ask SECRET,
4,Pilots,Weekly,CC0,www.example.org/e,bob:SECRET@ftp.example.org/a.csv,https://example.org/a?pwd=SECRET&id=1&password=SECRET&pwd=SECRET&z=1,
5,Cranes,Yearly,CC0,https://bob:SE/CRET#SECRET@example.org/f,sftp://a@b.org:SEC@SECRET@example.org/f.csv,C:SECRET\a.csv,
6,Locks,Monthly,CC0,https://example.org/j，密码SECRET,https://example.org/j?a=1 access code SECRET,clients/SECRET/x.xlsx,
TABLE
exits 0 publish cells.csv --source cells --prefix c- --accept-layout --report report.csv
grep -qF 'files01\SECRET' report.csv || fail "the report lacks the dropped path: $(cat report.csv)"
is_absent SECRET
for text in '"https://example.org/a?id=1&z=1"' 'ftp://ftp.example.org/a, or https://example.org:8080/a@b' \
	'"sftp://example.org/f.csv"' '"/landingPage":"www.example.org/e"' '"https://example.org/j?a=1"'; do
	is_public "$text"
done

# Other formats lose their passwords too.
printf '%s\n' '{"dataset": [{"title": "Quays", "landingPage": "https://u:SECRET@example.org/q",
	"distribution": [{"downloadURL": "D:\\SECRET\\q.csv", "format": "CSV"}], "mirror": "ftp://u:SECRET@example.org/m"}]}' >data.json
gives '.new == 1 and .questions == []' publish data.json
echo '{"id": "n", "listing": {"title": {"en": "Piers"}, "landingPage": "https://u:SECRET@example.org/n"}}' >native.jsonl
gives '.new == 1' publish native.jsonl
is_absent secret
is_absent SECRET

# prices FEE [ACCESS]: a price list without ids, in which "Port names" has these terms.
prices() {
	cat >prices.csv <<TABLE
Title,Description,Access,Price,Download link,Landing page,Sample
Port calls,Calls of 2023,On request,EUR 500,www.example.org/paid/2023.csv,https://example.org/shop,https://example.org/sample.csv
Port calls,Calls of 2024,On request,EUR 500,https://example.org/paid/2024.csv,https://example.org/shop/2,https://example.org/sample.csv
Port names,Names and codes,${2:-Public},$1,https://example.org/names.csv,,
TABLE
}
prices ''
gives '.new == 3 and [.questions[] | .name, .rows] == ["links:", 2]' \
	publish prices.csv --source shop --prefix s- --accept-layout --answer rows=dataset
is_absent /paid/
for text in names.csv sample.csv example.org/shop; do is_public "$text"; done
gives '.unchanged == 3 and [.questions[].name] == ["links:"] and [.input | .files_published, .files_held] == [1, 2]' \
	publish prices.csv --source shop
prices 'EUR 20' 'On request'
gives '.changed == 1 and .questions[0].rows == 3' publish prices.csv --source shop
is_absent names.csv
gives '[.questions[].name] == ["links:"]' source show shop
gives '.changed == 3 and .questions == []' publish prices.csv --source shop --answer links=yes
is_public /paid/2023.csv
gives '.unchanged == 3' publish prices.csv --source shop
exits 0 source set shop --answer links:=no
gives '.changed == 3 and .new == 0 and .questions == []' publish prices.csv --source shop
is_absent /paid/

# A closed listing that has its link already keeps it until the answer.
printf 'ID,Title,Access,Download URL\n1,Dredging,Restricted,https://example.org/old.csv\n' >old.csv
echo '{"id": "o-1", "listing": {"title": {"und": "Dredging"}, "identifier": ["1"], "accessRights": "Restricted",
	"distribution": [{"downloadURL": "https://example.org/old.csv"}]}}' | tr -d '\n' >old.jsonl
exits 0 publish old.jsonl --answer links=yes
echo '2,Soundings,Restricted,https://example.org/new.csv' >>old.csv
gives '.new == 1 and any(.questions[]; .name == "links:" and .rows == 2)' publish old.csv --source old --prefix o- --accept-layout
is_public old.csv
is_absent new.csv

# Without its link, a dataset still leads to its DOI.
printf 'DOI,Title,Access,Download URL\n10.5072/wrecks,Wrecks,Restricted,https://example.org/wrecks.csv\n' >doi.csv
exits 0 publish doi.csv --source doi --prefix d- --accept-layout
is_public '"landingPage":"https://doi.org/10.5072/wrecks"'
is_absent wrecks.csv
echo '10.5072/reefs,Reefs,Restricted,https://doi.org/10.5072/reefs' >>doi.csv
gives '.new == 1' publish doi.csv --source doi
gives '.unchanged == 2' publish doi.csv --source doi

# A delivery need not look like a file: its heading is unknown, or it leads to a shared folder or has a token.
cat >delivery.csv <<'TABLE'
ID,Title,Description,Price,Licence,Delivery
1,Pipes,Lengths,EUR 5,,https://example.org/HIDDEN/1
2,Valves,Types,,CC0,https://example.org/open/2
TABLE
gives '.new == 2 and [.questions[] | .name, .rows, .example] == ["links:", 1, "d-1"] and
	(.questions[0].text | contains(": 1, such as d-1. May"))' publish delivery.csv --prefix d-
gives '.unchanged == 2 and [.questions[].name] == ["links:"]' publish delivery.csv --prefix d-
cat >folders.csv <<'TABLE'
ID,Title,Description,Access,Link
1,Mains,Lengths,On request,https://drive.google.com/file/d/HIDDEN/view
2,Meters,Types,On request,https://example.org/get?id=2&Token=HIDDEN
3,Drains,Depths,On request,https://example.org/product?id=3
TABLE
gives '.new == 3 and [.questions[] | .name, .rows] == ["links:", 2]' publish folders.csv --prefix f-
for text in open/2 'product?id=3'; do is_public "$text"; done

# A price shows that a row is sold, even if its column is omitted.
number=0
for cell in 'Annual subscription,GBP 500' 'Rate,$12' 'Paid,Yes' '是否收费,是'; do
	number=$((number + 1))
	printf '%s\n' "ID,Title,Description,Licence,Download URL,${cell%,*}" \
		"1,Sewers $number,Flows,,https://example.org/HIDDEN$number.csv,${cell#*,}" >omitted.csv
	gives '[.questions[] | .name, .rows] == ["links:", 1]' publish omitted.csv --prefix "om$number-"
done
is_absent HIDDEN
gives '.changed == 1' publish delivery.csv --prefix d- --map Delivery=landingPage
is_public HIDDEN/1

# asks ROWS PREFIX HEADINGS CELLS [OPTION...]: so many rows of a new list with these further columns have closed links.
asks() {
	printf '%s\n' "ID,Title,Download URL$3" "1,Survey $2,https://example.org/$2.csv$4" >"$2.csv"
	rows=$1 name=$2
	shift 4
	for _ in first second; do
		gives "[.questions[] | select(.name == \"links:\") | .rows] | (add // 0) == $rows" \
			publish "$name.csv" --source "$name" --prefix "$name-" --accept-layout --answer rows=dataset "$@"
	done
	if [ "$rows" = 0 ]; then is_public "/$name.csv"; else is_absent "/$name.csv"; fi
}
asks 0 bare '' ''
asks 1 unpriced ,Price ',EUR 5' --map Price=omit
asks 1 priceless ,Price , --map Price=fee
asks 1 omits ,Shelf ,B4
asks 1 custom ,Licence ',Acme licence 2'
asks 0 licensed ,Licence,Shelf ',CC BY-NC 4.0,B4'
asks 0 stated ,Access,Shelf ,Public,B4
asks 0 defaulted ,Shelf ,B4 --default license=CC0-1.0
asks 1 overridden ,Licence ',Acme licence 2' --default license=CC0-1.0

# A column that nobody has mapped is not published either.  The public link stays.
printf '%s\n' 'ID,Title,Download URL,Price' '1,Survey bare,https://example.org/bare.csv,' \
	'2,Buoys,https://example.org/buoys.csv,EUR 9' >bare.csv
gives '.changed == 0' publish bare.csv --source bare
is_absent buoys.csv
is_public /bare.csv

# Keys count in tables, whatever the licence.
cat >keys.csv <<'TABLE'
ID,Title,Licence,Download URL,Landing page
1,Calls,CC0,https://example.org/a.csv?api_key=KEYED,https://example.org/a?subscription-key=KEYED
2,Rates,CC0,https://example.org/b.csv?sp=r&X-Amz-Signature=KEYED,
3,Loads,CC0,,https://example.org/c#access_token=KEYED
4,Tolls,CC0,https://example.org/d.csv?table=token&token=&download=1,
TABLE
gives '[.questions[] | .name, .rows] == ["links:", 3]' publish keys.csv --source keys --prefix k- --accept-layout
is_absent KEYED
is_public 'd.csv?table=token'
gives '.changed == 3' publish keys.csv --source keys --answer links=yes

# A catalogue on the member's own disk is no portal.
printf '%s\n' '{"dataset": [{"identifier": "a", "title": "Manifests", "accessLevel": "restricted public",
	"distribution": [{"downloadURL": "https://example.org/manifests.csv"}]}, {"identifier": "b", "title": "Lights",
	"distribution": [{"downloadURL": "https://example.org/lights.csv?token=demo"}]}]}' >local.json
gives '.new == 2 and [.questions[] | .name, .rows] == ["links:", 1]' publish local.json --prefix l-
is_absent manifests.csv
is_public 'lights.csv?token=demo'
gives '.changed == 1 and .questions == []' publish local.json --prefix l- --answer links=yes
gives '.unchanged == 2 and .questions == []' publish local.json --prefix l-

# Rows that wait for a meaning already ask about their links, so a second command answers everything.
printf '%s\n' 'ID,Title,Price,Classification,Download URL' '1,Lock passages,EUR 5,Tier 2,https://example.org/held.csv' >held.csv
gives '[.questions[].name] == ["value:Classification=Tier 2", "links:"]' \
	publish held.csv --source held --prefix h- --accept-layout
gives '[.new, .questions] == [1, []]' \
	publish held.csv --source held --answer 'value:Classification=Tier 2=request' --answer links=no
is_absent example.org/held.csv
