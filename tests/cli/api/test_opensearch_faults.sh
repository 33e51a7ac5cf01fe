#!/bin/sh
# fedcat feed opensearch: deleted and replaced indexes, request size limits, redirects, and the date line.
. "${srcdir:?}/tests/cli/nodes.sh"
touch calm
python3 "$srcdir/tests/cli/engine.py" >port 2>engine.log &
nodes="$nodes $!"
within 60 test -s port
url=http://127.0.0.1:$(cat port)
found nbs
start nbs
dir=$(dir nbs)
publish() { fedcat publish --force-new-log --dir "$dir" "$1" >out 2>&1 || fail "not published: $(cat out)"; }
try_feed() { HOME=$work fedcat feed opensearch "$url${2:-}" --index "$1" --once --dir "$dir" --json >out 2>err; }
feed() { try_feed "$@" || fail "$1 was not fed: $(cat err)"; }
engine() { curl -fsS -X "$1" -H 'Content-Type: application/json' -d "${3:-}" "$url/$2" >response || fail "$1 $2 failed"; }
has() { jq -e "$2" "$1" >response 2>&1; }
expect() { has "$@" || fail "not $2: $(head -c 1000 "$1")"; }
has_listings() { has documents "[.$1[]? | select(.uri)] | length == $2"; }
expect_index() {
	has_listings "$1" "$2" || fail "$1 does not have $2 listings: $(cat err)"
	expect mappings ".$1.properties.area.type == \"geo_shape\""
}
lines 1 30 >some.jsonl
echo '{"id": "strait", "listing": {"title": {"en": "Sea ice"}, "spatial": [{"bbox": [170, 60, -165, 68]}]}}' >>some.jsonl
publish some.jsonl

# A box is split at the date line.  An index of an earlier release is completed and corrected once.
halves='.["nbs/strait"].area.geometries | map(.coordinates) == [[[170, 68], [180, 60]], [[-180, 68], [-165, 60]]]'
feed first
expect documents ".first | $halves"
place=$(jq -r '.first | keys[] | select(startswith("place-"))' documents)
engine PUT old "$(jq '{mappings: .first}' mappings)"
engine PUT "old/_doc/$place" "$(jq ".first[\"$place\"] | {withdrawn, after}" documents)"
engine PUT "old/_doc/nbs%2Fstrait?version=$(jq '.first["nbs/strait"].version' documents)" \
	'{"area": {"type": "envelope", "coordinates": [[170, 68], [-165, 60]]}}'
feed old
expect_index old 31
expect documents ".old | $halves"
feed old
expect out '.changes == 0'

# A running feed rebuilds a deleted index, even if nothing is published.
fedcat feed opensearch "$url" --index live --dir "$dir" >feed.out 2>feed.log &
feeder=$! nodes="$nodes $!"
within 60 has documents ".live[\"$place\"].after"
engine DELETE live
within 60 has documents ".live[\"$place\"].after"
expect_index live 31
grep -q 'live was deleted, replaced' feed.log || fail "the deletion was not reported"

# It also notices an older snapshot, and an index that someone else created in the meantime.
snapshot=$(jq ".live[\"$place\"]" documents)
lines 31 31 >one.jsonl
publish one.jsonl
has_moved() { has documents ".live[\"$place\"].after != ($snapshot).after"; }
within 60 has_moved
engine PUT "live/_doc/$place" "$snapshot"
within 60 has_moved
kill -STOP "$feeder"
engine DELETE live
engine PUT live/_doc/theirs '{"note": "keep"}'
kill -CONT "$feeder"
within 60 has_listings live 32
expect_index live 32
expect documents '.live.theirs.note == "keep"'
kill -INT "$feeder"
wait "$feeder" || fail "the feed did not exit cleanly"

# Recreated between runs, with a mapping of the user's own.
engine DELETE live
engine PUT live '{"mappings": {"dynamic": false}}'
feed live
has_listings live 32 || fail "a recreated index was not filled"
expect mappings '.live == {dynamic: false}'

# Deleted during a bulk request: the engine guesses a mapping, which is reported.
lines 32 32 >one.jsonl
publish one.jsonl
touch vanish
feed live
has_listings live 33 || fail "an automatically created index was not filled"
grep -q 'live has a dynamic mapping' err || fail "the mapping was not reported: $(cat err)"

# A write block loses no listing.
touch block
feed blocked
expect_index blocked 33

# Redirects keep the method and the body.  Credentials go only to the configured origin.
echo 'default login reader password sesame' >.netrc
touch private
for status in 301 302 303 307 308; do
	feed "moved$status" "/$status"
	expect_index "moved$status" 33
done
try_feed far /other && fail "another origin accepted the request"
grep -q 'not sent after a' err || fail "missing credentials are not explained: $(cat err)"
rm private
feed far /302/other
expect_index far 33
[ "$(awk -v port="$(cat second-port)" '$1 == port {print $4}' requests | sort -u)" = anonymous ] ||
	fail "credentials were sent to another origin"
try_feed round /loop && fail "a redirect loop was not noticed"
grep -q 'too many redirects' err && ! grep -q sesame err || fail "a redirect loop: $(cat err)"

# Requests shrink after 413.  A listing that never fits is named, and the others arrive.
jq -nc '{id: "huge", listing: {title: {en: "Census"}, description: {en: ("people " * 900)}}}' >more.jsonl
lines 33 40 >>more.jsonl
publish more.jsonl
echo 5000 >limit
feed small
expect_index small 42
expect documents '.small["nbs/huge"] | .withdrawn and .listing == null'
expect out '.level'
grep -q 'nbs/huge was rejected (HTTP 413)' err || fail "the large listing is not named: $(cat err)"
stop nbs
