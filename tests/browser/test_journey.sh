#!/bin/bash
# A hosted member in Chromium, from the invitation to a node of its own.
# Set FEDCAT_TEST_SCREENS to a directory to save an image of every screen.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
exec node "$srcdir/tests/browser/hosted/journey.js" "$top_builddir"
