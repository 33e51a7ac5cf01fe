#!/bin/sh
# Connections through a proxy and over TLS: the order of routes, the memory of them, and each failure's step.
# shellcheck source=tests/cli/nodes.sh
. "${srcdir:?}/tests/cli/nodes.sh"
unset https_proxy HTTPS_PROXY all_proxy ALL_PROXY no_proxy NO_PROXY

# relay NAME ARGUMENT...: start relay.py, and set $port.
relay() {
	log=$work/$1.log
	shift
	python3 "$srcdir/tests/cli/relay.py" "$@" >"$log" 2>"$log.err" &
	nodes="$nodes $!"
	within 60 test -s "$log"
	port=$(head -n 1 "$log")
}

# restart_with FLAG...: start b without its log and its memory of addresses.
restart_with() {
	rm -f b.log "$(dir b)/seen"
	start b "$@"
}

# fails STEP WORDS FLAG...
fails() {
	step=$1 words=$2
	shift 2
	restart_with "$@"
	within 60 grep -q "cannot connect to .*$words.* (step: $step)" b.log
	stop b
	! grep -q 'sesame\|YW5uO' b.log || fail "the log shows a password"
}

count=0
# publish_more: new listings at a.
publish_more() {
	lines $((count + 1)) $((count + 200)) | fedcat publish - --dir "$(dir a)" --force-new-log >/dev/null
	count=$((count + 200))
}

found a b
hurry a b
start a --public-url=https://data.example.test
gossip=$(address gossip a) http=$(address http a)
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=test \
	-addext subjectAltName=DNS:data.example.test,DNS:localhost -keyout key.pem -out ca.pem 2>/dev/null
echo ann:sesame >password
echo ann:sesame2 >wrong
chmod 600 password wrong
relay tls tls "${http##*:}" ca.pem key.pem
tls=$port
relay web proxy "$tls" ann:sesame
web=--proxy=http://127.0.0.1:$port
relay tunnel proxy "${gossip##*:}"
tunnel=--proxy=http://127.0.0.1:$port
relay closer close
closer=$port
relay dropper drop
dropper=$port
url=--peers=a@https://data.example.test
login=--proxy-credentials-file=$work/password
ca=--ca-file=$work/ca.pem

# This comes first because a logs only the first message about each address.
echo "a URL through the proxy, without DNS; the goodbye arrives; the URL is remembered"
publish_more
restart_with "$web" "$login" "$ca" "$url"
within 60 are_equal $count a b
stop b
within 60 grep -q 'closed: .*stopping' a.log
grep -q 'SNI data.example.test' tls.log || fail "no SNI"
publish_more
start b "$web" "$login" "$ca"
within 60 are_equal $count a b
stop b

echo "a direct connection comes first"
publish_more
restart_with "$tunnel" --peers="a@$gossip"
within 60 are_equal $count a b
stop b
! grep -q CONNECT tunnel.log || fail "the proxy was asked"

echo "a firewall that drops packets"
publish_more
restart_with "$tunnel" --peers="a@127.0.0.1:$dropper"
within 60 are_equal $count a b
stop b
grep -q "CONNECT 127.0.0.1:$dropper HTTP/1.1 200" tunnel.log || fail "the proxy was not asked"

echo "a firewall that accepts and closes; after a restart the proxy comes first"
publish_more
restart_with "$tunnel" --peers="a@127.0.0.1:$closer"
within 60 are_equal $count a b
stop b
grep -q '(step: handshake)' b.log || fail "the step is not named"
publish_more
start b "$tunnel" --peers="a@127.0.0.1:$closer"
within 60 are_equal $count a b
stop b
[ "$(grep -c accepted closer.log)" = 1 ] || fail "the direct route was tried again"

echo "no-proxy"
publish_more
restart_with "$web" --no-proxy=localhost "$ca" --peers="a@https://localhost:$tls"
within 60 are_equal $count a b
stop b

echo "failures"
fails proxy-auth 'requires a user name' "$web" "$url"
fails proxy-auth 'rejected' "$web" --proxy-credentials-file="$work/wrong" "$url"
fails proxy 'status 403' "$web" "$login" "$url:25"
fails proxy "proxy 127.0.0.1:$closer" --proxy="http://127.0.0.1:$closer" "$url"
fails certificate 'trusted authority' "$web" "$login" "$url"
fails certificate 'another host name' "$web" "$login" "$ca" --peers=a@https://other.example.test
fails certificate 'another host name' "$ca" --peers="a@https://127.0.0.1:$tls"
fails upgrade '404' "$web" "$login" "$ca" "$url/no/such/path"
stop a
