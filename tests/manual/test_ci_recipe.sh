#!/bin/sh
# Run the recipe "Publish from CI" with a node's token and with --via.  test_token_recipe.py runs its first section.
# shellcheck disable=SC2034 # its commands use the variables
. "${srcdir:?}/tests/cli/via.sh"
mv out request.txt
amend --admit-request request.txt
on a host add ngo

# Each block becomes the file block-NUMBER.
sed -n '/^## With your own node/,$p' "$srcdir/docs/recipes/publish-from-ci.md" |
	awk '/^```/ { inside = !inside; n += inside; next } inside { print >("block-" n) }'
[ -s block-8 ] && [ ! -e block-9 ] || fail "the recipe has other blocks than this test runs"
cp block-1 datasets.csv

# job CODE BLOCK...: run the blocks as one job.
job() {
	wanted=$1 code=0
	shift
	for number; do cat "block-$number"; done >job.sh
	sh -e job.sh >out 2>err || code=$?
	[ "$code" -eq "$wanted" ] || fail "the blocks $*: exit $code instead of $wanted: $(cat out err report.json)"
}
count() { fedcat export --format native --member "$1" --dir "$(dir a)" | wc -l; }

echo 'echo "$TOKEN $PREVIEW_TOKEN"' >>block-2
(FEDCAT_DIR=$(dir a) && export FEDCAT_DIR && job 0 2)
read -r TOKEN PREVIEW_TOKEN <out
NODE=http://$(address http a)
export TOKEN PREVIEW_TOKEN NODE
job 0 3 4
says '"id":"db-berths","outcome":"new"'
[ "$(count a)" -eq 0 ] || fail "the preview has published"
(TOKEN=$PREVIEW_TOKEN && job 22 3 5)
jq -e '.status == 403' report.json >/dev/null || fail "a preview token has published: $(cat report.json)"
job 0 3 5
[ "$(count a)" -eq 2 ] || fail "the job has not published"
echo 'db-deals,Takeover targets,,Trade secret' >>datasets.csv
job 22 3 5
jq -e '.status == 422 and .questions[0].kind == "value"' report.json >/dev/null || fail "no question: $(cat report.json)"
[ "$(count a)" -eq 2 ] || fail "a row with an unknown value is public"

cp block-1 datasets.csv
cp "$(dir ngo)/member.key" member.key
HOST=$a STATE=$PWD/state
export HOST STATE
job 0 6 7
says 'db-tides Tide tables'
job 0 6 8
has a 2 || fail "the host lacks the listings"
echo 'db-deals,Takeover targets,,Trade secret' >>datasets.csv
job 5 6 8
says 'value:Classification=Trade secret'

# A new directory needs a review, whose code is of no use in the next one.
cp block-1 datasets.csv
rm -r state
job 4 6 8
says 'keep the directory'
job 0 6 7
reviewed=$(grep -o -e '--reviewed=[0-9a-f]*' err)
sed "s/\$/ $reviewed/" block-8 >block-reviewed
job 0 6 reviewed
job 0 6 8
rm -r state
job 4 6 reviewed
has a 2 || fail "a new directory has changed the listings"

fedcat token make job --dir state 2>err && fail "a hosted member has made a token"
says 'publishes through a host'

# A plain run needs no state, even for records without an identifier.
printf 'Title,Description\nWells,Depths of wells\n' >wells.csv
for description in 'Depths of wells' 'Depths of wells' 'Depths and yields'; do
	rm -r state
	fedcat init --charter "$a" --key member.key --dir state >/dev/null || fail "no directory"
	printf 'Title,Description\nWells,%s\n' "$description" >wells.csv
	fedcat publish wells.csv --via "$a" --dir state >out 2>err || fail "$(cat err)"
	has a 3 || fail "a record without an identifier is not listed once: $(cat out)"
done
