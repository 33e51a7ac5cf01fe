#!/bin/bash
# A company's data contract in Chromium, from its upload to a search for a column, a request and its answer.
# Set FEDCAT_TEST_SCREENS to a directory to save an image of every screen.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
exec node "$srcdir/tests/browser/contract.js" "$top_builddir"
