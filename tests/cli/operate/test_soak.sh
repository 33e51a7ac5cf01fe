#!/bin/sh
# A node does not leak: after five rounds of publishing, harvesting, searching, exporting and reconnecting, it has no more
# descriptors and threads than after three, and little more memory and disk use.  tests/bench/bench_soak is the long run.
. "${srcdir:?}/tests/cli/nodes.sh"
found nbs uni
hurry nbs uni
dir=$(dir nbs)
# What AddressSanitizer keeps of freed memory would look like a leak.
ASAN_OPTIONS=quarantine_size_mb=1:${ASAN_OPTIONS:-}
export ASAN_OPTIONS
printf '[harvest portal]\nurl = %s/portal.jsonl\nprefix = p-\n' "$work" >"$dir/config"
start nbs
start uni --peers="nbs@$(address gossip nbs)"
web=http://$(address http nbs)

# Everything that people do, once; the catalogue has the same size afterwards.
round() {
	lines 1 60 "crop$(($1 % 2))" >listings.jsonl
	lines 100 140 "fruit$(($1 % 2))" >portal.jsonl
	fedcat publish --dir "$dir" listings.jsonl >out || fail "not published: $(cat out)"
	fedcat harvest --once --dir "$dir" >out || fail "not harvested: $(cat out)"
	curl -sSf --max-time 60 -o page "$web/?q=county+[1-5]" -o page "$web/listing/nbs/rice-[1-5]" \
		-o page "$web/{members,federation,coverage,feed.atom,data.json,api/v1/export,metrics}" || fail "no pages"
	curl -sSf --max-time 60 -o page "$web/oai?verb=ListRecords&metadataPrefix=oai_dc" || fail "no harvest of ours"
	within 60 are_equal 101 nbs uni
	stop uni
	start uni --peers="nbs@$(address gossip nbs)"
	within 60 are_equal 101 nbs uni
}

# Descriptors, threads, kB of memory of its own, and kB of disk.
measure() {
	set -- "$(pid nbs)"
	echo "$(ls "/proc/$1/fd" | wc -l) $(ls "/proc/$1/task" | wc -l)" \
		"$(sed -n 's/^RssAnon:[^0-9]*\([0-9]*\).*/\1/p' "/proc/$1/status") $(du -sk "$dir/store" | cut -f1)"
}
# What a round left open closes by itself, soon.
is_level() {
	# shellcheck disable=SC2046 # four numbers
	set -- $before $(measure)
	[ "$5" -le "$1" ] && [ "$6" -le "$2" ]
}

rounds=0
while [ $rounds -lt 5 ]; do
	round $rounds
	rounds=$((rounds + 1))
	[ $rounds -ne 3 ] || before=$(measure)
done
within 60 is_level
after=$(measure)
echo "descriptors, threads, kB of memory, kB of disk: after 3 rounds $before, after $rounds $after"
# shellcheck disable=SC2086 # four numbers each
set -- $before $after
[ $(($7 - $3)) -lt 20000 ] || fail "its memory grew from $3 to $7 kB"
# Each round changes 100 listings, of which the old versions are kept for retention-days.
[ $(($8 - $4)) -lt $((2000 + 200 * rounds)) ] || fail "its store grew from $4 to $8 kB"
fedcat audit --dir "$dir" >out || fail "the store is not whole: $(cat out)"
stop uni
stop nbs
[ "$(id -u)" -eq 0 ] || end_test "the count of descriptors, which needs root"
