#!/bin/bash
# The web editor in Chromium, from the invitation to the receipt.  Arguments name the passes of editor/path.js to run.
# Set FEDCAT_TEST_SCREENS to a directory to save an image of every screen.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
[ $# -gt 0 ] || set -- desktop arabic-phone
exec node "$srcdir/tests/browser/editor/path.js" "$top_builddir" "$@"
