#!/bin/bash
# A member's site in Chromium: from the invitation to a logo on another node, a buyer's grant, and the list in a frame.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
node "$srcdir/tests/browser/hosted/site.js" "$top_builddir"
