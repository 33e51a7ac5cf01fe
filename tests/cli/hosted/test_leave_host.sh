#!/bin/sh
# A member whose key was made in a browser survives a theft and a fork, and then moves to a node of its own while both
# of its hosts, a and b, are off.  c is the council.
. "${srcdir:?}/tests/cli/nodes.sh"
unset http_proxy https_proxy HTTPS_PROXY all_proxy ALL_PROXY no_proxy NO_PROXY || :

# exits CODE NAME COMMAND...: run it in that directory, with its output in the file out.
exits() {
	wanted=$1 directory=$(dir "$2") code=0
	shift 2
	fedcat "$@" --dir "$directory" >out 2>&1 || code=$?
	[ "$code" -eq "$wanted" ] || fail "fedcat $* in $directory: exit $code instead of $wanted: $(cat out)"
}
on() { exits 0 "$@"; }
says() { tr '\n' ' ' <out | grep -qF -e "$1" || fail "not \"$1\": $(cat out)"; }
url() { echo "http://$(address http "$1")"; }
browser() { node "$srcdir/tests/cli/recovery.mjs" "$1" "${3:-$federation}" "$2"; }

# shows NODE FILTER: the filter is true of ngo on that node.
shows() { get "$1" /api/v1/members | jq -e ".members[] | select(.name == \"ngo\") | $2" >/dev/null; }

# everywhere LISTINGS: all nodes have the charter of c, and an intact log of ngo with so many listings.
everywhere() {
	for one in a b c; do
		[ "$(ask "$one" .federation.amendment)" = "$(ask c .federation.amendment)" ] &&
			shows "$one" ".live == $1 and (.entries == 0 or .state == \"complete\")" || return 1
	done
}

# publish DIRECTORY HOST FIRST LAST
publish() {
	lines "$3" "$4" >listings.jsonl
	on "$1" publish listings.jsonl --via "$(url "$2")"
}

(umask 077 && printf 'cafe\314\201 au lait\n' >passphrase && echo "another passphrase" >wrong)
export FEDCAT_PASSPHRASE_FILE="$work/passphrase"
fedcat federation create Test --out federation --council c --threshold 1 --member "a=A,country=KE" \
	--member "b=B,country=KE" --member "c=C,country=KE" >/dev/null || fail "no federation"
on c charter propose --checkpoint-seconds 1
start c
start a --peers="c@$(address gossip c)"
start b --peers="c@$(address gossip c)"
on a host add ngo
on b host add ngo
federation=$(ask c .federation.id)

echo "Recovery files that do not fit"
browser create first.json >/dev/null
exits 6 first init --charter "$(url c)" --key first.json
says "the charter has no member ngo"
on c charter propose --admit-request first.json.request
browser create foreign.json "$(printf '%064d' 1)" >/dev/null
exits 6 first init --charter "$(url c)" --key foreign.json
says "belongs to another federation"
(FEDCAT_PASSPHRASE_FILE=wrong && exits 6 first init --charter "$(url c)" --key first.json)
says "wrong passphrase"
head -c 300 first.json >cut.json
exits 1 first init --charter "$(url c)" --key cut.json
says "incomplete"
[ ! -e "$(dir first)" ] || fail "a refused init left a directory"

echo "A stolen key"
{ printf '\357\273\277' && sed 's/$/\r/' first.json; } >windows.json
on first init --charter "$(url c)" --key windows.json
on thief init --charter "$(url c)" --key first.json
within 60 everywhere 0
publish first a 1 3
within 60 everywhere 3
publish thief a 4 9
within 60 everywhere 9
on c log --member ngo --checkpoints --json
genuine=$(jq -er '.checkpoints | select(length == 2) | .[1] | select(.time) | .size' out) || fail "checkpoints: $(cat out)"
on c charter propose --rotate "ngo=$(browser create second.json)" --after "$genuine"
within 60 everywhere 3
exits 6 second init --charter "$(url c)" --key first.json
says "the council has replaced this key"
lines 20 20 >listings.jsonl
! fedcat publish listings.jsonl --dir "$(dir thief)" >out 2>&1 || fail "the old key still publishes"
on second init --charter "$(url c)" --key second.json
publish second a 4 5
within 60 everywhere 5

echo "A fork, in which b gets the other branch"
stop b
on twin init --charter "$(url c)" --key second.json
on b bundle export all.bundle
on twin bundle import all.bundle
lines 30 39 >listings.jsonl
on twin publish listings.jsonl --force-new-log
on twin bundle export twin.bundle
on b bundle import twin.bundle
publish second a 6 6
within 60 shows c '.live == 6'
start b --peers="c@$(address gossip c)"
within 60 shows c '.state == "forked"'
on c fork show ngo
says "fedcat charter propose --rotate ngo=KEY --after N"
on c log --member ngo --checkpoints --json
genuine=$(jq -r '.checkpoints[0].size' out)
key=$(browser create third.json)
on c charter propose --rotate "ngo=$key" --after "$genuine"
within 60 everywhere 6
on third init --charter "$(url c)" --key third.json
publish third b 7 7
within 60 everywhere 7
shows c '.details.host == "b"' || fail "the details do not name the second host"

echo "A node of its own"
stop a
stop b
amendment=$(ask c .federation.amendment)
on ngo init --charter "$(url c)" --key third.json
start ngo
within 60 shows c '.details.host == null and .details.interval == null'
lines 8 8 >listings.jsonl
on ngo publish listings.jsonl
within 60 shows c '.live == 8'
start a --peers="c@$(address gossip c)"
start b --peers="c@$(address gossip c)"
within 60 everywhere 8
[ "$(ask c .federation.amendment)" = "$amendment" ] || fail "the move changed the charter"

echo "Back into a browser"
on ngo key export exported.json
[ "$(browser open exported.json)" = "$key" ] || fail "the signer opens another key"
exits 4 ngo key export exported.json

echo "A replaced key introduces no node"
stop ngo
stop a
stop b
on late init --charter "$(url c)" --key exported.json
on c charter propose --rotate "ngo=$(browser create fourth.json)" --after "$genuine"
start late
within 60 grep -q "is not authorised by any member" late.log
[ "$(ask late .listings)" = 0 ] || fail "a node with a replaced key was served"
stop late
stop c
