#!/bin/sh
# After a key rotation, doctor and health advise a new backup until one contains the current keys.
set -eu
. "${srcdir:?}/tests/cli/nodes.sh"

on() {
	node=$1
	shift
	fedcat "$@" --dir "$(dir "$node")"
}
advice() { on "$1" health --json | jq -r '.advice[] | select(.check == "key-backup").text'; }
advises() { [ "$(advice "$1")" = "the last backup predates the current $2 key" ]; }
is_quiet() {
	[ "$(on "$1" health --json | jq '.advice | all(.check != "key-backup")')" = true ] ||
		fail "false alarm $2: $(advice "$1")"
}
backup_rows() { on a doctor --json | jq -r '[.checks[] | select(.check == "backup").state] | join(",")'; }

fedcat federation create Alone --out federation --member a=A,country=KE >/dev/null
on a backup night >/dev/null
start a
is_quiet a "after the first start"
[ "$(backup_rows)" = good ] || fail "a current backup is $(backup_rows)"

# A sole council member adopts its rotation at once.
on a key rotate --online >out
grep -q "The new key is in use" out && ! grep -q "member.key.next\|until" out || fail "untrue advice: $(cat out)"
within 60 advises a member
[ "$(backup_rows)" = warning ] || fail "an outdated backup is $(backup_rows)"
on a health --strict >/dev/null || fail "the advice changes the exit status"
on a key backup keys >/dev/null
is_quiet a "after a key backup"

on a key rotate --node >/dev/null
within 60 advises a node
on a backup night >/dev/null
is_quiet a "after a backup"
stop a

# Without fedcatd, the adopted key is still in member.key.next.
on a key rotate --online >/dev/null
advises a member || fail "no advice on a stopped node"
on a backup night >/dev/null
is_quiet a "on a stopped node"

# A backup that was made during the vote already contains the new key.
rm -r federation
found b c
on b key rotate --output rotation >out
grep -q "The new key is in member.key.next" out || fail "no advice for a pending rotation: $(cat out)"
on b backup pending >/dev/null
on c charter sign rotation >/dev/null
on b charter submit rotation >/dev/null
is_quiet b "after the adoption"

on b restore pending --yes | tr '\n' ' ' >out
grep -q "Start the node with.*instead of the start command above.*run 'fedcat doctor'" out || fail "steps: $(cat out)"
