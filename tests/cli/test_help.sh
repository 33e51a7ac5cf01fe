#!/bin/sh
# Every command has a short --help, a man page and an entry in the manual.
set -eu
. "${srcdir:?}/tests/cli/lib.sh"

expect 2 fedcat
says err "Setup"
expect 0 fedcat --help
says out "federation create"
expect 0 fedcat --version
says out "fedcat "
expect 0 fedcat --version --json
says out '{"version":"'
expect 2 fedcat pubish
says err "did you mean"
expect 2 fedcat start
says err "to run a node, use fedcatd"
expect 2 fedcat search --limt 3
says err "--limit"
expect 2 fedcat search rice --facets --dir nowhere # not a search for "rice nowhere" elsewhere
says err "--facets requires a value"
expect 2 fedcat key
says err "requires a subcommand"
expect 0 fedcat key --help
says out "key encrypt"
! grep -q "publish " out || fail "the help of key lists other commands"
expect 2 fedcat nonsense --json
says err '{"error":{"code":"bad-request"'
[ ! -s out ] || fail "an error in JSON left something on standard output"

fedcat --commands >commands
[ "$(wc -l <commands)" -ge 10 ] || fail "commands are missing"
fedcat --help >overview
[ "$(sed '/^All commands/q' overview | grep -c '^  [a-z]')" = 10 ] || fail "the overview does not start with ten commands"
sed -i '1,/^All commands/d' overview
while read -r command; do
	grep -qE "^  $command( |\$)" overview || fail "no space follows $command in the overview"
	# shellcheck disable=SC2086
	expect 0 fedcat $command --help
	says out "Example"
	says out "fedcat $command"
	says out "--json"
	awk 'length($0) > 80 {exit 1}' out || fail "the help of $command is wider than 80 columns"
	page=$top_builddir/tools/man/fedcat-$(echo "$command" | tr ' ' '-').1
	[ -s "$page" ] || fail "$page is missing"
	says "$page" ".SH EXIT STATUS"
	says "$srcdir/docs/commands/README.md" "\`fedcat $command"
	says "$top_builddir/tools/man/fedcat.1" "fedcat\\-$(echo "$command" | sed 's/ /\\-/g')"
done <commands

# Details appear only in the man page.
expect 0 fedcat publish --help
says out "See 'man fedcat-publish' for details."
for detail in "Repeat the command within 6 hours" "Receipts include the cosignatures"; do
	says "$top_builddir/tools/man/fedcat-publish.1" "$detail"
	! tr -s ' \n' ' ' <out | grep -qF "$detail" || fail "the help of publish contains: $detail"
done

expect 0 fedcatd --help
says out "Default: 127.0.0.1:7420"
awk 'length($0) > 80 {exit 1}' out || fail "the help of fedcatd is wider than 80 columns"
sed -n 's/^\.TP$//; s/^\\fB\([0-9][0-9]*\)\\fR$/\1/p' "$top_builddir/tools/man/fedcat.1" | grep . >codes
[ "$(wc -l <codes)" -ge 9 ] || fail "exit codes are missing in fedcat.1"
while read -r code; do
	says "$srcdir/docs/commands/README.md" "\`$code\`:"
done <codes
says "$top_builddir/tools/man/fedcatd.8" "\\fB\\-\\-listen\\fR"
expect 2 fedcat --man nonsense

for page in "$top_builddir"/tools/man/*.[18]; do
	groff -man -ww -Tutf8 -z "$page" 2>warnings
	[ ! -s warnings ] || fail "$page: $(cat warnings)"
done
