#!/bin/bash
# An officer replaces a steward who has left, and handles a legal complaint, in Chromium.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
node "$srcdir/tests/browser/hosted/succession.js" "$top_builddir" "$@"
