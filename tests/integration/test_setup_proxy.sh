#!/bin/bash
# fedcat setup with the real Caddy and nginx, from the join request to the announced inbox.  The test has its own
# network, processes, /etc, /var and /run.  It records the calls of systemctl and starts the programs itself.
set -eu
PATH=$PATH:/usr/sbin
if [ -z "${OWN_SYSTEM:-}" ]; then
	namespaces=(unshare --user --map-root-user --net --mount --pid --fork --kill-child --mount-proc)
	hash caddy nginx || exit
	if ! "${namespaces[@]}" true; then
		echo "skipped: cannot create namespaces"
		exit 77
	fi
	OWN_SYSTEM=yes exec "${namespaces[@]}" "$0"
fi
. "${srcdir:?}/tests/cli/lib.sh"
unset "${!XDG_@}" {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
ip link set lo up
mkdir -p bin etc/{caddy,nginx/conf.d} var/{lib/{fedcat,caddy,nginx},log/nginx} run/systemd/system
cp -rP /etc/alternatives /etc/ld.so.cache etc
echo "root:x:0:0::/:/bin/sh" >etc/passwd
echo "root:x:0:" >etc/group
echo 127.0.0.1 {,data.,edit.,second.,third.}localhost >etc/hosts
echo "user root; master_process off; daemon off; events {} http { include conf.d/*.conf; }" >etc/nginx/nginx.conf
cp "$top_builddir"/fedcat{,d,-editor,-reader,-setup} bin # the build directory may be below /var
for dir in etc var run; do mount -n --bind $dir /$dir; done
cat >bin/systemctl <<END
#!/bin/sh
echo "\$*" >>"$work/calls"
! rm "$work/fail-\$1" 2>/dev/null
END
chmod +x bin/systemctl
export PATH=$work/bin:$PATH HOME=/var/lib/caddy

eventually() {
	for _ in $(seq 300); do
		if "$@" >out 2>&1; then return; fi
		sleep 0.1
	done
	tail out ./*.log >&2
	fail "timed out: $*"
}
answers() { [ "$(curl -s --path-as-is --cacert "$ca" -o page -w '%{http_code}' "$2")" = "$1" ]; }
has_inbox() { [ "$(fedcat member show moh --json --dir fed/nbs | jq -r .details.inbox)" = "$1" ]; }

# check_files URL: the proxy passes an attached file of the largest size in both directions.
check_files() {
	local key sha256 url status
	truncate -s 50000000 large.csv
	key=$(printf 'fedcat-thing-v1\0\1large' | sha256sum | cut -c -64) sha256=$(sha256sum <large.csv | cut -c -64)
	url=$1/requests/files/$key/large.csv
	eventually install -D large.csv "/var/lib/fedcat/editor/files/$key/$sha256" # the editor removes empty folders
	jq -n --arg url "$url" --arg value "$sha256" '{id: "large", listing: {title: {en: "Large"},
		accessRights: "http://publications.europa.eu/resource/authority/access-right/PUBLIC",
		distribution: [{downloadURL: $url, checksum: {algorithm: "SHA-256", $value}}]}}' >large.json
	eventually fedcat publish large.json
	eventually answers 200 "$url"
	cmp page large.csv
	rm -r page /var/lib/fedcat/editor/files
	expect 0 fedcat withdraw large
	# Without a session, the editor redirects or refuses.  A proxy's limit would give 413.
	status=$(curl -s --cacert "$ca" -o page -w '%{http_code}' -F file=@large.csv https://edit.localhost/listing/file) || :
	[[ $status == @(303|401|403) ]] || fail "a large upload has the status $status"
}

# check_proxy URL COMMAND...
check_proxy() {
	"${@:2}" >proxy.log 2>&1 &
	proxy=$!
	eventually answers 502 "$link"
	eventually answers 502 "$1/requests/status/${link##*/}"
	fedcatd 2>node.log &
	node=$!
	eventually answers 200 "$1/charter"
	fedcat editor serve >editor.log 2>&1 &
	editor=$!
	eventually answers 200 "$link"
	eventually answers 200 "$1/requests/healthz"
	answers 308 "${link/https/http}" || fail "$2 does not redirect to HTTPS"
	for path in metrics %6detrics /metrics a/../metrics 'metrics?a' operator; do
		answers 404 "$1/$path" || answers 403 "$1/$path" || fail "$2 serves /$path"
	done
	if [ "$2" = caddy ]; then
		expect 0 fedcat setup "${options[@]}"
		says out "Send the join request"
		expect 0 fedcat charter propose --admit-request /var/lib/fedcat/joining --dir fed/nbs
	fi
	eventually has_inbox "$1/requests"
	expect 0 fedcat setup
	says out "Publish your datasets"
	check_files "$1"
	if [ "$2" = caddy ]; then
		expect 0 fedcat member set --applications yes
		eventually fedcat join "$1" --as late=Late,country=UG --dir late --ca "$ca" --apply late@example.org
		status=status/$(sed 's|.*/||' late/application)
	fi
	kill $proxy $editor $node
	wait $proxy $editor $node
	! grep -rF -e "${link##*/}" ./*.log /var/log || fail "a secret link was logged behind $2"
}

redirects() {
	[ "$(curl -s --cacert "$ca" -o page -w '%{http_code} %{redirect_url}' "$1")" = "301 $2" ] ||
		fail "$1 does not redirect to $2"
}
settings() { cat /var/lib/fedcat/{config,editor/config,proxy-options} /etc/caddy/* /etc/nginx/conf.d/*; }

# check_old_urls CURRENT "OLD..." COMMAND...
check_old_urls() {
	"${@:3}" >proxy.log 2>&1 &
	proxy=$!
	fedcatd 2>node.log &
	node=$!
	eventually answers 200 "$1/"
	fedcat editor serve >editor.log 2>&1 &
	editor=$!
	eventually answers 200 "$1/requests/healthz"
	eventually has_inbox "$1/requests"
	for old in $2; do
		eventually answers 200 "$old/charter"
		for path in / '/listing/moh/a%2Fb?lang=fr&x=%20' '/?q=rice' /members /mistyped; do redirects "$old$path" "$1$path"; done
		for path in api/v1/status log/moh/checkpoint data.json; do answers 200 "$old/$path" || fail "$3 lost $old/$path"; done
		answers 404 "$old/metrics" || fail "$3 serves $old/metrics"
		curl -si --http1.1 --cacert "$ca" -m 0.5 -H 'Connection: Upgrade' -H 'Upgrade: websocket' -o page \
			-H 'Sec-WebSocket-Version: 13' -H 'Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==' "$old/link" -D headers || :
		says headers "HTTP/1.1 101"
		expect 0 curl -fsL --cacert "$ca" "$old/requests/apply"
		says out "<form"
		# A status link at the old URL still takes a join request.
		expect 0 fedcat join fed/nbs/charter --as late=Late,country=UG --dir late --ca "$ca" --apply "$old/requests/$status"
	done
	# Only the listed proxy can name another client.
	for sender in 127.0.0.9:192.0.2.7 127.0.0.8:127.0.0.8; do
		send=(curl -s --cacert "$ca" --interface "${sender%:*}" -H 'X-Forwarded-For: 192.0.2.6, 192.0.2.7' -o page)
		"${send[@]}" -X DELETE -H 'Authorization: Bearer wrong' "$1/api/v1/listings/moh/a"
		eventually grep "client=${sender#*:} " node.log
		"${send[@]}" -c jar https://edit.localhost/sign-in
		"${send[@]}" -b jar -H 'Origin: https://edit.localhost' -d name=nobody -d password=wrong \
			-d "_token=$(sed -n 's/.*name="_token" value="\([^"]*\)".*/\1/p' page | head -n 1)" https://edit.localhost/sign-in
		[ "$(tail -n 1 /var/lib/fedcat/editor/audit.jsonl | jq -r .client)" = "${sender#*:}" ] ||
			fail "the editor has the wrong address for a request from ${sender%:*}"
	done
	kill $proxy $editor $node
	wait $proxy $editor $node
}

expect 0 fedcat federation create Fed --member nbs=Statistics,country=KE,address=127.0.0.1:7421
fedcatd --dir fed/nbs --listen 127.0.0.1:7421 --http 127.0.0.1:7481 2>nbs.log &
eventually curl -fs http://127.0.0.1:7481/charter

options=(--join http://127.0.0.1:7481 --as "moh=Health,country=UG" --url https://data.localhost
	--editor-url https://edit.localhost --admin amina@moh.example --tls internal)
find etc var >before
expect 0 fedcat setup "${options[@]}" --dry-run
find etc var | diff before - && [ ! -e calls ] || fail "the dry run changed something"
grep -E '^(\+|Write|Copy) ' out >planned
expect 0 fedcat setup "${options[@]}" --json
grep -E '^(\+|Write|Copy) ' err | diff planned - || fail "the dry run differs from the real one"
link=$(jq -r .link out) ca=/var/lib/fedcat/ca.pem
for unit in caddy fedcatd.service fedcat-{editor,harvest}.service fedcat-{backup,scan,links}.timer; do
	grep -q "^enable.* $unit" calls && grep -q "start.* $unit" calls || fail "$unit is not enabled and started"
done

# An edited Caddyfile stays.  This one keeps Caddy from changing the system's trust store.
printf '{\n\tskip_install_trust\n}\n' | tee edited >/etc/caddy/Caddyfile
expect 0 fedcat setup
cmp edited /etc/caddy/Caddyfile
grep '^ *import ' out >>/etc/caddy/Caddyfile
check_proxy https://data.localhost caddy run --config /etc/caddy/Caddyfile

# A change of domain that fails at any step is undone, and the services load the old settings again.
settings >before 2>/dev/null || :
for step in reload-or-restart restart start; do
	: >calls
	touch fail-$step
	expect 1 fedcat setup --url https://second.localhost
	says err "was undone"
	settings 2>/dev/null | diff before - || fail "a failure of 'systemctl $step' changed the settings"
	[ "$(grep -c '^reload-or-restart caddy' calls)" = 2 ] || fail "Caddy did not load the old settings"
done
[ "$(grep -c '^restart fedcatd' calls)" = 2 ] || fail "the node did not load the old settings"
expect 0 fedcat setup --url https://second.localhost --trusted-proxies 127.0.0.9
expect 0 fedcat setup --url https://third.localhost/data
check_old_urls https://third.localhost/data "https://data.localhost https://second.localhost" \
	caddy run --config /etc/caddy/Caddyfile
expect 0 fedcat setup --url https://data.localhost

# One line gives a member's site its own domain.
echo 'member-sites = moh=site.localhost' >>/var/lib/fedcat/config
expect 0 fedcat setup
caddy run --config /etc/caddy/Caddyfile >proxy.log 2>&1 &
proxy=$!
fedcatd 2>node.log &
node=$!
eventually answers 404 https://site.localhost/about
fedcat doctor --json >out || :
says out "a member's site is not reachable"
eventually fedcat member set --site https://site.localhost
eventually answers 200 https://site.localhost/about
answers 404 https://site.localhost/members || fail "the member's domain serves the catalogue"
kill $proxy $node
wait $proxy $node
sed -i '/^member-sites/d' /var/lib/fedcat/config
expect 0 fedcat setup

# On a new server, a restored node gets the same proxy.
cp /etc/caddy/fedcat.caddy good
expect 0 fedcat backup backup
mv /var/lib/fedcat original
rm /etc/caddy/fedcat.caddy
expect 0 fedcat restore backup --dir /var/lib/fedcat
says out "  sudo fedcat setup"
expect 0 fedcat setup
cmp good /etc/caddy/fedcat.caddy
cmp original/config /var/lib/fedcat/config
rm -r /var/lib/fedcat
mv original /var/lib/fedcat

for server in caddy nginx; do
	expect 1 fedcat setup --proxy-server $server --certificate /etc/hosts --certificate-key /etc/hosts
	says err "was undone"
done
cmp good /etc/caddy/fedcat.caddy
[ ! -e /etc/nginx/conf.d/fedcat.conf ] || fail "an invalid site file remains"

ca=/etc/certificate.pem
expect 0 openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -keyout /etc/key.pem \
	-out $ca -addext subjectAltName=DNS:data.localhost,DNS:edit.localhost,DNS:second.localhost,DNS:third.localhost
expect 0 fedcat setup --certificate $ca --certificate-key /etc/key.pem
expect 0 fedcat setup --proxy-server nginx --certificate $ca --certificate-key /etc/key.pem
expect 4 fedcat setup --url https://other.localhost
says err "is not valid for other.localhost"
expect 0 fedcat setup --url https://data.localhost:8443/catalogue
check_proxy https://data.localhost:8443/catalogue nginx
check_old_urls https://data.localhost:8443/catalogue "https://data.localhost https://third.localhost/data" nginx

echo "# ours" >>/etc/nginx/conf.d/fedcat.conf
settings >before
expect 4 fedcat setup --editor-url https://data.localhost/edit --change-editor-host
says err "location /edit/"
settings | diff before - || fail "the URLs changed without the edited site file"
sed -n '/^# Written by/,$p' err | cat - <(echo "# ours") | tee edited >/etc/nginx/conf.d/fedcat.conf
expect 0 fedcat setup --editor-url https://data.localhost/edit --change-editor-host
says /var/lib/fedcat/editor/config "url = https://data.localhost/edit"
cmp edited /etc/nginx/conf.d/fedcat.conf
