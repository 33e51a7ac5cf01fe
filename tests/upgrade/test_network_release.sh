#!/bin/sh
# A peer of release 0.8.0 appears on the Network page with its URL and its state.
# shellcheck source=tests/cli/nodes.sh
. "${srcdir:?}/tests/cli/nodes.sh"
old=$("$srcdir/tests/upgrade/build_release.sh" 0.8.0) || exit
shows() { get a /status | grep -q "$1"; }

found a b
start a
PATH=$old:$PATH
start b --peers="a@$(address gossip a)"
fedcat member set --url https://b.example.org --dir "$(dir b)" || fail "b cannot announce its URL"
within 60 shows 'href="https://b.example.org"'
within 60 shows 'data-live="b"><span class="good">In sync'
stop b
within 60 shows 'data-live="b">Not directly connected <small>Last signed '
stop a
