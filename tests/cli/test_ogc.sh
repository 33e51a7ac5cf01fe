#!/bin/sh
# OWSLib, which QGIS uses, reads OGC API - Records (ogc.py).  With the shared data, it also pages through all of that.
shared=${FEDCAT_SHARED:-${srcdir:?}/../shared}/data
unset FEDCAT_SHARED || : # fedcatd would take it for a setting
/usr/bin/python3 -c 'import owslib' 2>/dev/null || exit 77
[ ! -d "$shared" ] || shared=$(cd "$shared" && pwd)
. "${srcdir:?}/tests/cli/nodes.sh"
client() { no_proxy='*' /usr/bin/python3 -B "$srcdir/tests/cli/ogc.py" "$@"; }
found nbs uni
nbs=$(dir nbs)

client listings >listings.jsonl
fedcat publish listings.jsonl --dir "$nbs" >out 2>&1 || fail "$(cat out)"
fedcat hide nbs/secret --reason legal --dir "$nbs" >out 2>&1 || fail "$(cat out)"
start nbs
client small "http://$(address http nbs)" || fail "the small catalogue"
stop nbs

start nbs --public-url=https://example.org/catalogue
curl -sS --max-time 30 -D headers "http://$(address http nbs)/catalogue/ogc/collections/nbs/items?limit=1" >page
grep -qi '^Access-Control-Allow-Origin: \*' headers || fail "no CORS header"
jq -e '[.links[], .features[0].links[] | select(.rel | IN("self", "next", "collection")) | .href] |
	length == 5 and all(startswith("https://example.org/catalogue/ogc/collections/nbs"))' page >/dev/null || fail "$(cat page)"
stop nbs

if [ ! -d "$shared" ]; then
	echo "skipped: the shared data"
	exit 0
fi
# The shared data has almost no boxes, so the small catalogue is added.
fedcat publish "$shared"/*/* listings.jsonl --dir "$(dir uni)" >out 2>&1 || grep -q rejected out || fail "$(tail out)"
start uni
is_indexed() { get uni '/api/v1/search?limit=1' | jq -e '.partial | not' >/dev/null; }
within 300 is_indexed
client large "http://$(address http uni)" || fail "the shared data"
stop uni
