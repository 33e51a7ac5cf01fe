#!/bin/sh
# Joining with nothing but the web address of a node: the charter comes from there, its addresses are old, and once
# admitted the new node finds the others by what their logs say.
set -eu
. "${srcdir:?}/tests/cli/nodes.sh"

fedcat federation create "Test" --out federation --threshold 1 \
	--member "one=Institute one,country=KE,address=127.0.0.1:1" \
	--member "two=Institute two,country=TZ,address=127.0.0.1:1" >/dev/null || fail "no federation"
reserve one
reserve two
start one --listen="$(cat one.at)" --address="$(cat one.at)"
start two --listen="$(cat two.at)" --address="$(cat two.at)" --peers="one@$(cat one.at)"
lines 1 7 >data.jsonl
fedcat publish data.jsonl --dir "$(dir one)" >/dev/null || fail "publish"
within 60 are_equal 7 one two
web=http://$(address http one)
id=$(fedcat charter show --dir "$(dir one)" --json | jq -r .id)
get one /charter | cmp - federation/charter || fail "the charter over HTTP is another"
both_told() { [ "$(get one /api/v1/nodes | jq -r '.nodes[].addresses[]' | sort)" = "$(sort one.at two.at)" ]; }
within 60 both_told

# What is refused makes no directory.
as="three=Institute three,country=UG"
# refused CODE WORDS ADDRESS [FLAG...]
refused() {
	expected=$1 words=$2 where=$3 code=0
	shift 3
	fedcat join "$where" --as "$as" --dir "$(dir three)" "$@" >out 2>err || code=$?
	[ "$code" -eq "$expected" ] || fail "join $where $*: $code, $(cat err)"
	tr '\n' ' ' <err | tr -s ' ' | grep -q "$words" || fail "join $where $*: not \"$words\": $(cat err)"
	[ ! -e "$(dir three)" ] || fail "join $where $* has made a directory"
}
refused 6 "is the charter of another federation" "$web" --federation "$(printf %064d 1)"
refused 2 "at least its first 16 digits" "$web" --federation 0123
refused 3 "the server returned HTTP 404" "$web/nowhere/charter"
refused 1 "not a valid charter" "$web/healthz"
refused 1 "cannot fetch" http://127.0.0.1:1
refused 2 "is not a valid HTTP or HTTPS URL" "http://"
refused 2 "country must be an ISO 3166-1 code" federation/charter --as "three=Institute three"
python3 - >server.port <<'PYTHON' &
import http.server, time

class Handler(http.server.BaseHTTPRequestHandler):
	def do_GET(self):
		where = {"/round": "/round", "/away": "file:///etc/passwd"}.get(self.path)
		self.send_response(302 if where else 200)
		if where:
			self.send_header("Location", where)
		self.end_headers()
		if self.path == "/charter":
			self.wfile.write(open("federation/charter", "rb").read())
			return
		try:
			for _ in range(0 if where else 17):
				self.wfile.write(bytes(1 << 20))
		except OSError:
			pass

	def date_time_string(self, timestamp=None):
		return super().date_time_string(time.time() + 300000)

	def log_message(self, *args):
		pass

server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
print(server.server_port, flush=True)
server.serve_forever()
PYTHON
nodes="$nodes $!"
within 60 test -s server.port
server=http://127.0.0.1:$(cat server.port)
refused 1 "redirects" "$server/round"
refused 1 "cannot fetch" "$server/away"
refused 1 "too large (limit 16777216 bytes)" "$server/endless"
fedcat join "$server/charter" --as "$as" --dir elsewhere >out || fail "join"
grep -q "clock is 3 d 11 h behind the clock of" out || fail "nothing is said of the clock: $(cat out)"

# The address of the node is enough; so is its beginning of the id to be sure.
fedcat join "$web" --as "$as" --dir "$(dir three)" >out || fail "join"
grep -q "The charter from $web is trusted on first use" out || fail "what is trusted is not said: $(cat out)"
grep -q "$id" out || fail "the id is not said: $(cat out)"
sed -n '/BEGIN/,/END/p' out >request.txt
fedcat join "$web/charter" --federation "$(echo "$id" | cut -c 1-16)" --as "$as" --dir "$(dir three)" --json >out ||
	fail "join again"
jq -e '.trusted == "named" and .seeds == 2 and .federation == "'"$id"'"' out >/dev/null || fail "join says $(cat out)"
grep -q "^two $(cat two.at) " "$(dir three)/seen" || fail "the nodes were not told: $(cat "$(dir three)/seen")"

# It may go on as the node at once.
FEDCAT_LISTEN=127.0.0.1:0 FEDCAT_HTTP=off fedcat join "$web" --as "$as" --dir "$(dir three)" --wait yes >out 2>waiting.log &
# shellcheck disable=SC2034 # stop() reads it
pid_waiting=$!
nodes="$nodes $!"
within 60 grep -q "waiting for the council to admit this member" waiting.log
grep -q "The node is starting and will synchronise" out || fail "join does not say that it waits: $(cat out)"
within 60 test -s "$(dir three)/addresses"
stop waiting

# It waits, without any settings; admitted, it finds both, and needs no passphrase again.
export FEDCAT_PASSPHRASE_FILE="$PWD/words"
(umask 077 && echo "the rains of the long season" >words)
fedcat key encrypt --dir "$(dir three)" >/dev/null || fail "encrypt"
start three
within 60 grep -q "is not authorised by any member" three.log
# The charter's addresses are old, and yet it knows where others are.
fedcat doctor --dir "$(dir three)" --json >out || fail "doctor: $(cat out)"
jq -e '.checks[] | select(.check == "peers").state == "good"' out >/dev/null || fail "doctor finds nobody: $(cat out)"
fedcat health --dir "$(dir three)" --json >out && grep -q "waiting for the council" out || fail "health: $(cat out)"
get three /operator | grep -q "waiting for the council" || fail "the page omits the wait"
fedcat log --dir "$(dir three)" 2>&1 | grep -q "has not admitted" || fail "log omits the wait"
fedcat publish data.jsonl --dir "$(dir three)" 2>&1 | grep -q "publish: the council" || fail "publish omits the wait"
mv words kept
fedcat charter propose --admit-request request.txt --dir "$(dir one)" >/dev/null || fail "admit"
within 60 grep -q "admitted as three" three.log
[ "$(grep -c "peer reported: node key .* is not authorised" three.log)" -le 2 ] || fail "it goes on about being refused: $(cat three.log)"
within 60 are_equal 7 one two three
linked() { [ "$(ask three '[.peers[] | select(.greeted) | .member] | unique | join(" ")')" = "one two" ]; }
within 60 linked
lines 1 4 >data.jsonl
fedcat publish data.jsonl --dir "$(dir three)" >/dev/null || fail "three publishes"
within 60 are_equal 11 one two three

# What it learnt it keeps: neither the web page nor what it has seen is needed any more.
stop three
mv kept words
rm -f "$(dir three)/seen"
start three
fedcat publish data.jsonl --dir "$(dir two)" >/dev/null || fail "two publishes"
within 60 are_equal 15 one two three

# A member that has lost its key is not waiting for admission.
lines 5 5 | fedcat publish - --dir "$(dir three)" >/dev/null || fail "three publishes again"
stop three
rm "$(dir three)/member.key"
start three
fedcat doctor --dir "$(dir three)" | grep -q "^bad *keys .*key is missing" || fail "doctor omits the lost key"
[ "$(ask three .joining)" = false ] || fail "still joining"
for name in one two three; do stop $name; done
