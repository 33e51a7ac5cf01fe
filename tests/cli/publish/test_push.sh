#!/bin/sh
# A member's own system publishes over HTTP with a token, as fedcat publish does; nobody else can.
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs uni
start nbs
start uni --peers="nbs@$(address gossip nbs)"
dir=$(dir nbs) at=http://$(address http nbs)/api/v1/listings
fedcat status --dir "$dir" >out || fail "no status"

# send METHOD PATH [CURL OPTION...]: with the token in $token, if there is one; its status is in $status.
send() {
	method=$1 path=$2
	shift 2
	status=$(curl -sS --max-time 60 -o answer -D headers -w '%{http_code}' -X "$method" \
		${token:+-H "Authorization: Bearer $token"} "$@" "$at$path") || fail "$method $path: $(cat answer)"
}
# gets STATUS METHOD PATH [...]: likewise, and that it is answered so.
gets() {
	wanted=$1
	shift
	send "$@"
	[ "$status" = "$wanted" ] || fail "$* was answered with $status, not $wanted: $(cat answer)"
}
is() { jq -e "$1" answer >/dev/null || fail "not $1: $(cat answer)"; }
# is_told PATH METHOD: the answer has the fields that the description of the API tells, and no others.
is_told() {
	get nbs /api/openapi.json | jq -e --slurpfile answer answer --arg path "/api/v1/listings$1" --arg method "$2" \
		'.paths[$path][$method].responses["200"].content["application/json"].schema |
		($answer[0] | keys) as $given | $given - (.properties | keys) == [] and .required - $given == []' \
		>/dev/null || fail "$2 $1 answers otherwise than is told: $(cat answer)"
}
tag() { sed -n 's/^ETag: \(.*\)\r$/\1/Ip' headers; }
listing='{"title": {"en": "Rice yield"}, "description": {"en": "By county."}}'

# Until there is a token, everything is read only.
token=
gets 405 PUT /rice -d "$listing"
is '.detail | contains("fedcat token make")'
fedcat token --dir "$dir" >out && grep -q "No tokens exist" out || fail "$(cat out)"
token=$(fedcat token make library --dir "$dir" 2>err) || fail "no token: $(cat err)"
! grep -qF "$token" "$dir/tokens" || fail "the node keeps the token itself"
[ "$(stat -c %a "$dir/tokens")" = 600 ] || fail "others may read the tokens"
fedcat token --dir "$dir" --json | jq -e '.tokens[0] | .name == "library" and .may == "put,withdraw" and (.expired | not)' >/dev/null ||
	fail "not listed"

# A listing comes, stays, changes; the first member to sign must have asked the others.
is_there() { send PUT /rice -d "$listing" && [ "$status" = 201 ]; }
within 60 is_there
is_told '/{id}' put
is '.outcome == "new" and .id == "rice" and .member == "nbs" and .checkpoint.size > 0'
first=$(tag)
[ -n "$first" ] || fail "no ETag: $(cat headers)"
gets 200 PUT /rice -d "$listing"
is '.outcome == "unchanged"'
[ "$(tag)" = "$first" ] || fail "another version of the same"
chunked='Transfer-Encoding: chunked'
gets 200 PUT /rice -H "$chunked" -d "$listing"
is '.outcome == "unchanged"'
printf '%1048577s' "$listing" >padded
gets 413 PUT /rice -H "$chunked" --data-binary @padded
is '.detail | contains("1 MiB")'
gets 200 GET /rice
jq -e --argjson put "$listing" '. == $put' answer >/dev/null || fail "not as it was put: $(cat answer)"
[ "$(tag)" = "$first" ] || fail "another ETag: $(cat headers)"
gets 200 GET /rice --compressed
gets 304 GET /rice -H "If-None-Match: $first"
gets 412 PUT /rice -H 'If-None-Match: *' -d "$listing"
gets 200 PUT /rice -H "If-Match: $first" -d '{"title": {"en": "Rice harvest"}}'
is '.outcome == "changed"'
gets 412 PUT /rice -H "If-Match: $first" -d "$listing"
is '.detail | contains("fetch the listing again")'
gets 412 DELETE /rice -H "If-Match: $first"
[ "$(fedcat show rice --dir "$dir" --json | jq -r .listing.title.en)" = "Rice harvest" ] || fail "not there"
within 60 are_equal 1 nbs uni

# Names: of our own member, with a slash, of another.
gets 201 PUT /nbs/maize%2F2024 -d "$listing"
is '.id == "maize/2024"'
gets 403 PUT /uni/maize -d "$listing"
gets 422 PUT /two%20words -d "$listing"

# What is no listing changes nothing.
gets 422 PUT /bad -d '{"title": "Rice"}'
is '.path and .found and .expected and .status == 422'
gets 400 PUT /bad -d '{"title": '
is '.detail | contains("line 1")'
gets 400 PUT /bad
gets 404 GET /bad
yes x | head -c 1100000 >large
gets 413 PUT /bad --data-binary @large
# Whoever sends all of it without asking is told why, too, and not cut off.
yes x | head -c 30000000 >large
gets 413 PUT /bad -H 'Expect:' --data-binary @large
is '.detail | contains("1 MiB")'
head -c 1000000 large >less
good=$token token=none
gets 401 PUT /bad -H 'Expect:' --data-binary @less
token=$good

# Withdrawing again says the same.
gets 200 DELETE '/rice?reason=Counted%20twice'
is_told '/{id}' delete
is '.outcome == "withdrawn"'
gets 200 DELETE /rice
is '.outcome == "unchanged"'
gets 410 GET /rice
gets 404 DELETE /never
get nbs /api/v1/listings/nbs/rice | jq -e '.reason == "Counted twice"' >/dev/null || fail "no reason"

# Many at once, as the export writes them; what is wrong is told, and the rest is there.
lines 1 1200 >many.jsonl
gets 200 POST '' --data-binary @many.jsonl
is_told '' post
is '.new == 1200 and .rejected == 0 and .checkpoint.size >= 1200'
gets 200 POST '' --data-binary @many.jsonl
is '.unchanged == 1200 and .new == 0'
fedcat export --format native --member nbs --dir "$dir" >export.jsonl || fail "no export"
gets 200 POST '' -H 'Content-Type: application/x-ndjson' --data-binary @export.jsonl
is '.unchanged == 1201 and .new + .changed + .rejected == 0'
{ lines 1 1 harvest; lines 1 1 other; echo '{"id": "x"}'; echo '{"id": "y", '; lines 1201 1201; } >some.jsonl
gets 200 POST '' --data-binary @some.jsonl
is '.changed == 1 and .new == 1 and .rejected == (.rejections | length) and (.rejections[0].id == "rice-1")'
is '.input | [.records_total, .records_published, .records_rejected] == [5, 2, 3]'
gets 422 POST '' --data-binary '{"id": "x"}'
is '.rejected == 1 and .rejections[0].expected'
gets 400 POST '' --data-binary ''

# Tokens: none, a wrong one, one for some ids, one that is taken back.
good=$token token=
gets 401 PUT /rice -d "$listing"
grep -qi '^WWW-Authenticate: Bearer' headers || fail "no challenge: $(cat headers)"
token=fedcat_nothing
gets 401 DELETE /rice-1
token=$(fedcat token make portal --prefix portal- --may put --days 1 --dir "$dir" 2>err) || fail "no token: $(cat err)"
gets 403 PUT /rice -d "$listing"
gets 201 PUT /portal-1 -d "$listing"
gets 403 DELETE /portal-1
{ lines 1 1; lines 2 3 | sed 's/rice-/portal-/'; } >mixed.jsonl
gets 200 POST '' --data-binary @mixed.jsonl
is '.new == 2 and .rejected == 1 and (.rejections[0].expected | contains("portal-"))'
is '.input | [.formats, .records_total, .records_published, .records_rejected] == [["native"], 3, 2, 1]'
fedcat token make portal --dir "$dir" 2>err && fail "two of one name"
grep -q "already" err || fail "$(cat err)"

# What a prefix has is not missing in what is published without it.
fedcat publish many.jsonl --withdraw-missing --dir "$dir" >out 2>&1 || fail "not published: $(cat out)"
gets 200 GET /portal-1
gets 404 GET /portal-9
fedcat token make spare --dir "$dir" >out 2>&1 || fail "$(cat out)"
fedcat token revoke unknown spare --dir "$dir" 2>err && fail "revoked an unknown token"
never spare fedcat token --dir "$dir" # an unknown name must not leave the next token valid
fedcat token revoke portal --dir "$dir" >out || fail "not revoked"
gets 401 PUT /portal-1 -d "$listing"

# One who publishes at the same time is waited for by the sender; a mirror and another member's node refuse.
token=$good
at=http://$(address http uni)/api/v1/listings
gets 405 PUT /rice -d "$listing"

# What was acknowledged is there after the power went.
at=http://$(address http nbs)/api/v1/listings
gets 201 PUT /last -d "$listing"
crash nbs
start nbs
at=http://$(address http nbs)/api/v1/listings
gets 200 GET /last
stop nbs

# Where other machines reach it, only behind TLS.
start nbs --http=0.0.0.0:0 --http-open=yes
at=http://127.0.0.1:$(address http nbs | sed 's/.*://')/api/v1/listings
gets 405 PUT /rice -d "$listing"
stop nbs
start nbs --http=0.0.0.0:0 --http-open=yes --behind-tls=yes
stop uni
start uni --peers="nbs@$(address gossip nbs)"
at=http://127.0.0.1:$(address http nbs | sed 's/.*://')/api/v1/listings
is_taken() { send PUT /last -d "$listing" && [ "$status" = 200 ]; }
within 60 is_taken
stop nbs
stop uni
