#!/bin/bash
# A hosted member's key in Chromium.  Arguments name the passes of hosted/onboarding.js to run; the default is all.
# Set FEDCAT_TEST_SCREENS to a directory to save an image of every screen.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
exec node "$srcdir/tests/browser/hosted/onboarding.js" "$top_builddir" "$@"
