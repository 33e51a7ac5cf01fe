#!/bin/sh
# Released nodes replicate the logs that kept keys have signed.
set -eu
for release in 0.2.0 0.4.0; do
	RELEASE_BUILD=$("${srcdir:?}/tests/upgrade/build_release.sh" $release) || exit
	export RELEASE_BUILD
	/usr/bin/python3 -B "$srcdir/tests/cli/hosted/test_custody.py"
done
