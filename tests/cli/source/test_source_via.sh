#!/bin/sh
# A member without a node keeps a named source.
. "${srcdir:?}/tests/cli/via.sh"
mv out request.txt
amend --admit-request request.txt
printf 'Title,Description\nWells,Depths of wells\nPumps,Pumps by village\n' >water.csv

# The rows of a discarded batch are published again.
exits 4 ngo publish water.csv --source water --accept-layout --via "$a"
says "fedcat host add"
on a host add ngo
on ngo publish water.csv --source water --force-new-log --json
reports '.new == 2 and .via.entries_discarded > 0'
has a 2 || fail "the host lacks the listings"

on ngo source set water --default license=CC0-1.0
sed -i '$d' water.csv
on ngo publish water.csv --source water --withdraw-missing --yes --json
reports '.changed == 1 and .withdrawn == 1'
has a 1 || fail "the host lacks the withdrawal"
on ngo source --json
reports '.limit == 20 and .sources[0].listings == 1'

# reviewed ARGUMENT...: publish a source that the directory has lost.
reviewed() {
	exits 4 ngo publish "$@"
	says 'keep the directory'
	on ngo publish "$@" --dry-run
	on ngo publish "$@" "$(grep -o -e '--reviewed=[0-9a-f]*' err)"
}

# Erased rows do not return after the store and decisions are lost, even if they are renumbered.
printf 'ID,Title\n1,Tenants\n2,Farms\n' >land.csv
on ngo publish land.csv --source land --prefix land- --accept-layout
on ngo withdraw land-1 --erase
on ngo withdraw "$(fedcat --dir "$(dir ngo)" export --format native | jq -r 'select(.listing.title.und == "Wells") | .id')" --erase
rm -r "$(dir ngo)/store" "$(dir ngo)/decisions"
reviewed water.csv --source water --accept-layout --json
reports '.new == 0 and .held == 1'
printf 'ID,Title\n1,Farms\n2,Tenants\n' >land.csv
reviewed land.csv --source land --prefix land- --accept-layout --json
reports '.new == 0 and .changed == 1 and .rejected == 1'

# Listings with opaque ids are adopted again.
printf 'Title,Description\nDams,Heights of dams\n' >dams.csv
on ngo publish dams.csv --source dams --prefix '' --accept-layout
rm -r "$(dir ngo)/store" "$(dir ngo)/decisions"
reviewed dams.csv --source dams --accept-layout --json
reports '.new == 0 and .unchanged == 1'

# The file of a source with an omitted column is refused without --source.
printf 'ID,Title,Keeper\n1,Beehives,Ann\n' >bees.csv
reviewed bees.csv --source bees --map Keeper=omit --accept-layout
exits 4 ngo publish bees.csv --via "$a" --yes
says 'add --source bees'

# A new category holds its row, and a replaced access column fails the run.
printf 'ID,Title,Access,Classification\n1,Ponds,Restricted,Open\n' >fish.csv
on ngo publish fish.csv --source fish --accept-layout
echo '2,Nets,Restricted,For government use' >>fish.csv
on ngo publish fish.csv --source fish --accept-layout --yes --json
reports '.new == 0 and .new_values[0].value == "For government use"'
sed -i '1s/Access/Zzz/; s/Restricted/see notes/' fish.csv
exits 1 ngo publish fish.csv --source fish --accept-layout --yes
says 'is missing'

# A source that was rebuilt after the loss of the store waits for a review.
rm -r "$(dir ngo)/store"
exits 4 ngo publish bees.csv --source bees --accept-layout --yes
says "source bees was rebuilt"
on ngo source
grep -q "^bees .*blocked until reviewed" out || fail "the list does not say that bees is blocked: $(cat out)"
on ngo source show bees
says "This source was rebuilt"
on ngo publish bees.csv --source bees --dry-run
on ngo publish bees.csv --source bees "$(grep -o -e '--reviewed=[0-9a-f]*' err)"
on ngo publish bees.csv --source bees
on ngo source show bees
! grep -q rebuilt out || fail "bees is still shown as blocked"

# Without a prefix, a rebuilt source asks about the listings that its file lacks.  A refusal leaves them to their lists.
printf 'ID,Title\nk1,Kilns\nk2,Mills\n' >works.csv
rm -r "$(dir ngo)/store" "$(dir ngo)/decisions"
reviewed works.csv --source works --prefix '' --accept-layout
rm -r "$(dir ngo)/store" "$(dir ngo)/decisions"
sed -i '$d' works.csv
set -- publish works.csv --source works --accept-layout --withdraw-missing --withdraw-most 99
exits 4 ngo "$@" --dry-run
set -- "$@" "$(grep -o -e '--reviewed=[0-9a-f]*' err)"
exits 4 ngo "$@" --json
reports '.withdrawn == 0 and [.questions[].name] == ["missing:"]'
on ngo "$@" --answer missing:=refuse --json
reports '.withdrawn == 0 and .questions == []'
reviewed bees.csv --source bees --prefix bees- --map Keeper=omit --accept-layout --json
reports '.rejected == 0 and .unchanged == 1'

# A rebuilt source keeps the columns private that its first run did not publish.
printf 'ID,Title,Description,curator\n1,Globes,Old globes,Adrian Edwards\n2,Maps,Old maps,Antonia Moon\n' >maps.csv
reviewed maps.csv --source maps --prefix maps- --accept-layout
rm -r "$(dir ngo)/store" "$(dir ngo)/decisions"
echo '3,Atlases,Old atlases,Antonia Moon' >>maps.csv
reviewed maps.csv --source maps --accept-layout --json
reports '.new == 1 and .unchanged == 2 and .omitted_columns == ["curator"] and .questions == []'
