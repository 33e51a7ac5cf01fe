#!/bin/bash
# tools/check and tools/demo on unsupported systems, and tools/check's stages, warnings and skips in a tiny project.
set -euo pipefail
. "${srcdir:?}/tests/cli/lib.sh"
unset CI CC TEST_CASES RELEASES_ALLOWED MAKEFLAGS MAKELEVEL
export CCACHE_DIR=$work/ccache

mkdir bin tools tests
cp "$srcdir"/tools/{check,choose-compiler,demo,install-packages} tools
cp "$srcdir"/tests/{changed.py,skips.txt} tests
stand_in() { printf '#!/bin/sh\n%s\n' "$2" >"bin/$1" && chmod +x "bin/$1"; } # PROGRAM SCRIPT

ln -s "$(command -v dirname)" bin
printf '%s absent\n' build default releases services >tools/packages
refuses() { # REASON
	for command in check demo; do
		expect 1 env PATH="$work/bin" "tools/$command"
		says err "$1"
		says err 'docker run'
	done
}
OSTYPE=darwin24 refuses 'not Linux'
stand_in apt-get ": >'$work/installed'"
for version in 2.28 2.31 2.35; do
	stand_in getconf "echo glibc $version"
	refuses "too old (glibc $version;"
done
expect 0 env PATH="$work/bin" tools/check --help
cp out help
[ ! -e installed ] || fail "apt-get ran on an unsupported system"

PATH=$work/bin:$PATH
stand_in getconf 'echo glibc 2.36'
stand_in dpkg-query 'echo installed'
expect 2 tools/check none
read -ra stages < <(sed -n 's/.*the stages are: //p' err)
# Every stage has its packages and a description.
expect 0 "$srcdir/tools/install-packages" "${stages[@]}"
for stage in "${stages[@]}"; do
	grep -qE "^  $stage +[* ] [a-zA-Z]" help || fail "--help does not explain the stage $stage"
done
# The source archive lacks .ci/run.  The workflow has a job for each stage that it lists.
if [ -e "$srcdir/.ci/run" ]; then
	mkdir -p ci/.ci ci/tools/dev ci/tests/upgrade
	cp "$srcdir/.ci/run" ci/.ci
	echo 0.1.0 commit >ci/tests/upgrade/releases
	stand_in record "case \$1 in --help) cat '$work/help' ;; *) printf '%s\n' \"\$@\" >>'$work/ran' ;; esac"
	stand_in nothing :
	stand_in tmp-in-memory '"$@"'
	cp bin/record ci/tools/check && cp bin/record ci/tools/dev/check-minimal && cp bin/tmp-in-memory ci/tools/dev
	for name in tools/install-packages tools/dev/lint tests/upgrade/build_release.sh; do cp bin/nothing "ci/$name"; done
	ci/.ci/run --list >listed
	says listed sanitize
	ci/.ci/run
	diff listed ran || fail ".ci/run runs other stages than it lists"
	rm ran
	xargs -n 1 ci/.ci/run <listed
	diff listed ran || fail "the jobs run other stages than .ci/run"
	expect 2 ci/.ci/run fuzz
fi

# A missing Python is reported before anything is installed.
mkdir tools/dev
cp "$srcdir/tools/dev/test-python" tools/dev
echo 3.99 >.python-version
stand_in dpkg-query 'exit 1'
expect 1 env -u TEST_PYTHON_DIR tools/check
says err 'need python3.99'
[ ! -e installed ] || fail "apt-get ran without Python"

stand_in id 'echo 0'
for package in clang-22 libclang-rt-22-dev jq; do
	stand_in apt-get "[ \$1 = update ] || { echo 'E: Unable to locate package $package' && exit 100; }"
	expect 1 tools/install-packages build
	says err "locate package $package"
	[ "$(grep -c 'security updates' err)" -eq "$(grep -c 22 <<<"$package")" ] || fail "wrong advice: $(cat err)"
done
rm bin/id
stand_in dpkg-query 'echo installed'
stand_in autoreconf :
stand_in configure 'cp ../rules Makefile' && mv bin/configure .
cat >rules <<'END'
DEFAULT_TESTS = passes skips
THOROUGH_TESTS = long
RELEASES_TESTS = old
SERVICES_TESTS = $(SERVICE)
list-tests: ; @printf '%s\n' $(TESTS)
list-needs: ; @echo Makefile
passes.log long.log old.log: ; @echo :test-result: PASS >$(@:.log=.trs); echo "$$TEST_CASES/" >$@
skips.log: ; @echo :test-result: SKIP >skips.trs; echo "$$REASON" >$@
END

stand_in gcc 'echo 12'
[ "$(tools/choose-compiler)" = clang-22 ] || fail "a gcc without C23 is chosen"
stand_in gcc 'echo 16.2.0'
expect 0 tools/check
says build-check/options --enable-werror
stand_in gcc 'echo 17'
expect 0 tools/check
says build-check/options --disable-werror
says err 'warnings are not errors'

tail -n 3 out >last
says last 'Not run: thorough browser '
says last '"tools/check thorough"'
[ ! -e build-check/long.log ] || fail "the default stage ran a thorough test"
expect 0 tools/check thorough
says out 'Not run: default browser '
says build-check/long.log short/

mkdir tests/upgrade
stand_in build_release.sh 'echo "$@" >>built' && mv bin/build_release.sh tests/upgrade
printf '0.%d.0 commit\n' 1 2 3 >tests/upgrade/releases
expect 0 tools/check releases
[ "$(cat built)" = 0.3.0 ] || fail "not only the latest release was built: $(cat built)"

# Each stage of the pool has its own verdict, also for a test that make cannot run.
expect 0 env SERVICE=passes tools/check releases services
says out '2 passed, 0 failed'
for service in skips absent; do
	expect 1 env SERVICE=$service tools/check releases services
	grep -q '^releases .* ok' out && grep -q '^services .* FAILED' out || fail "wrong verdicts with $service: $(cat out)"
done

for reason in 'skipped: install restic' 'SKIPPED: PostgreSQL is not installed' ''; do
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

# Without apt or sudo, configure decides.  This folder has all programs of the system except those two.
mkdir other
ln -s /usr/bin/* other
rm -f other/{apt-get,sudo,automake} bin/apt-get
PATH=$work/bin:$work/other
stops() { # REASON
	rm -rf build-*
	for command in check 'demo --embedder off'; do
		expect 1 tools/$command
		cat out err >both
		says both "$1"
		says err 'docker run'
	done
}
continues() { # NOTE
	echo 'echo "libsodium not found"; exit 1' >configure
	stops 'libsodium not found'
	echo 'cp ../rules Makefile' >configure
	expect 0 tools/check
	[ "$(grep -c "$1" err)" -eq 1 ] || fail "the note does not appear once: $(cat err)"
	expect 127 tools/demo --embedder off # this project has no programs
	[ -e build-demo/Makefile ] && ! grep 'docker run' err || fail "the demo does not continue"
}
stops 'these programs are missing: automake.'
stand_in automake :
continues 'no apt'
stand_in apt-get ": >'$work/installed'"
stand_in dpkg-query 'exit 1'
stand_in id 'echo 1000'
continues 'apt-get install absent'
stand_in sudo 'exit 1'
continues 'sudo is not available'
[ ! -e installed ] || fail "apt-get ran without sudo"
