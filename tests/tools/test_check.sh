#!/bin/bash
# tools/check and tools/demo on unsupported systems, and tools/check's rules for warnings and skips, in a tiny project.
set -euo pipefail
. "${srcdir:?}/tests/cli/lib.sh"
unset CI CC MAKEFLAGS MAKELEVEL
export CCACHE_DIR=$work/ccache

mkdir bin tools tests
cp "$srcdir"/tools/{check,demo,install-packages} tools
cp "$srcdir/tests/skips.txt" tests
stand_in() { printf '#!/bin/sh\n%s\n' "$2" >"bin/$1" && chmod +x "bin/$1"; } # PROGRAM SCRIPT

ln -s "$(command -v dirname)" bin
echo 'default absent' >tools/packages
refuses() { # REASON
	for command in check demo; do
		expect 1 env PATH="$work/bin" "tools/$command"
		says err "$1"
		says err 'docker run'
	done
}
refuses 'no apt'
stand_in apt-get ": >'$work/installed'"
for version in 2.28 2.31 2.35; do
	stand_in getconf "echo glibc $version"
	refuses "too old (glibc $version;"
done
[ ! -e installed ] || fail "apt-get ran on an unsupported system"

PATH=$work/bin:$PATH
stand_in getconf 'echo glibc 2.36'
stand_in dpkg-query 'echo installed'
stand_in autoreconf :
stand_in configure 'cp ../rules Makefile' && mv bin/configure .
cat >rules <<'END'
list-tests: ; @printf '%s\n' passes skips
list-needs: ; @echo Makefile
passes.log: ; @echo :test-result: PASS >passes.trs; : >$@
skips.log: ; @echo :test-result: SKIP >skips.trs; echo "$$REASON" >$@
END

stand_in gcc 'echo "gcc (Debian 12.2.0-14) 12.2.0"'
expect 0 tools/check
says build-check/options --enable-werror
stand_in gcc 'echo "gcc (Debian 17.1.0-1) 17.1.0"'
expect 0 tools/check
says build-check/options --disable-werror
says err 'warnings are not errors'

for reason in 'skipped: install python3-pandas' 'SKIPPED: PostgreSQL is not installed' ''; do
	expect 0 env REASON="$reason" tools/check
	says out '1 passed, 0 failed, 1 skipped'
	expect 1 env REASON="$reason" CI=true tools/check
	says out '1 passed, 1 failed, 0 skipped'
	says out tools/packages
done
for reason in 'skipped: only group permissions, which need root' 'skipped: needs data in FEDCAT_SHARED'; do
	expect 0 env REASON="$reason" CI=true tools/check
	says out '1 passed, 0 failed, 1 skipped'
done
