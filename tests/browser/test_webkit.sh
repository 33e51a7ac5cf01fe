#!/bin/bash
# The public site and the editor in WebKit, the engine of Safari and of most browsers on iPhones.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
for program in WebKitWebDriver Xvfb; do
	command -v "$program" || {
		echo "FAILED: $program is not installed; run tools/install-packages extended" >&2
		exit 1
	}
done
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
exec node "$srcdir/tests/browser/webkit/path.js" "$top_builddir"
