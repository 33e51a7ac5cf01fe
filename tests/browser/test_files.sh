#!/bin/bash
# An attached file in Chromium: from a hosted member's CSV file to its preview and verified download on another node.
# Set FEDCAT_TEST_SCREENS to a directory to save an image of every screen.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
exec node "$srcdir/tests/browser/hosted/files.js" "$top_builddir"
