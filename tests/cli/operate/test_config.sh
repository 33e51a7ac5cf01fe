#!/bin/sh
# fedcatd --check, fedcat config, the log's formats, and HTTP beyond loopback.
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs uni
dir=$(dir nbs)

fedcatd --dir="$dir" --check >out || fail "cannot start: $(cat out)"
grep -q "nbs of Test" out || fail "does not say whose node: $(cat out)"
printf '\357\273\277retention-days = 90\r\nhttp = 0.0.0.0:0\n' >"$dir/config"
code=0
fedcatd --dir="$dir" --check 2>err || code=$?
[ "$code" -eq 2 ] && grep -q "http-open" err || fail "HTTP for everybody: $code $(cat err)"
chmod 644 "$dir/member.key"
code=0
fedcatd --dir="$dir" --http=off --check 2>err || code=$?
[ "$code" -eq 1 ] && grep -q "member.key" err || fail "a key that others read: $code $(cat err)"
chmod 600 "$dir/member.key"
code=0
fedcatd --dir="$dir" --http=off --listen=192.0.2.1:7420 --check 2>err || code=$? # an address of no machine
[ "$code" -eq 1 ] && grep -q "address not available on this machine" err || fail "another machine's address: $code $(cat err)"
mv "$dir/node.key" kept
cp "$(dir uni)/node.key" "$dir/"
code=0
fedcatd --dir="$dir" --http=off --check 2>err || code=$?
[ "$code" -eq 1 ] && grep -q "the node key belongs to uni" err || fail "another member's node key: $code $(cat err)"
mv kept "$dir/node.key"

fedcat config --dir "$dir" --json 2>err && fail "settings that are wrong"
echo 'http-open = yes' >>"$dir/config"
fedcat config --dir "$dir" --json >out || fail "without fedcatd: $(cat out)"
jq -e '.running == false and (.settings | map(select(.name == "retention-days"))[0] == {name: "retention-days", value: "90", source: "file"})' out >/dev/null ||
	fail "not the file's: $(cat out)"

fedcatd --dir="$dir" --listen=127.0.0.1:0 --log-format=json 2>nbs.log &
pid_nbs=$! nodes="$nodes $!"
within 60 test -s "$dir/addresses"
port=$(awk '$1 == "http" {sub(/.*:/, "", $2); print $2}' "$dir/addresses")
[ "$(curl -sS --max-time 30 -H "Host: bureau:7480" "http://127.0.0.1:$port/healthz")" != "" ] || fail "a proxy's name for it is refused"
jq -s -e 'all(.[]; has("time") and has("level") and has("message")) and any(.[]; .level == "warning" and (.message | test("unencrypted HTTP")))' nbs.log >/dev/null ||
	fail "the log: $(cat nbs.log)"
fedcat config --dir "$dir" --json >out || fail "not told: $(cat out)"
jq -e '.running and ([.settings[] | select(.source != "default") | .name + " " + .source] | sort) ==
	["dir flag", "http file", "http-open file", "listen flag", "log-format flag", "retention-days file"]' out >/dev/null || fail "not where they are from: $(cat out)"

# What is read again is in force, and says so; what is not stays.
printf 'retention-days = 60\nhttp = 127.0.0.1:0\n' >"$dir/config"
kill -HUP "$pid_nbs"
value() { fedcat config --dir "$dir" --json | jq -r --arg name "$1" 'select(.running).settings[] | select(.name == $name).value'; }
has() { [ "$(value "$1")" = "$2" ]; }
within 60 has retention-days 60
[ "$(value http)" = 0.0.0.0:0 ] || fail "http changed while it ran"
stop nbs
fedcatd --dir="$dir" --listen=127.0.0.1:0 --check >out || fail "cannot start again: $(cat out)"
check() { fedcatd --dir="$dir" --listen=127.0.0.1:0 --check "$@" >out 2>err; }
printf 'retention-days = 70\nca-file = absent.pem\n' >>"$dir/config"
check && grep -q "line 3: retention-days is repeated" err && grep -q absent.pem err || fail "no warnings: $(cat err)"
! check --peers=nobody@127.0.0.1:1 && grep -q 'no member "nobody"' err || fail "an unknown peer: $(cat err)"
(umask 077 && echo "the right passphrase" >right && echo "a wrong passphrase" >wrong)
for key in "" --node; do
	export FEDCAT_PASSPHRASE_FILE="$PWD/right"
	fedcat key encrypt $key --dir "$dir" >out && check || fail "the right passphrase: $(cat err)"
	! (FEDCAT_PASSPHRASE_FILE="$PWD/wrong" && check) || fail "a wrong passphrase is accepted"
	fedcat key decrypt $key --dir "$dir" >out
done
truncate -s 9000 "$dir/store/data.mdb" # its first two pages, and a bit
code=0
fedcatd --dir="$dir" --listen=127.0.0.1:0 --check 2>err || code=$?
[ "$code" -eq 8 ] && grep -q "data.mdb is truncated" err || fail "a store that is cut short: $code $(cat err)"
