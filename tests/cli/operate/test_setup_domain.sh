#!/bin/bash
# fedcat setup for a new domain or a new server.  tests/integration/test_setup_proxy.sh covers the redirects.
set -eu
. "${srcdir:?}/tests/cli/lib.sh"

urls=(--url https://data.localhost --editor-url https://edit.localhost)
setup() { fedcat setup --no-services --dir "$@" </dev/null; }
snapshot() { find "$1" -type f -exec sha256sum {} + | sort; }

found
printf 'public-url=https://data.localhost/ # ours\r\n[harvest a]\r\nurl = a.csv\r\n' | tee edited >hd/nbs/config
expect 0 setup hd/nbs "${urls[@]}"

# A new domain changes only the URLs of an edited file, and the old ones are remembered.
has() { grep -qxF "$2" "$1" || fail "$1 lacks the line: $2"; }
sed -i '1i address = data.localhost:7000,other.localhost:7420' hd/nbs/config
echo "two-people = yes" >>hd/nbs/editor/config
chmod 640 hd/nbs/config
expect 0 setup hd/nbs --url https://second.localhost
expect 0 setup hd/nbs --url https://third.localhost/data
has hd/nbs/config $'public-url = https://third.localhost/data # ours\r'
has hd/nbs/config "public-inbox = https://third.localhost/data/requests"
has hd/nbs/config "address = third.localhost:7000,other.localhost:7420"
has hd/nbs/config "old-urls = data.localhost,second.localhost"
has hd/nbs/editor/config "inbox-url = https://third.localhost/data/requests"
has hd/nbs/editor/config "old-inbox-urls = data.localhost/requests,second.localhost/requests"
has hd/nbs/editor/config "two-people = yes"
cmp <(tail -n 2 edited) <(tail -n 2 hd/nbs/config)
[ "$(stat -c %a hd/nbs/config)" = 640 ] || fail "the mode of config changed"
expect 0 setup hd/nbs --url https://data.localhost
has hd/nbs/config "old-urls = second.localhost,third.localhost/data"
expect 0 setup hd/nbs --old-urls second.localhost
has hd/nbs/editor/config "old-inbox-urls = second.localhost/requests"

[ -z "${TEST_SHORT:-}" ] || exit 0

# The editor's host name needs its own confirmation, and a refusal or failure changes nothing.
snapshot hd/nbs >before
expect 4 setup hd/nbs --yes --url https://fourth.localhost --editor-url https://work.localhost
for text in "passkeys stop working" "invitations already sent" "first send their stored batches" --change-editor-host; do
	says err "$text"
done
for option in --{editor,inbox}-url=https://second.localhost --editor-url=https://second.localhost/requests; do
	expect 4 setup hd/nbs "$option" --change-editor-host
	says err "links to ${option#*=} would stop working"
	says err --old-urls
done
expect 4 setup hd/nbs --url https://fourth.localhost --editor-url https://data.localhost --change-editor-host
mkdir hd/nbs/.fedcat-setup # blocks the second file
expect 1 setup hd/nbs --url https://fourth.localhost
says out "Write $work/hd/nbs/editor/config"
says err "was undone"
rmdir hd/nbs/.fedcat-setup
snapshot hd/nbs | diff before - || fail "a refused or failed change of domain changed files"
expect 0 setup hd/nbs --editor-url https://work.localhost --change-editor-host
has hd/nbs/config "site-editor = https://work.localhost"
expect 0 setup hd/nbs --editor-url https://work.localhost/edit

# After an edit of public-url, the operator must say whether the inbox's host name was the catalogue's.
expect 0 setup edit --create F --as a=A,country=KE "${urls[@]}"
sed -i 's,^public-url.*,public-url = https://hand.localhost,' edit/config
cp -a edit own
snapshot edit >before
expect 4 setup edit --url https://new.localhost
says err "--old-urls https://data.localhost,https://hand.localhost "
snapshot edit | diff before - || fail "a refused change of domain changed files"
expect 0 setup edit --url https://new.localhost --old-urls https://data.localhost,https://hand.localhost
has edit/config "address = new.localhost:7420"
has edit/config "public-inbox = https://new.localhost/requests"
has edit/config "old-urls = data.localhost,hand.localhost"
has edit/editor/config "inbox-url = https://new.localhost/requests"
expect 0 setup edit --editor-url https://data.localhost --change-editor-host --old-urls hand.localhost
has edit/config "old-urls = hand.localhost"
expect 0 setup own --inbox-url https://inbox.localhost
expect 0 setup own --url https://new.localhost
has own/config "public-inbox = https://inbox.localhost"
says out "https://inbox.localhost (--inbox-url)"
says out "data.localhost:7420 (address in"

# A taken name is refused, and a restore leads on to a setup that keeps the settings.
expect 4 setup replacement --join hd/nbs/charter --as nbs=Other,country=UG "${urls[@]}"
says err "already belongs to National Bureau of Statistics"
says err "fedcat restore"
[ ! -e replacement ] || fail "a taken name created the directory"
expect 0 fedcat join hd/nbs/charter --as nbs=Other,country=UG --dir rival
says err "already has the short name nbs"
expect 0 fedcat backup backup --dir hd/nbs
expect 0 fedcat restore backup --dir replacement
expect 0 sh -c "$(grep '^  fedcat setup' out)" </dev/null
says out "Keep the keys and the membership of nbs"
for file in config editor/config member.key; do cmp hd/nbs/$file replacement/$file; done

# The node's memory limit leaves room for each database in the hardware table, and 0.5 GB for the node itself.
awk -F'|' -v share="$(sed -n 's/^MemoryMax=\([0-9]*\)%$/\1/p' "$srcdir/tools/systemd/fedcatd.service.in")" '
	$3 ~ /GB/ && $5 ~ /GB/ { rows++; if ($5 * share / 100 < $3 + 0.5) starved++ }
	END { exit starved || rows < 3 }' "$srcdir/docs/overview.md" || fail "the memory limit starves a store"
