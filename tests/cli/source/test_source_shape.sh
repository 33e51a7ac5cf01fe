#!/bin/sh
# The heading row, the sheets and the grouping of rows are choices in a layout.
. "${srcdir:?}/tests/cli/source.sh"
found one
export FEDCAT_DIR="$work/federation/one"

# listed PREFIX FILTER: the listings under a prefix, sorted by title, satisfy the filter.
listed() {
	fedcat export --format native |
		jq -s "map(select(.id | startswith(\"$1-\")) | .listing) | sort_by(.title.und)" >listings
	jq -e "$2" listings >/dev/null || fail "not $2: $(cat listings)"
}
ids() { fedcat export --format native | jq -r "select(.id | startswith(\"$1-\")) | .id" | sort; }
# run SOURCE FILTER OPTION...: publish the file t.
run() {
	source=$1 wanted=$2
	shift 2
	gives "$wanted" publish t --source "$source" --prefix "$source-" --accept-layout --withdraw-missing "$@"
}
NOTHING='.new + .changed + .withdrawn == 0'

# --- Grouping is proposed for rows that are not adjacent, and keeps every restriction.
U=https://example.org
cat >t <<EOF
Title,Landing page,Download URL,Licence,Access rights,Last updated,Publish
Ferries,$U/f,$U/f1.csv,CC0,public,2022-01-20,yes
Tides,$U/t,$U/t1.csv,CC0,public,2022-01-20,yes
Ferries,$U/f,$U/f2.csv,CC BY-NC 4.0,restricted,2023-05-30,yes
Tides,$U/t,$U/secret.csv,CC0,public,2022-01-20,no
Tides,$U/t,$U/t2.csv,CC0,public,2021-01-20,yes
EOF
exits 4 publish t --source g
says 'Heading row 1 (detected)'
says 'rows with the same "Title" are one dataset'
run g '.new == 2 and .layout.group == "title"'
listed g 'map(.distribution | length) == [2, 2] and map(.modified) == ["2023-05-30", "2022-01-20"]'
listed g '.[0] | (.accessRights | test("restricted"; "i")) and .license == null and (.distribution[1].license | test("nc"; "i"))'
listed g '.[1] | .license != null and .distribution[0].license == null'
is_absent secret.csv
{ head -n 1 t && sed 1d t | sort; } >sorted && mv sorted t
run g "$NOTHING"
echo "Tides,$U/t,$U/unsure.csv,CC0,public,2024-01-20,ask the port" >>t
run g '.new + .changed == 0 and .withdrawn == 1'
is_absent unsure.csv
exits 0 source show g
says 'rows with the same "Title" are one dataset'
sed -i '$d' t
run g '.new == 1'
sed -i '1s/Title/Dataset/' t
exits 0 source set g --map Title=none --map Dataset=title
run g "$NOTHING"' and .layout.group == "dataset"'

# Different datasets with one title are not grouped.
printf '%s\n' 'Title,Description,Download URL' "Budget,Of the port,$U/b1.csv" "Budget,Of the town,$U/b2.csv" >t
run d '.new == 2 and .layout.group == null'

# --- Without grouping, each row keeps its id by its file.  A change of grouping keeps one of them.
files() {
	echo 'Title,Landing page,Download URL,Last updated'
	for file in 1 2 3; do
		for name in Locks Piers; do echo "$name,$U/$name,$U/$name$file.csv,$1"; done
	done
}
files 2022-01-20 >t
run r '.new == 6' --group-by none
ids r >before
files 2022-02-21 >t
run r '.new == 0 and .changed == 6'
exits 0 source set r --group-by Title
run r '.new == 0 and .changed == 2 and .withdrawn == 4' --yes
ids r >grouped
[ -s grouped ] && [ -z "$(comm -13 before grouped)" ] || fail "grouping gave new ids"
run r '.changed == 2 and .withdrawn == 0' --group-by none
[ -z "$(ids r | comm -13 - grouped)" ] || fail "dividing the groups lost their ids"

# A file without a licence does not get that of another row.
printf '%s\n' 'Title,Download URL,Licence' "Jetties,$U/j1.csv,CC0" "Jetties,$U/j2.csv," >t
run l '.new == 1' --group-by Title --answer links=yes
listed l '.[0] | .license == null and (.distribution | map(.license != null)) == [true, false]'

# A restriction that was added by an edit survives, whichever row has it.
for restricted in 1 2; do
	printf '%s\n' 'Title,Download URL,Access rights' "Quays $restricted,$U/q$restricted/1.csv," \
		"Quays $restricted,$U/q$restricted/2.csv," >t
	run "q$restricted" '.new == 2' --group-by none
	fedcat export --format native | jq -c "select(.listing.distribution[0].downloadURL ==
		\"$U/q$restricted/$restricted.csv\") | .listing.accessRights = \"restricted\"" >edit
	gives '.changed == 1' publish edit --answer links=yes
	fedcat publish t --source "q$restricted" --group-by Title --withdraw-missing --yes >out 2>err || :
	listed "q$restricted" "map(select(any(.distribution[]; .downloadURL == \"$U/q$restricted/$restricted.csv\")))
		| length > 0 and all(.accessRights == \"restricted\")"
done

# An erased row does not return as a file of its group.
printf '%s\n' 'Title,Project,Download URL' "Buoys,sea,$U/buoys.csv" "Wreck owners,sea,$U/owners.csv" >t
run e '.new == 2'
erased=$(fedcat export --format native | jq -r 'select(.listing.title.und == "Wreck owners") | .id')
exits 0 withdraw "$erased" --erase
fedcat publish t --source e --group-by Project >out 2>err || :
says "erased or held listing $erased"
is_absent owners.csv

# The same holds for each row with the group's title, one of which would give the group its id.
for row in 1 2; do
	printf '%s\n' 'Title,Download URL' "Reefs $row,$U/reefs$row/1.csv" "Reefs $row,$U/reefs$row/2.csv" >t
	run "x$row" '.new == 2' --group-by none
	erased=$(fedcat export --format native |
		jq -r "select(.listing.distribution[0].downloadURL == \"$U/reefs$row/$row.csv\") | .id")
	exits 0 withdraw "$erased" --erase
	fedcat publish t --source "x$row" --group-by Title >out 2>err || :
	says "erased or held listing $erased"
done

# Plain publishing, and a column that the table lacks.
files 2022-01-20 | sed 's/Locks/Cranes/g; s/Piers/Docks/g' >t
gives '.new == 2' publish t --prefix p- --group-by title
listed p "map([.landingPage, (.distribution | length)]) == [[\"$U/Cranes\", 3], [\"$U/Docks\", 3]]"
! fedcat publish t --prefix p- --group-by owner >out 2>err || fail "a missing column was ignored"
says 'the grouping column "owner" is missing'

# --- The heading row.
printf '%s\n' 'Title,Description,Licence' 'Name,Summary,Shelf' 'Beacons,On the coast,3' >t
run h '.new == 1 and .layout.heading_row == "2"' --heading-row 2 --map Name=title
listed h 'map(.title.und) == ["Beacons"]'
exits 2 publish t --heading-row 0
printf '%s\n' "Slipways;$U/s;Ana" "Moorings;$U/m;Ben" >t
run n '.new == 2' --heading-row none --map 'Column 2=landingPage'
listed n 'map(.title.und) == ["Moorings", "Slipways"] and all(.landingPage != null and .extra == null)'
sed -i 's/^/Private remark;/' t
! fedcat publish t --source n >out 2>err || fail "the columns moved unnoticed"
says 'may have moved'
is_absent 'Private remark'

# --- Sheets.  book NAME:HEADING...: write a workbook with one dataset in each sheet.
book() {
	space=urn:schemas-microsoft-com:office:spreadsheet
	echo "<?xml version=\"1.0\"?><Workbook xmlns=\"$space\" xmlns:ss=\"$space\">"
	for sheet; do
		echo "<Worksheet ss:Name=\"${sheet%:*}\"><Table>"
		printf '%s\n' "Title,Description,${sheet#*:}" "Map ${sheet%:*},On ${sheet%:*},CC0" |
			sed 's|[^,][^,]*|<Cell><Data ss:Type="String">&</Data></Cell>|g; s/,//g; s|.*|<Row>&</Row>|'
		echo '</Table></Worksheet>'
	done
	echo '</Workbook>'
}
book North:Licence Other:Keywords South:Licence Drafts:Licence >t
run s '.new == 1 and .layout.sheet == "North" and .new_sheets == []'
run s '.new == 1 and .layout.sheets == ["North", "South"]' --sheet North --sheet South
says '"Other"'
book East:Licence North:Licence Other:Keywords South:Licence >t
run s "$NOTHING"' and .new_sheets == ["East"]'
exits 0 source show s
says 'column:East The sheet "East" is new, and is not published.'
book North:Licence South:Terms >t
! fedcat publish t --source s >out 2>err || fail "the second sheet lost its licence column"
book East:Licence North:Licence South:Licence >t
exits 0 source set s --sheet North --sheet South --sheet East
run s '.new == 1 and .new_sheets == []'
book North:Licence South:Licence >t
! fedcat publish t --source s --withdraw-missing >out 2>err || fail "a missing sheet was ignored"
says 'sheet "East" not found'

# A sheet that lacks a column that holds rows has its rows held, until the empty cell is accepted.
book Open:Classification Closed:Classification Other:Level | sed '0,/CC0/s//Open/; 0,/CC0/s//Confidential/; s/CC0/Later/' >t
run c '.new == 1 and .left_out == 2 and .layout.holds == ["classification"]' --sheet all \
	--map Classification=omit
exits 0 source set c --public Classification=
run c '.new == 1 and .left_out == 1'

# An only sheet may be renamed, but one that is added before it is not read instead.
book May:Licence >t
run o '.new == 1'
book West:Licence May:Licence >t
run o "$NOTHING"' and .new_sheets == ["West"]'
book May:Licence | sed 's/Name="May"/Name="June"/' >t
run o "$NOTHING"
book West:Licence June:Licence >t
! fedcat publish t --source o >out 2>err || fail "a new sheet was chosen"
is_absent West
book Up:Licence Down:Keywords Left:Licence >t
gives '.new == 2' publish t --prefix b- --sheet Up --sheet Down
