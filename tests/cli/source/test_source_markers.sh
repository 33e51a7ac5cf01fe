#!/bin/sh
# A published row that gets a private marker is withdrawn, and a ban in an omitted cell is a question.
. "${srcdir:?}/tests/cli/source.sh"
found nbs uni
FEDCAT_DIR=$(dir nbs)
export FEDCAT_DIR

# table NAME HEADING USUAL THIRD: ten open rows, of which the third has its own value in the last column.
table() {
	echo "ID,Title,Licence,$2" >"$1.csv"
	for n in 0 1 2 3 4 5 6 7 8 9; do
		echo "$n,Survey $1 of zone $n,CC BY 4.0,$([ "$n" = 3 ] && echo "$4" || echo "$3")"
	done >>"$1.csv"
}
# first NAME HEADING USUAL [OPTION...]: publish such a table as a new source.
first() {
	name=$1
	table "$name" "$2" "$3" "$3"
	shift 3
	gives '.new == 10' publish "$name.csv" --source "$name" --prefix "$name-" --accept-layout "$@"
}
# update NAME HEADING USUAL THIRD FILTER [OPTION...]
update() {
	name=$1 filter=$5
	table "$name" "$2" "$3" "$4"
	shift 5
	gives "$filter" publish "$name.csv" --source "$name" "$@"
}
listed() { is_public "\"$1\""; }
gone() { is_absent "\"$1\""; }

first class Classification Public
update class Classification Public Partners '[.questions[] | .name, .reason] == ["value:Classification=Partners", "private"]'
gone class-3
update class Classification Public Confidential \
	'[.questions[] | .name, .reason] == ["value:Classification=Confidential", "private"]'
gone class-3
gives '[.questions[].name] == ["value:Classification=Confidential"]' source show class
update class Classification Public Public '.new == 1 and .questions == []'
update class Classification Public Secret '.new == 0'
gone class-3
update class Classification Public Secret '.new == 1 and .questions == []' --answer value:Classification=Secret=request
update class Classification Public Secret '.unchanged == 10'

first stage 'Sales status' Active
update stage 'Sales status' Active Discontinued '.questions[0].reason == "private"'
gone stage-3

first flag 'Vertraulich' nein
update flag 'Vertraulich' nein ja '.new == 0'
gone flag-3

first date 'Embargo until' ''
update date 'Embargo until' '' 'ask legal' '.new == 0'
listed date-3
update date 'Embargo until' '' 2999-01-01 '.new == 0'
gone date-3
update date 'Embargo until' '' 2001-01-01 '.new == 1'

# Below "Access", a marking may be said of the data or of the whole row.  A level of access is said of the data.
first access Access Public
update access Access Public Non-public '.changed == 1 and .questions == []'
for marking in Confidential 'For internal use only' Vertraulich; do
	update access Access Public "$marking" "[.questions[].name] == [\"value:Access=$marking\"]"
	gone access-3
	update access Access Public Public '.new == 1'
done
update access Access Public Secret '.changed == 1 and .questions == []' --answer value:Access=Secret=none
update access Access Public Confidential '.changed == 1 and .questions == []' --answer value:Access=Confidential=listed
listed access-3
table marked Disclosure Public Internal
gives '.new == 9 and [.questions[].name] == ["value:Disclosure=Internal"]' publish marked.csv --prefix marked-

# An empty cell says nothing in a column of levels, even if its heading could also take "yes".
table level 機密等級 公開 ''
gives '.new == 9 and [.questions[].name] == ["value:機密等級="]' publish level.csv --prefix level-

# A private row is withdrawn although too many other rows are missing.
first short Classification Public
table short Classification Public Confidential
sed -i '7,$d' short.csv
exits 4 publish short.csv --source short --withdraw-missing --json
jq -e '.withdrawn == 1 and [.withdrawals[].id] == ["short-3"] and .questions[-1].name == "missing:"' out >/dev/null ||
	fail "the report of a short file: $(cat out)"
gone short-3
listed short-9

# If too many rows become private, the report does not say that they were withdrawn.
seq 200 | sed 's/.*/&,Gauge &,Public/; 1i ID,Title,Classification' >many.csv
gives '.new == 200' publish many.csv --source many --prefix many- --accept-layout
sed -i 's/Public$/Secret/' many.csv
exits 4 publish many.csv --source many --json
jq -e '.withdrawn == 0 and .withdrawals == [] and all(.changes[]; .outcome != "withdrawn")' out >/dev/null ||
	fail "the report of refused withdrawals: $(cat out)"
listed many-7

# Without ids, a private copy of a public row has that row's id.  Every run reports it, and none signs anything.
printf '%s\n' Title,Description,Classification 'Rain gauge,Hourly rain,Public' 'Wind mast,Wind speed,Public' >copy.csv
gives '.new == 2' publish copy.csv --source copy --accept-layout
echo 'Rain gauge,Hourly rain,Confidential' >>copy.csv
for _ in 1 2; do
	gives '.unchanged == 2 and .withdrawn == 0' publish copy.csv --source copy
done
exits 0 publish copy.csv --source copy
says 'this dataset stays public'

# A default licence is meant for the open rows.
printf '%s\n' ID,Title,Access 1,Weirs,Public 2,Locks,Restricted 3,Canals, >licensed.csv
gives '.new == 3' publish licensed.csv --source licensed --prefix li- --accept-layout --default license=CC0-1.0
[ "$(fedcat export --format native | jq -r 'select((.id | startswith("li-")) and .listing.license).id' | sort | xargs)" = \
	'li-1 li-3' ] || fail "the default licence is not that of the open rows"
printf '%s\n' ID,Title,Access 1,Tolls,Restricted >contract.csv
gives '.new == 1' publish contract.csv --source contract --prefix co- --accept-layout \
	--default license=https://example.org/contract
[ "$(fedcat export --format native | jq -r 'select(.id == "co-1").listing.license')" = https://example.org/contract ] ||
	fail "a restricted row lacks the member's own licence"

# A new column withdraws by a clear word, but not by the answer to another question.
first added Description Wells
update added Description,'Used in a publication?' Wells,Yes Wells,No '.new == 0'
listed added-3
update added Description,Classification Wells,Public Wells,Confidential '.new == 0'
gone added-3

# A ban in an omitted column makes a published row ask, and is never published by "accept".
first ban 'Usage limits' ''
update ban 'Usage limits' '' 'Acme asked. No commercial use' \
	'[.questions[] | .name, .property, .now] == ["row:ban-3", "Usage limits", "No commercial use"]'
listed ban-3
update ban 'Usage limits' '' 'Acme asked. No commercial use' '.questions == []' --answer row:ban-3=accept
update ban 'Usage limits' '' 'No commercial use. No resale' '[.questions[].name] == ["row:ban-3"]'
is_absent 'No commercial'
update ban 'Usage limits' '' 'No commercial use. No resale' '.changed == 1 and .questions == []' --map 'Usage limits=rights'
is_public 'No resale'

cat >new.csv <<'TABLE'
ID,Title,Description,Licence,Access,Notes,Resale allowed?,Download URL
1,Tides,Hourly,CC BY 4.0,Public,Weekdays only,Yes,https://example.org/1.csv
2,Berths,Daily,CC BY 4.0,Public,,No,https://example.org/2.csv
3,Tugs,Weekly,CC BY 4.0,Public,,,https://example.org/3a.csv
3,Tugs,Weekly,CC BY 4.0,Public,禁止商用,,https://example.org/3b.csv
4,Pilots,Monthly,CC BY-NC 4.0,Public,Not for commercial use,,https://example.org/4.csv
5,Cranes,Yearly,,Restricted,No AI training,,
TABLE
gives '.new == 3 and [.questions[] | .name, .now] == ["row:new-2", "Resale allowed?: No", "row:new-3", "禁止商用"]' \
	publish new.csv --source new --prefix new- --accept-layout --map Notes=omit

# Including private rows lifts no doubt about terms.
cat >included.csv <<'TABLE'
ID,Title,Description,Licence,Classification,Notes,AI training
1,Wells,Depths,CC BY 4.0,Confidential,,Yes
2,Pumps,Flows,CC BY 4.0,Public,No commercial use,Yes
3,Dams,Levels,CC BY 4.0,Public,,With written consent
TABLE
gives '[.changes[] | .id, .outcome] == ["in-1", "new", "in-2", "waiting", "in-3", "waiting"] and
	.left_out_as.undecided == 2' publish included.csv --prefix in- --include private --map Notes=none

# A remark may withhold its row by one word, also if it serves as the description.  Its ban is then a condition.
FEDCAT_DIR=$(dir uni) # it has no layout that omits "Notes"
cat >notes.csv <<'TABLE'
ID,Title,Licence,Download URL,Notes
1,Weirs,CC BY 4.0,https://example.org/1.csv,Confidential
2,Locks,CC BY 4.0,https://example.org/2.csv,"Under NDA, client X"
3,Canals,CC BY 4.0,https://example.org/3.csv,需签署保密协议
4,Sluices,CC BY 4.0,https://example.org/4.csv,Not confidential
5,Ponds,CC BY 4.0,https://example.org/5.csv,不涉密
6,Lakes,CC BY 4.0,https://example.org/6.csv,No commercial use
TABLE
gives '.new == 3 and [.questions[] | .name, .ids] == ["column:Notes", ["no-1", "no-2", "no-3"]]' \
	publish notes.csv --prefix no- --map Notes=description
printf '%s\n' 'ID,Title,Licence,Terms of use,Notes' '1,Fords,CC BY 4.0,No resale,Ask PRIVATE' \
	'2,Ferries,CC BY 4.0,,' '3,Bridges,CC BY 4.0,,' >second.csv
gives '.new == 3 and .omitted_columns == ["Notes"]' publish second.csv --prefix se- --map Notes=none
[ "$(fedcat export --format native | jq -r 'select(.id == "no-6" or .id == "se-1").listing.rights[]' | sort | xargs)" = \
	'No commercial use No resale' ] || fail "a ban is not among the terms"

# An empty column of descriptions leaves the role to a summary, but not to notes.
printf '%s\n' 'ID,Title,Summary,Description,Notes' '1,Tides,Hourly heights,,Ask PRIVATE' >summary.csv
gives '.new == 1 and .omitted_columns == ["Notes"]' publish summary.csv --prefix su- --map Notes=none
[ "$(fedcat export --format native | jq -r 'select(.id == "su-1").listing.description[]')" = 'Hourly heights' ] ||
	fail "the summary is not the description"
