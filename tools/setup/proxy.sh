# shellcheck shell=bash disable=SC2034,SC2154 # tools/setup/main.sh defines the shared variables
# Writes, validates and loads the site file of Caddy or nginx.

declare -A SITES=([caddy]=/etc/caddy/fedcat.caddy [nginx]=/etc/nginx/conf.d/fedcat.conf)
CADDYFILE=/etc/caddy/Caddyfile
CADDY_AUTHORITY=/var/lib/caddy/.local/share/caddy/pki/authorities/local/root.crt

# Print each public URL, old ones and members' domains included, with the name of its listener.
list_routes() {
	local service url
	for service in url:http editor-url:editor-listen inbox-url:inbox-listen old-urls:http old-inbox-urls:inbox-listen; do
		url=${value[${service%:*}]}
		for url in ${url//,/ }; do echo "$url ${service#*:}"; done
	done
	url=${value[member-sites]}
	for url in ${url//,/ }; do
		if [[ $url =~ =([A-Za-z0-9.-]+)$ ]]; then echo "https://${BASH_REMATCH[1],,} http"; fi
	done
}

# check_certificate FILE URL...: set error if the certificate lacks a host name.  Without openssl, nothing is checked.
check_certificate() {
	local url scheme host port prefix
	for url in "${@:2}"; do
		split_url "$url" && [[ $host == *[a-z]* ]] || continue
		[[ $(openssl x509 -in "$1" -noout -checkhost "$host" 2>&1) == *"NOT match"* ]] || continue
		error="the certificate $1 is not valid for $host"
		return 1
	done
}

# Print one block for each host and port, with the routes of all services that share it.
render_site() {
	local server=${value[proxy-server]} url listener origin origins=() scheme host port prefix options=
	local -A routes=()
	# shellcheck disable=SC2016 # variables of nginx
	value[forwarded]='$remote_addr'
	if [[ ${value[trusted-proxies]} ]]; then
		# shellcheck disable=SC2016
		value[forwarded]='$proxy_add_x_forwarded_for'
		[[ $server != caddy ]] || options=$' {\n\t\ttrusted_proxies '${value[trusted-proxies]//,/ }$'\n\t}'
	fi
	while read -r url listener; do
		split_url "$url"
		[[ $scheme == https || $port == 443 ]] || continue # an old URL without a proxy
		origin=$host:$port
		[[ -v routes[$origin] ]] || origins+=("$origin")
		value+=([prefix]=$prefix [path]=$prefix/ [upstream]=${value[$listener]}$options [metrics]='')
		if [[ $listener == http ]]; then value[metrics]=$prefix/metrics; fi
		routes[$origin]+=$'\n'$(render "$server-route")
	done < <(list_routes)
	if [[ -e /proc/net/if_inet6 ]]; then value[ipv6]='[::]'; fi
	# With HSTS, browsers allow no exception for an unknown authority.
	[[ ${value[tls]-} ]] || value[hsts]=31536000
	for origin in "${origins[@]}"; do
		value+=([host]=${origin%:*} [port]=${origin#*:} [routes]=${routes[$origin]:1})
		render "$server-site"
		if [[ $server == nginx && $origin == *:443 ]]; then render nginx-redirect; fi
	done
}

is_imported() {
	local word pattern
	[[ -r $CADDYFILE ]] || return 1
	while IFS=$' \t\r' read -r word pattern _ || [[ $word ]]; do
		# shellcheck disable=SC2053 # an import may have wildcards
		if [[ $word == import && ($site == $pattern || ${site##*/} == ${pattern#./}) ]]; then return; fi
	done <"$CADDYFILE"
	return 1
}

is_packaged_caddyfile() {
	[[ $(dpkg-query -W -f '${Conffiles}' caddy 2>/dev/null) == *"$CADDYFILE $(md5sum <"$CADDYFILE" | cut -c -32)"* ]]
}

validate_site() {
	local file=$site user=()
	if [[ ${value[proxy-server]} == nginx ]]; then
		run nginx -t
		return
	fi
	if is_imported; then file=$CADDYFILE; fi
	# Caddy's user must be able to read the certificate, and must own the internal authority that this creates.
	if id caddy &>/dev/null; then user=(runuser -u caddy --); fi
	run "${user[@]}" caddy validate --adapter caddyfile --config "$file"
}

write_site() {
	local text previous='' report
	text=$(render_site)
	if is_edited "$site"; then
		echo "Keep $site (edited)"
		grep -qxF "$(stamp <<<"$text")" "$site" ||
			add_step "$site was edited, so it is unchanged. Merge this into it, and repeat 'fedcat setup':" \
				"$(stamp <<<"$text")"$'\n'"$text"
		report=$(validate_site 2>&1) || fail failed "the proxy's configuration is invalid: $report"
		return
	fi
	if [[ -s $site ]]; then previous=$(<"$site"); fi
	write_stamped "$site" "$text"
	if ! report=$(validate_site 2>&1); then
		if [[ $previous ]]; then write_file "$site" 644 <<<"$previous"; else must rm "$site"; fi
		fail failed "${value[proxy-server]} rejected the configuration, so the change to $site was undone:" \
			"$(grep -v '^{' <<<"$report")"
	fi
	[[ $report != *"conflicting server name"* || -z $is_moving ]] ||
		fail refused "another nginx site has the same host name as $site; remove it first:" "$report"
	[[ $report != *"conflicting server name"* ]] ||
		add_step "Another nginx site has the same host name as $site. Remove it and reload nginx:" "$report"
}

import_site() {
	if is_imported; then
		echo "Keep $CADDYFILE (up to date)"
	elif ! is_edited "$CADDYFILE" || is_packaged_caddyfile; then
		write_stamped "$CADDYFILE" "import $site"
	else
		echo "Keep $CADDYFILE (edited)"
		add_step "$CADDYFILE was edited, so it is unchanged. Remove any blocks for the catalogue's and the editor's \
host names, add this line at the end, and repeat 'fedcat setup':" "import $site"
	fi
}

# The site file is not in a backup, so a new server needs this record.
record_proxy() {
	write_stamped "$dir/proxy-options" "proxy-server = ${value[proxy-server]}
tls = ${value[tls]-}${value[certificate]-} ${value[certificate-key]-}"
}

# On a new server, Caddy has a new authority.  Authorities from --ca stay.
trust_authority() {
	local known=
	[[ ! -e $dir/ca.pem ]] || known=$(as_owner cat "$dir/ca.pem")
	if [[ -r $CADDY_AUTHORITY ]]; then
		[[ $known != *"$(<"$CADDY_AUTHORITY")"* ]] || return 0
	else
		is_given dry-run || return 0
	fi
	echo "Copy $CADDY_AUTHORITY to $dir/ca.pem"
	is_given dry-run || write_file "$dir/ca.pem" 600 <<<"${known:+$known$'\n'}$(<"$CADDY_AUTHORITY")"
	add_step "Install Caddy's root certificate in your users' browsers:" "$CADDY_AUTHORITY"
}

set_up_proxy() {
	local server=${value[proxy-server]} url listener
	if [[ $server == none ]]; then
		add_step "Forward these URLs in your reverse proxy. Block /metrics, and do not log requests to the editor and the \
inbox:" "$(list_routes | while read -r url listener; do echo "$url -> ${value[$listener]}"; done)"
		if is_given proxy-server && ! is_given no-services; then record_proxy; fi
		return
	fi
	write_site
	if [[ $server == caddy ]]; then import_site; fi
	must systemctl enable --quiet "$server"
	undo+=("reload-or-restart $server")
	run systemctl reload-or-restart "$server" ||
		fail failed "$server did not start; see 'journalctl -u $server', and stop other servers on ports 80 and 443"
	record_proxy
	[[ -z ${value[tls]-} ]] || trust_authority
}
