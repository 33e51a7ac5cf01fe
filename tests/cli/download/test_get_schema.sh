#!/bin/sh
# The datapackage.json that `fedcat get` writes is valid by the JSON schema of Data Package.
. "${srcdir:?}/tests/shared_data.sh"
require_shared conformance/datapackage/datapackage.json
DATAPACKAGE_SCHEMA=$shareddir/conformance/datapackage/datapackage.json exec "$srcdir/tests/cli/download/test_get.sh"
