#!/bin/sh
# `fedcat links`: which files of our listings are gone, for those who look after the data.
set -eu
# shellcheck source=tests/cli/lib.sh
. "${srcdir:?}/tests/cli/lib.sh"
# shellcheck source=tests/cli/within.sh
. "$srcdir/tests/cli/within.sh"
found
export FEDCAT_DIR="$work/hd/nbs"
catalogue 1 1 >data.json
python3 "$srcdir/tests/cli/portal.py" >port &
portal=$!
trap 'kill "$portal" 2>/dev/null || :; rm -rf "$work"' EXIT
within 60 test -s port
web=http://127.0.0.1:$(cat port)/file

cat >files.csv <<END
id,title,downloadURL
good,Good,$web/good
again,The same file,$web/good
nohead,Without HEAD,$web/nohead
gone,"=cmd|' /C calc'!A1",$web/gone
closed,Closed,$web/closed
front,Moved,$web/front
old,Old,ftp://ftp.example/old.csv
END
expect 0 fedcat publish files.csv
: >requests
links() { expect 0 fedcat links --private-addresses yes --rate 60000 --tries 1 "$@"; }
links --json --output links.csv
jq -e '.complete and .addresses == 6 and .good == 2 and .dead == 1 and .doubtful == 2 and .not_asked == 1' out >/dev/null
jq -e '[.links[].id] | sort == ["closed", "front", "gone", "old"]' out >/dev/null
jq -e '.links[] | select(.id == "gone") | .state == "dead" and (.what | test("404")) and (.since | test("^20"))' out >/dev/null
[ "$(grep -c '/file/good' requests)" -eq 1 ] || fail "one address was asked more than once"
says links.csv '"gone","'"'"'=cmd|'"'"' /C calc'"'"'!A1","file 1",'
says links.csv '"not asked","not an HTTP or HTTPS URL",""'

# Two servers are asked at once: each of these answers only while the other is asked, too.
cat >both.csv <<END
id,title,downloadURL
one,One,$web/both
two,Two,http://localhost:$(cat port)/file/both
END
expect 0 fedcat publish both.csv --prefix both-
links --json
jq -e '.good == 4' out >/dev/null || fail "two servers were asked one after the other: $(cat out)"
for id in both-one both-two; do expect 0 fedcat withdraw "$id"; done

# Since when is remembered.
sed 's/:"20[0-9-]*"/:"2020-02-02"/g' "$FEDCAT_DIR/link-check/links" >older
mv older "$FEDCAT_DIR/link-check/links"
links
says out "2020-02-02"
says out "2 good, 1 dead, 2 doubtful, 1 not checked"
