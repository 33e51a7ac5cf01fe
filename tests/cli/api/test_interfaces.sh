#!/bin/sh
# The API, the command, MCP, feeds and exports give the listings that the results page gives.
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs
python3 "$srcdir/tests/cli/interfaces.py" >data.jsonl
printf '%s\t%s\n' hospital Krankenhaus bed Bett >our-eng-deu.tsv
fedcat publish data.jsonl --format native --dir "$(dir nbs)" >out || fail "not published"
fedcat dictionary add our-eng-deu.tsv --dir "$(dir nbs)" >out || fail "no dictionary"
start nbs
python3 "$srcdir/tests/cli/interfaces.py" "http://$(address http nbs)" "$(dir nbs)" || fail "the interfaces differ"
stop nbs
