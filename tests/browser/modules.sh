# shellcheck shell=bash
# Sourced by the scripts that control Chromium.  Installs the modules of package.json in the build directory, once, and
# exports NODE_PATH and CHROMIUM.  Exits with status 77 if the registry cannot be reached.
: "${srcdir:?}" "${top_builddir:?}"
command -v chromium-headless-shell >/dev/null || {
	echo "FAILED: chromium-headless-shell is not installed; run tools/install-packages browser" >&2
	exit 1
}
npm --version # a missing program is a failure; only an unreachable registry is a reason to skip
mkdir -p "$top_builddir/tests/browser"
NODE_PATH=$(realpath "$top_builddir/tests/browser")/node_modules
CHROMIUM=$(realpath "$srcdir/tests/browser/chromium.sh")
export CHROMIUM NODE_PATH
(
	flock 9 # tests run in parallel
	[ ! -d "$NODE_PATH/playwright-core" ] || [ ! -d "$NODE_PATH/axe-core" ] || exit 0
	[ "$srcdir/tests/browser/package.json" -ef "$top_builddir/tests/browser/package.json" ] ||
		cp "$srcdir/tests/browser/package.json" "$top_builddir/tests/browser/"
	cd "$top_builddir/tests/browser" &&
		npm install --no-audit --no-fund --no-package-lock --ignore-scripts >npm.log 2>&1
) 9<"$top_builddir/tests/browser" || {
	echo "skipped: npm could not install playwright-core and axe-core"
	exit 77
}
