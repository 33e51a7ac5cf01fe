#!/bin/bash
# tools/dev/lint finds a fault of each kind in a tree without git, and its cache hides none.
set -eu
: "${srcdir:?}" "${top_builddir:?}"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$work/first/tools" "$work/first/tests" "$work/cache"
cd "$srcdir"
cp -R --parents .clang-format .clang-tidy .gitignore tools/dev/lint tools/dev/lint-paths tools/dev/linting "$work/first"
chmod -R u+w "$work"
cd "$work/first"
for installed in "${LINT_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/fedcat/lint}"/npm-*/installed; do
	[ ! -e "$installed" ] || ln -s "${installed%/*}" "$work/cache/"
done
export LINT_CACHE=$work/cache
unset LINT_SINCE

fail() {
	echo "FAILED: $*"
	cat "$work/out"
	exit 1
}
lint() { # STATUS [FILE...]
	local status=0
	tools/dev/lint "${@:2}" -- "-I$PWD" "-DSRCDIR=$PWD" >"$work/out" 2>&1 || status=$?
	[ "$status" -eq "$1" ] || fail "status $status for ${*:2}"
}
says() { for pattern; do grep -q -e "$pattern" "$work/out" || fail "no $pattern"; done; }

echo 'int  old ;' >old.c
echo 'export const old = (untyped) => untyped;' >old.js
echo old.c >tools/dev/linting/exempt-0.1.0
printf '%s\n' old.js tools/dev/lint tools/dev/lint-paths >tools/dev/linting/exempt-0.3.0
lint 1 old.c old.js
says "no files were checked"

echo '#define BUILD_ID "1"' >tools/id.h
echo '#define PARTS 2' >tools/parts.h
printf '#include "tools/id.h"\n#include "tools/parts.h"\n\nint share(int n)\n{\n\treturn n / PARTS;\n}\n' >tools/share.c
lint 0 tools/share.c
says "1 passed"
mv "$work/first" "$work/second"
cd "$work/second"
echo '#define BUILD_ID "2"' >tools/id.h
lint 0 tools/share.c
says "1 unchanged"
echo '# edited' >>.clang-tidy
lint 0 tools/share.c
says "1 passed"

echo '#define PARTS 0' >tools/parts.h
echo 'int  wide ;' >format.h
printf '/* See %s. */\n' tools/absent.c >path.h
printf '#!/bin/sh\nunused=1\n' >tests/shell
printf '#!/usr/bin/env python3\nimport os\n' >tests/python
printf '#!/usr/bin/env node\nundeclared();\n' >tests/javascript
printf '#!/usr/bin/env python3\ncount: int = "one"\n' >tools/typed
printf 'import { old } from "./old.js";\nold(Math.abs("one"));\n' >typed.js
while read -r file pattern; do
	lint 1 "$file"
	says "$pattern"
	! grep -q '^old\.' "$work/out" || fail "an exempt file is reported"
done <<END
tools/share.c core.DivideZero
format.h clang-format-violations
path.h absent.c does not exist
tests/shell SC2034
tests/python F401
tests/javascript no-undef
tools/typed Incompatible types
typed.js TS2345
END
rm typed.js tools/typed # the slowest checks
lint 1
says core.DivideZero SC2034 F401 no-undef

! tools/dev/lint --format >"$work/out" 2>&1 || fail "--format accepts a formatting error"
says clang-format-violations F401

# LINT_SINCE selects the changed C files and omits the analyser, and such a result never counts as a full one.
printf '#include <stdlib.h>\n\nint parse(const char *text)\n{\n\treturn atoi(text);\n}\n' >tools/parse.c
LINT_SINCE=HEAD lint 1 tools/parse.c
says "checking all files" cert-err34-c
git init -q . && git add .clang-tidy tools/parse.c
release=$(git write-tree)
LINT_SINCE=$release lint 0 tools/parse.c tools/share.c
says "1 passed"
lint 1 tools/share.c
echo '# edited again' >>.clang-tidy
LINT_SINCE=$release lint 1 tools/parse.c
git checkout -q .clang-tidy
cp tools/parse.c tools/new.c
echo '/* Edited. */' >>tools/parse.c
LINT_SINCE=$release lint 1 tools/parse.c tools/new.c
says 'parse.c.*cert-err34-c' 'new.c.*cert-err34-c'

mkdir "$work/bin"
ln -s "$(python3 -c 'import sys; print(sys.executable)')" "$work/bin/python3"
PATH=$work/bin lint 1 tests/shell
says "shellcheck is not installed"
rm old.c
lint 1 tools/id.h
says "missing files.* old.c"
