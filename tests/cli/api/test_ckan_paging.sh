#!/bin/sh
# The CKAN API's orders, harvests during changes, and tags.
set -eu
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs
start nbs
python3 "$srcdir/tests/cli/ckan_paging.py" "http://$(address http nbs)" "$(dir nbs)" nbs || fail "paging"
