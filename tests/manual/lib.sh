# shellcheck shell=bash
# What the tests of the reference pages share.  Source it with the pages in $pages, and call finish at the end.  A
# command that these pages print in a code block, and that the test neither runs nor lists, fails the test.
# shellcheck source=tests/cli/lib.sh
. "${srcdir:?}/tests/cli/lib.sh"
# shellcheck source=tests/cli/within.sh
. "$srcdir/tests/cli/within.sh"
reference=$srcdir/docs/reference

sed -n "/^pages='/,/'\$/p" "$srcdir"/tests/manual/test_*.sh | tr -s "'\t " '\n' >covered
for page in "$reference"/*.md; do
	grep -qxF "$(basename "$page" .md)" covered || fail "no test in tests/manual has $page in its list of pages"
done

# Block lines that start with a prompt or with a program, without their comments.
programs='fedcatd?|curl|jq|echo|sudo|systemctl|apt-get|buildah|docker|lt-print'
for page in ${pages:?}; do
	sed -nE "s/^    \\$ (.*)/\1/p; s/^    ((($programs) |[A-Z]+=\\$\().*)/\1/p" "$reference/$page.md"
done | sed -E 's/  +# .*//' | sort -u >printed
: >run

# typed DIR COMMAND [PLACEHOLDER VALUE]...: run a printed command on the node in DIR, after replacing placeholders
# such as KEY or an absolute path.
typed() {
	local dir=$1 line=$2
	grep -qxF -e "$line" printed || fail "no page has the command: $line"
	echo "$line" >>run
	shift 2
	while [ $# -gt 0 ]; do
		line=${line//"$1"/"$2"}
		shift 2
	done
	FEDCAT_DIR=$dir bash -c "$line" >out 2>err || fail "$line: $(cat err)"
}

# block PAGE NUMBER: print that code block of a page.
block() {
	awk -v wanted="$2" '/^    / { if (!inside++) n++; if (n == wanted) print substr($0, 5); next } { inside = 0 }' \
		"$reference/$1"
}

# shows PAGE DIR COMMAND [PLACEHOLDER VALUE]...: run the command like typed, and compare its output with the lines below
# "$ COMMAND" on the page.  shown_output.py has the rules.
shows() {
	typed "${@:2}"
	python3 "$srcdir/tests/manual/shown_output.py" "$reference/$1" "$3" out err || fail "$1 shows another output for: $3"
}

# The inputs of many examples: a federation of three in hd/, and three lists of datasets.
prepare() {
	expect 0 fedcat federation create "Health and Data" --out hd --member "nbs=Bureau,country=KE" \
		--member "uni=University,country=TZ" --member "moh=Ministry of Health,country=UG"
	catalogue 2023 2024 >schools.json
	sed 's/Rice/Hospital/g; s/rice/rice-yield/g' schools.json >hospitals.json
	cat >inventory.csv <<'END'
Data inventory,,,
ID,Title,Licence,Link
rice-yield-2024,Rice yield 2024,CC BY 4.0,https://example.org/rice.csv
END
}

# Start a federation of one in one/, which has the listing nbs/rice-yield-2024.  $http is its address.
serve() {
	expect 0 fedcat federation create One --out one --member "nbs=Bureau,country=KE"
	expect 0 fedcat publish inventory.csv --dir one/nbs
	fedcatd --dir one/nbs --listen 127.0.0.1:0 --http 127.0.0.1:0 2>fedcatd.log &
	trap 'fedcat stop --dir "$work/one/nbs" >/dev/null || :; rm -rf "$work"' EXIT
	within 60 test -s one/nbs/addresses
	http=$(awk '$1 == "http" {print $2}' one/nbs/addresses)
}

# shown COMMAND TEXT [PLACEHOLDER VALUE]...: the command's output contains the text.
shown() {
	typed one/nbs "$1" localhost:7480 "$http" "${@:3}"
	says out "$2"
}

# as_printed PAGE COMMAND: the output matches the lines below the command on the page.  "...", numbers, times and
# cursors may differ.
as_printed() {
	local pattern
	typed one/nbs "$2" localhost:7480 "$http"
	pattern=$(block "$1" 1 | sed -E '1d; s/[][(){}.*+?^$|\\]/\\&/g; s/(\\\.){3}/.*/g; s/[0-9]+ GB/.*B/' |
		sed -E 's/"(signed|after)":"[^"]*"/"\1":"[^"]*"/' | tr '\n' ' ')
	[[ "$(cat out) " =~ ^${pattern// /[[:space:]]}$ ]] || fail "$1 shows another output than: $(cat out)"
}

# in_table PAGE: each line of the file "described" has a name and a text, which are the ends of a row on the page.
# The tables are generated from the sources, so this detects a definition that the generator does not recognise.
in_table() {
	local name text
	[ "$(wc -l <described)" -gt 20 ] || fail "the node describes too little for $1: $(cat described)"
	while read -r name text; do
		grep -F "| \`$name\` |" "$reference/$1" | grep -F "| $text |" >/dev/null || fail "$1 lacks $name: $text"
	done <described
}

# finish: standard input lists the commands that need several nodes, a portal, a terminal, root or systemd.  Each
# follows the test that comes closest; "-" marks commands of other software, which no test runs.
finish() {
	local test line
	while read -r test line; do
		[ "$test" = - ] || [ -x "$srcdir/tests/$test" ] || fail "tests/$test does not exist"
		grep -qxF -e "$line" printed || fail "no page has the command: $line"
		echo "$line" >>run
	done
	comm -23 printed <(sort -u run) >left
	[ ! -s left ] || fail "the manual has commands that no test runs: $(cat left)"
	echo "$(wc -l <printed) commands of the reference are run or listed"
}
