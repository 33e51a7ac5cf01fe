#!/bin/bash
# A hosted member's inbox and changes of host, in Chromium.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
exec node "$srcdir/tests/browser/hosted/moving.js" "$top_builddir" "$@"
