#!/bin/bash
# A network in which members reach a hub only through Squid and nginx.  Source it after tests/cli/nodes.sh.
#
#   one  10.1.0.2 --+
#                   +-- proxy 198.51.100.1 ------ hub 198.51.100.2
#   two  10.2.0.2 --+   Squid, ports 3128 and 3129    nginx on 443, fedcatd on 7420 and 127.0.0.1:7480
#
# Each host is a network namespace, so the fixed ports cannot conflict.  The proxy host forwards no packets, and only
# Squid can resolve the hub's name.  Port 3129 needs the password in $work/credentials.
# shellcheck disable=SC2154 # work and nodes belong to nodes.sh
PATH=$PATH:/usr/sbin
unset http_proxy https_proxy all_proxy no_proxy HTTP_PROXY HTTPS_PROXY ALL_PROXY NO_PROXY
export RES_OPTIONS='timeout:1 attempts:1' # no name server can be reached
hub_name=data.example.org
hub_address=198.51.100.2
hub_url=https://$hub_name/catalogue
namespace=fedcat$$
hosts=(hub proxy one two)

# on HOST COMMAND...
on() { ip netns exec "$namespace-$1" "${@:2}"; }

# serve_on HOST LOG COMMAND...: run it in the background until the script ends.  Its process id is $served.
serve_on() {
	ip netns exec "$namespace-$1" "${@:3}" >>"$work/$2.log" 2>&1 &
	served=$!
	nodes="$nodes $served"
}

is_listening() { [ -n "$(on "$1" ss -Hltn "sport = $2")" ]; }

remove_network() {
	local host
	for host in "${hosts[@]}"; do
		ip netns pids "$namespace-$host" 2>/dev/null | xargs -r kill -9 2>/dev/null || :
		ip netns del "$namespace-$host" 2>/dev/null || :
	done
	rm -f "/dev/shm/$namespace"[a-z]*
	clean
}

# attach HOST ADDRESS PROXY-ADDRESS: connect a host to the proxy host.
attach() {
	ip -n "$namespace-proxy" link add name "to-$1" type veth peer name eth0 netns "$namespace-$1"
	ip -n "$namespace-proxy" address add "$3/24" dev "to-$1"
	ip -n "$namespace-proxy" link set "to-$1" up
	ip -n "$namespace-$1" address add "$2/24" dev eth0
	ip -n "$namespace-$1" link set eth0 up
}

make_network() {
	local host
	command -v ip squid nginx openssl >programs
	[ "$(wc -l <programs)" -eq 4 ] || fail "ip, squid, nginx or openssl is missing"
	trap remove_network EXIT
	for host in "${hosts[@]}"; do
		ip netns add "$namespace-$host" || {
			echo "skipped: network namespaces cannot be created here"
			exit 77
		}
		on "$host" ip link set lo up
	done
	attach hub $hub_address 198.51.100.1
	attach one 10.1.0.2 10.1.0.1
	attach two 10.2.0.2 10.2.0.1
	on proxy sh -c 'echo 0 >/proc/sys/net/ipv4/ip_forward'
	# Direct connections are dropped silently, as by a firewall.
	on one ip route add default via 10.1.0.1
	on two ip route add default via 10.2.0.1
	chmod 755 "$work" # Squid and nginx drop their privileges
}

# start_squid NAME PORT RULE...: Debian's port rules, followed by the given lines.  Requests go to NAME/access.log.
start_squid() {
	local home=$work/$1
	install -d -o proxy "$home"
	echo "$hub_address $hub_name" >"$home/hosts"
	{
		grep -E '^(acl|http_access deny (!Safe_ports|CONNECT))' /etc/squid/squid.conf
		printf '%s\n' "${@:3}" 'http_access deny all' "http_port 0.0.0.0:$2" "hosts_file $home/hosts" \
			'dns_nameservers 127.0.0.1' 'visible_hostname proxy' 'pinger_enable off' 'pid_filename none' \
			'max_filedescriptors 1024' "access_log stdio:$home/access.log" "cache_log $home/cache.log"
	} >"$home/squid.conf"
	grep -qx 'http_access deny CONNECT !SSL_ports' "$home/squid.conf" || fail "/etc/squid/squid.conf is not Debian's"
	serve_on proxy "$1" squid -N -n "$namespace$1" -f "$home/squid.conf"
}

start_proxies() {
	echo "steward:$(openssl passwd -apr1 'long:rains')" >passwords
	(umask 077 && echo 'steward:long:rains' >credentials)
	start_squid open 3128 'http_access allow localnet'
	start_squid closed 3129 "auth_param basic program /usr/lib/squid/basic_ncsa_auth $work/passwords" \
		'acl staff proxy_auth REQUIRED' 'http_access allow staff'
	within 60 is_listening proxy 3128
	within 60 is_listening proxy 3129
}

# The hub's certificate, from a private authority in $work/ca.crt.
make_certificate() {
	local key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 2)
	openssl req -x509 "${key[@]}" -subj /CN=Authority -keyout ca.key -out ca.crt 2>openssl.log
	openssl req -x509 "${key[@]}" -subj "/CN=$hub_name" -keyout hub.key -out hub.crt -CA ca.crt -CAkey ca.key \
		-addext "subjectAltName=DNS:$hub_name" -addext basicConstraints=CA:FALSE 2>openssl.log
}

# nginx with the manual's configuration for a path.  Its process id is $nginx.
start_nginx() {
	cat >nginx.conf <<-CONF
		daemon off;
		master_process off;
		pid $work/nginx.pid;
		events {}
		http {
		access_log $work/nginx-access.log;
		server {
		listen 443 ssl;
		ssl_certificate $work/hub.crt;
		ssl_certificate_key $work/hub.key;
		$(sed -n '\|^ *location [^{]*/catalogue|,/^ *}/p' "$srcdir/docs/reference/reverse-proxy.md")
		}
		}
	CONF
	serve_on hub nginx nginx -e stderr -c "$work/nginx.conf"
	# shellcheck disable=SC2034 # for the caller
	nginx=$served
	within 60 is_listening hub 443
}

# start_hub [FLAG...]: a new federation with the hub as its only member and council.
start_hub() {
	fedcat federation create Proxied --out federation \
		--member "hub=Hub,country=KE,address=$hub_address:7420" >/dev/null || fail "no federation"
	fedcat charter propose --checkpoint-seconds 1 --dir "$(dir hub)" >/dev/null || fail "no amendment"
	serve_on hub hub fedcatd --dir "$(dir hub)" --listen $hub_address:7420 --http 127.0.0.1:7480 \
		--public-url $hub_url "$@"
	within 60 test -s "$(dir hub)/addresses"
	make_certificate
	start_nginx
}

# join NAME HOST: join through the hub's URL with the settings in the environment, and be admitted.
join() {
	on "$2" fedcat join $hub_url --as "$1=Member $1,country=UG" --dir "$(dir "$1")" --wait no >"$1.request" ||
		fail "$1 cannot join"
	fedcat charter propose --admit-request "$1.request" --dir "$(dir hub)" >/dev/null || fail "$1 is not admitted"
}

# status NAME FILTER: of its status, through the control socket.
status() { fedcat status --json --dir "$(dir "$1")" | jq -r "$2"; }
