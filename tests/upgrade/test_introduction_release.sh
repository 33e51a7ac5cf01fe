#!/bin/sh
# A node of release 0.2.0 rejects a node that is only introduced.  Once the log authorises that node, the release
# accepts it and ignores its introduction.
. "${srcdir:?}/tests/cli/nodes.sh"
new=$PATH
old=$("$srcdir/tests/upgrade/build_release.sh" 0.2.0):$PATH || exit
fedcat federation create Test --out federation --council a --threshold 1 --member "a=A,country=KE" \
	--member "old=Old,country=KE" >/dev/null || fail "no federation"
key=$(fedcat key make ngo.key --member --json | jq -r .public)
fedcat charter propose --admit "ngo=NGO,key=$key,country=MW" --dir "$(dir a)" >/dev/null || fail "no admission"
start a
PATH=$old
start old --peers="a@$(address gossip a)"
PATH=$new
is_informed() { [ "$(ask old .federation.amendment)" = 1 ]; }
within 60 is_informed

fedcat init --charter "http://$(address http a)" --key ngo.key --dir "$(dir ngo)" >/dev/null || fail "init"
start ngo --peers="old@$(address gossip old)"
is_waiting() { [ "$(fedcat status --dir "$(dir ngo)" --json | jq -c '.signing | [.answered, .needed]')" = "[1,2]" ]; }
within 60 is_waiting
within 60 grep -q "is not authorised by any member" ngo.log
lines 1 2 >listings.jsonl
fedcat publish listings.jsonl --force-new-log --dir "$(dir ngo)" >/dev/null || fail "publish"
is_authorised() { get old /api/v1/nodes | jq -e '.nodes[] | select(.member == "ngo" and .state == "good")' >/dev/null; }
within 60 is_authorised

stop a
stop ngo
start ngo --peers="old@$(address gossip old)"
lines 3 3 >listings.jsonl
fedcat publish listings.jsonl --force-new-log --dir "$(dir ngo)" >/dev/null || fail "publish without the new node"
within 60 are_equal 3 ngo old
