#!/bin/sh
# The signer and the C publisher produce the same roots, and fedcat accepts the signer's log.  Set SEED to repeat a run.
. "${srcdir:?}/tests/cli/nodes.sh"
VERSION=$(sed -n 's/^PACKAGE_VERSION = //p' "$top_builddir/Makefile") EDITION=4
export VERSION EDITION
found alpha
node "$srcdir/tests/editor/signer/history.mjs" "$top_builddir/tests/editor/signer/replay" "$(dir alpha)"
