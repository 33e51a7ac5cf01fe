#!/bin/sh
# `fedcat quality`: advice on the member's own listings, with the result of the last link check.
set -eu
# shellcheck source=tests/cli/lib.sh
. "${srcdir:?}/tests/cli/lib.sh"
# shellcheck source=tests/cli/within.sh
. "$srcdir/tests/cli/within.sh"
found
export FEDCAT_DIR="$work/hd/nbs"
holds() { jq -e "$1" out >/dev/null || fail "$1 is false of $(head -c 2000 out)"; }

expect 0 fedcat quality
says out "no listings to assess"

catalogue 1 1 >data.json
python3 "$srcdir/tests/cli/portal.py" >port &
portal=$!
trap 'kill "$portal" 2>/dev/null || :; rm -rf "$work"' EXIT
within 60 test -s port
web=http://127.0.0.1:$(cat port)/file
cat >files.csv <<END
id,title,keywords,frequency,modified,downloadURL
good,Good,rain,irregular,2001-01-01,$web/good
gone,Gone,,monthly,2001-01-01,$web/gone
doubtful,Doubtful,,irregular,2001-01-01,$web/closed
old,Old,,irregular,2001-01-01,$web/good
END
expect 0 fedcat publish files.csv
expect 0 fedcat withdraw old

expect 0 fedcat quality --json
holds '.assessed == 3 and .links_checked == null and ([.listings[].id] == ["gone", "doubtful", "good"])'
holds '[.improvements[] | .weight * .listings] | . == (sort | reverse)'
holds '.improvements | map({(.indicator): .listings}) | add | .keywords == 2 and .overdue == 1 and ."dead-link" == null'
expect 0 fedcat quality --limit 1
says out "No keywords: 2 listings"
says out "Links have not been checked"
! grep -q Doubtful out || fail "--limit 1 shows a second listing"

# Only dead links count, not doubtful ones.
expect 0 fedcat links --private-addresses yes --rate 60000 --tries 1
expect 0 fedcat quality --json
holds '.links_complete and ([.listings[] | select(.indicators | index("dead-link")) | .id] == ["gone"])'
expect 0 fedcat quality nbs/gone
says out "$web/gone"
says out "Update overdue by"

for id in old unknown uni/good; do
	! fedcat quality "$id" >out 2>err || fail "there is advice for $id"
	says err "$id"
done

# A report of several pages, with a damaged line.
{
	head -n 1 "$FEDCAT_DIR/link-check/link-report"
	awk 'BEGIN { for (i = 100000; i < 125000; i++) printf "{\"url\": \"http://0.example/%d\", \"what\": \"404\"}\n", i }'
	echo '{"url": '
	echo "{\"url\": \"$web/good\"}"
} >report
mv report "$FEDCAT_DIR/link-check/link-report"
expect 0 fedcat quality good --json
holds '.listings[0].dead_url | endswith("/good")'
echo damaged >"$FEDCAT_DIR/link-check/link-report"
expect 0 fedcat quality --json
holds '.links_checked == null'
