#!/bin/sh
# A backup from before `key rotate --node` has a withdrawn node key. The restored node reconnects without forking its
# log, but only with the member key, and a node that was not restored waits for its operator.
set -eu
. "${srcdir:?}/tests/cli/nodes.sh"

on() {
	node=$1
	shift
	fedcat "$@" --dir "$(dir "$node")"
}
key() { on "$1" key show --json | jq -r .node.public; }
has_state() { [ "$(on a nodes --json | jq -r --arg key "$1" '.nodes[] | select(.key == $key) | .state')" = "$2" ]; }
is_withdrawn() { has_state "$1" withdrawn; }
has_new_key() { [ "$(key b)" != "$old" ] && has_state "$(key b)" good; }
is_refused() { on "$1" status --json | jq -e .work.key_withdrawn >/dev/null; }
connect() { start "$1" --peers="a@$(address gossip a)"; }
publish() {
	lines "$1" "$1" | on b publish - --timeout 60 >out 2>&1 || fail "b cannot publish: $(cat out)"
	within 60 are_equal "$1" a b
}

found a b
hurry a b
start a
connect b
publish 1
old=$(key b)
on b backup night >/dev/null
stop b
cp -a "$(dir b)" snapshot
connect b
on b key rotate --node >/dev/null
within 60 is_withdrawn "$old"
later=$(key b)
cp -p "$(dir b)/node.key" later.key
publish 2

# A restore over the node keeps the later key.
stop b
on b restore night --yes >out
grep -q "The node key stays rotated" out && [ "$(key b)" = "$later" ] || fail "the later key is lost: $(cat out)"
connect b
publish 3

# On a new disk, the node creates a key, and continues its log.
stop b
rm -rf "$(dir b)"
on b restore night >/dev/null
connect b
within 60 has_new_key # the node restarts with it, which would interrupt a command
publish 4
[ "$(key b)" != "$old" ] && is_withdrawn "$old" || fail "the withdrawn key is in use"
on b key withdraw "$later" >/dev/null
within 60 is_withdrawn "$later"

# Without the member key, the node stays out.
stop b
on copy restore night >/dev/null
rm "$(dir copy)/member.key"
connect copy
within 60 is_refused copy
stop copy
[ "$(key copy)" = "$old" ] || fail "a node without the member key has replaced its key"

# A peer's report is no proof, so a node that has just replaced its key does not do so again.
on again restore night >/dev/null
mv "$(dir again)/node.key" "$(dir again)/node.key.old"
mv later.key "$(dir again)/node.key"
connect again
within 60 is_refused again
stop again
[ "$(key again)" = "$later" ] || fail "the node has replaced its key twice"

# A disk snapshot may be a retired server, so the operator decides.
rm -rf "$(dir b)"
mv snapshot "$(dir b)"
connect b
within 60 is_refused b
get b /operator | grep -q "withdrawn key" || fail "the operator's page does not name the cause"
on b doctor >out || :
tr -s ' \n' ' ' <out | grep -q "key rotate --node" && ! grep -qE "by a firewall|network firewalls" out || fail "wrong advice: $(cat out)"
[ "$(key b)" = "$old" ] || fail "a node that was not restored has replaced its key"
on b key rotate --node >/dev/null
within 60 has_new_key
publish 5
on a audit >out || fail "$(cat out)"
