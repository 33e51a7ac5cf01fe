#!/bin/sh
# fedcat backup and restore, beside a fedcatd that runs: what comes back, and what is never lost.
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs uni
start nbs
dir=$(dir nbs)
lines 1 30 >thirty.jsonl
fedcat publish --force-new-log --dir "$dir" thirty.jsonl >out || fail "not published"

fedcat backup kept --dir "$dir" --json >out || fail "no backup: $(cat out)"
[ "$(jq .entries out)" -eq 31 ] || fail "not all entries: $(cat out)"
[ "$(stat -c '%a %F' kept kept/member.key kept/store/data.mdb | tr '\n' ' ')" = "700 directory 600 regular file 600 regular file " ] ||
	fail "others can read it"
echo precious >kept.txt
mkdir other && echo precious >other/file
code=0
fedcat backup other --dir "$dir" 2>err || code=$?
[ "$code" -eq 4 ] && [ "$(cat other/file)" = precious ] || fail "wrote over what is no backup: $code"

# A run that was broken off is no obstacle, and the next backup takes the place of the last.
mkdir -p kept.part/store && echo half >kept.part/store/data.mdb
lines 31 40 >ten.jsonl
fedcat publish --dir "$dir" ten.jsonl >out || fail "not published"
fedcat backup kept/ --dir "$dir" --json >out || fail "no second backup: $(cat out)"
[ "$(jq .entries out)" -eq 42 ] && [ ! -e kept.part ] || fail "not the newest: $(cat out; ls)"

# One that fails leaves the last as it was.
code=0
(ulimit -f 8 && trap '' XFSZ && fedcat backup kept --dir "$dir") >out 2>err || code=$?
[ "$code" -ne 0 ] || fail "a backup without room: $(cat out)"
[ "$(fedcat restore kept --dir first --json | jq .entries)" -eq 42 ] || fail "the last one is gone"
fedcat backup kept --dir "$dir" >out || fail "cannot be repeated: $(cat out)"

code=0
fedcat restore kept --dir "$dir" --yes 2>err || code=$?
[ "$code" -eq 7 ] || fail "restored beneath a running fedcatd: $code"

# The disk is lost: the node is back, and finds what it had.
crash nbs
rm -r "$dir"
fedcat restore kept --dir "$dir" >out || fail "not restored: $(cat out)"
grep -q "42 entries" out || fail "does not say what is in it: $(cat out)"
start nbs
[ "$(ask nbs .listings)" -eq 40 ] || fail "listings are missing"
[ "$(fedcat search county --dir "$dir" --json | jq .total)" -eq 40 ] || fail "they are not found"
stop nbs

# A node that is there stays unless told otherwise, and then is kept.
code=0
fedcat restore kept --dir "$dir" >out 2>err || code=$?
[ "$code" -eq 4 ] && grep -q "already contains a node" out || fail "replaced a node: $code $(cat out err)"
fedcat restore kept --dir "$dir" --yes --json >out || fail "not replaced"
aside=$(jq -r .replaced out)
[ -s "$aside/store/data.mdb" ] && [ -s "$aside/member.key" ] || fail "what was there is gone: $(cat out)"

# No member has an address. The restored node waits until the other one calls in, also across a restart.
publish_later() { fedcat publish --dir "$dir" later.jsonl "$@" >out 2>err; }
lines 41 45 >later.jsonl
code=0
publish_later || code=$?
[ "$code" -eq 4 ] || fail "signed without fedcatd after a restore: $code"
start nbs
stop nbs
start nbs
code=0
publish_later --timeout 0 || code=$?
[ "$code" -eq 4 ] && grep -qF "waiting for uni (no address)" err || fail "signed after a restore: $code $(cat err)"
fedcat doctor --dir "$dir" >out || :
tr -s ' \n' ' ' <out | grep -qF "waiting for uni (no address)" || fail "doctor does not name the member: $(cat out)"
[ "$(ask nbs '.signing | [.recovering, .waiting_for[0].member] | @csv')" = 'true,"uni"' ] || fail "$(ask nbs .signing)"
start uni --peers="nbs@$(address gossip nbs)"
publish_later || fail "an incoming connection does not count: $(cat err)"
within 60 are_equal 45 nbs uni
stop uni
stop nbs
[ ! -e "$dir/recovering" ] || fail "the recovery has not ended"
start nbs
start uni --peers="nbs@$(address gossip nbs)"
fedcat withdraw rice-45 --dir "$dir" >out 2>err || fail "cannot sign after the recovery: $(cat err)"
stop uni
stop nbs

# The directory of a founder may be restored a second time, so its mark as new does not travel.
fedcat restore "$(dir uni)" --dir founder >out || fail "not restored: $(cat out)"
[ -e "$(dir uni)/new" ] && [ ! -e founder/new ] && [ -e founder/recovering ] || fail "wrong marks: $(ls founder)"

echo nonsense >kept/charter
! fedcat restore kept --dir second 2>err || fail "restored a damaged backup"

# Two backups that end together leave no mark of a killed run.
for round in 1 2 3 4 5 6; do
	fedcat backup one --keep 1 --dir "$(dir uni)" >/dev/null 2>&1 &
	fedcat backup other --keep 1 --dir "$(dir uni)" >/dev/null 2>&1 || : # it may be refused as busy
	wait $! || :
	grep -q '"running":false' "$(dir uni)/backup.result" || fail "round $round: $(cat "$(dir uni)/backup.result")"
done
