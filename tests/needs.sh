#!/bin/sh
# Print the make targets that the given tests need, so that `make check TESTS=...` builds nothing else.
# Usage: needs.sh TEST...
# The Makefile passes srcdir and three lists of targets: INSTALLED and AUXILIARY programs, and MANUALS.
#
# A compiled test needs itself.  A script needs the installed programs, each auxiliary program whose path it
# contains, and the man pages and the completion script if it refers to either folder.
set -eu

scripts=
for test in "$@"; do
	case $test in
	*.sh | *.py) scripts="$scripts ${srcdir:?}/$test" ;;
	*) echo "$test" ;;
	esac
done
[ -n "$scripts" ] || exit 0

printf '%s\n' ${INSTALLED:?}
printf '%s\n' ${AUXILIARY:?} | grep -ohwF -f - $scripts | sort -u
if grep -qE 'tools/(man|completion)/' $scripts; then
	printf '%s\n' ${MANUALS:?}
fi
