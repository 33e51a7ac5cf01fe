#!/bin/sh
# The rows of a source keep their listings and holds when their identifiers change.
. "${srcdir:?}/tests/cli/source.sh"
found one
export FEDCAT_DIR="$work/federation/one"

# table HEADING TITLE...: write numbered rows.
table() {
	echo "$1,Title,Description" >t.csv
	shift
	printf '%s\n' "$@" | awk '{ print NR "," $0 ",On " $0 }' >>t.csv
}
# update SOURCE FILTER OPTION...: publish the table, and check that a second run signs nothing.
update() {
	source=$1 first=$2
	shift 2
	gives "$first" publish t.csv --source "$source" --prefix "$source-" --accept-layout --withdraw-missing --yes "$@"
	gives '.new + .changed + .withdrawn == 0' publish t.csv --source "$source" --withdraw-missing --yes
}
id_of() { fedcat export --format native | jq -r "select(.listing.title.und == \"$1\") | .id"; }

table ID Wells Owners Debts Pumps Rivers
update a '.new == 5'
exits 0 withdraw a-2 --erase
exits 0 withdraw a-3
exits 0 source set a --hold a-4
table ID Lakes Wells Owners Debts Pumps Rivers
sed -i 's/On Pumps/Unapproved/' t.csv
update a '.new == 1 and .held == 3 and .withdrawn == 0'
for text in Owners Debts Unapproved; do is_absent "$text"; done
table ID Owners Debts Pumps Rivers
update a '.new == 0 and .held == 3 and .withdrawn == 2'
[ "$(id_of Rivers)" = a-5 ] || fail "a renumbered row lost its id"

# An id column is added, and then replaced.
table Shelf Farms Tenants Markets
update b '.new == 3'
farms=$(id_of Farms)
exits 0 withdraw "$(id_of Tenants)" --erase
exits 0 source set b --map Shelf=identifier
update b '.new + .withdrawn == 0 and .held == 1'
sed -i '1s/Shelf/Box/; 2,$s/^/box/' t.csv
update b '.new + .withdrawn == 0 and .held == 1' --map Shelf=none --map Box=identifier
sed -i 's/Farms/Estates/g' t.csv
update b '.new + .withdrawn == 0 and .changed == 1'
[ "$(id_of Estates)" = "$farms" ] || fail "the new identifier was not remembered"
is_absent Tenants

# Every version of an erased row stays held, alone or beside another, without and with ids.
for heading in Shelf ID; do
	survey="Annual $heading survey of"
	table $heading Canals "$survey Kisumu"
	update $heading '.new == 2'
	exits 0 withdraw "$(id_of "$survey Kisumu")" --erase
	for title in "$survey Nakuru" "Annual $heading census of Nakuru" "Monthly $heading census of Nakuru"; do
		table $heading Canals "$title"
		update $heading '.new == 0 and .held == 1'
	done
	table $heading "$survey Kisumu" Canals
	update $heading '.new == 0 and .held == 1'
	table $heading Canals "$survey Nakuru" "$survey Kisumu" "$title"
	update $heading '.new == 0 and .held > 0'
	for text in Kisumu Nakuru; do is_absent $text; done
done

# Adoption keeps grouped rows together, and only marked columns are internal.
cat >t.csv <<END
Title,Description,Download URL,Private sector partner,Internal displacement,Internal notes
Rain,Daily rain,https://example.org/a.csv,Millers,Floods,Gossip
Rain,Daily rain,https://example.org/b.csv,Millers,Floods,Gossip
Wind,Hourly wind,https://example.org/c.csv,Growers,Storms,Rumour
END
gives '.new == 2' publish t.csv --prefix c- --map 'Internal displacement=extra' --map 'Internal notes=none'
update c '.unchanged == 2 and .new + .changed + .withdrawn == 0'
is_public Millers
is_public Floods
is_absent Gossip

# A rejected row that matches nothing may be any missing listing.
sed -i 's|^Wind.*|,Gusts,https://example.org/d.csv,Others,Gales,None|' t.csv
fedcat publish t.csv --source c --withdraw-missing --json >out 2>err || :
says "1 record was rejected"
jq -e '.rejected == 1 and .withdrawn == 0' out || fail "$(cat out)"
is_public Wind

# A listing keeps its id when Markdown leaves its title.
marked='[Aquifers](https://example.org/aquifers)'
printf 'Dataset\n%s\n' "$marked" >marked.csv
jq -nc --arg title "$marked" '{id: $title, listing: {title: {und: $title}}}' >marked.jsonl
exits 0 publish marked.jsonl
gives '.new == 0 and .changed == 1' publish marked.csv

{ echo 'ID,Title,Publish on portal?' && echo '0,Open,yes' && seq 100001 | sed 's/.*/&,Case &,no/'; } >t.csv
! fedcat publish t.csv --source d --accept-layout >out 2>err || fail "held rows have no limit"
says 'too many held rows'
