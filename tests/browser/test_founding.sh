#!/bin/bash
# A federation's founding day in Chromium: an officer invites 200 members from a spreadsheet, and admits them.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
node "$srcdir/tests/browser/hosted/founding.js" "$top_builddir"
