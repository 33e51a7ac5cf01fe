#!/bin/bash
# A first start from environment variables, as in a container: join, wait, restart and admission.
# shellcheck source=tests/cli/nodes.sh
. "${srcdir:?}/tests/cli/nodes.sh"
unset http_proxy https_proxy all_proxy HTTPS_PROXY ALL_PROXY

says() { grep -qF -e "$2" "$1" || fail "$1 does not say: $2"; }
request() { sed -n '/BEGIN.*JOIN REQUEST/,/END.*JOIN REQUEST/p' "$1"; }
is_member() { [ "$(fedcat key show --dir "$(dir "$1")" --json | jq -r .member.member)" = "$1" ]; }
refuses() { # STATUS TEXT FLAG...
	local code=0
	fedcatd --dir refused --listen 127.0.0.1:0 --http off "${@:3}" 2>refused.log || code=$?
	[ "$code" -eq "$1" ] || fail "exit status $code with ${*:3}"
	says refused.log "$2"
	[ ! -e refused/member.key ] || fail "a key was created with ${*:3}"
}
admit() { # FILE
	fedcat charter propose --admit-request "$1" --dir "$(dir hub)" >admit.log 2>&1 || fail "admission"
}

found hub
start hub
lines 1 5 >rice.jsonl
fedcat publish rice.jsonl --dir "$(dir hub)" >/dev/null
url=http://$(address http hub)
id=$(fedcat join "$url" --as p=P,country=KE --dir probe --json | jq -r .federation)

refuses 2 FEDCAT_JOIN_AS --join "$url"
refuses 2 "FEDCAT_JOIN)" --join-as m=M,country=UG
refuses 2 "cannot join" --join "$url" --join-as 'No Name'
refuses 1 "another federation" --join "$url" --join-as m=M,country=UG --join-federation 0000000000000000
refuses 1 "missing-charter" --join missing-charter --join-as m=M,country=UG

export FEDCAT_JOIN=$url FEDCAT_JOIN_AS="moh=Ministry of Health,country=UG" FEDCAT_JOIN_FEDERATION=$id
fedcatd --dir "$(dir moh)" --check >/dev/null || fail "--check before the first start"
[ ! -e "$(dir moh)" ] || fail "--check created the directory"
start moh
request moh.log >first.txt
[ -s first.txt ] || fail "no request in the log"
fedcat health --dir "$(dir moh)" >health.log || fail "a waiting node is unhealthy"
for path in /metrics /api/v1/status; do
	curl -fsS -o /dev/null "http://$(address http moh)$path" || fail "$path while waiting"
done
stop moh

# A restart prints the same request, also without the source, and as JSON in a JSON log.
: >moh.log
start moh --join missing-charter --log-format json
jq -j '.request // empty' moh.log >second.txt || fail "the log is not JSON"
cmp first.txt second.txt || fail "another request after a restart"
admit second.txt
within 120 are_equal 5 hub moh
is_member moh || fail "not a member"
stop moh
: >moh.log
start moh --join missing-charter
[ -z "$(request moh.log)" ] || fail "a request after admission"
stop moh

# Mounted keys are used, and not copied.  With an empty volume, a member needs no request.
fedcat key make secret.member --member >/dev/null
fedcat key make secret.node >/dev/null
export FEDCAT_JOIN_AS=uni=University,country=TZ
mounted=(--member-key-file "$work/secret.member" --node-key-file "$work/secret.node")
start uni "${mounted[@]}"
request uni.log >uni.txt
stop uni
admit uni.txt
[ -z "$(find "$(dir uni)" -name '*.key')" ] || fail "a key in the volume"
rm -r "$(dir uni)" uni.log
start uni "${mounted[@]}"
says uni.log "uni of Test"
[ -z "$(request uni.log)" ] || fail "a request from a member"
within 120 are_equal 5 hub uni
stop uni

# The flags proxy and ca-file apply to the download.  Only the proxy knows the host name.
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 2 -subj /CN=hub.invalid \
	-addext subjectAltName=DNS:hub.invalid -keyout tls.key -out tls.crt 2>openssl.log
mkdir www
cp "$(dir hub)/charter" www/
python3 "$srcdir/tests/integration/https_server.py" tls.crt tls.key www >https.port 2>https.log &
nodes="$nodes $!"
within 60 test -s https.port
python3 -c '
import select, socket, sys
server = socket.create_server(("127.0.0.1", 0))
print(server.getsockname()[1], flush=True)
while True:
    with server.accept()[0] as a, socket.create_connection(("127.0.0.1", int(sys.argv[1]))) as b:
        try:
            a.recv(4096)
            a.sendall(b"HTTP/1.1 200 OK\r\n\r\n")
            while data := (ready := select.select([a, b], [], [])[0][0]).recv(4096):
                (b if ready is a else a).sendall(data)
        except OSError:
            pass' "$(cat https.port)" >proxy.port &
nodes="$nodes $!"
within 60 test -s proxy.port
start bank --join https://hub.invalid --join-as bank=Bank,country=KE --ca-file "$work/tls.crt" \
	--proxy "http://127.0.0.1:$(cat proxy.port)"
[ -n "$(request bank.log)" ] || fail "no request through the proxy"
stop bank

# A server that closes each connection: the download is retried, and SIGTERM ends the retries.
python3 -c '
import socket
server = socket.create_server(("127.0.0.1", 0))
print(server.getsockname()[1], flush=True)
while True:
    server.accept()[0].close()' >port &
nodes="$nodes $!"
within 60 test -s port
fedcatd --dir late --join "http://127.0.0.1:$(cat port)" 2>late.log &
late=$!
nodes="$nodes $late"
within 120 grep -q "attempt 2 of" late.log
kill -TERM "$late"
wait "$late" || fail "SIGTERM while retrying"
stop hub
