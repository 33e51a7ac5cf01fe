#!/bin/sh
# Nodes of release 0.2.0 relay the entries and amendments of edition 3 between newer nodes, and show their effects
# once they are upgraded.
. "${srcdir:?}/tests/cli/nodes.sh"
new=$PATH
old=$("$srcdir/tests/upgrade/build_release.sh" 0.2.0):$PATH || exit
for one in a b c d; do set -- "$@" --member "$one=Institute $one,country=KE"; done
fedcat federation create Test --out federation --council a,b --threshold 1 "$@" >/dev/null || fail "no federation"
amendments=0

# on NAME COMMAND...: c and d run the release.
on() (
	case $1 in c | d) PATH=$old ;; esac
	directory=$(dir "$1")
	shift
	fedcat "$@" --dir "$directory" || fail "fedcat $* failed in $directory"
)
has_all() { [ "$(ask "$1" '[.federation.amendment, .vector] | @tsv')" = "$amendments	$vector" ]; }
# amend OPTION...: the signature of a is enough.
amend() {
	on a charter propose "$@" >proposed
	amendments=$((amendments + 1))
}
code() { curl -sS -o /dev/null -w '%{http_code}' "http://$(address http "$1")$2"; }
# shown NAME: the statuses of a/rice-1, a/rice-2 and c/rice-1, the number of search results, and the title of c.
shown() {
	echo "$(code "$1" /listing/a/rice-1) $(code "$1" /listing/a/rice-2) $(code "$1" /listing/c/rice-1)" \
		"$(get "$1" '/api/v1/search?q=rice' | jq .total)" \
		"$(get "$1" /api/v1/members | jq -r '.members[] | select(.name == "c") | .title')"
}
shows() { [ "$(shown "$1")" = "$2" ] || fail "$1 shows $(shown "$1") instead of $2"; }
has_details() { get "$1" /api/v1/members | grep -q desk@example.org; }

[ "$(on a charter show --json | jq .edition)" = 4 ] || fail "a new federation is not at edition 4"
amend --checkpoint-seconds 1

# a and b never run at the same time, so everything that b learns has passed through c.
start a
PATH=$old
start c --peers="a@$(address gossip a)"
PATH=$new
lines 1 3 >data.jsonl
on a publish data.jsonl >/dev/null
on c publish data.jsonl >/dev/null
on a member set --contact desk@example.org --homepage https://example.org/ --description "The statistics office" >/dev/null
amend --delist a/rice-1 --reason personal-data
tr '\n' ' ' <proposed | grep -q ' c (' || fail "propose does not name c: $(cat proposed)"
amend --delist a/rice-2 --reason legal
amend --delist c --reason other
amend --relist a/rice-2
amend --rename "c=Renamed,country=UG"
lines 1 1 price >later.jsonl
on a publish later.jsonl >/dev/null
vector=$(ask a .vector)
within 60 has_all c
effect="451 200 451 2 Renamed"
shows a "$effect"
shows c "200 200 200 6 Institute c"
on c audit >/dev/null
stop a

start b --peers="c@$(address gossip c)"
within 60 has_all b
shows b "$effect"
has_details b || fail "b lacks the details of a"

# A new node of the release fills from one that hides, and its publications are still accepted.
stop c
PATH=$old
start d --peers="b@$(address gossip b)"
PATH=$new
within 60 has_all d
on d publish later.jsonl >/dev/null
is_received() { [ "$(code b /listing/d/rice-1)" = 200 ]; }
within 60 is_received
stop b
stop d

# The upgraded node shows the effects from its own store, without any peer.
start c
shows c "$effect"
has_details c || fail "the upgraded c lacks the details of a"
fedcat audit --dir "$(dir c)" >/dev/null || fail "the audit of the upgraded c fails"
stop c
