#!/bin/sh
# From `fedcat scan` on one node to `fedcat get` through another, and `fedcat verify` afterwards.
# shellcheck source=tests/cli/nodes.sh
. "${srcdir:?}/tests/cli/nodes.sh"

found nbs uni
hurry nbs uni
start nbs
start uni --peers="nbs@$(address gossip nbs)"
mkdir home
result=0
HOME=$work/home XDG_DATA_HOME='' XDG_STATE_HOME='' XDG_CONFIG_HOME='' \
	python3 -B "$srcdir/tests/cli/downloads.py" "$(dir nbs)" "http://$(address http uni)" || result=$?
[ "$result" -eq 0 ] || [ "$result" -eq 77 ] || fail "downloads.py"
stop uni
stop nbs
exit "$result"
