#!/bin/sh
# The results page has one list and one count, over all languages and the partial matches.
. "${srcdir:?}/tests/cli/nodes.sh"

fedcat federation create Test --out federation --member 'a=Harbour Office,country=PE' >/dev/null || fail "no federation"
python3 "$srcdir/tests/cli/one_list.py" listings >a.jsonl || fail "no listings"
fedcat publish a.jsonl --format native --dir "$(dir a)" --force-new-log >/dev/null || fail "cannot publish"
start a --peers=
python3 "$srcdir/tests/cli/one_list.py" check "http://$(address http a)" || fail "the list is wrong"
