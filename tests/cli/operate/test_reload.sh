#!/bin/sh
# SIGHUP: the settings are read again, what can be taken is, a mistake changes nothing, and nothing else ends fedcatd.
. "${srcdir:?}/tests/cli/nodes.sh"
found a b
a=$(dir a)

hang_up() { # WORDS: what the log says of it.
	: >a.log
	kill -HUP "$(pid a)"
	within 60 grep -qF -e "$1" a.log
}
is_linked() { [ "$(ask "$1" '[.peers[] | select(.greeted)] | length')" = 1 ]; }
is_back() { get a /healthz >/dev/null 2>&1; }

start b
echo "log-level = info" >"$a/config"
start a
gossip=$(address gossip a) http=$(address http a)
lines 1 3 >listings.jsonl
fedcat publish listings.jsonl --dir "$a" --force-new-log >/dev/null 2>&1 || fail "publish"

hang_up "SIGHUP: configuration reloaded"

# At once.
printf 'log-level = debug\nlimit-rate = 50k\n' >"$a/config"
hang_up "SIGHUP: applied: log-level, limit-rate or pull"
is_back || fail "HTTP is gone"
within 60 grep -q " debug .*http: GET /healthz" a.log

# One mistake, and nothing of the file is taken.
printf 'log-level = error\npeers = b@%s\nlimit-rate = fast\n' "$(address gossip b)" >"$a/config"
hang_up "reload failed, settings unchanged"
grep -q "config line 3: limit-rate" a.log || fail "it does not say where: $(cat a.log)"
echo "peers = who@127.0.0.1:1" >"$a/config"
hang_up 'reload failed, settings unchanged: peers: the charter of Test has no member "who"'

# What the parts are made with: the same process, on the same ports.
printf 'log-level = info\npublic-url = https://localhost:1\npeers = b@%s\n' "$(address gossip b)" >"$a/config"
hang_up "SIGHUP: restarting services to apply: peers, public-url"
within 60 grep -q "a of Test: listening for peers on" a.log
within 60 is_back
[ "$(address gossip a) $(address http a)" = "$gossip $http" ] || fail "other ports: $(cat "$a/addresses")"
within 60 is_linked a
get a "/api/v1/listings/a/rice-1" | grep -q "https://localhost:1/" || fail "public-url: $(get a /api/v1/listings/a/rice-1)"
within 60 are_equal 3 a b

# What needs another process is said each time.
echo "log-to = stdout" >>"$a/config"
hang_up "restart fedcatd to apply: log-to"
hang_up "restart fedcatd to apply: log-to"
is_back || fail "HTTP is gone"

# Signals that mean nothing.
for signal in USR1 USR2 PIPE XFSZ; do kill -"$signal" "$(pid a)"; done
hang_up "SIGHUP: configuration reloaded"

# While it begins anew it is neither deaf nor hurt.
for days in 7 8 9; do
	printf 'retention-days = %d\n' $days >"$a/config"
	kill -HUP "$(pid a)"
done
within 60 is_back
within 60 is_linked b

# The node keeps its lock and its sockets, so a command reaches it at any moment of a reload.
flock "$a/lock" touch unlocked &
locker=$!
for round in 1 2 3 4 5; do
	echo "site-title = Round $round" >"$a/config"
	kill -HUP "$(pid a)"
	fedcat config --dir "$a" --json | jq -e .running >/dev/null || fail "a command missed the node in round $round"
done
has_title() { get a / 2>/dev/null | grep -q "$1"; }
within 60 has_title "Round 5"

# An idle client only delays a reload, and a second signal during that delay loses no setting.
python3 -c 'import socket, sys
with socket.socket(socket.AF_UNIX) as client:
    client.connect(sys.argv[1])
    print("connected", flush=True)
    client.recv(1)' "$a/control.sock" >idle &
within 60 test -s idle
fedcat status --dir "$a" >/dev/null # clients are accepted in order
echo "site-title = Delayed" >"$a/config"
hang_up "SIGHUP: restarting services to apply: site-title"
hang_up "SIGHUP: configuration reloaded"
has_title Delayed || fail "the second signal discarded the new title"
[ ! -e unlocked ] || fail "a reload released the lock"
stop a
wait "$locker"
stop b

# doctor reports what a reload did not apply, or would reject.
printf 'listen = 127.0.0.1:0\nhttp = 127.0.0.1:0\nlog-level = warning\n' >"$a/config"
rm -f "$a/addresses"
fedcatd --dir "$a" 2>>a.log &
nodes="$nodes $!"
within 60 test -s "$a/addresses"
fedcat doctor --json --dir "$a" >out || :
grep -q "security events are not logged" out || fail "log-level: $(cat out)"
grep -q "still uses\|charter has no member" out && fail "nothing has changed: $(cat out)"
printf 'listen = 127.0.0.1:0\nhttp = off\nsite-filter = member:who\n' >"$a/config"
fedcat doctor --json --dir "$a" >out && fail "an invalid site-filter is accepted"
grep -q "http has changed in the file, but fedcatd still uses 127.0.0.1:0" out || fail "http: $(cat out)"
grep -q "charter has no member" out || fail "site-filter: $(cat out)"
fedcat stop --dir "$a" >out || fail "not stopped: $(cat out)"
: >"$a/config"

# A terminal that goes takes the node with it, in good order; one that logs elsewhere stays.
cat >terminal.py <<'P'
"""terminal.py COMMAND...: run it at a terminal of its own, which goes when our input ends; end as it does."""
import os, pty, sys

pid, terminal = pty.fork()
if pid == 0:
    os.execvp(sys.argv[1], sys.argv[1:])
sys.stdin.read()
os.close(terminal)
sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
P
mkfifo input
at_terminal() { # COMMAND...: begin; the terminal is there until descriptor 3 is closed.
	python3 terminal.py "$@" <input &
	nodes="$nodes $!" terminal=$!
	exec 3>input
	within 60 test -s "$a/addresses"
	exec 3>&-
}
at_terminal fedcatd --dir "$a" --listen 127.0.0.1:0 --http off
wait "$terminal" || fail "without its terminal it ended with $?"
# shellcheck disable=SC2016 # the shell at the terminal is to read it
at_terminal sh -c 'echo $$ >pid; exec fedcatd --dir "$1" --listen 127.0.0.1:0 --http off 2>elsewhere.log' sh "$a"
nodes="$nodes $(cat pid)"
within 60 grep -q "SIGHUP: " elsewhere.log
kill -TERM "$(cat pid)"
wait "$terminal" || fail "with a log of its own it ended with $?"
