#!/bin/bash
# fedcat setup in a node directory.  tests/integration/test_setup_proxy.sh covers the proxies and the services.
set -eu
. "${srcdir:?}/tests/cli/lib.sh"

urls=(--url https://data.localhost --editor-url https://edit.localhost/)
new=(--create "L'eau \"\$(id)\"" --as "moh=Santé, \`id\` & co,country=UG" "${urls[@]}" --admin amina@moh.example)
setup() { fedcat setup --no-services --dir "$@" </dev/null; }
snapshot() { find "$1" -type f -exec sha256sum {} + | sort; }

expect 0 fedcat setup --dir node --dry-run "${new[@]}"
for text in "fedcat federation create" "public-inbox = https://data.localhost/requests" "respond /metrics 404" \
	fedcat-backup.timer fedcat-links.timer "fedcat doctor" "editor invite amina@moh.example --role admin"; do
	says out "$text"
done
sed -n 's/^+ \(fedcat federation create .*\) --out .*/\1 --out copied/p' out | sh >created
says created "${new[1]} created"
expect 4 fedcat setup --dir node "${new[@]}"
says err --no-services
expect 2 setup node "${urls[@]}" --json
[ "$(jq -r .error.code err)" = bad-request ] || fail "the error is not JSON"
for option in --url=$'https://a.example\nhttp = off' '--url=https://a.example/{x}' '--editor-url=https://a.example;' \
	--url=https://a.example:70000 --url= --inbox-url=https://data.localhost:443/ --inbox-url=https://a.example/../b \
	--as=moh '--certificate=/a;b' '--mail-user=a#b' --mail-from=a@b.example --mail-server=smtps://localhost \
	--mail-password-file=missing --contact=nobody --admin=-x --join=charter \
	--trusted-proxies={0.0.0.0/0,10.0.0.0/33,10.0.0,a.example} --old-urls={'a.example;',https://a.example/../b} \
	--operator-email=nobody --files-quota={2,2Gi,-1G}; do
	expect 2 setup node "${new[@]}" "$option"
done
[ ! -e node ] || fail "a dry run or an invalid option created the directory"

expect 0 setup node "${new[@]}" --json
[[ $(jq -r .link out) == https://edit.localhost/invitation/* ]] || fail "no sign-in link"
expect 0 fedcatd --dir node --check
says out "moh of L'eau \"\$(id)\""
expect 0 fedcat editor users --dir node
says out admin
snapshot node >before
expect 0 setup node "${new[@]}"
says out "is still valid"
expect 0 setup node
expect 0 setup node --dry-run --url https://other.localhost --admin other
expect 4 setup node --as nbs=Other,country=KE
expect 4 setup node --create Other
snapshot node | diff before - || fail "a repeated run changed files"

[ -z "${TEST_SHORT:-}" ] || exit 0

# Changed options take effect, and the others keep their values.
echo 'pass # word' >password
closed_port=$(python3 -c 'import socket; print(socket.create_server(("127.0.0.1", 0)).getsockname()[1])')
expect 0 setup node --mail-server smtps://127.0.0.1:"$closed_port" --mail-from a@b.example --mail-user 'a&{{url}}\1' \
	--mail-password-file password
says node/editor/config "operator-email = amina@moh.example"
says out "The test message was not sent"
expect 2 setup shared "${new[@]}" --files-quota 2G --editor-url https://data.localhost/edit
says err "different host names"
expect 0 setup node --files-quota 2G
expect 0 setup node --operator-email ops@moh.example --trusted-proxies 192.0.2.0/24,::1
says node/editor/config "operator-email = ops@moh.example"
says node/editor/config "files-quota = 2G"
for file in node/config node/editor/config; do says $file "trusted-proxies = 192.0.2.0/24,::1"; done
expect 0 setup node --operator-email "" --trusted-proxies ""
says node/editor/config "operator-email = amina@moh.example"
! grep trusted node/config node/editor/config || fail "the proxies remain"
says node/config "site-editor = $(sed -n 's/^url = //p' node/editor/config)"
says node/editor/config 'mail-user = a&{{url}}\1'
cmp password node/editor/mail-password
[ "$(stat -c %a node/editor/mail-password)" = 600 ] || fail "others can read the mail password"
cp -a node login
echo "two-people = yes" >>login/editor/config
echo other >password2
expect 0 setup login --mail-user new --mail-password-file password2
for text in "mail-user = new" "two-people = yes"; do says login/editor/config "$text"; done
cmp password2 login/editor/mail-password
mv login/editor/config linked
ln -s "$PWD/linked" login/editor/config
expect 4 setup login --mail-user third --mail-password-file password
cmp password2 login/editor/mail-password
expect 0 setup node --mail-server ""
! grep mail- node/editor/config || fail "the mail settings remain"

# Edited files stay, whether setup or the operator created them.
found
printf 'public-url=https://data.localhost/ # ours\r\n[harvest a]\r\nurl = a.csv\r\n' >hd/nbs/config
echo "log-level = debug" >>node/config
cp node/config edited
expect 0 setup node --contact data@moh.example
cmp edited node/config
says out "    contact = data@moh.example"
cp hd/nbs/config edited
expect 0 setup hd/nbs "${urls[@]}"
cmp edited hd/nbs/config
says out "    public-inbox = https://data.localhost/requests"
! grep -E 'public-url|listen' out || fail "setup asks for an unnecessary change"
says out "    site-editor = https://"
sed -i -e '1i public-inbox = https://data.localhost/requests' -e "1i $(sed -n 's/^    \(site-editor = \)/\1/p' out)" hd/nbs/config
expect 0 setup hd/nbs
! grep "was edited" out || fail "setup still asks for a change"

# An interrupted founding continues with its keys, and a key without a charter is not replaced.
expect 0 fedcat federation create Cut --member moh=M,country=UG --out cut/founding
mkdir stray
cp cut/founding/moh/member.key stray
mv cut/founding/moh/member.key cut
expect 0 setup cut --create Cut --as moh=M,country=UG "${urls[@]}"
expect 0 fedcatd --dir cut --check
expect 4 setup stray "${new[@]}"
cmp stray/member.key cut/member.key

# An invitation's amendment hash is still accepted after later amendments.
expect 0 fedcat charter propose --retention 90 --dir cut --json
pin=$(jq -r .amendment out)
expect 0 fedcat charter propose --retention 91 --dir cut
expect 0 setup cut --federation "$pin"
expect 4 setup cut --federation 0123456789abcdef

# A pending request is repeated without its source, and can be corrected.
cp cut/charter charter
expect 0 setup joiner --join charter --as uni=U,country=VN "${urls[@]}"
says out "BEGIN FEDCAT JOIN REQUEST"
cp joiner/joining joiner/member.key .
rm charter
expect 0 setup joiner --join charter --as uni=U,country=VN
says out "Send the join request"
expect 0 setup joiner --join cut/charter --as uni=University,country=VN
cmp member.key joiner/member.key
! cmp -s joining joiner/joining || fail "the request was not corrected"
expect 0 setup joiner --as uni2=University,country=VN
says out "The join request was replaced"
sed '/^-----/d' joiner/joining | base64 -d | grep -qa uni2 || fail "the request keeps the old name"
mv cut/charter charter
expect 0 setup joiner --as uni2=University,country=VN
rm joiner/joining-options
expect 4 setup joiner --as uni3=University,country=VN
says err "add --join"
