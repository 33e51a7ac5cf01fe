#!/bin/bash
# Follow each guide of docs/guides with guide.py: run its commands as printed, compare their output, and check the web
# pages that its images show.  The guides use fixed ports, so the test runs in its own network namespace.
# tools/dev/screenshots passes a command that guide.py runs for each image.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
if [ -z "${OWN_NETWORK:-}" ]; then
	unshare --user --map-root-user --net true 2>/dev/null || {
		echo "skipped: cannot create a network namespace"
		exit 77
	}
	OWN_NETWORK=yes exec unshare --user --map-root-user --net "$0" "$@"
fi
ip link set lo up
unset "${!FEDCAT_@}" http_proxy HTTP_PROXY all_proxy ALL_PROXY
path=$PATH
# shellcheck source=tests/cli/lib.sh
. "$srcdir/tests/cli/lib.sh"

stop_nodes() {
	"$work/clone/tools/demo" --stop >/dev/null 2>&1 || : # also stops its editors after a failure
	find "$work" -name control.sock -printf '%h\n' | while read -r dir; do
		fedcat stop --dir "$dir" >/dev/null 2>&1 || :
	done
}
trap 'stop_nodes; rm -rf "$work"' EXIT

# Steps that need root, systemd, a public host name, a browser or a full build.  Each follows the closest test:
# test_package.sh checks the package's definition without installing it.  "-" marks steps of other software, which no
# test runs.
while read -r test step; do
	[ "$test" = - ] || [ -x "$srcdir/tests/$test" ] || fail "tests/$test does not exist"
	echo "$step"
done >not-run <<'STEPS'
integration/test_package.sh   sudo apt install ./fedcat_*.deb
integration/test_setup_proxy.sh sudo fedcat setup
integration/test_setup_proxy.sh sudo fedcat setup --join https://data.example.org --as "moh=Ministry of Health,country=UG" --url https://data.moh.example --editor-url https://edit.moh.example --admin amina@moh.example
python/test_versions.sh       fedcat verify rice wheat maize --url https://data.example.org
STEPS

# Name, size in pixels, URL with the port that the guide prints, and texts of the page on which the guide relies.
cat >images <<'IMAGES'
translated  | 1100,830 | http://127.0.0.1:38461/?q=naissances&lang=fr | Prénoms des nouveau-nés | Heat and premature births
search      | 1200,838 | http://127.0.0.1:38461/?q=water | Search without translations | Country of data or member | Kenya | Sector | More filters | Export | CSVBibTeX | Follow Atom
dataset     | 1100,1180 | http://127.0.0.1:38461/listing/health/cholera-water-points | 360 rows | 6 columns | Show rows and figures | Download CSV | Any purpose | Share derived works | Licence | All details | Contact | Cite this dataset | BibTeX RIS CSL-JSON | Download with code | Report a problem with this dataset | The signature is valid
network     | 1200,990 | http://127.0.0.1:38461/status | kept by 4 institutions | This site | In sync | Federation ID
operator    | 1100,810 | http://127.0.0.1:7480/operator | No problems detected | In sync
member-site | 1200,1064 | http://127.0.0.1:38461/members/ferries | Nine Isles Ferry Company | We carry two million passengers | 6 datasets | 200 USD / year | Ferry crossings and freight | On request
IMAGES

# A clone in which tools/demo uses the existing programs instead of building them.
mkdir -p clone/tools clone/build-demo
ln -s "$top_builddir"/{fedcat,fedcatd,fedcat-reader,fedcat-editor} clone/build-demo
printf '#!/bin/bash\nFEDCAT_DEMO_BUILD=%q exec %q "$@"\n' "$work/clone/build-demo" "$srcdir/tools/demo" >clone/tools/demo
chmod +x clone/tools/demo
ln -s "$(realpath "$srcdir/tools/demo-data")" clone/tools

for guide in publisher researcher operator secretariat; do
	(cd clone && PATH=$path TMPDIR=$work python3 "$srcdir/tests/cli/guide.py" "$srcdir/docs/guides/$guide.md" \
		"$work/not-run" "$work/images" "$@") | tee -a followed || fail "docs/guides/$guide.md"
	[ -z "$(find "$work" -name control.sock)" ] || fail "docs/guides/$guide.md leaves a node running"
	[ ! -L clone/build-demo/demo-node ] || fail "docs/guides/$guide.md leaves the link to the demo"
done

sed -n 's/^skipped: //p' followed | sort -u | diff - <(sort not-run) || fail "a listed step is in no guide"
{
	sed -n 's/^image: \(.*\)/\1.png/p' followed
	grep -ohE 'images/[a-z-]+\.png' "$srcdir/README.md" "$srcdir"/docs/steward/{,zh/}*.md | cut -d / -f 2
} | sort -u | diff - <(ls -I diagrams "$srcdir/docs/images") ||
	fail "docs/images does not contain exactly the images of the guides, the stewards' pages and the README"
echo "ran $(grep -c '^command: ' followed) commands of the guides"
