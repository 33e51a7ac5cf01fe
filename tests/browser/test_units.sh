#!/bin/bash
# Unit tests of the pages' scripts, in Node.js.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
export PRINT_CELLS=$top_builddir/tests/browser/print_cells FEDCAT_READER=$top_builddir/fedcat-reader
exec node --test "$srcdir"/tests/browser/units/{data,totals,workbook,translation}.mjs
