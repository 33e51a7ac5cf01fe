#!/bin/sh
# The list of members and its search, the links in the header, and the page for developers.
# shellcheck source=tests/cli/nodes.sh
. "${srcdir:?}/tests/cli/nodes.sh"

set -- '--member=a=Zinc Institute,country=KE,sector=Research' '--member=b=École des Mines,country=FR,sector=research' \
	'--member=c=珊瑚銀行,country=CN,sector=banking'
for i in $(seq 160); do set -- "$@" "--member=m$i=Harbour $i,country=BR"; done
fedcat federation create Test --out "$work/federation" --council a --threshold 1 "$@" >/dev/null 2>&1 || fail "create"
echo 'site-editor = https://edit.example.org/desk/' >>"$(dir a)/config"
echo '{"id": "rice", "listing": {"title": {"en": "Rice institute"}}}' >listings.jsonl
fedcat publish listings.jsonl --dir "$(dir a)" --force-new-log >/dev/null 2>&1 || fail "publish"
start a

names() { sed -n 's|^.*<li><a href="/members/\([a-z0-9]*\)[^>]*><span class="mono.*|\1|p' | tr '\n' ' '; }
lists() { # QUERY NAMES
	listed=$(get a "/members?$1" | sed 's|<li>|\n&|g' | names)
	[ "$listed" = "${2:+$2 }" ] || fail "$1 lists $listed"
}
has() { get a "$1" | grep -qF -- "$2" || fail "$1 lacks $2"; }
lacks() { never "$2" curl -fsS --max-time 30 "http://$(address http a)$1"; }

lists '' "a b $(seq -f 'm%g' -s ' ' 160) c"
lists q=ECOLE b
lists q=mines+france b
lists 'q=chine&lang=fr' c
lists q=finance c
lists q=%E9%93%B6%E8%A1%8C c
lists q=nowhere ''
lists country=ke a
lists sector=RESEARCH 'a b'
lists 'sector=research&q=zinc' a
has /members 'Kenya · 1 dataset<'
lacks /members '0 datasets'
has /members/a '<form action="/members/a/"'

has '/?q=ecole+des+mines' 'class="chip" href="/members/b"'
has '/?q=mines' 'class="chip" href="/members/b"'
has '/?q=harbour' 'href="/members?q=harbour"'
lacks '/?q=rice' 'id="matching-members"'
lacks '/?q=mine' 'id="matching-members"'

has /federation 'href="/federation?amendment=0#amendment-0"'
lacks /federation 'Harbour 160'
has '/federation?amendment=0' 'Harbour 160'

has '/help?lang=fr' 'href="https://edit.example.org/desk/sign-in?lang=fr"'
has /help 'operated by <bdi>Zinc Institute</bdi>'
lacks /help '>Join</a>'
fedcat member set --inbox https://forms.example.org/ --applications yes --force-new-log --dir "$(dir a)" >out || fail "member set"
has /help 'href="https://forms.example.org/apply?lang=en">Join</a>'
fedcat member set --applications no --force-new-log --dir "$(dir a)" >out || fail "member set"
lacks /help '>Join</a>'

# Every address on the page for developers is served.  /mcp accepts only POST.
check_addresses() {
	get a /developers | grep -o '<code>http[^<]*' | cut -c7- >addresses
	[ "$(wc -l <addresses)" -ge 12 ] || fail "too few addresses: $(cat addresses)"
	while read -r url; do curl -fsS -o /dev/null "$url" || fail "$url"; done <addresses
}
check_addresses
has /developers "http://$(address http a)/mcp"
has /developers /api/v1/search
stop a
echo 'search = off' >>"$(dir a)/config"
start a
check_addresses
lacks /developers /api/v1/search
has '/members?view=statistics' '<b>163</b> members'
