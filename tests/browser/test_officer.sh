#!/bin/bash
# An officer in Chromium: the council passkey, a vote and a proposal.
# Set FEDCAT_TEST_SCREENS to a directory to save an image of every screen.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
exec node "$srcdir/tests/browser/officer.js" "$top_builddir" "$@"
