#!/bin/sh
# fedcat harvest: the sources of the file config are published by themselves, and what is wrong is told.
. "${srcdir:?}/tests/cli/source.sh"
found nbs
dir=$(dir nbs)
lines 1 30 >portal.jsonl
cat >"$dir/config" <<EOF
retention-days = 60
[harvest portal]
url = $work/portal.jsonl
every = 5s
prefix = p-
trouble = echo "\$FEDCAT_HARVEST: \$FEDCAT_PROBLEM" >>$work/told
  [ harvest nowhere ]     # nothing is there
url = $work/nothing#here
every = 1d
trouble = echo "\$FEDCAT_HARVEST: \$FEDCAT_PROBLEM" >>$work/told
EOF
start nbs
fedcat harvests --dir "$dir" >out || fail "no list"
[ "$(grep -c "not run yet" out)" -eq 2 ] || fail "not two that have not run: $(cat out)"
fedcat health --dir "$dir" | grep -q "2 scheduled harvests have not run yet" || fail "health does not mention them"
fedcat health --dir "$dir" --json | jq -e '[.checks[] | select(.check == "harvest").state] == ["ok"]' >/dev/null ||
	fail "they change the state"
fedcat doctor --dir "$dir" --json | jq -e '[.checks[] | select(.check == "harvest").state] == ["warning"]' >/dev/null ||
	fail "doctor does not warn that no harvester runs"
code=0
fedcat harvest --once --dir "$dir" >out 2>err || code=$?
[ "$code" -ne 0 ] || fail "ends with 0 although one source is not there: $(cat out)"
grep -q "portal: 30 new" out || fail "not published: $(cat out err)"
grep -q "^nowhere: .*nothing#here" told && [ "$(wc -l <told)" -eq 1 ] || fail "nobody was told: $(cat told)"
[ "$(ask nbs .listings)" -eq 30 ] || fail "not there"
fedcat harvests --dir "$dir" --json | jq -e '.harvests[0].answer.new == 30 and .harvests[1].status != 0' >/dev/null || fail "the reports"

metric() { get nbs /metrics | sed -n "s/^fedcat_harvest_$1{harvest=\"$2\"} //p"; }
[ "$(metric failing portal) $(metric failing nowhere)" = "0 1" ] || fail "the metrics do not name the failing harvest"
[ "$(metric last_success_timestamp_seconds nowhere)" -eq 0 ] || fail "a success that never was"
curl -fsS -H 'Accept: text/plain; version=0.0.4' "http://$(address http nbs)/metrics" | promtool check metrics ||
	fail "promtool rejects the metrics"

fedcat doctor --dir "$dir" | grep -q "^warning *harvest *the harvest nowhere failed: " || fail "doctor omits the failed harvest"
get nbs /operator | sed 's/<[^>]*>/ /g' >page
grep -q "portal .*30 new" page && grep -q "nowhere .*nothing#here" page && grep -q "1 harvest has failed" page ||
	fail "the operator does not see it: $(grep -A3 Harvests page)"

# By itself: what is gone there goes here; much at once does not.
fedcat harvest portal --dir "$dir" >harvest.out 2>&1 &
harvester=$! nodes="$nodes $!"
lines 1 28 >shorter.jsonl && mv shorter.jsonl portal.jsonl
has() { [ "$(ask nbs .listings)" -eq "$1" ]; }
within 60 has 28
lines 1 24 >shorter.jsonl && mv shorter.jsonl portal.jsonl
within 60 grep -q "^portal: " told
[ "$(ask nbs .listings)" -eq 28 ] || fail "withdrew more than a tenth"
kill -INT "$harvester"
wait "$harvester" || :
# As much as before, but for the numbers, is no news; who knows that it is right says so.
lines 1 23 >portal.jsonl
fedcat harvest --once portal --dir "$dir" >out 2>&1 && fail "withdrew more than a tenth: $(cat out)"
[ "$(grep -c "^portal: " told)" -eq 1 ] || fail "told again: $(cat told)"
[ "$(metric failing portal)" -eq 1 ] && [ "$(metric last_success_timestamp_seconds portal)" -gt 0 ] ||
	fail "the last success is forgotten after two failures"
fedcat health --dir "$dir" >out || :
grep -q "harvest portal is waiting for a decision" out || fail "the guard is called a failure: $(cat out)"
grep -q "fedcat harvest --once --yes portal" told || fail "no advice: $(cat told)"
fedcat harvest --once --yes portal --dir "$dir" >out || fail "not withdrawn: $(cat out)"
[ "$(ask nbs .listings)" -eq 23 ] || fail "not withdrawn with --yes"
lines 1 200 >portal.jsonl
echo '{"id": "untitled", "listing": {}}' >>portal.jsonl
fedcat harvest --once portal --dir "$dir" >out 2>&1 || :
grep -q "0 withdrawn, 1 rejected" out || fail "a rejected record is not counted: $(cat out)"
lines 1 23 >portal.jsonl
fedcat harvest --once --yes portal --dir "$dir" >out || fail "not withdrawn: $(cat out)"

printf '[harvest x]\nurl = a\nevrey = 5s\n' >"$dir/config"
code=0
fedcat harvest --once --dir "$dir" 2>err || code=$?
[ "$code" -ne 0 ] && grep -q 'unknown setting "evrey"' err || fail "a setting that there is not: $(cat err)"

lines 1 23 >portal.jsonl
# A section that is wrong keeps no other from its turn, and is told of once.
cat >"$dir/config" <<EOF
[harvest x]
url = a
prefix = x-
evrey = 5s
trouble = echo "\$FEDCAT_HARVEST: \$FEDCAT_PROBLEM" >>$work/wrong
[harvest portal]
url = $work/portal.jsonl
prefix = p-
EOF
for _ in 1 2; do
	fedcat harvest --once --dir "$dir" >out 2>err && fail "ends with 0"
	grep -q "^portal: 0 new" out || fail "not harvested: $(cat out err)"
done
[ "$(wc -l <wrong)" -eq 1 ] || fail "told more than once: $(cat wrong)"
code=0
fedcat harvest --once protal --dir "$dir" 2>err || code=$?
[ "$code" -eq 3 ] && grep -q 'no harvest is named "protal"' err || fail "a name that there is not: $code $(cat err)"

# Only 'fedcat harvests' shows the secrets in a URL.  The private address is refused without a connection.
printf '[harvest portal]\nurl = http://bob:SECRET@127.0.0.1:%s/a?key=SECRET\nprefix = p-\n' \
	"$(address http nbs | cut -d : -f 2)" >"$dir/config"
exits 4 harvest --once --dir "$dir"
says "portal: http://$(address http nbs)/a?... resolves to a private address"
fedcat health --dir "$dir" >>out
get nbs /operator >>out
[ "$(grep -c '/a?\.\.\. ' out)" -ge 3 ] && ! grep SECRET out err || fail "the URL is not redacted: $(cat out)"
exits 0 harvests --dir "$dir"
says "key=SECRET"

# A failed harvest is retried as soon as its settings change.
printf '[harvest portal]\nurl = %s/absent\nprefix = p-\n' "$work" >"$dir/config"
fedcat harvest --once --dir "$dir" >out 2>&1 && fail "harvested a missing file"
sed -i 's/absent$/portal.jsonl/' "$dir/config"
fedcat harvest --dir "$dir" >harvest.out 2>&1 &
harvester=$! nodes="$nodes $!"
within 60 grep -q "^portal: 0 new" harvest.out
kill -INT "$harvester"
wait "$harvester" || :

# A run that is killed while the harvester stops is repeated at the next start.
mkfifo late.jsonl
printf '[harvest late]\nurl = %s/late.jsonl\nprefix = late-\n' "$work" >"$dir/config"
fedcat harvest --dir "$dir" >harvest.out 2>&1 &
harvester=$! nodes="$nodes $!"
find_run() { run=$(grep -ls "^PPid:.$harvester\$" /proc/[0-9]*/status | cut -d / -f 3) && grep -qs late.jsonl "/proc/$run/cmdline"; }
within 60 find_run
kill -STOP "$run"
kill -TERM "$harvester"
kill -KILL "$run"
wait "$harvester" || :
rm late.jsonl
lines 101 102 >late.jsonl
fedcat harvest --dir "$dir" >harvest.out 2>&1 &
harvester=$! nodes="$nodes $!"
within 60 grep -q "^late: 2 new" harvest.out
kill -INT "$harvester"
wait "$harvester" || :

# All programs accept a byte order mark.  A misplaced node setting is reported and does not stop the harvest.
printf '\357\273\277[harvest portal]\r\nurl = %s/portal.jsonl\r\nprefix = p-\r\nlog-level = debug\r\n' "$work" >"$dir/config"
fedcat harvest --once --dir "$dir" >out 2>err && grep -q "log-level is ignored" err || fail "harvest: $(cat out err)"
[ "$(metric failing portal)" -eq 0 ] || fail "the node does not see the section"
printf 'every = sometimes\nstrict = perhaps\nformat = clay\n' >>"$dir/config"
fedcatd --dir "$dir" --listen=127.0.0.1:0 --http=off --check 2>err && fail "--check accepts an invalid section"
stop nbs
start nbs
for problem in '4: .*log-level' '5: .*every' '6: strict' '7: format'; do
	grep -q "line $problem" err || fail "--check omits line $problem: $(cat err)"
	grep -q "warning.*line $problem" nbs.log || fail "no warning for line $problem: $(cat nbs.log)"
done
echo 'evrey = 1d' >>"$dir/config"
kill -HUP "$(pid nbs)"
within 60 grep -q 'warning.*line 8: unknown setting' nbs.log

# Two that mirror under one prefix would withdraw each other's listings.
printf '[harvest a]\nurl = a\n[harvest b]\nurl = b\n' >"$dir/config"
code=0
fedcat harvest --once --dir "$dir" 2>err || code=$?
[ "$code" -eq 2 ] && grep -q 'would withdraw the listings of' err || fail "two without a prefix: $code $(cat err)"
stop nbs

# After the loss of the store, a section that has run waits for a manual run: its source may have omitted a column.
export FEDCAT_DIR="$dir"
: >"$dir/config"
printf 'ID,Title,Description,Informant\n1,Clinics,Locations of clinics,Wanjiru\n' >health.csv
exits 0 publish health.csv --source health --map Informant=omit --accept-layout
printf '[harvest health]\nurl = %s/health.csv\nprefix = health-\n' "$work" >"$dir/config"
exits 0 harvest --once
exits 0 bundle export log.bundle
rm -r "$dir/store"
exits 0 bundle import log.bundle
start nbs
exits 4 harvest --once --yes
says "source health was rebuilt"
stop nbs
rm -r "$dir/store" "$dir/decisions"
exits 0 bundle import log.bundle
echo '2,Beds,Beds by ward,Otieno' >>health.csv
start nbs
is_held() {
	exits 4 harvest --once "$@"
	says "source health is missing from the store, so nothing was published"
	says "man fedcat-harvest"
	is_absent Wanjiru
	is_absent Beds
}
is_held
# Neither --yes, a dry run nor another failure ends the hold.
is_held --yes
exits 0 publish health.csv --source health --dry-run
exits 3 publish helth.csv --source health --map Informant=omit
is_held
echo 'evrey = 1d' >>"$dir/config"
exits 2 harvest --once
sed -i 's/^evrey.*/map = Informant=omit/' "$dir/config"
# A new section is not held.
printf '[harvest new]\nurl = %s/late.jsonl\nprefix = new-\n' "$work" >>"$dir/config"
is_held
gives '.listings == 2' source show new
gives '.new == 1 and .unchanged == 1' publish health.csv --source health --map Informant=omit
echo '3,Wards,Wards by county,Achieng' >>health.csv
exits 0 harvest --once health
says "health: 1 new, 0 changed, 0 withdrawn"
is_public Wards
for informant in Wanjiru Otieno Achieng; do is_absent "$informant"; done

exits 0 withdraw health-3 --erase
exits 0 harvest --once health
says "health: 0 new, 0 changed, 0 withdrawn, 1 held"

# A source that was removed is not lost.
mv "$dir/config" config.saved
exits 0 source remove new
mv config.saved "$dir/config"
exits 0 harvest --once new
says "new: 0 new, 0 changed, 0 withdrawn"
stop nbs
