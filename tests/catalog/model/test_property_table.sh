#!/bin/sh
# The compiler of the property table reads a new property from "extra", and reports each mistake
# with its line.
set -eu
: "${srcdir:?}"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# compile LINE...: a table of one stored property on lines 1 to 5, followed by the given lines.
compile() {
	printf '%s\n' '[dataset]' 'stored title' 'title' ' type title' ' dcat dct:title' "$@" >"$work/table.txt"
	LC_ALL=C awk -f "$srcdir/tools/generate/properties.awk" "$srcdir/catalog/model/property.h" \
		"$work/table.txt" >"$work/out" 2>"$work/err"
}
# rejects MESSAGE LINE...
rejects() {
	message=$1
	shift
	if compile "$@" || ! grep -qF "table.txt:$message" "$work/err"; then
		echo "expected '$message', got '$(cat "$work/err")'"
		exit 1
	fi
}

compile size ' type decimal' ' label Size' ' ckan size < size cell_size'
grep -F '{"size", "Size", (const char *const[]){"size", "cell_size", NULL}, CATALOG_PROPERTY_DECIMAL, false}' "$work/out"
[ "$(grep -c 'dataset\[1\]' "$work/out")" = 1 ] # exported, but not imported as a key

rejects '6: title is already defined on line 3' title
rejects '6: title has a second type' ' type line'
rejects '6: unknown attribute lable' ' lable Title'
rejects '6: quotation marks' ' label "Title"'
rejects '6: expected NAME' ' ckan a b'
rejects '6: size has no type' size
rejects '7: unknown type' size ' type number'
rejects '6: size is not stored, so it cannot have the type agent' size ' type agent'
rejects '6: size is not stored, so it needs a label' size ' type line'
rejects '7: another property is exported as dct:title' size ' dcat dct:title'
rejects '7: another property is imported from dct:title' size ' dcat < dct:title'
rejects '1: the order of [dataset] names an unknown property: size' 'order ckan size'
rejects '6: unknown class url' '[url]'
