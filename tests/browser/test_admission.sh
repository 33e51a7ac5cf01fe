#!/bin/bash
# An application for membership in Chromium, from the public form to the first listing.  Arguments name the languages.
# Set FEDCAT_TEST_SCREENS to a directory to save an image of every screen, by default in English, Chinese and Arabic.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
# shellcheck source=tests/browser/modules.sh
. "$srcdir/tests/browser/modules.sh"
[ $# -gt 0 ] || set -- en ${FEDCAT_TEST_SCREENS:+zh ar}
for language; do
	node "$srcdir/tests/browser/hosted/admission.js" "$top_builddir" "$language"
done
