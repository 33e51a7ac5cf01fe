#!/bin/sh
# Released nodes replicate the logs that kept keys have signed.
# Usage: test_custody_release.sh [VERSION]...
set -eu
[ $# -gt 0 ] || set -- 0.10.0
for release in "$@"; do
	RELEASE_BUILD=$("${srcdir:?}/tests/upgrade/build_release.sh" "$release") || exit
	export RELEASE_BUILD
	/usr/bin/python3 -B "$srcdir/tests/cli/hosted/test_custody.py"
done
