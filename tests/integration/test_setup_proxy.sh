#!/bin/bash
# fedcat setup with the real Caddy and nginx, from the join request to the announced inbox.  The test has its own
# network, processes, /etc, /var and /run.  It records the calls of systemctl and starts the programs itself.
set -eu
PATH=$PATH:/usr/sbin
if [ -z "${OWN_SYSTEM:-}" ]; then
	namespaces=(unshare --user --map-root-user --net --mount --pid --fork --kill-child --mount-proc)
	if ! hash caddy nginx || ! "${namespaces[@]}" true; then
		echo "skipped: needs caddy, nginx and namespaces"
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
echo "127.0.0.1 localhost data.localhost edit.localhost" >etc/hosts
echo "user root; master_process off; daemon off; events {} http { include conf.d/*.conf; }" >etc/nginx/nginx.conf
cp "$top_builddir"/fedcat{,d,-editor,-reader,-setup} bin # the build directory may be below /var
for dir in etc var run; do mount -n --bind $dir /$dir; done
printf '#!/bin/sh\necho "$*" >>"%s/calls"\n' "$work" >bin/systemctl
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
	kill $proxy $editor $node
	wait $proxy $editor $node
	! grep -rF -e "${link##*/}" ./*.log /var/log || fail "a secret link was logged behind $2"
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

cp /etc/caddy/fedcat.caddy good
for server in caddy nginx; do
	expect 1 fedcat setup --proxy-server $server --certificate /etc/hosts --certificate-key /etc/hosts
	says err "was undone"
done
cmp good /etc/caddy/fedcat.caddy
[ ! -e /etc/nginx/conf.d/fedcat.conf ] || fail "an invalid site file remains"

ca=/etc/certificate.pem
expect 0 openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -keyout /etc/key.pem \
	-out $ca -addext subjectAltName=DNS:data.localhost,DNS:edit.localhost
expect 0 fedcat setup --certificate $ca --certificate-key /etc/key.pem
expect 0 fedcat setup --proxy-server nginx --certificate $ca --certificate-key /etc/key.pem
expect 0 fedcat setup --url https://data.localhost:8443/catalogue
check_proxy https://data.localhost:8443/catalogue nginx

echo "# ours" >>/etc/nginx/conf.d/fedcat.conf
cp /etc/nginx/conf.d/fedcat.conf edited
expect 0 fedcat setup --editor-url https://data.localhost/edit
says out "location /edit/"
cmp edited /etc/nginx/conf.d/fedcat.conf
