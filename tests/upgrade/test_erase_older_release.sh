#!/bin/sh
# A peer of 0.2.0 erases older versions, too.
exec "${srcdir:?}/tests/cli/council/test_erase_older.sh" 0.2.0
