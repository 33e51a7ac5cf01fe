# shellcheck shell=sh
# Shared by the tests of --url.  The commands run in a home directory that has no node.
# shellcheck source=tests/cli/nodes.sh
. "${srcdir:?}/tests/cli/nodes.sh"
unset FEDCAT_URL XDG_STATE_HOME XDG_DATA_HOME http_proxy https_proxy HTTPS_PROXY all_proxy ALL_PROXY no_proxy NO_PROXY || :
export RELEASES_CACHE="${RELEASES_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/fedcat/releases}"
export HOME="$work/home"
mkdir "$HOME"

# expect CODE COMMAND...: the command exits with CODE.  Its output is in the files out and err.
expect() {
	wanted=$1 code=0
	shift
	"$@" >out 2>err || code=$?
	[ "$code" -eq "$wanted" ] || fail "$* ended with $code instead of $wanted: $(cat out err)"
}

says() { grep -qF -e "$2" "$1" || fail "$1 lacks \"$2\": $(cat "$1")"; }
is_empty() { [ ! -s "$1" ] || fail "$1 is not empty: $(cat "$1")"; }

# refuses CODE TEXT COMMAND...: the command fails with this message, and prints no result.
refuses() {
	status=$1 text=$2
	shift 2
	expect "$status" "$@"
	says err "$text"
	is_empty out
}

# on NAME COMMAND...: run a command of fedcat on that member's node.
on() {
	member=$1
	shift
	expect 0 fedcat "$@" --dir "$(dir "$member")"
}

# proxy DIR NAME [CERTIFICATE KEY]: start tamper_proxy.py in front of that member's node.
proxy() {
	mkdir "$1"
	address http "$2" >"$1/upstream"
	python3 "$srcdir/tests/cli/tamper_proxy.py" "$1" ${3:+"$3" "$4"} 2>"$1.log" &
	nodes="$nodes $!"
	within 60 test -s "$1/port"
}
