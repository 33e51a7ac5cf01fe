# What the scripts that run fedcatd share.  Source it.  Work is in $work, which goes away at the end, and the
# nodes that are left running with it.
set -eu
: "${top_builddir:?}"
PATH=$top_builddir:$PATH
unset FEDCAT_DIR NOTIFY_SOCKET NO_COLOR COLUMNS LC_ALL LANG || :
# shellcheck source=tests/cli/never.sh
. "${srcdir:?}/tests/cli/never.sh"
# shellcheck source=tests/cli/omit.sh
. "${srcdir:?}/tests/cli/omit.sh"
# shellcheck source=tests/cli/jq.sh
. "${srcdir:?}/tests/cli/jq.sh"
work=$(mktemp -d /tmp/fedcat.XXXXXX) # short: the path of a socket has 107 bytes
nodes=
clean() {
	for pid in $nodes; do
		kill -9 "$pid" 2>/dev/null || :
	done
	wait
	rm -rf "$work"
}
trap clean EXIT
cd "$work"

fail() {
	echo "FAILED: $*" >&2
	for log in "$work"/*.log; do
		echo "== $log" >&2
		tail -n 30 "$log" >&2 || :
	done
	exit 1
}

# shellcheck source=tests/cli/within.sh
. "${srcdir:?}/tests/cli/within.sh"

# found NAME...: a federation of members of these names, each with its directory.
found() {
	set -- "$@" --
	while [ "$1" != -- ]; do
		name=$1
		shift
		set -- "$@" --member "$name=Institute $name,country=KE"
	done
	shift
	fedcat federation create "Test" --out federation "$@" >/dev/null || fail "no federation"
}

dir() { echo "$work/federation/$1"; }

# hurry MEMBER MEMBER...: of two or three, before their nodes run: a log's news is passed on each second, where after the
# first few times it would be once a minute.
hurry() {
	fedcat charter propose --checkpoint-seconds 1 --dir "$(dir "$1")" --output hurry.txt >/dev/null &&
		fedcat charter sign hurry.txt --dir "$(dir "$2")" >/dev/null || fail "no amendment"
	for name in "$@"; do
		fedcat charter submit hurry.txt --dir "$(dir "$name")" >/dev/null || fail "$name takes no amendment"
	done
}

# start NAME [FLAG...]: its node, on any ports; its process is pid_NAME.
start() {
	name=$1
	shift
	# A killed one leaves its file.
	rm -f "$(dir "$name")/addresses"
	fedcatd --dir="$(dir "$name")" --listen=127.0.0.1:0 --http=127.0.0.1:0 "$@" \
		2>>"$work/$name.log" &
	eval "pid_$name=$!"
	nodes="$nodes $!"
	within 60 test -s "$(dir "$name")/addresses"
}

# reserve NAME [HOST]: write an address to NAME.at, which no other test can take while its server is stopped.
reserve() {
	rm -f "$work/$1.at"
	python3 -S "$srcdir/tests/reserve_port.py" "${2:-127.0.0.1}" >"$work/$1.at" &
	nodes="$nodes $!"
	within 60 test -s "$work/$1.at"
}

# await_log NAME PATTERN: a node logs a change after committing it, so the line can follow the visible result.
await_log() { within 60 grep -q -e "$2" "$work/$1.log"; }

pid() { eval "echo \$pid_$1"; }

# address gossip|http NAME: where it listens.
address() { awk -v kind="$1" '$1 == kind {print $2}' "$(dir "$2")/addresses"; }

# crash NAME: as when the power goes.
crash() {
	kill -9 "$(pid "$1")"
	wait "$(pid "$1")" 2>/dev/null || :
}

# stop NAME: as it should be; it ends with 0.
stop() {
	code=0
	kill -TERM "$(pid "$1")"
	wait "$(pid "$1")" || code=$?
	[ "$code" -eq 0 ] || fail "$1 ended with $code"
}

# get NAME PATH: over HTTP.
get() { curl -sS --max-time 30 "http://$(address http "$1")$2"; }

# ask NAME FILTER: of its status.
ask() { get "$1" /api/v1/status | jq -r "$2"; }

# are_equal LISTINGS NAME...: all hold the same catalogue of so many listings.
are_equal() {
	listings=$1 vector=
	shift
	for one in "$@"; do
		of_one=$(ask "$one" '[.listings, .vector] | @tsv') || return 1
		[ "${of_one%%	*}" = "$listings" ] || return 1
		[ "${vector:=$of_one}" = "$of_one" ] || return 1
	done
}

# proposes_suspension NAME MEMBER: writes the motion to out.  It is false while the member's last entries are on their
# way to that node, and any other refusal fails the test.
proposes_suspension() {
	fedcat charter propose --online --suspend "$2" --dir "$(dir "$1")" --json >out 2>err && return
	grep -q "is complete only up to" out err || fail "$1 cannot propose to suspend $2: $(cat out err)"
	return 1
}

# lines FIRST LAST [WORD]: listings, one a line, with WORD in their titles.
lines() {
	awk -v a="$1" -v b="$2" -v w="${3:-yield}" 'BEGIN {
		for (i = a; i <= b; i++)
			printf "{\"id\": \"rice-%d\", \"listing\": {\"title\": {\"en\": \"Rice %s in county %d\"}, \"description\": {\"en\": \"By variety and season.\"}}}\n", i, w, i
	}'
}
