#!/bin/sh
# Only a clear cell becomes a claim, and a new source guesses no date or place from a vague heading.
. "${srcdir:?}/tests/cli/source.sh"
found nbs
export FEDCAT_DIR="$work/federation/nbs"

has() { fedcat show "nbs/$1" --json | jq -e ".listing | $2" >/dev/null || fail "$1: not $2"; }
asks='[.questions[].name] | sort'
table() { printf '%s\n' 'ID,Title,Description,Personal data,Commercial use,Access' "$@" >list.csv; }

table 'a,Ports,By day,No PII,可商用,Public' 'b,Calls,By port,Unknown,Not allowed,For internal use only' \
	'c,Crews,By ship,Partly masked,Yes,Public' 'd,Rates,By lane,No,"Yes, with attribution",Public' \
	'e,Slots,By line,No,No,Licensed for internal business use'
gives ".new == 2 and ($asks) == [\"value:Access=Licensed for internal business use\",
	\"value:Commercial use=Yes, with attribution\", \"value:Personal data=Partly masked\"]" \
	publish list.csv --source list --accept-layout --answer 'value:Access=For internal use only=listed'
has a '.extra.personalData == false and (.policy | tostring | test("permission") and (test("prohibition") | not))'
has b '.extra.personalData == null and (.policy | tostring | test("prohibition"))'
exits 0 source show list
says 'Partly masked'
exits 2 source set list --answer 'value:Personal data=Partly masked=maybe'
says 'yes, no, unspecified or private'
gives '.new == 3 and .questions == []' publish list.csv --source list --answer 'value:Personal data=Partly masked=yes' \
	--answer 'value:Commercial use=Yes, with attribution=unspecified' \
	--answer 'value:Access=Licensed for internal business use=request'
has c '.extra.personalData == true'
has d '.policy == null'
has e '(.accessRights | test("RESTRICTED")) and (.rights | tostring | test("internal business use"))'

# In an update, a published claim stays until the answer, but unclear access withdraws its listing.
printf '%s\n' 'ID,Title,Description,Personal data,Access' 'a,Locks,Levels,No,Public' 'b,Weirs,Flows,No,Public' >water.csv
gives '.new == 2' publish water.csv --source water --accept-layout
sed -i '/^a/s/,No,/,Mostly not,/; /^b/s/Public/Free after a 30-day embargo/' water.csv
for withdrawn in 1 0; do
	gives ".changed == 0 and .withdrawn == $withdrawn and (.questions | length) == 2" publish water.csv --source water
done
has water-a '.extra.personalData == false'
is_absent Weirs
gives '.changed == 1' publish water.csv --source water --map 'Personal data=extra'
has water-a '.extra["Personal data"] == "Mostly not"'

# A column with very many different cells still gets its questions.
{
	echo ID,Title,Description,Wording
	seq 60 | sed 's/.*/&,Survey &,Results &,Restricted to group &/'
	echo '61,Census,Counts,Sold for internal analysis'
} >many.csv
gives ".new == 60 and ($asks) == [\"value:Wording=Sold for internal analysis\"]" \
	publish many.csv --source many --accept-layout --map Wording=accessRights

printf '%s\n' ID,Title,Description,Year,Location,Country,last_verified,Access \
	'a,Tides,Hourly,2015,Shelf 4,in,2026-07-22,https://example.org/a' \
	'b,Winds,Daily,2016,Shelf 5,KE,2026-07-23,https://example.org/b' >papers.csv
exits 0 publish papers.csv --source papers --accept-layout
says '--map Year=temporal'
has papers-a '.extra == {"Year": "2015", "Location": "Shelf 4", "fedcat:shown": ["Year", "Location"]} and .temporal == null and .modified == null'
has papers-a '[.spatial[].country] == ["IN"] and .landingPage == "https://example.org/a" and .accessRights == null'
gives '.changed == 2' publish papers.csv --source papers --map Year=temporal
has papers-a '.temporal != null'
