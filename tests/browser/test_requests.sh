#!/bin/bash
# An access request in Chromium, from a dataset page on another node to the grant on the status page.
# Set FEDCAT_TEST_SCREENS to a directory to save an image of every screen.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
exec node "$srcdir/tests/browser/requests.js" "$top_builddir"
