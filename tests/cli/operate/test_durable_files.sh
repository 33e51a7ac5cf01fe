#!/bin/sh
# New names survive a power failure, and the file "decisions" is saved as soon as it can be.
set -eu
. "${srcdir:?}/tests/cli/nodes.sh"

grep -rnE --include='*.c' '[^_]mkdir(at)?\(' "$srcdir/node" "$srcdir/tools" >calls
! grep -v '/node/file\.c:' calls || fail "create directories with node_file_mkdir()"

found a
start a
lines 1 2 | fedcat publish - --dir "$(dir a)" >/dev/null
[ "$(fedcat harvest --usage --json --dir "$(dir a)" | jq -c .usage)" = "[]" ] || fail "the output is not JSON"

# A directory in its place makes the file unwritable, as a full disk does.
rm -f "$(dir a)/decisions"
mkdir "$(dir a)/decisions"
fedcat hide a/rice-1 --reason other --dir "$(dir a)" >/dev/null
fedcat health --dir "$(dir a)" >out || :
grep -q "degraded: cannot save .*/decisions" out || fail "health ignores the failure: $(cat out)"
rmdir "$(dir a)/decisions"
within 30 test -f "$(dir a)/decisions"
is_saved() { fedcat health --json --dir "$(dir a)" | jq '.checks | all(.text | contains("decisions") | not)' | grep -q true; }
within 30 is_saved
stop a

strace -o /dev/null true 2>/dev/null || exit 0
# syncs DIRECTORY ARGUMENT...: the command synchronises the directory.
syncs() {
	parent=$1
	shift
	ASAN_OPTIONS=detect_leaks=0 strace -f -y -o trace -e trace=fsync,openat,/rename,/mkdir fedcat "$@" >out 2>&1 ||
		fail "$1: $(cat out)"
	grep 'fsync(' trace | grep -qF "<$(pwd -P)/$parent>" || fail "'$*' does not synchronise $parent"
}
# follows PATTERN PATH...: in the last trace, these paths are synchronised directly after the first matching call.
follows() {
	call=$1
	shift
	synced=$(grep -E 'fsync\(|(rename|mkdir)[at2]*\(|O_CREAT' trace | grep -E -m 1 -A $# "$call" |
		sed -n "s|.*fsync([0-9]*<$(pwd -P)/\([^>]*\)>.*|\1|p" | xargs)
	[ "$synced" = "$*" ] || fail "after $call, '$synced' is synchronised instead of '$*'"
}
mkdir one two three four
syncs one federation create F --out one/f --member a=A,country=KE
follows 'rename.*"one/f"' one
syncs two init --charter one/f/charter --key one/f/a/member.key --dir two/node
syncs three key backup three/keys/ --dir one/f/a
syncs four restore three/keys --dir four/deep/node
follows '/columns".*O_CREAT' four/deep/node
lines 1 1 >one.jsonl
syncs one/f/a/store publish one.jsonl --dir one/f/a
syncs one/f/a backup night --dir one/f/a
follows '/backup.result".*O_CREAT' one/f/a
follows '/security-queue".*O_CREAT' one/f/a/security-queue one/f/a
syncs one/f/a restore night --yes --dir one/f/a
follows 'rename.*"one/f/a/member.key"' one/f/a/replaced-*
