#!/bin/bash
# The tests of the Python client, with conda-forge's Python for Windows under Wine.  Usage: test_wine.sh [TEST]...
#
# Those tests also run tests/cli/flip.
#
# The node is the Linux build.  Wine runs in a Debian 13 system, because cryptography does not load under the Wine of
# Debian 12.  WINE_DIR keeps that system for the next run (default: build-wine in the source tree).
set -euo pipefail
srcdir=$(realpath "${srcdir:?}") top_builddir=$(realpath "${top_builddir:?}")
root=$(realpath -m "${WINE_DIR:-$srcdir/build-wine}")
environment=()
# shellcheck source=tools/packaging/chroot.sh
. "$srcdir/tools/packaging/chroot.sh"

skip() {
	echo "SKIPPED: $*"
	exit 77
}

fail() {
	echo "FAILED: $*" >&2
	exit 1
}

[ "$(uname -m)" = x86_64 ] || skip "needs amd64"
[ "$(id -u)" -eq 0 ] && unshare --mount --net --pid --fork true || skip "needs root and namespaces"
[ -n "$(apt_mirror Debian)" ] || skip "apt knows no Debian mirror; run apt-get update"
windows=$("$srcdir/tools/dev/install-engine" windows-python conda --platform win-64 --no-pyc python=3.14)
# The libraries are the wheels that pip would choose on Windows.
[ -e "$windows/libraries" ] || /usr/bin/python3 -m pip install --quiet --upgrade --no-compile --only-binary :all: \
	--platform win_amd64 --python-version 3.14 --target "$windows/Lib/site-packages" \
	cryptography msgpack pandas openpyxl tqdm tzdata pip setuptools wheel
touch "$windows/libraries"
open_system trixie
[ -L "$root/usr/bin/wine" ] || step wine inside 'apt-get update; apt-get install -y --no-install-recommends wine wine64'

export srcdir top_builddir WINE_DIR=$root WINDOWS_PYTHON=$windows TEST_PYTHON=$srcdir/tests/system/windows-python
[ $# -gt 0 ] || set -- "$srcdir"/tests/python/test_*.sh
failed=
for test in "$@"; do
	SECONDS=0
	# A test that is skipped has failed, because all its modules are installed.
	if unshare --net sh -ec 'ip link set lo up; exec "$0"' "$test"; then
		echo "passed: ${test##*/} ($SECONDS s)"
	else
		failed+=" ${test##*/}"
	fi
done
[ -z "$failed" ] || fail "under Wine:$failed"
