#!/bin/bash
# tools/demo on the programs that are built: four nodes with one catalogue, both searches find something, and
# nothing is left when it stops or is interrupted.
set -euo pipefail
: "${top_builddir:?}" "${srcdir:?}"
work=$(mktemp -d /tmp/fedcat.XXXXXX) # short: the path of a socket has 107 bytes
export FEDCAT_DEMO_BUILD=$top_builddir FEDCAT_DEMO_DIR=$work/demo
unset NO_COLOR LC_ALL LANG || :
demo=$srcdir/tools/demo
service=
trap '"$demo" --stop >/dev/null 2>&1 || :; [ -z "$service" ] || kill "$service"; rm -rf "$work"' EXIT

fail() {
	cat "$work/out" >&2
	echo "FAILED: $*" >&2
	exit 1
}
# shellcheck source=tests/cli/within.sh
. "$srcdir/tests/cli/within.sh"
says() { grep -qE -e "$1" "$work/out" || fail "the demo does not say: $1"; }
pids() { awk '{print $1}' "$FEDCAT_DEMO_DIR/pids"; }
none_run() { # PID...
	for one in "$@"; do
		# One that has ended and that nobody has waited for has no command line.
		[ -z "$(tr -d '\0' 2>/dev/null <"/proc/$one/cmdline" || :)" ] || fail "process $one runs still"
	done
}

mkdir -p "$work/a clone/tools"
cp "$srcdir/tools/install-packages" "$srcdir/tools/packages" "$work/a clone/tools"
! "$work/a clone/tools/install-packages" build >"$work/out" 2>&1 || fail "a clone that configure refuses is taken"
says 'contains a space.*a clone$'

! "$demo" --more >"$work/out" 2>&1 || fail "--more succeeded without a demo"
says 'not running'

"$demo" >"$work/out" 2>&1 || fail "it ended with $?"
sed -n '/Four things to try/,$p' "$work/out" >"$work/end"
[ "$(grep -c '^[0-9]\. ' "$work/end")" -eq 4 ] && [ "$(wc -l <"$work/end")" -le 20 ] || # four lines may wrap
	fail "it does not end with four things to try on one screen"
"$demo" --more >>"$work/out" 2>&1 || fail "--more ended with $?"
[ "$(grep -cE '^ +(statistics|university|health|ferries) +77 +[0-9a-f]{16}\.\. +yes$' "$work/out")" -eq 4 ] ||
	fail "not four nodes with 77 listings each"
[ "$(awk '$4 == "yes" {print $3}' "$work/out" | sort -u | wc -l)" -eq 1 ] || fail "the vectors differ"
says "statistics still serves the company's site, with all 6 products"
says 'ferries has caught up from 76 to 77 listings'
says 'health/bed-net-use'
! grep -i semantic "$work/out" || fail "semantic search is shown without a model"
says '^Searches match words alone'
says 'university/shuidao-shiyan'
says '^Signed by +Universidad de los Tres Vientos'
says '^Verified +yes'
says '^Location +Peru$'
! grep -q $'\e' "$work/out" || fail "escape codes although this is no terminal"
says "Also searched for: .*irrigation"
! grep "irrigation, irrigation" "$work/out" || fail "a translation is listed twice"
url=$(sed -n 's/^   a search: //p' "$work/out")
[ "$(curl -sS --max-time 30 -o /dev/null -w '%{http_code}' "$url")" = 200 ] || fail "$url does not open"
curl -fsS --max-time 30 -o /dev/null -D - "${url%%/\?*}/log/ferries/checkpoint" |
	grep -i '^access-control-allow-origin: \*' || fail "a signing browser cannot ask this node"
curl -fsS --max-time 30 -o "$work/page" "$url&lang=en"
grep -o 'href="/listing/[a-z]*/[a-z0-9-]*' "$work/page" | cut -d/ -f3,4 >"$work/found"
[ "$(head -n 1 "$work/found")" = health/cholera-water-points ] || fail "the first result has no working file"
[ "$(cut -d/ -f1 "$work/found" | sort -u | wc -l)" -ge 3 ] || fail "the first search shows fewer than three members"
grep -q university/shuidao-shiyan "$work/page" || fail "water finds no Chinese listing"
grep -q "Trials of efficient rice" "$work/page" || fail "the Chinese title is not translated"
grep -qi niebla "$work/page" || fail "water finds no Spanish listing"
curl -fsS --max-time 30 -o "$work/export" "${url%%/\?*}/api/v1/export"
grep -o '"downloadURL":"[^"]*' "$work/export" | cut -d '"' -f 4 >"$work/downloads"
! grep -v '^http://127\.0\.0\.1:' "$work/downloads" || fail "a download leads to a fictional site"
grep '"accessRights":"restricted"' "$work/export" >"$work/restricted" || fail "no dataset is restricted"
! grep -v sampleURL "$work/restricted" | grep downloadURL || fail "anybody can download a restricted dataset"
xargs curl -fsS --fail-early --max-time 30 <"$work/downloads" >"$work/page" || fail "a download does not work"
grep -A 2 '^hora,muelle,' "$work/page" | grep '^2025-01-01T01:00,' || fail "hourly data lacks its columns or its hours"
curl -fsS --max-time 30 -o "$work/page" "${url%%/\?*}/?lang=en"
grep -q 'Agriculture, forestry and fishing' "$work/page" || fail "the home page lacks a sector"
! grep -E 'Agriculture and food|Agriculture, (pêche|fisheries)' "$work/page" || fail "the home page lists themes"
url=$(sed -n 's/^   editor: //p' "$work/out")
[ "$(curl -sS --max-time 30 "$url" | grep -c 'type="password"')" -ge 1 ] || fail "$url is not an invitation"

# Another member's node shows the digest of the file that the demo serves, and a link to a working form.
link() { grep -o "href=\"http://127[^\"]*$1[^\"]*" "$work/page" | sed -n '1{s/^href="//; s/&amp;/\&/g; p}'; }
page=$(sed -n 's/^   a scanned file: //p' "$work/out")
for file in "$srcdir"/tools/demo-data/files/*.csv; do
	curl -fsS --max-time 30 -o "$work/page" "${page%/*}/$(basename "$file" .csv)"
	for text in "$(sha256sum <"$file" | cut -c1-64)" "$(($(wc -l <"$file") - 1)) rows" "$(cut -d, -f2 "$file" | sed -n 1p)"; do
		grep -qF "$text" "$work/page" || fail "the page of $file does not show $text"
	done
	curl -fsS --max-time 30 "$(link '\.csv')" | cmp - "$file" || fail "$file is not served"
done
curl -fsS --max-time 30 -o "$work/page" "$(sed -n 's/^   an attached file: //p' "$work/out")"
curl -fsS --max-time 30 -o /dev/null -D - "$(link '/files/')" | grep -i '^access-control-allow-origin: \*' ||
	fail "the inbox does not serve the attached file"
curl -fsS --max-time 30 -o "$work/page" "$(sed -n 's/^   a restricted dataset: //p' "$work/out")"
[ "$(curl -fsS --max-time 30 "$(link /request)" | grep -c 'name="purpose"')" -eq 1 ] || fail "there is no request form"
curl -fsS --max-time 30 -o "$work/page" "$(sed -n "s/^   a company's data on request: //p" "$work/out")"
grep -q freight_tonnes "$work/page" || fail "the company's page lacks its columns"
! grep -E 'captain|warehouse' "$work/page" || fail "the company's page shows a private field"
[ "$(curl -fsS --max-time 30 "$(link /request)" | grep -c 'name="purpose"')" -eq 1 ] || fail "the company has no request form"
curl -fsS --max-time 30 "$(link /files/)" | cmp - "$srcdir/tools/demo-data/crossings-sample.csv" || fail "no sample"
grep -q ' data-sample' "$work/page" || fail "the sample has no preview"
{ grep -q ' data-own' "$work/page" && grep -q ' data-type="' "$work/page"; } || fail "the preview waits for a click, or has no types"
curl -fsS --max-time 30 -o "$work/page" "$(sed -n "s/^   the company's own site: //p" "$work/out")"
[ "$(grep -o 'class="fee"' "$work/page" | wc -l)" -eq 6 ] || fail "the company's site does not show six prices"
grep -q 'id="filters"' "$work/page" || fail "the company's site has no filters"

# The page's command works as copied, the dates are recent, and a visit on another node reaches the company.
command=$(curl -fsS --max-time 30 "$page" | grep -o 'fedcat get [^<]*')
(cd "$work" && XDG_STATE_HOME=$work PATH=$top_builddir:$PATH $command) || fail "this does not work: $command"
modified=$(sed -n 's/^air-quality-clinics,.*,2023-04-04,\([^,]*\),.*/\1/p' "$FEDCAT_DEMO_DIR/health.csv")
[[ $modified > $(date -u -d '3 days ago' +%F) && $modified < $(date -u +%F) ]] || fail "daily data is from $modified"
curl -fsS --max-time 30 --json '{"member": "ferries", "id": "ferry-crossings", "event": "view"}' \
	"${page%/listing/*}/api/v1/usage/report"
has_visit() {
	"$top_builddir/fedcat" usage --dir "$FEDCAT_DEMO_DIR/federation/ferries" >"$work/usage" 2>&1 &&
		grep -q '^ferry-crossings  *1 ' "$work/usage" && grep -q '4 of 4' "$work/usage"
}
within 400 has_visit # a busy node may keep a count in memory for five minutes

# An application waits with the printed fingerprint, and two members have an officer.
curl -fsS --max-time 30 -o "$work/page" "$(sed -n "s/^.*the applicant's page: //p" "$work/out")"
grep -q 'data-stage="requested"' "$work/page" || fail "no application is waiting"
says "the fingerprint $(sed -n 's/^.*id="fingerprint"[^>]*>\([^<]*\).*$/\1/p' "$work/page") and"
[ "$(grep -c 'http://localhost:[0-9]*/council/register/' "$work/out")" -eq 2 ] || fail "not two links for officers"
node=$(sed -n 's/^Publish your own file: .* --dir //p' "$work/out")
"$top_builddir/fedcat" editor users --dir "$node" | grep 'steward.*admin' || fail "the steward is not an admin"

# The hosted member has published with its kept key, and repeating --more changes nothing.
"$top_builddir/fedcat" status --wait-equal 3 --timeout 60 --dir "$node" >/dev/null
about=$(sed -n 's/^   its page, which tells readers so: //p' "$work/out")
curl -fsS --max-time 30 "$about" "${about%/about}" >"$work/page"
grep -q 'id="custody"' "$work/page" && grep -q fish-landings "$work/page" || fail "no member with a kept key"
! grep -E '(id|popovertarget)="filters"' "$work/page" || fail "a site with one dataset has a column of filters"
url=$(sed -n 's/^   its editor: //p' "$work/out")
"$demo" --more | grep -F "$url" >/dev/null || fail "a second --more replaces the invitation"
[ "$(curl -sS --max-time 30 "$url" | grep -c 'type="password"')" -ge 1 ] || fail "$url is not an invitation"

# Its command with a token works as printed, and another node gets the dataset.
command=$(sed -n '/^A program publishes/,${//!p}' "$work/out")
sh -ec "$command" >"$work/page"
jq -e '.new == 1 and .questions == []' "$work/page" || fail "the token has not published: $(cat "$work/page")"
has_boats() { curl -fsS --max-time 30 "${about%/about}" | grep 'Registered boats'; }
within 60 has_boats
sh -ec "${command/Registered/Licensed}" | jq -e '.changed == 1' || fail "the token has not changed the title"

# The README's steps: a node misses a publication, and catches up.  Repeating a command does no harm.
network=$(grep -om 1 'http://.*' "$work/end")
has_in_sync() { [ "$(curl -fsS --max-time 30 "$network" | grep -c '>In sync<')" -eq "$1" ]; }
stopped=$(sed -n 's/.*--stop-node \([a-z]*\).*/\1/p' "$srcdir/README.md")
says "--stop-node $stopped,"
! "$demo" --stop-node fishers || fail "it stops a node that does not exist"
for _ in 1 2; do "$demo" --stop-node "$stopped"; done
within 60 has_in_sync 2
[ -S "$FEDCAT_DEMO_DIR/federation/ferries/control.sock" ] || fail "the README stops the node of its own editor"
printf 'id,title\nmissed,Missed\n' | "$top_builddir/fedcat" publish - --dir "$node"
for _ in 1 2; do "$demo" --start-node "$stopped"; done
within 120 has_in_sync 3
"$top_builddir/fedcat" show health/missed --dir "$FEDCAT_DEMO_DIR/federation/$stopped"

started=$(pids)
[ "$(wc -w <<<"$started")" -eq 10 ] || fail "not four nodes, three editors, a harvester, a collector and a website: $started"
kill -0 $started || fail "not all nodes run on"

code=0
"$demo" >"$work/out" 2>&1 || code=$?
[ "$code" -eq 1 ] || fail "a second demo ended with $code"
says 'FEDCAT_DEMO_BUILD=.* tools/demo --stop'

"$demo" --stop >"$work/out" 2>&1 || fail "--stop ended with $?"
none_run $started
[ ! -e "$FEDCAT_DEMO_DIR" ] || fail "its directory is there still"
"$demo" --stop >"$work/out" 2>&1 || fail "a second --stop ended with $?"

for options in --embedder '--embedder localhost:8080' '--embedder-model minilm' '--embeder http://127.0.0.1/v1'; do
	! "$demo" $options >"$work/out" 2>&1 || fail "it accepted $options"
	says '--embedder'
done
mkfifo "$work/service"
python3 "$srcdir/tests/semantic/service.py" >"$work/service" &
service=$!
read -r url <"$work/service"
"$demo" --embedder "$url" --embedder-model=first >"$work/out" 2>&1 || fail "with --embedder, it ended with $?"
says '[Ss]imilar in meaning'
curl -fsS --max-time 30 -o "$work/page" "$(sed -n 's/^   a semantic search: //p' "$work/out")&lang=en"
grep -q '/listing/ferries/fuel-use' "$work/page" || fail "the link does not show semantic search"
"$demo" --stop >"$work/out" 2>&1 || fail "--stop ended with $?"

# Interrupted when the nodes are there.
started=
mkfifo "$work/said"
"$demo" --embedder off >"$work/said" 2>&1 &
pid=$!
while read -r line; do
	case $line in *"Publishing"*)
		started=$(pids)
		[ "$(cat "$FEDCAT_DEMO_DIR"/federation/*/config | grep -cx 'embedder = off')" -eq 4 ] || fail "a node uses the model"
		kill -TERM "$pid"
		;;
	esac
done <"$work/said"
code=0
wait "$pid" || code=$?
[ "$code" -eq 143 ] || fail "interrupted, it ended with $code"
[ -n "$started" ] || fail "it was not interrupted"
none_run $started
[ ! -e "$FEDCAT_DEMO_DIR" ] || fail "interrupted, its directory is there still"
