#!/bin/bash
# Clicks on two nodes appear in a hosted member's editor on a third, in Chromium.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
exec node "$srcdir/tests/browser/hosted/usage.js" "$top_builddir" "$@"
