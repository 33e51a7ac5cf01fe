#!/bin/sh
# Three nodes behind one reverse proxy: whatever one of them hands out to go on with works at that node, and at
# another it works, too, or is refused in words; it never leads to a wrong page.
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs uni moh
: >nodes
python3 "$srcdir/tests/cli/door.py" >ports 2>door.log &
nodes="$nodes $!"
within 60 test -s ports
read -r round keeping <ports
round=http://127.0.0.1:$round keeping=http://127.0.0.1:$keeping
start nbs --public-url="$keeping"
start uni --public-url="$keeping" --peers="nbs@$(address gossip nbs)"
start moh --public-url="$keeping" --peers="nbs@$(address gossip nbs)"
for name in nbs uni moh; do address http "$name"; done >nodes
lines 1 120 >listings.jsonl
fedcat publish --force-new-log --dir "$(dir nbs)" listings.jsonl >out || fail "not published"
within 60 are_equal 120 nbs uni moh

# ask_door URL [CURL OPTION...]: its status is in $status.
ask_door() { status=$(curl -sS --max-time 60 -g -o answer -D headers -w '%{http_code}' "$@"); }
says_why() { grep -qF "$1" answer || fail "$status does not say \"$1\": $(cat answer)"; }
ids() { sort -u found >ids; [ "$(wc -l <ids)" -eq 120 ] || fail "$1: $(wc -l <ids) of 120 listings"; }

# A client that stays with its node gets everything, page by page.
: >found
cursor=
while ask_door "$keeping/api/v1/search?q=rice&limit=50${cursor:+&cursor=$cursor}" && [ "$status" = 200 ]; do
	jq -r '.hits[].id' answer >>found
	cursor=$(jq -r '.cursor // empty' answer)
	[ -n "$cursor" ] || break
done
ids search
: >found
after=
while ask_door "$keeping/api/v1/changes.ndjson?limit=50${after:+&after=$after}" && [ "$status" = 200 ]; do
	jq -r 'select(.uri) | .id' answer >>found
	after=$(tail -n 1 answer | jq -r .after)
	[ "$(tail -n 1 answer | jq .level)" = false ] || break
done
ids changes
: >found
next="$keeping/catalog.nt?limit=50"
while [ -n "$next" ] && ask_door "$next" && [ "$status" = 200 ]; do
	sed -n 's/.*<http:\/\/purl.org\/dc\/terms\/identifier> "[^"]*\(rice-[0-9]*\)".*/\1/p' answer >>found
	next=$(sed -n 's/.*hydra\/core#next> <\([^>]*\)>.*/\1/p' answer)
done
ids DCAT
: >found
next='metadataPrefix=oai_dc'
while [ -n "$next" ] && ask_door "$keeping/oai?verb=ListRecords&$next" && [ "$status" = 200 ]; do
	grep -o '<identifier>[^<]*' answer | sed 's/.*://' >>found
	token=$(sed -n 's/.*<resumptionToken[^>]*>\([^<]*\)<.*/\1/p' answer)
	next=${token:+resumptionToken=$token}
done
ids OAI-PMH
: >found
for start in 0 50 100; do
	ask_door "$keeping/api/3/action/package_search?q=rice&rows=50&start=$start"
	jq -r '.result.results[].name' answer >>found
done
ids CKAN

# One that goes round is told at the next node that it cannot go on there.
ask_door "$round/api/v1/search?q=rice&limit=50"
cursor=$(jq -r .cursor answer)
ask_door "$round/api/v1/search?q=rice&limit=50&cursor=$cursor"
[ "$status" = 400 ] || fail "took another node's cursor: $status"
says_why "belongs to another query or node"
ask_door "$round/api/v1/changes.ndjson?limit=50"
ask_door "$round/api/v1/changes.ndjson?after=$(tail -n 1 answer | jq -r .after)"
[ "$status" = 410 ] || fail "took another node's place: $status"
says_why "start again without"
ask_door "$round/catalog.nt?limit=50"
next=$(sed -n 's/.*hydra\/core#next> <\([^>]*\)>.*/\1/p' answer)
ask_door "$round/${next#"$keeping"/}"
[ "$status" = 410 ] || fail "took another node's page: $status $(head -c 300 answer)"
says_why "start again without"
ask_door "$round/oai?verb=ListRecords&metadataPrefix=oai_dc"
token=$(sed -n 's/.*<resumptionToken[^>]*>\([^<]*\)<.*/\1/p' answer)
ask_door "$round/oai?verb=ListRecords&resumptionToken=$token"
says_why badResumptionToken

# An ETag is of what is said: another node says 304 only where it would say the same.
for path in /api/v1/listings/nbs/rice-7 /api/v1/members /data.json /api/v1/search?q=rice; do
	for _ in 1 2 3; do
		ask_door "$round$path" -H "If-None-Match: ${etag:-none}"
		if [ "$status" = 304 ]; then
			ask_door "$round$path" && ask_door "$round$path" && ask_door "$round$path" # the same node again
			cmp -s answer before || fail "$path: 304 for what is not the same"
		else
			etag=$(sed -n 's/^ETag: \(.*\)\r$/\1/Ip' headers)
			cp answer before
		fi
	done
	etag=
done

# A token is one node's: the others say so, and the proxy is told where to send what writes.
token=$(fedcat token make door --dir "$(dir nbs)" 2>err) || fail "no token: $(cat err)"
taken=0 refused=0
for _ in 1 2 3; do
	ask_door "$round/api/v1/listings/new" -X PUT -H "Authorization: Bearer $token" -d '{"title": {"en": "New"}}'
	case $status in
	200 | 201) taken=$((taken + 1)) ;;
	405) refused=$((refused + 1)) && says_why "writing over HTTP is disabled" ;;
	*) fail "$status: $(cat answer)" ;;
	esac
done
[ "$taken" -eq 1 ] && [ "$refused" -eq 2 ] || fail "$taken took it, and $refused did not"

# By id or name CKAN's pages go on at any node, though what was on the first is withdrawn meanwhile.
within 60 are_equal 121 nbs uni moh
: >found
for start in 0 30 60 90 120; do
	ask_door "$round/api/3/action/package_search?sort=id+asc&rows=30&start=$start"
	jq -r '.result.results[].name' answer | sed /_new/d >>found
	[ "$start" != 0 ] || head -n 3 found | sed s/nbs_// | xargs -n 1 fedcat withdraw --dir "$(dir nbs)" >out || fail "not withdrawn"
	within 60 are_equal 118 nbs uni moh
done
ids "CKAN by id"
stop moh
stop uni
stop nbs
