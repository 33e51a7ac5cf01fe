#!/bin/bash
# A hosted member in Chromium, from the invitation to a node of its own, in a federation with a node of release 0.2.0.
# Set FEDCAT_TEST_SCREENS to a directory to save an image of every screen.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
release=$("$srcdir/tests/upgrade/build_release.sh" 0.2.0)
exec node "$srcdir/tests/browser/hosted/journey.js" "$top_builddir" "$release"
