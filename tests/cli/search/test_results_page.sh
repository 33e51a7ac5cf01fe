#!/bin/sh
# The results, home and help pages, with and without keywords, places and dictionaries.
. "${srcdir:?}/tests/cli/nodes.sh"

fedcat federation create Test --out federation --member 'a=Zentrum,country=DE' --member 'b=Église,country=DE' \
	--member 'c=Institut,country=BE' >/dev/null || fail "no federation"
cat >data.json <<-'END'
	{"dataset": [
	{"identifier": "https://doi.org/10.5281/zenodo.12345", "title": "Rice yield in Kenya, 2015", "language": ["en"],
	 "publisher": {"name": "Ministry of Food"}, "creator": {"name": "Grace Otieno"}, "modified": "2024-05-01",
	 "distribution": [{"downloadURL": "https://example.org/rice.csv", "mediaType": "text/csv"}]},
	{"identifier": "maize", "title": "Yields of maize and rice", "modified": "2020-01-01", "language": ["en"],
	 "license": "https://creativecommons.org/licenses/by-nc/4.0/"},
	{"identifier": "census", "title": "Agricultural census", "theme": ["Agriculture"], "temporal": "1995-01-01/1996-12-31", "language": ["en"]},
	{"identifier": "beds", "title": "Hospital beds", "description": "Not a Klinik.", "language": ["en"],
	 "spatial": "20,20,21,21"},
	{"identifier": "klinik", "title": "Klinik am See", "language": ["de"],
	 "distribution": [{"downloadURL": "https://example.org/klinik.ods"}]},
	{"identifier": "regen", "title": "Regen am See", "language": ["de"], "spatial": "Lakeside"}
	]}
END
cat >datapackage.json <<-'END'
	{"name": "wells", "title": "Village wells", "resources": [{"name": "wells", "path": "https://example.org/wells.tsv",
	 "schema": {"fields": [{"name": "arsenic", "type": "number"}]}}]}
END
for file in data.json datapackage.json; do
	fedcat publish "$file" --dir "$(dir a)" --force-new-log >/dev/null 2>&1 || fail "cannot publish $file"
done
printf '%s\t%s\n' hospital Klinik rain Regen >our-eng-deu.tsv
fedcat dictionary add our-eng-deu.tsv --dir "$(dir a)" >/dev/null || fail "cannot add the dictionary"
start a --peers=
python3 "$srcdir/tests/cli/results_page.py" "http://$(address http a)" || fail "the pages are wrong"

# The searches behind the examples are cached, but a hidden listing leaves them at once.
has_example() {
	curl -fsS "http://$(address http a)/" >home.html || fail "no home page"
	grep -q 'q=Village%20wells' home.html
}
has_example || fail "the newest title is not an example"
fedcat hide a/wells --reason legal --dir "$(dir a)" >/dev/null || fail "cannot hide the listing"
! has_example || fail "a hidden listing is still an example"

# One upload does not fill "Recently updated".
printf 'id,title\nx1,Older table\nx2,Newer table\nx3,Newest table\n' >b.csv
fedcat publish b.csv --dir "$(dir b)" --force-new-log >/dev/null 2>&1 || fail "cannot publish b.csv"
fedcat bundle export b.bundle --dir "$(dir b)" >/dev/null || fail "cannot export the bundle"
fedcat bundle import b.bundle --dir "$(dir a)" >/dev/null || fail "cannot import the bundle"
recent=$(curl -fsS "http://$(address http a)/" | grep -o 'href="/listing/[^"]*' | sed 's,.*/listing/,,' | xargs)
[ "$recent" = "b/x3 b/x2 a/regen a/klinik" ] || fail "recently updated: $recent"
