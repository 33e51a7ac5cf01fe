#!/bin/sh
# A node that hides a listing leaves a crawler no trace of it, but still stores, verifies and passes on its entries.
. "${srcdir:?}/tests/cli/nodes.sh"
found a b c
hurry a b c
secret=Wanjiru

on() (
	directory=$(dir "$1")
	shift
	fedcat "$@" --dir "$directory" || fail "fedcat $* failed in $directory"
)
code() { curl -sS -o body -w '%{http_code}' "http://$(address http "$1")$2"; }
found_by() { get "$1" "/api/v1/search?q=$secret" | jq .total; }
same_vector() { [ "$(ask "$1" .vector)" = "$(ask "$2" .vector)" ]; }
hides() {
	[ "$(code "$1" /listing/a/rice-1) $(found_by "$1")" = "451 0" ] && ! grep -qi $secret body || fail "$1 shows it $2"
	[ "$(code "$1" /listing/a/rice-2)" = 200 ] || fail "$1 hides another listing $2"
}
shows() { [ "$(code "$1" /api/v1/listings/a/rice-1) $(found_by "$1")" = "200 1" ] || fail "$1 does not show it $2"; }

# crawl NAME: mirror the site into crawl/, with headers and error pages; files of the same name get
# numbers.  Pages link to every combination of filters and languages, so only URLs with one
# parameter other than the language are followed.
crawl() {
	rm -rf crawl
	site=http://$(address http "$1") status=0
	wget --no-config --no-proxy --mirror --no-timestamping --no-directories --no-verbose --content-on-error --save-headers \
		--execute robots=off --reject-regex '&|lang=' --directory-prefix crawl --output-file crawl.txt \
		"$site/" "$site/listing/a/rice-1" "$site/sitemap.xml" "$site/feed.atom" "$site/data.json" "$site/catalog.ttl" \
		"$site/api/v1/export" "$site/api/v1/changes.ndjson" "$site/log/a/tile/entries/000.p/4" || status=$?
	[ "$status" = 0 ] || [ "$status" = 8 ] || fail "wget ended with $status: $(tail crawl.txt)" # 8: an HTTP error
	grep -q "URL:$site/listing/a/rice-2 " crawl.txt || fail "wget did not reach the listings: $(tail crawl.txt)"
	! grep 'ERROR 5' crawl.txt || fail "$1 has a server error"
}
traces() { grep -rli $secret crawl crawl.txt || :; }

# version WORD: the listing to hide.
version() {
	jq -nc --arg s $secret --arg w "$1" '{id: "rice-1", listing: {title: {en: "Rice \($w) of \($s)"},
		description: {en: "By variety and season. Ask \($s)."}}}'
}
{ version yield && lines 2 3; } >first.jsonl
start a
start b --peers="a@$(address gossip a)"
on a publish first.jsonl >/dev/null
within 60 are_equal 3 a b
crawl b
echo "before hiding: $(traces | wc -l) of $(find crawl -type f | wc -l) files have the text"
[ "$(traces | wc -l)" -ge 10 ] || fail "the crawl finds the text only in: $(traces)"

on b hide a/rice-1 --reason personal-data --note "$secret complained" >/dev/null
hides b "after the command"
crawl b
echo "after hiding: $(traces | wc -l) of $(find crawl -type f | wc -l) files have the text"
[ -z "$(traces)" ] || fail "the crawl finds the text in: $(traces)"
grep -q "URL:$site/hidden " crawl.txt || fail "no page links to /hidden"
shows a "although only b hides it"

# The rule outlasts a new version, a crash, reindexing, and a backup.
version price >second.jsonl
on a publish second.jsonl >/dev/null
within 60 same_vector a b
hides b "in a new version"
stop a
crash b
start b
hides b "after a restart"
on b reindex >/dev/null
hides b "after reindexing"
on b backup backup >/dev/null
stop b
rm -rf "$(dir b)"
on b restore backup >/dev/null
start b
hides b "after a restore"
on b audit >/dev/null

# A new node fills from b alone, and so does one that imports its bundle.
is_complete() {
	on c audit >/dev/null
	rm -f receipt
	on c prove a/rice-1 --entry 1 --output receipt | grep -q "yield of $secret" || fail "c lacks the first version $1"
	on c show a/rice-1 | grep -q "price of $secret" || fail "c lacks the second version $1"
}
start c --peers="b@$(address gossip b)"
within 60 same_vector b c
shows c "after filling from b"
is_complete "from b"
stop c
rm -rf "$(dir c)/store"
on b bundle export bundle >/dev/null
on c bundle import bundle >/dev/null
is_complete "from the bundle"

# The owner hides it as well, and can still publish, withdraw and erase it.
counts() { on a publish "$@" --json | jq -r '[.new, .changed, .unchanged, .withdrawn] | join(" ")'; }
start a --peers="b@$(address gossip b)"
on a hide a/rice-1 --reason legal >/dev/null
[ "$(counts second.jsonl)" = "0 0 1 0" ] || fail "publish does not recognise the hidden listing"
[ "$(counts first.jsonl --erase-older)" = "0 1 2 0" ] || fail "publish does not change the hidden listing"
hides a "after erasing older versions"
lines 2 3 >without.jsonl
[ "$(counts without.jsonl --withdraw-missing --yes)" = "0 0 2 1" ] || fail "publish does not miss the hidden listing"
[ "$(counts second.jsonl)" = "1 0 0 0" ] || fail "publish does not restore the hidden listing"
hides a "after withdrawing and publishing it"
on a withdraw rice-1 >/dev/null
on a withdraw rice-1 --erase >/dev/null
within 60 same_vector a b

# The erasure has reached the hidden entries on both nodes.
for one in a b; do
	on $one unhide a/rice-1 >/dev/null
	on $one audit >/dev/null
	[ "$(code $one /api/v1/listings/a/rice-1/history)" = 200 ] && ! grep -q $secret body || fail "$one has $(cat body)"
	stop $one
done
