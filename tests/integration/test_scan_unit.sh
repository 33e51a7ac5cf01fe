#!/bin/bash
# With the mounts of fedcat-scan.service, a scan takes the editor's request and publishes, but reaches neither the
# keys nor control.sock.
: "${srcdir:?}" "${top_builddir:?}"
if [ "$(id -u)" -ne 0 ] || ! unshare --mount --propagation private true 2>/dev/null; then
	echo "SKIPPED: a mount namespace needs root"
	exit 77
fi
. "$srcdir/tests/cli/nodes.sh"
. "$srcdir/tests/integration/unit_mounts.sh"

sed "s|@bindir@|$top_builddir|" "$srcdir/tools/systemd/fedcat-scan.service.in" >fedcat-scan.service
cp "$srcdir"/tools/systemd/fedcat-scan.{timer,path} .
systemd-analyze verify --man=no "$work"/fedcat-scan.{service,timer,path} >out 2>&1 && [ ! -s out ] || fail "$(cat out)"
grep -qx PrivateUsers=yes fedcat-scan.service || fail "/proc/PID/root of fedcatd leads to the keys"

found nbs
dir=$(dir nbs)
touch "$dir/config"
cp /etc/ssl/certs/ca-certificates.crt "$dir/ca.pem"
(umask 077 && echo user:password >"$dir/proxy-credentials")
start nbs
mkdir files
printf 'well,depth\nA,12\nB,30\n' >files/wells.csv
python3 -u -m http.server --bind 127.0.0.1 --directory files 0 >server.log 2>&1 &
nodes="$nodes $!"
within 60 grep -q ' port [0-9]' server.log
printf 'id,title,downloadURL\nwells,Wells,http://127.0.0.1:%s/wells.csv\n' \
	"$(sed -n 's/.* port \([0-9]*\).*/\1/p' server.log)" >table.csv
fedcat publish table.csv --dir "$dir" >out || fail "not published: $(cat out)"

confine fedcat-scan.service
[ "$(inside ls -A "$dir" | xargs)" = "ca.pem config proxy-credentials publish scan" ] ||
	fail "it sees $(inside ls -A "$dir")"
request=$dir/$(paths fedcat-scan.path PathExists)
scan() {
	touch "$request"
	inside fedcat scan --private-addresses yes --dir "$dir" >out 2>&1
}
scan && grep -q '1 new' out && [ ! -e "$request" ] || fail "not scanned: $(cat out)"
fedcat show wells --json --dir "$dir" | grep -q "$(sha256sum <files/wells.csv | cut -c1-64)" || fail "no digest"

# A request that stayed would start the service again and again.
stop nbs
! scan && grep -q 'start fedcatd' out && [ ! -e "$request" ] || fail "without fedcatd: $(cat out)"
jq -e '.outcome == "failed"' "$dir/scan/status" >out || fail "the editor is not told"
