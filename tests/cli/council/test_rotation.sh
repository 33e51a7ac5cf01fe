#!/bin/sh
# More members are behind NAT than the only reachable node has slots.  All of them get the catalogue, their
# listings get out, and the hub reports the refusals.  The members share one address.
#
# NAT_MEMBERS=60 runs the full size, and also waits for the second round of turns, which brings every listing to every
# member.
members=${NAT_MEMBERS:-3}
. "${srcdir:?}/tests/cli/nodes.sh"
slots=auto
[ "$members" -gt 44 ] || slots=$((members - 1))
names=$(seq -f 'm%g' "$members")
# shellcheck disable=SC2086 # one argument for each name
found hub $names
lines 1 1 >listing.jsonl
for member in hub $names; do
	fedcat publish listing.jsonl --dir "$(dir "$member")" --force-new-log >out 2>&1 || fail "$member cannot publish: $(cat out)"
done

start hub --incoming-links="$slots"
began=$(date +%s)
for member in $names; do
	start "$member" --peers="hub@$(address gossip hub)"
done
echo "$members members started after $(($(date +%s) - began)) s"

has_all() { [ "$(get "$1" /metrics | sed -n 's/^fedcat_listings //p')" = $((members + 1)) ]; }
within 600 has_all hub
echo "the hub has every member's listing after $(($(date +%s) - began)) s"
has_catalogue() { [ "$(ask "$1" '.members[] | select(.name == "hub") | .state')" = complete ]; }
for member in $names; do
	within 600 has_catalogue "$member"
done
echo "every member has the hub's listing after $(($(date +%s) - began)) s"
if [ -n "${NAT_MEMBERS:-}" ]; then
	for member in $names; do
		within 600 has_all "$member"
	done
	echo "every member has every listing after $(($(date +%s) - began)) s"
fi

metric() { get hub /metrics | sed -n "s/^fedcat_$1 //p"; }
# A member that starts late may get a slot without being refused first.
[ -n "$(metric 'links_turned_away_total{action="refused"}')" ] || fail "the metrics lack refusals"
has_rotated() { [ "$(metric 'links_turned_away_total{action="rotated"}')" -ge 1 ]; }
within 10 has_rotated # the metrics are updated once a second
[ "$(metric members_waiting)" -ge 1 ] || fail "no member is waiting"
[ "$(ask hub .work.full)" = true ] || fail "the status does not report refusals"
if fedcat health --strict --dir "$(dir hub)" >out; then
	fail "a full hub is healthy"
fi
grep 'members were turned away' out || fail "health: $(cat out)"
fedcat doctor --dir "$(dir hub)" >out || :
grep -q 'peers .*members were turned away' out || fail "doctor: $(cat out)"
fedcat status --dir "$(dir hub)" | grep -q 'This node is full' || fail "status does not report refusals"
