#!/bin/sh
# fedcat withdraw --erase: what a listing said is gone from every node that the withdrawal reaches, in all its versions;
# that it was there, and everything else, is proven as before.
. "${srcdir:?}/tests/cli/nodes.sh"
found a b c
secret="Aisha Wanjiru 0700 123456"

# expect CODE COMMAND...: it ends with that; what it said is in out and err.
expect() {
	wanted=$1 code=0
	shift
	"$@" >out 2>err || code=$?
	[ "$code" -eq "$wanted" ] || fail "$* ended with $code instead of $wanted: $(cat out err)"
}
says() { grep -qF -e "$2" "$1" || fail "$1 does not say \"$2\": $(cat "$1")"; }

start a
for one in b c; do
	start $one --peers="a@$(address gossip a)"
done
# Three versions of rice-5: entries 5, 46 and 83.
lines 1 40 "$secret" >one.jsonl
lines 1 40 "$secret, by post" >two.jsonl
lines 5 5 "$secret, again" >three.jsonl
for file in one two three; do
	expect 0 fedcat publish --dir "$(dir a)" $file.jsonl
done
within 60 are_equal 40 a b c
for one in a b c; do
	curl -s "http://$(address http $one)/log/a/tile/entries/000.p/84" >out
	says out "$secret"
	for entry in 5 46 83; do
		expect 0 fedcat prove a/rice-5 --entry $entry --dir "$(dir $one)" --output of-$entry.tlog-proof
		says out "$secret"
	done
done

expect 0 fedcat withdraw rice-5 --erase --reason "It named a person" --dir "$(dir a)"
says out "rice-5 was withdrawn and erased"
within 60 are_equal 39 a b c
for one in a b c; do
	dir=$(dir $one)
	for entry in 5 46 83; do
		expect 3 fedcat prove a/rice-5 --entry $entry --dir "$dir"
		says err "no longer stored"
	done
	expect 0 fedcat show a/rice-5 --dir "$dir"
	! grep -qF "$secret" out || fail "$one still shows it"
	says out "It named a person"
	expect 0 fedcat prove --absent a/rice-5 --dir "$dir" --output gone.tlog-proof
	expect 0 fedcat verify gone.tlog-proof --charter "$dir/charter"
	says out "withdrew rice-5 (entry 85)"
	expect 0 fedcat prove a/rice-6 --dir "$dir" --output other.tlog-proof
	expect 0 fedcat verify other.tlog-proof --charter "$dir/charter"
	says out "lists rice-6 (entry 47), and this is its newest version"
	expect 0 fedcat audit --dir "$dir"
	curl -s "http://$(address http $one)/log/a/tile/entries/000.p/86" >out
	! grep -qF "$secret" out || fail "$one serves it to auditors"
done

# Who comes later verifies the log without the bodies.
stop c
rm -rf "$(dir c)/store"
start c --peers="b@$(address gossip b)"
within 60 are_equal 39 a b c
expect 0 fedcat audit --dir "$(dir c)"
for one in a b c; do
	stop $one
done
