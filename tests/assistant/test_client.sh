#!/bin/bash
# The client that assistants' programs are built with talks to a node.  Needs node with npm, which brings what
# package.json names.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
skip() {
	echo "skipped: $*"
	exit 77
}
npm --version # a missing program is a failure; only an unreachable registry is a reason to skip
here=$(realpath "$top_builddir")/tests/assistant
export MODULES=$here/node_modules
if [ ! -d "$MODULES/@modelcontextprotocol/client" ]; then
	mkdir -p "$here"
	[ "$srcdir/tests/assistant/package.json" -ef "$here/package.json" ] || cp "$srcdir/tests/assistant/package.json" "$here/"
	(cd "$here" && npm install --no-audit --no-fund --no-package-lock --ignore-scripts) >"$here/npm.log" 2>&1 ||
		skip "npm could not bring @modelcontextprotocol/client"
fi
# shellcheck source=tests/cli/nodes.sh
. "$srcdir/tests/cli/nodes.sh"

found nbs
{ lines 1 3 && lines 4 4 Wanjiru; } >nbs.jsonl
fedcat publish nbs.jsonl --format native --dir "$(dir nbs)" --force-new-log >/dev/null || fail "cannot publish"
start nbs
run_client() {
	node "$srcdir/tests/assistant/client.mjs" "$1" "http://$(address http nbs)/mcp" "$(command -v fedcat)" mcp --dir "$(dir nbs)" ||
		fail "the client fails while the listing is $1"
}
run_client shown
fedcat hide nbs/rice-4 --reason personal-data --dir "$(dir nbs)" >/dev/null || fail "cannot hide"
run_client hidden
