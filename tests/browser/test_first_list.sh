#!/bin/bash
# A hosted company publishes its first lists in Chromium, each from a single page.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
node "$srcdir/tests/browser/hosted/first_list.js" "$top_builddir"
