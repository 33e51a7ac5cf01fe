#!/bin/bash
# Two members that can only connect through Squid, one of them with a password, replicate through a third member behind
# nginx, with TLS on port 443 and below a path.  proxied.sh describes the network.  Needs root.
set -euo pipefail
# shellcheck source=tests/cli/nodes.sh
. "${srcdir:?}/tests/cli/nodes.sh"
# shellcheck source=tests/integration/proxied.sh
. "$srcdir/tests/integration/proxied.sh"

make_network
start_proxies
start_hub

# Member one finds its proxy in the environment; member two has settings.
as_one() { https_proxy=http://10.1.0.1:3128 FEDCAT_CA_FILE=$work/ca.crt "$@"; }
as_two() {
	FEDCAT_PROXY=http://10.2.0.1:3129 FEDCAT_PROXY_CREDENTIALS_FILE=$work/credentials FEDCAT_CA_FILE=$work/ca.crt "$@"
}
for name in one two; do
	! on $name curl -s --max-time 1 -k "https://$hub_address/" || fail "$name can bypass the proxy"
	as_$name join $name $name
	as_$name serve_on $name $name fedcatd --dir "$(dir $name)" --http off
done

publish() { lines "$2" "$3" | fedcat publish - --dir "$(dir "$1")" >out 2>&1; }
all_have() { # LISTINGS
	local name
	for name in hub one two; do status $name '"\(.listings) \(.vector)"' || return 1; done >states
	[ "$(sort -u states)" = "$1 $(status hub .vector)" ]
}
is_connected() { [ "$(status "$1" '.peers | length' 2>/dev/null)" = "$2" ]; }

within 90 is_connected hub 2
publish hub 1 500 || fail "the hub cannot publish: $(cat out)"
within 60 publish one 1 300
within 60 publish two 1 200
within 60 all_have 1000

# Squid refuses the peer port, so the listings went through nginx.
code=$(on one curl -s -w '%{http_connect}' -p --proxy http://10.1.0.1:3128 "http://$hub_address:7420/" || :)
[ "$code" = 403 ] || fail "Squid answers $code for the peer port"
direct=$(on hub ss -Htn state established 'sport = 7420') && [ -z "$direct" ] || fail "a member uses the peer port"

# The connections return after nginx has restarted.
kill -9 "$nginx"
within 60 is_connected hub 0
start_nginx
publish two 201 211 || fail "member two cannot publish: $(cat out)"
within 90 all_have 1011
within 60 grep -q "TCP_TUNNEL/200 .* CONNECT $hub_name:443 steward " closed/access.log

# A web page below the path, through the same proxies.
on one curl -fsS --proxy http://10.1.0.1:3128 --cacert ca.crt "$hub_url/listing/two/rice-210" >page
grep -q 'Rice yield in county 210' page || fail "no listing page: $(cat page)"

# Harvests use the same settings.
as_two on two fedcat publish "$hub_url/data.json?member=two" --dry-run --json --dir "$(dir two)" >out 2>&1 &&
	[ "$(jq .read out)" = 211 ] || fail "no harvest: $(cat out)"

! grep -l 'long:rains' ./*.log || fail "the proxy password is in a log"
echo "two members replicate through Squid and nginx"
