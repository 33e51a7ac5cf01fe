#!/bin/sh
# The generated pages in docs/commands match the help files, and have every option and setting.
set -eu
"${srcdir:?}/tools/dev/reference" --check "${top_builddir:?}/fedcat"

require() { # PAGE PATTERN
	grep -q -e "$2" "$srcdir/docs/commands/$1" || { echo "$1 lacks $2" && exit 1; }
}

"$top_builddir/fedcat" --commands | tr ' ' - | while read -r name; do
	for option in $(awk '/^option / {print $2}' "$srcdir/tools/command/help/$name.txt"); do
		require "fedcat-$name.md" "^- \`${option}[ \`]"
	done
done
for setting in $(awk '/^setting / {print $2}' "$srcdir/node/home/settings.txt"); do
	require fedcatd.md "^### $setting\$"
done
