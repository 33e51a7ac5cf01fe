#!/bin/sh
# Damaged compressed data is never signed, whichever way it arrives, and input cannot start a program,
# read a local file or become a spreadsheet formula.
. "${srcdir:?}/tests/cli/nodes.sh"
unset http_proxy all_proxy HTTP_PROXY ALL_PROXY
found nbs
start nbs
FEDCAT_DIR=$(dir nbs)
export FEDCAT_DIR
python3 "$srcdir/tests/cli/bad_input.py" "http://$(address http nbs)"
