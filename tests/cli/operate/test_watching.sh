#!/bin/sh
# fedcat top and doctor; and what watches many nodes: its alerts and its dashboard name only metrics that there are.
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs uni
dir=$(dir nbs)
printf '[harvest portal]\nurl = %s\n' "$work/portal.jsonl" >>"$dir/config"

code=0
fedcat doctor --dir "$dir" >out || code=$?
[ "$code" -eq 1 ] && grep -q "systemctl start fedcatd" out || fail "no advice without fedcatd: $code $(cat out)"
start nbs
start uni --peers="nbs@$(address gossip nbs)"
fedcat status --wait-equal 1 --dir "$dir" >out || fail "not linked"
fedcat doctor --dir "$dir" --json >out || fail "something is bad: $(cat out)"
jq -e '[.checks[] | .check] | contains(["fedcatd", "disk", "limits", "keys", "peers", "address"])' out >/dev/null || fail "$(cat out)"
jq -e '.checks[] | select(.check == "peers") | .state == "good"' out >/dev/null || fail "peers: $(cat out)"
jq -e '.checks[] | select(.check == "address") | .state == "warning" and (.advice | test("listen ="))' out >/dev/null || fail "address: $(cat out)"

# All four reports have the same advice, but HTTP does not reveal the spare key.
fedcat health --json --dir "$dir" >health.json
jq -e --slurpfile health health.json '[.checks[] | select(.state != "good").text] | contains([$health[0].advice[].text])' out \
	>/dev/null || fail "doctor lacks advice: $(cat out health.json)"
jq -e '([.advice[].check] | contains(["address", "spare-key"])) and all(.checks[]; .state != "advice")' health.json >/dev/null ||
	fail "health: $(cat health.json)"
get nbs /operator >page
get nbs /metrics >metrics
for text in "not reachable from other machines" "keys or settings, run" "Not set up or not monitored"; do
	grep -q "$text" page || fail "the page lacks: $text"
done
! grep "No problems detected" page | grep -qv "See the recommendations" || fail "the page denies the advice"
grep -qx "fedcat_findings{severity=\"advice\"} $(jq '.advice | length' health.json)" metrics || fail "$(grep findings metrics)"
! grep -qiw spare page metrics || fail "HTTP reveals the spare key"
rm "$dir/../council-spare.key"
fedcat doctor --dir "$dir" >out || grep -q '^ok ' out || fail "doctor: $(cat out)"
! grep spare out || fail "the advice outlasts the spare key"

cp "$dir/config" valid
# diagnoses LINES PATTERN
diagnoses() {
	printf '%b\n' "$1" >"$dir/config"
	fedcat doctor --dir "$dir" | grep -q "$2" || fail "doctor accepts $1"
}
diagnoses 'site-titel = A' '^bad *config .*site-titel'
never site-titel get nbs /operator
diagnoses '[harvest a]\nurl = a.json\nsite-title = A' '^warning *config'
cp valid "$dir/config"
fedcat top --dir "$dir" >out || fail "top: $(cat out)"
grep -q "uni .*equal" out || fail "top shows no link: $(cat out)"

fedcat backup backup --dir "$dir" >out || fail "no backup: $(cat out)" # services have metrics once they are used
get nbs /metrics | grep -o '^fedcat_[a-z_]*' | sort -u >there
cat "$srcdir/tools/monitoring/alerts.yaml" "$srcdir/tools/monitoring/dashboard.json" | grep -o 'fedcat_[a-z_]*' | sort -u >named
[ "$(wc -l <named)" -gt 10 ] || fail "found no metrics in the files"
comm -23 named there >missing
[ ! -s missing ] || fail "no such metrics: $(cat missing)"
jq -e '.panels | length > 10' "$srcdir/tools/monitoring/dashboard.json" >/dev/null || fail "the dashboard"
stop uni
stop nbs
