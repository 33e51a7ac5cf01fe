#!/bin/sh
# Messages are for people and may be reworded, so code tests the kind of an error (node/error.h).  This test fails if
# a product file searches the text of an error, unless the list below explains why it must.
set -eu
: "${srcdir:?}"
export LC_ALL=C

# searches DIRECTORY...: print each file with such a call.  Calls may span lines.
searches() {
	name='(error|failure|refusal|problem|trouble|message|detail|why)'
	grep -rlzP --include='*.c' \
		"\\b(str(case)?str|strn(case)?cmp|memmem|sscanf|regexec|has_prefix|starts_with)\\(\\s*[\\w.>&-]*$name((\\.|->)text)?\\s*," \
		"$@" | sort
}

# The pattern finds each kind of call, and nothing else.
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
echo 'strstr(pass->error.text, "title")' >"$dir/a.c"
printf 'strncmp(\n\tret_error->text, "x", 1)' >"$dir/b.c"
echo 'strcasestr(message, cause)' >"$dir/c.c"
echo 'strstr(cell->text, "x") || strncmp(error->kind, "x", 1)' >"$dir/d.c"
[ "$(cd "$dir" && searches . | tr -d '\n')" = ./a.c./b.c./c.c ]

sed 's/ .*//' <<EOT | sort >"$dir/allowed"
catalog/reader/rdf/raptor.c     messages of libxml2, which Raptor passes on without their codes
catalog/reader/rdf/rdf.c        messages of the library Raptor
tools/translate/response.c      messages of translation services
EOT
(cd "$srcdir" && searches catalog node tools) | diff "$dir/allowed" - || {
	echo "Give the error a kind with node_error_classify(), and test it with node_error_is()."
	exit 1
}
