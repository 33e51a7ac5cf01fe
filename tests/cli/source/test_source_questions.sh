#!/bin/sh
# Doubts about records are reported as questions, and the answers bind later runs.
. "${srcdir:?}/tests/cli/source.sh"
found nbs uni
FEDCAT_DIR=$(dir nbs)
export FEDCAT_DIR

# table FILE ACCESS NUMBER...: a table whose row 1 has this access level.
table() {
	file=$1 access=$2
	shift 2
	echo 'ID,Title,Description,Access' >"$file"
	for n; do
		echo "$n,Survey of zone $n,Wells in zone $n,$([ "$n" = 1 ] && echo "$access" || echo Public)"
	done >>"$file"
}
table all.csv Restricted 1 2 3 4 5
table silent.csv '' 1 2 3 4 5
table few.csv '' 1 2
gives '.questions == []' publish all.csv --source s --prefix s- --accept-layout

gives '.questions | length == 1 and (.[0] | .name == "change:s-1" and .title == "Survey of zone 1" and
	.property == "/accessRights" and .was == "Restricted" and .answers == ["accept", "refuse"])' publish silent.csv --source s
exits 0 publish silent.csv --source s --ask
says '5 published, 0 not published, 1 question. change:s-1 Survey of zone 1 The access level was "Restricted", and the input'
exits 0 source show s
says 'change:s-1 Survey of zone 1 The access level was "Restricted"'
for answer in change:s-1=move change:s-1 other:s-1=accept missing=refuse; do
	exits 2 publish silent.csv --source s --answer "$answer"
done
exits 4 publish silent.csv --answer change:s-1=refuse
gives '.changed == 1 and .questions == []' publish silent.csv --source s --answer change:s-1=accept --dry-run

# Too many missing listings hide no other question.
exits 4 publish few.csv --source s --withdraw-missing --json
jq -e '[.questions[] | .name, .rows] == ["change:s-1", null, "missing:", 3] and .withdrawn == 0' out >/dev/null || fail "$(cat out)"
gives '[.questions[].name] == ["change:s-1", "missing:"]' source show s
exits 2 source set s --answer missing:=accept
gives '.withdrawn == 3' publish few.csv --source s --withdraw-missing --answer missing:=accept --dry-run
gives '.withdrawn == 0' publish few.csv --source s --withdraw-missing --answer missing:=refuse --dry-run
exits 4 publish few.csv --source s --withdraw-missing
gives '.withdrawn == 0 and .live == 5' publish few.csv --source s --withdraw-missing --answer missing:=refuse
gives '.live == 5 and [.questions[].kind] == ["change"]' publish few.csv --source s --withdraw-missing
gives '.changed == 0 and .new == 0' publish silent.csv --source s
exits 4 publish few.csv --source s --withdraw-missing

printf 'yes\naccept\n\n' | script -qec "fedcat publish few.csv --source s --withdraw-missing --ask" /dev/null >out || :
says 'the answers to this question are: accept refuse'
gives '.questions == [] and .changed == 0 and .live == 5' publish silent.csv --source s

table copy.csv Public 3 4 5 6
gives '.new == 1 and [.questions[] | .name, .like] == ["row:t-3", "s-3", "row:t-4", "s-4", "row:t-5", "s-5"]' \
	publish copy.csv --source t --prefix t- --accept-layout
gives '.new == 1 and [.questions[].name] == ["row:t-5"]' publish copy.csv --source t --answer row:t-3=refuse --answer row:t-4=accept
gives '.new == 0 and [.questions[].name] == ["row:t-5"]' publish copy.csv --source t
exits 3 source set t --answer row:t-6=move
gives '.listings == 3' source set t --answer row:t-5=move
exits 0 source set t --answer row:t-3=accept
gives '.new == 1' publish copy.csv --source t --dry-run

# A remark is a question about its row.  The answer covers only that row and that remark.
remarks() {
	printf 'ID,Title,Notes\n1,Bus stops,%s\n2,Tram lines,%s\n3,Ferry piers,\n' "$1" "$2" >remarks.csv
}
remarks 'Do not publish' 'Do not publish'
gives '.new == 1 and .rows_waiting == 2 and [.questions[] | .name, .ids] == ["column:Notes", ["r-1", "r-2"]]' \
	publish remarks.csv --source r --prefix r- --accept-layout --map Notes=none
gives '[.questions[] | .name, .ids] == ["column:Notes", ["r-1", "r-2"]]' source show r
gives '.new == 1 and .left_out == 1 and [.questions[].name] == ["row:r-2"]' publish remarks.csv --source r --answer row:r-1=accept
gives '.new == 0 and .unchanged == 2 and .questions == []' publish remarks.csv --source r --answer row:r-2=refuse
gives '.new == 0 and .unchanged == 2 and .questions == []' publish remarks.csv --source r
remarks 'Internal use only' ''
gives '.new == 0 and .live == 8 and [.questions[] | .name, .now] == ["row:r-1", "Internal use only"]' publish remarks.csv --source r
exits 0 source set r --answer row:r-1=accept
gives '.questions == []' source show r
gives '.new == 1 and .questions == []' publish remarks.csv --source r

# Questions about columns and values are asked once, and listed until they are answered.
printf 'ID,Dataset,DATASETCLASSIFICATIONNAME,Price (GBP a year)\n1,Pipes,Level 0,0\n2,Meters,Level 1,500\n' >levels.csv
gives '.new == 0 and .rows_waiting == 2' publish levels.csv --source v --prefix v- --accept-layout
exits 0 source set v --answer 'value:DATASETCLASSIFICATIONNAME=Level 1=request'
gives '[.questions[].name] == ["value:DATASETCLASSIFICATIONNAME=Level 0"]' source show v
exits 0 publish levels.csv --source v
says '1 published, 0 not published, 1 waiting, 1 question.'
says '1 undecided'
exits 0 source show v
says 'Meanings of "DATASETCLASSIFICATIONNAME" on request Level 1 waiting any other value'
fedcat export --format native | jq -es 'map(select(.id == "v-2"))[0].listing.extra.accessFee == "500 GBP a year"' >/dev/null ||
	fail "the fee lacks the unit of its heading"
sed '1s/$/,Access/; 2,$s/$/,Restricted/; $a3,Valves,Level 1,0,Restricted' levels.csv >wider.csv
gives '.new == 0 and [.questions[] | select(.kind != "value").name] == ["column:Access"]' publish wider.csv --source v
gives '[.questions[] | select(.kind != "value").name] == ["column:Access"]' source show v
printf 'Dataset,Tier\nPumps,Public\nDams,Restricted\n' >tiers.csv
gives '.new == 1 and [.questions[].name] == ["value:Tier=Restricted"]' publish tiers.csv --source w --accept-layout

# A renamed column is recognised by its cells, even if it has moved or its listings were edited or withdrawn.
printf 'ID,Title,Description,Price\n1,Weirs,Heights,EUR 5\n2,Taps,Types,\n3,Canals,Lengths,\n' >renamed.csv
gives '.new == 3' publish renamed.csv --source n --prefix n- --accept-layout
exits 0 withdraw n-2
exits 0 withdraw n-3
printf 'Xyz,ID,Dataset name,Summary\nEUR 5,1,Weirs,Heights\n,2,Taps,Types\n,3,Canals,Lengths\n' >renamed.csv
gives '.questions == [] and .unchanged == 1 and .layout.columns.xyz == "fee"' publish renamed.csv --source n

# The loss of a deciding column publishes none of its private rows.
printf 'ID,Dataset,Publish\n1,Aqueducts,yes\n2,Payroll,no\n' >marked.csv
gives '.new == 1' publish marked.csv --source g --prefix g- --accept-layout
printf 'ID,Dataset\n1,Aqueducts\n2,Payroll\n3,Locks\n' >marked.csv
exits 1 publish marked.csv --source g
gives '.new == 1 and [.held_ids[].id] == ["g-2"]' publish marked.csv --source g --answer column:Publish=omit
gives '.new == 0 and .questions == []' publish marked.csv --source g
gives '.new == 1' publish marked.csv --source g --answer row:g-2=accept
printf 'ID,Title,Description,Rights\n1,Sluice gates,East,No resale\n2,Sluice gates,West,No copies\n' >twins.csv
gives '.new == 2' publish twins.csv --source k --prefix k- --accept-layout --answer rows=dataset --group-by none
sed -i 1s/Rights/Xyz/ twins.csv
gives '.questions == [] and .unchanged == 2' publish twins.csv --source k
printf 'ID,Dataset,Notes\n1,Quarry permits,\n2,Recall plan,Do not publish\n' >noted.csv
gives '.new == 1' publish noted.csv --source h --prefix h- --accept-layout --map Notes=none
cut -d, -f1,2 noted.csv >bare.csv
gives '.new == 0 and [.questions[].name] == ["row:h-2"] and .left_out_as.private == 1' publish bare.csv --source h

# Names with postal addresses are the data itself, unless a person says otherwise.
cat >shops.csv <<'END'
ID,Name,Street,Postcode,Homepage,Description,Licence
1,Corner shop,2 Market Lane,12345,https://example.org/corner,Loose groceries and a tap for bottles,CC0-1.0
2,Harbour kiosk,7 Quay Road,12346,https://example.org/kiosk,Newspapers and a tap for bottles,CC0-1.0
END
exits 4 publish shops.csv --source shops --prefix shops- --accept-layout
gives '.new == 2' publish shops.csv --source shops --prefix shops- --accept-layout --answer rows=dataset --map Name=title

listed() {
	fedcat export --format native | jq -es --arg id "$1" "map(select(.id == \$id))[0].listing | $2" >/dev/null ||
		fail "$1 lacks $2: $(fedcat show "nbs/$1" --json)"
}
# A fee and its duty to pay are one question.  Internal notes and a licence among access levels are kept apart.
priced() {
	printf 'ID,Dataset,Description,Notes,Price GBP,AI training,Access\n1,Footfall,Visitors,Ask Sam,%s,No,CC BY-NC 4.0\n' "$1" >priced.csv
}
priced 1200
gives '.new == 1' publish priced.csv --source p --prefix p- --accept-layout --map Notes=none \
	--answer 'value:Access=CC BY-NC 4.0=open'
listed p-1 '.extra == {accessFee: "1200 GBP"} and (.license | test("BY-NC")) and (.policy | length) == 2'
priced ''
gives '.changed == 0 and [.questions[].property] == ["/extra/accessFee"]' publish priced.csv --source p
gives '.changed == 0 and .questions == []' publish priced.csv --source p --answer change:p-1=refuse
gives '.changed == 0 and .questions == []' publish priced.csv --source p
exits 0 source set p --answer change:p-1=accept --property /extra/accessFee
gives '.changed == 0 and (.questions | length) == 1' publish priced.csv --source p
gives '.changed == 1' publish priced.csv --source p --answer change:p-1=accept
listed p-1 '.extra == null and (.policy | length) == 1'

# A hedged permission is a question, and so is an availability.
printf 'ID,Dataset,Redistribution\n1,Orchards,Yes\n2,Vineyards,No\n3,Hop fields,Probably\n' >hedged.csv
gives '.new == 2 and [.questions[] | .name, .answers[2]] == ["value:Redistribution=Probably", "unspecified"]' \
	publish hedged.csv --source q --prefix q- --accept-layout
gives '.new == 1' publish hedged.csv --source q --answer value:Redistribution=Probably=unspecified
listed q-3 '.policy == null'
listed q-2 '.policy != null'
printf 'Dataset,Availability\nTweets,Signed agreement\n' >available.csv
gives '.new == 0 and .rows_waiting == 1' publish available.csv --source u --accept-layout
printf 'ID,Dataset,Access\n1,Tides,CC BY\n2,Swell,Open\n' >mixed.csv
gives '.new == 2' publish mixed.csv --source x --prefix x- --accept-layout
listed x-1 '.license == "CC BY" and .accessRights == null'
listed x-2 '.license == null and .accessRights == "Open"'

# A Markdown table without a known heading is refused for its title, and not for being absent.
printf '# Papers\n\nA list.\n\n## Data\n\n| Opus | Venue |\n| --- | --- |\n| Birdsong | Ecology |\n' >papers.md
exits 1 publish papers.md --source m --accept-layout
says 'no title column found'
gives '.new == 1' publish papers.md --source m --accept-layout --map Opus=title
