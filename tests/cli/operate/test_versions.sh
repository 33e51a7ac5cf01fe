#!/bin/sh
# This build and a released one in one federation.
# Usage: test_versions.sh [VERSION]       The default is 0.2.0.
# The released programs are built from the git history, unless OLD_FEDCAT names a directory that has them.
release=${1:-0.2.0}
. "${srcdir:?}/tests/cli/nodes.sh"

programs=${OLD_FEDCAT:-}
[ -n "$programs" ] && [ "$programs" != build ] || programs=$("$srcdir/tests/upgrade/build_release.sh" "$release") || exit
[ -x "$programs/fedcat" ] && [ -x "$programs/fedcatd" ] || fail "$programs does not contain fedcat and fedcatd"
new=$PATH old=$programs:$PATH

# The highest charter edition that the release supports, and how `fedcat members` describes its nodes.
version=$("$programs/fedcat" --version | awk 'NR == 1 {print $2}')
case $version in
0.1.0) edition=1 described="0.1.0 or earlier" ;;
0.2.0) edition=2 described=$version ;;
*) fail "$programs/fedcat has the unknown version $version; add it to $0" ;;
esac

# at OLD|NEW NAME: its node, run by that version where it has been before.
at() {
	[ -e "$2.at" ] || reserve "$2"
	PATH=$1
	start "$2" --listen="$(cat "$2.at")" $peers
	PATH=$new
}
runs() { fedcat members --dir "$(dir one)" --json | jq -r ".members[] | select(.name == \"$1\") | .edition"; }
is_at() { [ "$(ask "$2" .federation.amendment)" = "$1" ]; }

PATH=$old
found one two three
PATH=$new
peers=
at "$new" one
peers="--peers=one@$(cat one.at)"
at "$old" two
at "$old" three

# Each publishes, and all hold the same.
lines 1 30 >data.jsonl
fedcat publish data.jsonl --dir "$(dir one)" >/dev/null || fail "publish with this version"
within 60 are_equal 30 one two three
PATH=$old fedcat publish data.jsonl --dir "$(dir two)" >/dev/null || fail "publish with the released one"
within 60 are_equal 60 one two three
[ "$(runs one) $(runs two) $(runs three)" = "4 $edition null" ] || fail "members runs $(runs one) $(runs two) $(runs three)"
fedcat members --dir "$(dir one)" | grep "^two " | grep -qF "$described" || fail "members does not say what two runs"

# They amend the charter by what both know: proposed here, voted for there, and the other way round.
id=$(fedcat charter propose --listings 1000 --online --dir "$(dir one)" --json | jq -r .id)
listed() { fedcat charter list --dir "$(dir "$2")" --json | jq -e ".motions[] | select(.id == \"$1\")" >/dev/null; }
within 60 listed "$id" two
PATH=$old fedcat charter vote "$id" --dir "$(dir two)" >/dev/null || fail "vote with the released one"
for name in one two three; do within 60 is_at 1 "$name"; done
id=$(PATH=$old fedcat charter propose --listings 2000 --online --dir "$(dir two)" --json | jq -r .id)
within 60 listed "$id" one
fedcat charter vote "$id" --dir "$(dir one)" >/dev/null || fail "vote with this version"
for name in one two three; do within 60 is_at 2 "$name"; done

# A receipt of one verifies with the other.
fedcat prove one/rice-1 --dir "$(dir one)" --output ours >/dev/null || fail "prove"
PATH=$old fedcat prove two/rice-1 --dir "$(dir two)" --output theirs >/dev/null || fail "prove with the released one"
PATH=$old fedcat verify ours --charter "$(dir two)/charter" >/dev/null || fail "the released one refuses our receipt"
fedcat verify theirs --charter "$(dir one)/charter" >/dev/null || fail "this one refuses a receipt of the released one"

if [ "$edition" = 2 ]; then
	# Both versions adopt edition 2, and the release then replicates past an entry of an unknown kind.
	id=$(fedcat charter propose --edition 2 --yes --online --dir "$(dir one)" --json 2>err | jq -r .id)
	within 60 listed "$id" two
	PATH=$old fedcat charter vote "$id" --dir "$(dir two)" >/dev/null || fail "vote for edition 2 with the release"
	for name in one two three; do within 60 is_at 3 "$name"; done
	stop one
	"$top_builddir/tests/cli/later" "$(dir one)" entry 200 model-1 "a model" || fail "later"
	at "$new" one
	fedcat withdraw rice-1 --dir "$(dir one)" >/dev/null || fail "withdraw with this version"
	within 60 are_equal 59 one two three

	# Edition 3 needs no --yes, but the release cannot vote for it.
	fedcat charter propose --edition 3 --output three.txt --dir "$(dir one)" >out 2>err || fail "edition 3: $(cat err)"
	grep -q "two (0.2.0, edition 2)" err || fail "propose does not name the older node: $(cat err)"
	PATH=$old fedcat charter sign three.txt --dir "$(dir two)" >out 2>&1 && fail "the release signed edition 3"
	fedcat charter sign three.txt --dir "$(dir two)" >/dev/null || fail "sign edition 3"
	fedcat charter submit three.txt --dir "$(dir two)" >/dev/null || fail "submit edition 3 to the released daemon"
	for name in one two three; do within 60 is_at 4 "$name"; done

	# During an upgrade, the command and the daemon of one node have different versions.
	fedcat publish data.jsonl --dir "$(dir three)" >/dev/null || fail "publish through the released daemon"
	within 60 are_equal 89 one two three
	stop two
	at "$new" two
	PATH=$old fedcat withdraw rice-2 --dir "$(dir two)" >/dev/null || fail "withdraw with the released command"
	within 60 are_equal 88 one two three
	finds_all() { [ "$(get "$1" '/api/v1/search?q=rice' | jq .total)" = 88 ]; }
	for name in one two three; do within 60 finds_all "$name"; done
	exit 0
fi

# A new edition would leave two behind, and three, of which nothing is known.
code=0
fedcat charter propose --edition 2 --dir "$(dir one)" >out 2>err || code=$?
[ "$code" = 4 ] && tr '\n' ' ' <err | tr -s ' ' | grep -q "two (0.1.0 or earlier), three (unknown)" ||
	fail "propose --edition: $code $(cat out err)"

# An upgraded node goes on with what it holds, and its log tells of it without being asked to publish.
stop two
at "$new" two
within 60 are_equal 60 one two three
knows_edition() { [ "$(runs two)" = 4 ]; }
within 60 knows_edition
await_log two "appended a node announcement"
id=$(fedcat charter propose --edition 2 --yes --online --dir "$(dir one)" --json 2>err | jq -r .id)
within 60 listed "$id" two
fedcat charter vote "$id" --dir "$(dir two)" >/dev/null || fail "vote for an edition"
for name in one two; do within 60 is_at 3 "$name"; done

# Three is left behind: it keeps the charter that it knows, and what it publishes still reaches the others.  An entry of
# a new kind ends the log of one for it.
stop one
"$top_builddir/tests/cli/later" "$(dir one)" entry 200 model-1 "a model" || fail "later"
at "$new" one
PATH=$old fedcat publish data.jsonl --dir "$(dir three)" >/dev/null || fail "publish at three"
within 60 are_equal 90 one two
is_broken() { [ "$(ask three '.members[] | select(.name == "one") | .state')" = broken ]; }
within 60 is_broken
is_at 2 three || fail "three is at $(ask three .federation)"

# A newer fedcat mends that, with what the store holds.
stop three
at "$new" three
within 60 are_equal 90 one two three
is_at 3 three || fail "three is at $(ask three .federation)"
