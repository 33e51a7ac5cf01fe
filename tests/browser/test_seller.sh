#!/bin/bash
# A Chinese company in Chromium: from its application to a page that another node shows in English.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
node "$srcdir/tests/browser/hosted/seller.js" "$top_builddir"
