#!/bin/bash
# The Data section in Chromium, with files that `fedcat scan` has profiled.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
# shellcheck source=tests/cli/nodes.sh
. "$srcdir/tests/cli/nodes.sh"

found wells
start wells
FEDCAT_DIR=$(dir wells) no_proxy=127.0.0.1 node "$srcdir/tests/browser/preview.js" "http://$(address http wells)" "$CHROMIUM"
