#!/bin/sh
# After an upgrade from 0.3.0, files and harvests keep their listings, even when they become named sources.
. "${srcdir:?}/tests/cli/source.sh"
# shellcheck source=tests/upgrade/fixture.sh
. "$srcdir/tests/upgrade/fixture.sh"
export FEDCAT_DIR="$work/federation/nbs"

mkdir site
printf 'Title,Description,Shelf,Room\nRain,Daily rainfall,s5,r5\nWind,Wind speeds,s6,r6\n' >site/weather.csv
python3 -u -m http.server 0 --bind 127.0.0.1 --directory site >site.log 2>&1 &
nodes="$nodes $!"
within 60 grep -q ' port ' site.log
url=http://127.0.0.1:$(sed -n 's/.* port \([0-9]*\).*/\1/p' site.log)/weather.csv
cat >health.csv <<END
ID,Caption line,Description,Shelf,Room,Keywords,Publish on portal?
1,Clinics,Locations of clinics,s1,r1,wards,yes
2,Beds,Beds by ward,s2,r2,wards,yes
3,Patients,Register of patients,s3,r3,wards,no
END
printf 'Title,Description,Shelf\nRoads,Paved roads,s4\nBridges,Spans,s4\nDrivers,Names of drivers,s4\n' >roads.csv
create() {
	found nbs
	printf '%s\n' '[harvest weather]' "url = $url" 'prefix = w-' 'rate = 6000' 'private-addresses = yes' >>"$FEDCAT_DIR/config"
	fedcat publish health.csv --map 'Caption line=title' --map Shelf=keyword --map Keywords=none
	fedcat publish roads.csv --prefix r-
	fedcat withdraw r-Drivers --erase
	fedcat harvest --once
	fedcat publish health.csv --json | jq .checkpoint.size >federation/size
}
unpack tables 0.3.0 create
sed -i "s,^url = .*,url = $url," "$FEDCAT_DIR/config"
# The manual says to name the unknown columns that should stay.
echo 'map = Room=extra' >>"$FEDCAT_DIR/config"
size=$(cat federation/size)
same=".checkpoint.size == $size + 8 and .unchanged == 2 and .live == 6"

# The node's announcement and its state entry are new, and so is a batch that drops the marker column.
start nbs
within 60 grep -q "appended a node announcement" nbs.log
gives 'any(.sources[]; .prefix == "r-") and any(.sources[]; .name == "weather" and .kind == "config")' source
gives ".checkpoint.size == $size + 5 and .changed == 2" publish health.csv --map Room=extra --withdraw-missing --yes
# Release 0.3.0 saved no source, so the harvest is a new one, and one more batch shows its mapped column.
exits 0 harvest --once
gives '.listing.extra == {Room: "r5", "fedcat:shown": ["Room"]}' show nbs/w-Rain
for _ in first second; do
	exits 0 harvest --once
	gives "$same" publish health.csv --source health --accept-layout --withdraw-missing --yes
	gives "$same and .held == 1" publish roads.csv --source roads --accept-layout --withdraw-missing --yes
done
gives '.listings == 2' source show weather
exits 4 source set weather --map Room=omit
stop nbs

# A layout of 0.4.0 accepts the clearly public categories, and asks about the others.
FEDCAT_DIR=$(dir uni)
table() { printf '%s\n' ID,Title,Classification "$@" >class.csv; }
create_layout() {
	found uni
	table 1,Parks,Open 2,Keys,Official 3,Locks,Open 4,Pay,Confidential
	fedcat publish class.csv --source class --accept-layout
	fedcat publish class.csv --source class --map Classification=extra
}
unpack layout 0.4.0 create_layout
table 1,Gardens,Open 2,Keys,Official '3,Locks,For government use' '5,Vaults,For government use' 6,Doors,Official
start uni
token=$(fedcat token make script 2>err)
post() {
	curl -sS -o out -w '%{http_code}' -H "Authorization: Bearer $token" --data-binary @class.csv \
		"http://$(address http uni)/api/v1/listings?source=class"
}
[ "$(post)" = 200 ] && jq -e '.new == 0 and .changed == 0 and .withdrawn == 2' out >/dev/null ||
	fail "the write API has not held the rows: $(cat out)"
is_absent Doors
gives '.new == 0 and .withdrawn == 0 and .new_values[0].value == "Official"' publish class.csv --source class --dry-run
exits 0 source set class --current-rules --answer value:Classification=Official=none
gives '.new == 2 and .changed == 1 and [.new_values[].value] == ["For government use"]' publish class.csv --source class
[ "$(post)" = 200 ] || fail "the write API refused the new layout: $(cat out)"
is_absent government
stop uni
