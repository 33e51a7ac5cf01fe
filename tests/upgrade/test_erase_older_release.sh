#!/bin/sh
# A peer of the latest release erases older versions, too.
exec "${srcdir:?}/tests/cli/council/test_erase_older.sh" 0.2.0
