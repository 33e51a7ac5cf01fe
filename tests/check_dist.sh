#!/bin/bash
# The source archive contains every tracked file, except the settings of git and CI.
set -euo pipefail
. "${srcdir:?}/tests/cli/lib.sh"
[ -e "$srcdir/.git" ] || {
	echo "skipped: the source tree is not a git clone"
	exit 77
}

git -C "$srcdir" -c core.quotePath=false ls-files | grep -vE '^\.(ci|github)/|(^|/)\.git[a-z]+$' | sort >tracked
MAKEFLAGS='' make -s -C "${top_builddir:?}" distdir distdir="$PWD/dist"
find dist ! -type d -printf '%P\n' | sort >distributed
! comm -23 tracked distributed | grep . || fail "these files are not distributed; add them to the nearest local.mk"
! grep -E '\.(o|Po|trs|dirstamp)$' distributed || fail "these build products are distributed"
