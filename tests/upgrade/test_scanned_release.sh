#!/bin/sh
# A node of the latest release accepts, shows and finds scanned listings. A hosted member's results survive, too.
# shellcheck disable=SC2034 # via.sh reads it
others="c d"
. "${srcdir:?}/tests/cli/via.sh"
old=$("$srcdir/tests/upgrade/build_release.sh" 0.2.0):$PATH || exit

mkdir files
printf 'county,grainMoisture\nKisumu,12.5\nMwea,13.25\nBusia,11\n' >files/rice.csv
sha=$(sha256sum files/rice.csv | cut -c1-64)
python3 -u -m http.server --bind 127.0.0.1 --directory files 0 >files.log 2>&1 &
nodes="$nodes $!"
within 60 grep -q 'port [0-9]' files.log
url=http://127.0.0.1:$(sed -n 's/.* port \([0-9]*\) .*/\1/p' files.log)/rice.csv
listing() { echo "{\"id\": \"rice\", \"listing\": {\"title\": {\"en\": \"$1\"}, \"license\": \"https://creativecommons.org/licenses/by/4.0/\", \"distribution\": [{\"downloadURL\": \"$url\", \"mediaType\": \"text/csv\"}]}}"; }
listing Rice >rice.jsonl
listing Maize >maize.jsonl

# d scans in its own directory, and moves to a host afterwards.
for member in a d; do
	on $member publish rice.jsonl --force-new-log
	on $member scan --private-addresses yes --rate 60000 --force-new-log
done
on a host add d
on d publish rice.jsonl --via "$a" --json
reports '.unchanged == 1 and .changed == 0'
for member in a d; do
	on $member publish maize.jsonl --json
	reports '.changed == 1'
done

PATH=$old
start c --peers="a@$(address gossip a)"
within 60 are_equal 2 a c
for member in a d; do
	on c show $member/rice
	says Maize
	says "$sha"
	get c /listing/$member/rice >out
	says grainMoisture
	get c /listing/$member/rice.croissant.json >out
	reports ".distribution[0].sha256 == \"$sha\" and .recordSet[0].field[1].dataType == \"sc:Float\""
	on c search maize --member $member # that release does not index columns
	says $member/rice
done
on c audit
