#!/bin/sh
# Every link to a listing leads to it, also if its id is ".." or ends like the address of a format (addresses.py).
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs
"$top_builddir/tests/cli/route_table" >routes.tsv
python3 -B "$srcdir/tests/cli/addresses.py" routes.tsv >listings.jsonl
start nbs --public-url=https://node.example.org
fedcat publish listings.jsonl --format native --dir "$(dir nbs)" >out 2>&1 || fail "$(cat out)"
python3 -B "$srcdir/tests/cli/addresses.py" routes.tsv "$(address http nbs)" "$(dir nbs)" || fail "addresses"
stop nbs
