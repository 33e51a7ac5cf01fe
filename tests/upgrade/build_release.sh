#!/bin/bash
# Build the programs of a release from the git history, and print the directory that contains them.
# Usage: build_release.sh VERSION
# The file tests/upgrade/releases gives the commit of each version.
# The programs are cached by commit in RELEASES_CACHE, by default $XDG_CACHE_HOME/fedcat/releases.
# Releases before 0.11.0 are needed only to remake fixtures; the earliest also need libcmark-dev and libjansson-dev.
# Exits with 77 (skip) if the history is absent.
set -euo pipefail
version=${1:?usage: build_release.sh VERSION}
top=$(cd "$(dirname "$0")/../.." && pwd)
commit=$(awk -v version="$version" '$1 == version {print $2}' "$top/tests/upgrade/releases")
[ -n "$commit" ] || {
	echo "FAILED: tests/upgrade/releases does not list the version $version" >&2
	exit 1
}
programs=${RELEASES_CACHE:-${XDG_CACHE_HOME:-~/.cache}/fedcat/releases}/$commit

skip() {
	echo "SKIPPED: cannot build release $version: $*" >&2
	exit 77
}
[ -e "$top/.git" ] || skip "$top has no git history"
git -C "$top" rev-parse --git-dir >/dev/null # any other problem with git is a failure
git -C "$top" cat-file -e "$commit^{commit}" 2>/dev/null || skip "the clone lacks that commit; run git fetch --unshallow"

mkdir -p "${programs%/*}"
exec 9>"$programs.lock"
flock 9 # tools/check starts this build ahead of the test that needs it

names=(fedcat fedcatd)
case $version in
0.1.0 | 0.2.0) ;;
*) names+=(fedcat-editor fedcat-reader) ;;
esac

# After an upgrade of a shared library, cached programs may no longer start.
if ! libraries=$(LC_ALL=C ldd "${names[@]/#/$programs/}" 2>&1) || [[ $libraries == *"not found"* ]]; then
	source=$programs.source
	rm -rf "$programs" "$source"
	mkdir "$source"
	git -C "$top" archive "$commit" | tar -x -C "$source"
	# The empty environment keeps out the flags of the make that runs the tests.
	(cd "$source" && nice -n 19 env -i PATH="$PATH" sh -ec '
		autoreconf -i
		./configure --disable-dependency-tracking --with-build-id="$1" LDFLAGS=-s \
			CFLAGS="-O0 -pipe -w -ftrack-macro-expansion=0"
		shift
		make -j"$(nproc)" SHELL=/bin/sh "$@"' sh "$commit" "${names[@]}") >"$programs.log" 2>&1 || {
		tail -n 30 "$programs.log" >&2
		echo "FAILED: cannot build release $version; the full output is in $programs.log" >&2
		exit 1
	}
	mkdir "$programs"
	mv "${names[@]/#/$source/}" "$programs"
	rm -rf "$source"
fi
echo "$programs"
