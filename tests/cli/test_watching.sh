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
cp "$dir/config" valid
# diagnoses LINES PATTERN
diagnoses() {
	printf '%b\n' "$1" >"$dir/config"
	fedcat doctor --dir "$dir" | grep -q "$2" || fail "doctor accepts $1"
}
diagnoses 'site-titel = A' '^bad *config .*site-titel'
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
