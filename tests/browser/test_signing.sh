#!/bin/bash
# Publishing as a hosted member in Chromium, with faults.  Arguments are words in the names of the steps to run.
# Set FEDCAT_TEST_SCREENS to a directory to save an image of every screen.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
exec node "$srcdir/tests/browser/hosted/signing.js" "$top_builddir" "$@"
