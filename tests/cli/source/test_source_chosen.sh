#!/bin/sh
# A table signs only what a person chose: unknown values withdraw, and doubtful columns are asked about once.
. "${srcdir:?}/tests/cli/source.sh"
found nbs uni
FEDCAT_DIR=$(dir nbs)
export FEDCAT_DIR

# first FILTER NAME OPTION...: the first run of the source NAME, with NAME.csv.
first() {
	wanted_first=$1 name=$2
	shift 2
	gives "$wanted_first" publish "$name.csv" --source "$name" --prefix "$name-" --accept-layout --answer rows=dataset "$@"
}
# again FILTER NAME OPTION...: a later run.
again() {
	wanted_again=$1 name=$2
	shift 2
	gives "$wanted_again" publish "$name.csv" --source "$name" "$@"
}
NAMES='[.questions[].name]'

# An unknown deciding value withdraws its listing until the answer.  An empty cell only waits.
printf 'ID,Title,Classification\n1,Berths,Public\n2,Cranes,Public\n3,Tugs,Public\n' >level.csv
first '.new == 3' level
printf 'ID,Title,Classification\n1,Berths,Wombat\n2,Cranes,\n3,Tugs,Public\n' >level.csv
again '.withdrawn == 1 and [.questions[] | .reason] == ["private", null]' level
is_absent Berths
is_public Cranes
again ".new == 1 and $NAMES == [\"value:Classification=\"]" level --answer value:Classification=Wombat=none

# Above ten listings and 20%, nothing is withdrawn.
many() { { echo ID,Title,Classification && seq 12 | sed "s/.*/&,Buoy &,$1/"; } >many.csv; }
many Public
first '.new == 12' many
many Pubilc
exits 4 publish many.csv --source many
is_public 'Buoy 12'

# A deciding column disappears and returns.
printf 'ID,Title,Classification\n1,Locks,Public\n2,Sluices,Partners\n' >back.csv
first '.new == 1' back
cp back.csv whole.csv
cut -d, -f1,2 whole.csv >back.csv
exits 1 publish back.csv --source back
cp whole.csv back.csv
again '.new == 1 and .questions == []' back --answer value:Classification=Partners=request
printf 'ID,Title,Classification\n1,Weirs,Public\n2,Dykes,Allies\n' >gone.csv
first '.new == 1' gone
cp gone.csv whole.csv
cut -d, -f1,2 whole.csv >gone.csv
exits 1 publish gone.csv --source gone
again '.new == 0' gone --answer column:Classification=omit
cp whole.csv gone.csv
again '.new == 1 and .unchanged == 1 and .questions == []' gone --answer value:Classification=Allies=request

# Remarks are one question, with three answers.
remarks() {
	printf 'ID,Title,Price,%s\n1,%s calls,EUR 5,Ask Dana first\n2,%s rates,EUR 4,\n3,%s fees,EUR 3,Popular\n' \
		"$2" "$1" "$1" "$1" >"$1.csv"
	first ".new == 1 and $NAMES == [\"column:$2\"] and (.questions[0].text | contains(\"Ask Dana first\"))" "$1"
	gives "$NAMES == [\"column:$2\"]" source show "$1"
	again ".new == 0 and $NAMES == [\"column:$2\"]" "$1"
}
remarks quiet Notes
again '[.changes[].question] == ["column:Notes", "column:Notes"]' quiet
again '.new == 2 and .questions == []' quiet --answer column:Notes=none
remarks told 'Legal comments'
exits 0 source set told --answer 'column:Legal comments=decides'
again ".new == 0 and .unchanged == 1 and ($NAMES | length) == 2" told
again '.new == 1 and .questions == []' told --answer 'value:Legal comments=Popular=none' \
	--answer 'value:Legal comments=Ask Dana first=private'
is_absent Dana
sed -i 's/EUR 4,/EUR 4,Wombat/' told.csv
again '.withdrawn == 1' told
remarks shown 备注
again '.new == 2 and .questions == []' shown --answer column:备注=extra
is_public Popular

# The questions of the word lists come in the same run, so that one more command answers all.
printf 'ID,Title,Licence,Notes\n1,Eels,CC0,No resale\n2,Cod,CC0,Popular\n' >both.csv
first ".new == 0 and $NAMES == [\"column:Notes\", \"row:both-1\"]" both
again '.new == 2 and .questions == []' both --answer column:Notes=none --answer row:both-1=accept

# An empty column is asked about when it is filled, and a script can answer beforehand.
printf 'ID,Title,Remarks\n1,Piers,\n' >late.csv
first '.new == 1 and .questions == []' late
echo '2,Quays,Not yet' >>late.csv
again ".new == 0 and $NAMES == [\"column:Remarks\"]" late
printf 'ID,Title,Remarks\n1,Docks,Not yet\n' >early.csv
first '.new == 1 and .questions == []' early --map Remarks=none

# Beside a price, so are units and columns without a heading.  A cost is not the fee.
printf 'Product,Description,Price,Unit,\nMail lists,Addresses.,$150,"per 1,000",\nPost codes,Areas.,$9,,net\n' >unit.csv
first ".new == 0 and $NAMES == [\"column:Unit\", \"column:column 5\"]" unit
again '.new == 2' unit --answer column:Unit=fee.period --answer 'column:column 5=none'
is_public '$150 (per 1,000)'
printf 'ID,Title,Unit,Cost (EUR),\n1,Rainfall,mm,1237,x\n' >cost.csv
first '.new == 1 and .questions == []' cost
is_absent 1237

# Two heading rows are joined, and a person chooses each tier.
printf 'Product,Description,Price (EUR),,\n,,Academic,Business,Staff\nFootfall,Visits.,510,2020,77\nRents,By area.,40,150,7\n' >tiers.csv
first ".new == 0 and ($NAMES | length) == 3 and .questions[0].name == \"column:Price (EUR) Academic\"" tiers
again '.new == 2 and .questions == []' tiers --answer 'column:Price (EUR) Academic=fee' \
	--answer 'column:Price (EUR) Business=fee' --answer 'column:Price (EUR) Staff=none'
is_public '"Price (EUR) Academic: 510; Price (EUR) Business: 2020"'
again '.unchanged == 2' tiers

# A sum waits, and a repeated heading is skipped.
printf 'Product,Description,Price\nReceipts,Of shops.,$100\nSubtotal Retail,,$100\nHotels,Nightly.,$4\nFlights,Seats.,$5\nProduct,Other,Q1\n' >sums.csv
first '.read == 4 and .new == 3 and (.questions[0].text | contains("may be a sum"))' sums
again '.new == 1' sums --answer "$(jq -r '.questions[0].name' out)=accept"

# The holds of one column are one question.
printf 'ID,Title,Licence,Small print\n1,Gulls,CC0,No resale\n2,Terns,CC0,No commercial use\n3,Auks,CC0,\n' >bans.csv
first ".new == 1 and $NAMES == [\"column:Small print\"] and .questions[0].ids == [\"bans-1\", \"bans-2\"]" bans
gives "$NAMES == [\"column:Small print\"]" source show bans
again '.new == 2 and .questions == []' bans --answer 'column:Small print=accept'

# Unknown access text is one question.
access() {
	printf 'ID,Title,Licence,Access\n1,%s tides,CC0,FTP\n2,%s winds,CC0,script\n3,%s waves,CC0,%s\n' "$1" "$1" "$1" "${2:-Open}" >"$1.csv"
}
for name in written ignored meant; do
	access $name
	first ".new == 1 and $NAMES == [\"column:Access\"] and .questions[0].rows == 2" $name
done
again '.new == 2 and .questions == []' ignored --answer column:Access=none
again ".new == 0 and .unchanged == 1 and $NAMES == [\"value:Access=FTP\", \"value:Access=script\"]" meant --answer column:Access=decides
again '.new == 2 and .questions == []' meant --answer value:Access=FTP=open --answer value:Access=script=request
access meant 'Board members'
again ".withdrawn == 1 and $NAMES == [\"value:Access=Board members\"]" meant
is_absent '"accessRights":"FTP"'
again '.new == 2 and .questions == []' written --answer column:Access=written
is_public '"accessRights":"FTP"'
access written Telnet
again '.changed == 1 and .questions == []' written

# Two columns with one heading change places.
printf 'ID,Title,Description,Description\n1,Moorings,By berth,WOMBAT one\n2,Anchors,By weight,WOMBAT two\n' >twins.csv
first '.new == 2' twins
printf 'ID,Title,Description,Description\n1,Moorings,WOMBAT one,By berth\n2,Anchors,WOMBAT two,By size\n' >twins.csv
again '.changed == 1 and .unchanged == 1' twins
again '.unchanged == 2' twins
is_absent WOMBAT
is_public 'By size'

# An empty cell does not take the value above it.
printf 'Publisher,ID,Title\nHarbour board,1,Ferries\n,2,Barges\nCoast guard,3,Wrecks\n' >above.csv
first '.new == 3' above
exits 0 export --format native
[ "$(grep -c 'Harbour board' out)" -eq 1 ] || fail "the publisher was inherited"
