#!/bin/sh
# The generated tables of the manual match their sources, and tools/dev/docs-tables detects and fixes a stale table.
set -eu
: "${srcdir:?}"
"$srcdir/tools/dev/docs-tables" --check

copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
(cd "$srcdir" && tar cf - tools/dev/docs-tables tools/dev/state_table.py node/home docs/reference \
	catalog/data/properties.txt catalog/data/tables catalog/reader/formats catalog/search/index/facets.h \
	node/http/api node/daemon/routes.c docs/commands/metrics.md docs/commands/node-directory.md) |
	(cd "$copy" && tar xf -)
chmod -R u+w "$copy"
echo '# A museum API.  Only datasets are read.' >"$copy/catalog/reader/formats/museum.jq"
sed -i 's/"Sort order."/"Order of hits."/' "$copy/node/http/api/openapi.c"
sed -i 's/"Year issued"/"First year"/' "$copy/catalog/search/index/facets.h"
sed -i 's/"fedcat_harvest_failing"/"fedcat_harvest_broken"/' "$copy/node/http/api/node.c"
if "$copy/tools/dev/docs-tables" --check 2>"$copy/errors"; then
	echo "a stale table was not detected"
	exit 1
fi
for page in api input-formats metrics search; do
	grep -F "/$page.md is out of date" "$copy/errors"
done
"$copy/tools/dev/docs-tables"
grep -x '| .museum. | A museum API |' "$copy/docs/reference/input-formats.md"
grep '^| .fedcat_harvest_broken. | gauge | .harvest. | for each scheduled harvest |' "$copy/docs/commands/metrics.md"
"$copy/tools/dev/docs-tables" --check
