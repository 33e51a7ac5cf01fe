#!/bin/sh
# The log says who published, withdrew, hid, changed tokens, made backups and failed to authenticate.
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs
dir=$(dir nbs)
me="user=[^ ]* uid=$(id -u)( login=[^ ]*)? pid=[0-9]+"
has() { grep -Eq "^[^ ]+ info +security event=$1\$" nbs.log; }
logged() { within 30 has "$1"; }
run() { fedcat "$@" --dir "$dir" >out 2>err || fail "fedcat $*: $(cat err)"; }
# write METHOD ID TOKEN CLIENT
write() {
	curl -sS -o /dev/null --max-time 30 -X "$1" -H "Authorization: Bearer $3" -H "X-Forwarded-For: 10.0.0.1, $4" \
		-H 'Content-Type: application/json' -d '{"title": {"en": "Maize"}}' \
		"http://$(address http nbs)/api/v1/listings/$2"
}

# Without fedcatd.
lines 1 3 >three.jsonl
run publish three.jsonl
run withdraw rice-1
run hide nbs/rice-2 --reason legal --note Confidential
run token make library --prefix lib- --may put
token=$(cat out)
run backup "$work/first backup"
# A log on a full disk leaves the events in the queue.
fedcatd --dir "$dir" --listen 127.0.0.1:0 --http off >/dev/full 2>&1 &
unlogged=$!
nodes="$nodes $unlogged"
within 60 test -S "$dir/control.sock"
kill -TERM "$unlogged"
wait "$unlogged" || :
start nbs
queued='queued=20[-0-9T:]+Z'
logged "publish $me entry=[0-9]+ id=rice-3 $queued"
logged "withdraw $me entry=[0-9]+ id=rice-1 $queued"
logged "hide $me member=nbs id=rice-2 reason=legal $queued"
logged "token-make $me token=library may=put prefix=lib- expires=[^ ]+ $queued"
logged "backup $me path=.*/first%20backup member_key=plain $queued"

# With it.  The process is the command's, not fedcatd's.
lines 11 160 >many.jsonl
run publish many.jsonl --dry-run
! grep -q id=rice-11 nbs.log || fail "a dry run is logged"
run publish many.jsonl
logged "publish $me entry=[0-9]+ id=rice-110"
logged "publish $me entries=[0-9]+-[0-9]+ count=50"
! grep -q "pid=$(pid nbs) " nbs.log || fail "fedcatd names itself"
run withdraw rice-11 --erase
logged "erase $me entry=[0-9]+ id=rice-11"
run unhide nbs/rice-2
logged "unhide $me member=nbs id=rice-2"
run member set --contact data@example.org
logged "member-details $me entry=[0-9]+"
key=$(fedcat key make mirror.key --json | jq -r .public)
run key delegate "$key"
logged "node-name $me key=$key role=mirror"
# The four words of a fingerprint are logged as the whole key.
# shellcheck disable=SC2046
run key withdraw $(echo "$key" | cut -c1-16 | sed 's/..../& /g')
logged "node-withdraw $me key=$key( role=mirror)?"
run charter propose --name First
logged "charter-submit $me amendment=1"
run charter propose --name Second --online --json
logged "charter-propose $me motion=$(jq -r .id out) amendment=2"

# Tokens.
write PUT lib-user=root "$token" 192.0.2.1
logged "publish token=library client=192.0.2.1 proxy=127.0.0.1 entry=[0-9]+ id=lib-user%3Droot"
write PUT other "$token" 192.0.2.2
logged "auth-failed method=token client=192.0.2.2 reason=forbidden proxy=127.0.0.1 token=library"
write PUT lib-1 fedcat_wrong 'x user=root'
logged "auth-failed method=token client=127.0.0.1 reason=unknown"
run token revoke library
logged "token-revoke $me token=library $queued"
for _ in $(seq 25); do
	write PUT lib-1 "$token" 192.0.2.3
done

# A node whose key no member has authorised.
mkdir -m 700 "$work/federation/stranger"
cp "$dir/charter" "$work/federation/stranger/"
start stranger --peers="nbs@$(address gossip nbs)"
logged "auth-failed method=peer client=127.0.0.1 reason=unknown key=[0-9a-f]{64}"
stop stranger

stop nbs
total=$(awk '/event=auth-failed.* client=192.0.2.3 / {n += sub(/.* count=/, "") ? $0 : 1} END {print n}' nbs.log)
[ "$total" -eq 25 ] && grep -q 'client=192.0.2.3 count=' nbs.log || fail "25 failures are reported as $total"
[ "$(grep -c 'event=token-make' nbs.log)" -eq 1 ] || fail "a queued event is repeated"
! grep -qF -e "$token" -e fedcat_wrong -e Confidential nbs.log || fail "a secret or a note is logged"

run restore "$work/first backup" --yes
: >nbs.log
start nbs --log-format=json
stop nbs
jq -es 'map(.security // empty) | length == 1 and .[0].event == "restore" and (.[0].path | endswith("t%20backup"))' \
	nbs.log >/dev/null || fail "the restore is not in the JSON log"

# In a volume of root with fsGroup, root leaves a queue that the group can empty.
[ "$(id -u)" -eq 0 ] || end_test "the group of the queue, which needs root"
rm "$dir/security-queue"
chgrp 54321 "$dir"
chmod 2775 "$dir"
run backup "$work/second backup"
[ "$(stat -c %g:%a "$dir/security-queue")" = 54321:660 ] || fail "fedcatd could not read the queue"
