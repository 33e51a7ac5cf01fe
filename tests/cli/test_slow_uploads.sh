#!/bin/sh
# Slow uploads of batches do not keep other clients out.
/usr/bin/python3 -c 'import cryptography' 2>/dev/null || exit 77
. "${srcdir:?}/tests/cli/nodes.sh"
found one two
/usr/bin/python3 -B "$srcdir/tests/cli/slow_uploads.py" || fail "slow_uploads.py"
