#!/bin/bash
# The Network page and "Changes published" in a browser, while a peer stops and catches up.  Two of 32 nodes run.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
# shellcheck source=tests/cli/nodes.sh
. "$srcdir/tests/cli/nodes.sh"

others=()
for i in {1..30}; do others+=("--member=m$i=Institute $i,country=PE"); done
fedcat federation create Test --out federation --council a --member a=Bureau,country=MA --member b=Ferries,country=FJ \
	"${others[@]}" >/dev/null || fail "no federation"
lines 1 1 >first.jsonl
lines 2 2 >missed.jsonl
fedcat charter propose --checkpoint-seconds 1 --dir "$(dir a)"
start a
fedcat publish first.jsonl --force-new-log --dir "$(dir a)"
fedcat editor serve --listen 127.0.0.1:0 --json --dir "$(dir a)" >editor.json 2>editor.log &
nodes="$nodes $!"
within 60 grep -q '}' editor.json
node "$srcdir/tests/browser/network.js" "http://$(address http a)" "$(address gossip a)" \
	"$(fedcat editor invite amina --role admin --dir "$(dir a)")" || fail "the browser"
