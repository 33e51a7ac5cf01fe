#!/bin/sh
# This build and the first release, which supports only edition 1 of the charter, in one federation.
unset OLD_FEDCAT
exec "${srcdir:?}/tests/cli/operate/test_versions.sh" 0.1.0
