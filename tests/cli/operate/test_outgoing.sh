#!/bin/sh
# Proxies, certificate authorities and URLs of peers: in harvests, join, announcements and doctor.
# shellcheck source=tests/cli/nodes.sh
. "${srcdir:?}/tests/cli/nodes.sh"
unset http_proxy https_proxy all_proxy no_proxy HTTPS_PROXY ALL_PROXY NO_PROXY
openssl version || exit 1

# A label of 64 bytes cannot be put into a DNS query, so the lookup fails on this machine.
unknown=$(printf '%064d' 0 | tr 0 x).invalid
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -days 2 \
	-addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out ca.pem 2>/dev/null
echo 'me:p%41ss' >credentials
found hub near far
reserve http
reserve gossip
http=$(cat http.at) gossip=$(cat gossip.at)
start hub --http="$http" --listen="$gossip"
python3 "$srcdir/tests/cli/gateway.py" "${http#*:}" ca.pem key.pem >gateway.log &
nodes="$nodes $!"
within 60 test -s gateway.log
read -r proxy_port tls_port <gateway.log
proxy=http://127.0.0.1:$proxy_port url=https://127.0.0.1:$tls_port
restart_hub() {
	stop hub
	start hub --http="$http" --listen="$gossip" --ca-file="$work/ca.pem" "$@"
}
restart_hub --public-url="$url"

# --- doctor names each step ---

doctor() { fedcat doctor --json --dir "$(dir "$1")" >doctor.log || :; }
reports() { [ "$(jq "any(.checks[]; $1)" doctor.log)" = true ] || fail "doctor does not report $1: $(jq -r ".checks[].text" doctor.log)"; }
# fails_at STEP SETTING...
fails_at() {
	step=$1
	shift
	start far "$@"
	doctor far
	reports ".step == \"$step\" and .state == \"bad\" and .advice != \"\""
	fedcat config --dir "$(dir far)" >config.log
	stop far
	! grep -q 'p%41ss' doctor.log config.log far.log || fail "the password is shown"
}
fails_at dns --peers="hub@$unknown:7420"
fails_at proxy-auth --peers="hub@$url" --proxy="$proxy"
fails_at proxy --peers="hub@https://$http" --proxy="$proxy" --proxy-credentials-file="$work/credentials"
fails_at certificate --peers="hub@$url"
fails_at handshake --peers="near@$url" --ca-file="$work/ca.pem"
touch no-upgrade
fails_at upgrade --peers="hub@$url" --ca-file="$work/ca.pem"
doctor hub
reports '.check == "link" and .step == "upgrade"'
rm no-upgrade
doctor hub
reports '.check == "link" and .state == "good"'
stop hub
fails_at connect --peers="hub@$gossip"
start hub --http="$http" --listen="$gossip" --public-url="$url"

# --- firewall rules ---

rules() { fedcat doctor --firewall --json --dir "$(dir "$1")" | jq -r '[.rules[] | "\(.direction) \(.port)"] | join(",")'; }
[ "$(rules hub)" = "in $tls_port" ] || fail "rules of the hub: $(rules hub)"
fedcat member set --inbox HTTPS://requests.example.org/ask --dir "$(dir hub)" >/dev/null
[ "$(rules hub)" = "in $tls_port,in 443,in 80" ] || fail "rules with an inbox: $(rules hub)"
printf 'peers = hub@%s, near@10.0.0.1:7421\nproxy = %s\nno-proxy = 10.0.0.0/8\n' "$url" "$proxy" >"$(dir far)/config"
[ "$(rules far)" = "out $proxy_port,proxy $tls_port,out 7421" ] || fail "rules behind a proxy: $(rules far)"
fedcat doctor --firewall --dir "$(dir far)" | grep -q "^proxy .* $tls_port .*peer hub" || fail "no table"
mkdir "$(dir far)/editor"
echo https://edit.example.org:8443 >"$(dir far)/editor/address"
echo 'mail-server = smtps://mail.example.org' >"$(dir far)/editor/config"
[ "$(rules far)" = "in 8443,out 465,out $proxy_port,proxy $tls_port,out 7421" ] || fail "rules with an editor: $(rules far)"
echo http://127.0.0.1:7490/ >"$(dir far)/editor/address"
[ "$(rules far)" = "out 465,out $proxy_port,proxy $tls_port,out 7421" ] || fail "a loopback editor is listed: $(rules far)"
echo https://127.example.org:8443 >"$(dir far)/editor/address"
[ "$(rules far)" = "in 8443,out 465,out $proxy_port,proxy $tls_port,out 7421" ] || fail "a host name counts as loopback"
rm -r "$(dir far)/editor"
cp "$(dir far)/config" config.saved
printf '[harvest %s]\nurl = %s\nevery = 1d\nprefix = %s-\n' a 'https://me:secret@portal.example.org:8443?a=b@c' a \
	b http://10.0.0.2/data.json b c /srv/data.csv c >>"$(dir far)/config"
[ "$(rules far)" = "out $proxy_port,proxy $tls_port,out 7421,proxy 8443,out 80" ] || fail "rules with harvests: $(rules far)"
fedcat doctor --firewall --dir "$(dir far)" | grep -q "^proxy  *portal.example.org  *8443  *harvest a" || fail "no harvest"
mv config.saved "$(dir far)/config"
for case in 'https://embed.example.org/v1=,proxy 443' 'http://embedder:8080/v1=,out 8080'; do
	[ "$(FEDCAT_EMBEDDER=${case%=*} rules far)" = "$(rules far)${case#*=}" ] || fail "rules with the embedder ${case%=*}"
done

# --- a harvest through a proxy at a private address ---

harvest() { fedcat publish "$1" --tries 1 --dry-run --dir "$(dir far)" >harvest.log 2>&1; }
echo "proxy = $proxy" >"$(dir far)/config"
! harvest "https://$unknown/data.csv" && grep -q proxy-credentials-file harvest.log || fail "407 is not explained"
echo "proxy-credentials-file = ../../credentials" >>"$(dir far)/config"
harvest "http://$unknown/data.csv" || fail "the proxy is not used"
for target in "$http/inside" "localhost:${http#*:}/inside" "2130706433:${http#*:}/inside" "$unknown/redirect"; do
	! harvest "http://$target" && grep -q private harvest.log || fail "$target is not refused"
done
! grep -q inside gateway.log || fail "a private URL was sent to the proxy"

# --- public-url is announced, and other nodes dial it ---

rm "$(dir far)/config"
announces() { [ "$(get "$1" /api/v1/members | jq -r '.members[] | select(.name == "hub") | .details.url')" = "$2" ]; }
dials() { [ "$(ask "$1" '[.peers[] | select(.greeted) | .address] | first')" = "$2" ]; }
start near --peers="hub@$gossip"
within 60 announces near "$url"
stop near
stop hub
start hub --http="$http" --public-url="$url" # on another peer port
start near --ca-file="$work/ca.pem"
within 60 dials near "$url"

# --- join remembers the URL and the authority, and uses the proxy ---

FEDCAT_PROXY=$proxy FEDCAT_PROXY_CREDENTIALS_FILE=credentials \
	fedcat join "$url" --ca ca.pem --as new=New,country=UG --dir "$(dir new)" >request || fail "join"
grep -q "CONNECT 127.0.0.1:$tls_port" gateway.log || fail "join does not use the proxy"
start new
doctor new
reports '.check == "peers" and .state == "good"'
fedcat charter propose --admit-request request --dir "$(dir hub)" --output admit.txt >/dev/null
fedcat charter sign admit.txt --dir "$(dir near)" >/dev/null
fedcat charter submit admit.txt --dir "$(dir hub)" >/dev/null
within 90 dials new "$url"
stop new

# --- the announcement follows the setting, but not over the operator's choice ---

restart_hub --public-url="$url/moved"
announced() { [ "$(fedcat member show hub --json --dir "$(dir hub)" | jq -r .details.url)" = "$1" ]; }
within 60 announced "$url/moved"
fedcat member set --url "$url/chosen" --dir "$(dir hub)" >/dev/null
restart_hub --public-url="$url" --address="$gossip"
is_named() { get hub /api/v1/nodes | grep -q "$gossip"; }
within 60 is_named
stop hub # waits for the job that announces both
announced "$url/chosen" || fail "the operator's URL was replaced"
