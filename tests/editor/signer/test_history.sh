#!/bin/sh
# The signer and the C publisher produce the same roots, and fedcat accepts the signer's log.  Set SEED to repeat a run.
# Usage: test_history.sh [COMMIT EDITION]        With a commit, that release must accept the log.
. "${srcdir:?}/tests/cli/nodes.sh"
VERSION=$(sed -n 's/^PACKAGE_VERSION = //p' "$top_builddir/Makefile") EDITION=${2:-4}
export VERSION EDITION
[ $# -eq 0 ] || PATH=$("$srcdir/tests/upgrade/build_release.sh" "$1"):$PATH || exit
found alpha
node "$srcdir/tests/editor/signer/history.mjs" "$top_builddir/tests/editor/signer/replay" "$(dir alpha)"
