#!/bin/sh
# Each test in tests/threats.md exists, and docs/security.md has the headings and threats that the tables refer to.
# shellcheck disable=SC2016 # the backquotes are Markdown
set -eu
: "${srcdir:?}"
page=$srcdir/docs/security.md
table=$srcdir/tests/threats.md

# tests_of TABLE: print the last cell of each row that names a test.
tests_of() {
	sed -n 's/^|.*| `\([^`]*\)` |$/\1/p' "$1" | sort -u
}

# exists NAME: NAME is "FILE" or "FILE: FUNCTION".
exists() {
	case $1 in
	*'.py: '*) grep -qs "^def test_${1#*: }(" "$srcdir/tests/${1%%: *}" ;;
	*': '*) grep -qs "^static void test_${1#*: }(" "$srcdir/tests/${1%%: *}.c" ;;
	*) test -f "$srcdir/tests/$1" || test -f "$srcdir/tests/$1.c" ;;
	esac
}

# mistakes TABLE: print the unknown tests, headings and threats, and the malformed rows.
mistakes() {
	tests_of "$1" | while IFS= read -r name; do
		exists "$name" || echo "unknown test: $name"
	done
	sed -n 's/^## //p' "$1" | while IFS= read -r heading; do
		sed -n 's/^##* //p' "$page" | grep -qxF "$heading" || echo "unknown heading: $heading"
	done
	sed -n 's/^| \*\*\([^*]*\)\*\* |.*/\1/p' "$1" | while IFS= read -r threat; do
		grep -qF "**$threat.**" "$page" || echo "unknown threat: $threat"
	done
	grep '^|' "$1" | grep -vE '\| (`[^`]+`|Test|---) \|$' | sed 's/^/malformed row: /'
}

# The check detects each kind of mistake.
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cat >"$dir/table" <<'END'
## Network attacker
| **Tampering** | `gossip/test_flood: a_flood_of_trails_ends_the_link` |
| | `editor/operate/test_server.py: host` |
## No such heading
| **No such threat** | `gossip/test_flood: no_such_test` |
| | `editor/operate/test_server.py: nothing` |
| | `cli/test_nothing.sh` |
| | `fuzz/fuzz_nothing` |
| | gossip/test_flood |
END
if [ "$(mistakes "$dir/table" | wc -l)" -ne 7 ]; then
	echo "expected 7 mistakes in the example, but found:"
	mistakes "$dir/table"
	exit 1
fi

if mistakes "$table" | grep .; then
	echo "tests/threats.md is out of date"
	exit 1
fi
if grep -nE '/(test|fuzz)_[a-z]' "$page"; then
	echo "docs/security.md names tests; list them in tests/threats.md"
	exit 1
fi
count=$(tests_of "$table" | wc -l)
if [ "$count" -lt 50 ]; then
	echo "tests/threats.md: only $count names of tests were read"
	exit 1
fi
echo "tests/threats.md: $count tests exist"
