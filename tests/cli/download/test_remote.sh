#!/bin/sh
# search and show work through --url as they do locally, and remember the node's federation.
. "${srcdir:?}/tests/cli/remote.sh"
openssl version || exit 1

found nbs uni
{
	lines 1 12
	echo '{"id": "a/b%?/receipt", "listing": {"title": {"en": "Odd id", "fr": "Nom étrange"}}}'
} >listings.jsonl
on nbs publish listings.jsonl
on nbs withdraw rice-12 --reason "A duplicate"
FEDCAT_URL=https://ignored.invalid start nbs
proxy mock nbs
url=http://127.0.0.1:$(cat mock/port)/cat
federation=$(ask nbs .federation.id)

# The first use prints the federation id, once.
expect 0 fedcat show nbs/rice-1 --url "$url/"
says err "First use of $url. "
says err "$federation"
grep -q '^Attested  *20.* UTC, .* ago$' out || fail "no age: $(cat out)"
expect 0 fedcat show nbs/rice-1 --url "$url"
is_empty err
[ -s "$HOME/.local/state/fedcat/federations/$federation/charter" ] || fail "the charter is not remembered"
[ ! -e "$HOME/.local/share" ] || fail "a node directory was created"

# same FILTER ARGUMENT...: the filtered output is the same locally and remotely.
same() {
	filter=$1
	shift
	on nbs "$@"
	$filter <out >local.txt
	expect 0 fedcat "$@" --url "$url"
	$filter <out | diff local.txt - >&2 || fail "$* differs"
	[ -s local.txt ] || fail "$* printed nothing"
}
text() { grep -v '^Attested \|^Citation '; }
listing() { jq 'del(.receipt, .log, .verification, .member.state, .member.has_node, .member.current, .member.old, .checkpoint.note)'; }
hits() { jq 'del(.hits[].receipt, .hits[].log)'; }
same text show nbs/rice-1
same text show rice-2
same text show nbs/rice-12
says out "A duplicate"
same text show 'nbs/a/b%?/receipt' --lang fr
same listing show nbs/rice-1 --json
same listing show nbs/rice-12 --json
same cat search 'rice "county 3" & more' --explain --literal --copies --no-translate
same cat search --member nbs --member uni --facets all --limit 3 --offset 2 --sort entry --values 2
same hits search rice --json
expect 0 fedcat show nbs/rice-1 --cite bibtex --url "$url"
says out "$url/api/v1/listings/nbs/rice-1/receipt"
refuses 3 "withdrawn" fedcat show nbs/rice-12 --cite text --url "$url"
refuses 3 'has no listing with id "none"' fedcat show nbs/none --url "$url"
refuses 3 'not found' fedcat show none --url "$url"
refuses 2 'HTTP 400' fedcat search rice --since never --url "$url"
refuses 1 'has no charter' fedcat search --url "${url%/cat}"
on nbs hide nbs/rice-5 --reason legal
refuses 4 'HTTP 451' fedcat show nbs/rice-5 --url "$url"

# FEDCAT_URL is the default of --url, and affects nothing else.
expect 0 env FEDCAT_URL="$url" FEDCAT_DIR=/nonexistent fedcat show nbs/rice-1
says out Attested
expect 0 env FEDCAT_URL=wrong fedcat show nbs/rice-1 --dir "$(dir nbs)"
expect 0 env FEDCAT_URL=wrong FEDCAT_DIR="$(dir nbs)" fedcat status
expect 0 env FEDCAT_URL=wrong FEDCAT_DIR="$(dir nbs)" fedcat config
expect 0 env FEDCAT_URL= FEDCAT_DIR="$(dir nbs)" fedcat search rice
refuses 2 'FEDCAT_URL: "wrong"' env FEDCAT_URL=wrong fedcat search rice
refuses 2 'cannot be combined' fedcat search --url "$url" --dir "$(dir nbs)"
refuses 2 'requires --url' fedcat search --charter "$(dir nbs)/charter" --dir "$(dir nbs)"

# A state directory that cannot be created, even by root, requires --charter.
touch file
refuses 1 'use --charter FILE' env XDG_STATE_HOME="$work/file" fedcat show nbs/rice-1 --url "$url"
expect 0 env XDG_STATE_HOME="$work/file" fedcat show nbs/rice-1 --url "$url" --charter "$(dir nbs)/charter"
[ "$(grep -c warning err)" = 1 ] || fail "expected one warning: $(cat err)"
expect 0 env -u HOME fedcat search rice --url "$url" --charter "$(dir nbs)/charter"

# Concurrent first uses succeed, and their notices are JSON with --json.
pids=
for i in 1 2 3; do
	XDG_STATE_HOME=$work/shared fedcat show "nbs/rice-$i" --url "$url" --json >/dev/null 2>"notice.$i" &
	pids="$pids $!"
done
for pid in $pids; do
	wait "$pid" || fail "concurrent use: $(cat notice.*)"
done
jq -r .notice.text notice.* >out
says out "$federation"

# An attestation is old after two days.
expect 0 env CLOCK_AHEAD_DAYS=3 LD_PRELOAD="$top_builddir/tests/cli/clock_ahead.so" \
	ASAN_OPTIONS="verify_asan_link_order=0:${ASAN_OPTIONS:-}" fedcat show nbs/rice-1 --url "$url"
says err "warning: nbs last confirmed its log"
grep -q '^Attested .*, 3 d.* ago$' out || fail "wrong age: $(cat out)"

# A private certificate authority, and a forward proxy.
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -days 2 \
	-addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out ca.pem 2>/dev/null
proxy tls nbs ca.pem key.pem
refuses 1 'use --ca FILE' fedcat show nbs/rice-1 --url "https://127.0.0.1:$(cat tls/port)/cat"
expect 0 fedcat show nbs/rice-1 --url "https://127.0.0.1:$(cat tls/port)/cat" --ca ca.pem
direct=http://$(address http nbs)/cat
expect 0 env http_proxy="${url%/cat}" fedcat show nbs/rice-1 --url "$direct"
says mock/requests "$direct/api/v1/listings/nbs/rice-1/receipt"
