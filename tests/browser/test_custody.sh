#!/bin/bash
# A kept key in Chromium: from the invitation to a dataset, a forgotten password, and taking the key.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
node "$srcdir/tests/browser/hosted/custody.js" "$top_builddir"
