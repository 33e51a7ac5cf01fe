#!/bin/sh
# From `fedcat scan` on one node to `fedcat get` through another, and `fedcat verify` afterwards.
# DATAPACKAGE_SCHEMA may name Frictionless's JSON schemas (datapackage.json), separated by colons.
# shellcheck source=tests/cli/nodes.sh
. "${srcdir:?}/tests/cli/nodes.sh"

found nbs uni
hurry nbs uni
start nbs
start uni --peers="nbs@$(address gossip nbs)"
mkdir home
HOME=$work/home XDG_DATA_HOME='' XDG_STATE_HOME='' XDG_CONFIG_HOME='' \
	python3 -B "$srcdir/tests/cli/downloads.py" "$(dir nbs)" "http://$(address http uni)" || fail "downloads.py"
stop uni
stop nbs
