#!/bin/bash
# Unit tests of the pages' scripts, in Node.js.
set -euo pipefail
: "${srcdir:?}"
exec node --test "$srcdir/tests/browser/units/preview.mjs" "$srcdir/tests/browser/units/translation.mjs"
