#!/bin/sh
# The settings site-*: what the pages show, invalid values, reloading, doctor and backups.
# shellcheck source=tests/cli/nodes.sh
. "${srcdir:?}/tests/cli/nodes.sh"

found a
a=$(dir a)
listing() { # ID COUNTRY
	printf '{"id": "%s", "listing": {"title": {"en": "Rice %s"}, "spatial": [{"country": "%s"}], "theme": ["agri"]}}\n' "$1" "$1" "$2"
}
{ listing near KE && listing far PE; } >listings.jsonl
fedcat publish listings.jsonl --dir "$a" --force-new-log >/dev/null 2>&1 || fail "publish"

has() { # PATH TEXT
	get a "$1" >page
	grep -qF -- "$2" page || fail "$1 lacks $2: $(grep -v '^[.:@]' page | tail -n 60)"
}
lacks() {
	get a "$1" >page
	! grep -qF -- "$2" page || fail "$1 has $2"
}
headers() { curl -sS -o /dev/null -D - "http://$(address http a)$1" | tr -d '\r'; }
shows() { get a "$1" 2>/dev/null | grep -qF -- "$2"; }

mkdir "$a/site"
echo '<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>' >"$a/site/logo.svg"
printf '\357\273\277# Who we are\r\n\r\n## Address\r\n<script>alert(1)</script>\r\n' >"$a/site/imprint.md"
echo 'Wer wir sind' >"$a/site/imprint.de.md"
echo 'Qui nous sommes' >"$a/site/imprint.fr.md"
printf '# Names\nKE = Republic <of> Kenya\nke fr = République du Kenya\n' >"$a/site/names"
echo 'No *cookies* <b>' >privacy.txt

# Invalid values are refused by every check, with the name of the setting.
refused() { # LINE MESSAGE
	echo "$1" >"$a/config"
	fedcat config --dir "$a" >out 2>&1 && fail "fedcat config accepts $1"
	tr -s ' \n' ' ' <out | grep -qF -- "$2" || fail "$1: $(cat out)"
	fedcatd --dir "$a" --listen=127.0.0.1:0 --http=off --check >out 2>&1 && fail "--check accepts $1"
	grep -qF -- "$2" out || fail "$1: $(cat out)"
}
head -c 262145 /dev/zero >"$a/site/large"
mkfifo pipe
printf 'KE = One\n\nQQ = Two\n' >"$a/site/unknown"
printf 'KE = One\nke = Two\n' >"$a/site/twice"
printf 'good\n\351\n' >"$a/site/latin1"
refused 'site-colour = #12345' 'line 1: site-colour: "#12345" is not valid'
refused 'site-logo = names' 'not a PNG, JPEG, WebP or SVG image'
refused 'site-logo = large' 'limit 262144 bytes'
refused "site-logo = $work/pipe" 'not a regular file'
refused 'site-imprint = missing.md' 'site-imprint: '
refused 'site-imprint = latin1' 'latin1 line 2: invalid characters'
refused 'site-privacy = javascript://x' 'not a valid HTTP or HTTPS URL'
refused 'site-filter = rice' 'site-filter: "rice" is not a filter'
refused 'site-filter = land:KE' 'unknown facet "land"'
refused 'site-filter = country:QQ' 'not a known country'
refused 'site-filter = region:Atlantis' 'not a known region'
refused 'site-filter = member:b' 'no member "b"'
refused 'site-place-names = unknown' 'unknown line 3: "QQ"'
refused 'site-place-names = twice' 'twice line 2: KE already has a name for this language in line 1'
rm "$a/site/large"

# Without settings.
: >"$a/config"
start a
lacks / /imprint
headers /logo | grep -q '^HTTP/1.1 404' || fail "a logo without the setting"
headers /privacy | grep -q '^HTTP/1.1 404' || fail "a page without the setting"
tag=$(headers / | grep -i '^etag')

cat >"$a/config" <<END
site-title = Open <Data>
site-logo = logo.svg
site-colour = #ffcc00 # yellow
site-imprint = imprint.md
site-privacy = $work/privacy.txt
site-filter = country:Kenya region:"Eastern Africa"
site-place-names = names
END
kill -HUP "$(pid a)"
within 60 shows / 'Open &lt;Data&gt;'
[ "$(headers / | grep -i '^etag')" != "$tag" ] || fail "the ETag is unchanged"

# Every page, error pages too, has the title, the federation's name and the links.
for path in / /members /listing/a/near /nothing; do
	for text in 'Open &lt;Data&gt;</title>' '<small><bdi>Test</bdi></small>' 'rel="icon" href="/logo?v=' \
		'href="/imprint"' 'href="/privacy"'; do
		has $path "$text"
	done
	hash=$(python3 -c 'import base64, hashlib, re
style = re.search(b"<style>(.*--accent:#ffcc00.*?)</style>", open("page", "rb").read(), re.S)[1]
print(base64.b64encode(hashlib.sha256(style).digest()).decode())')
	headers $path | grep -qF "style-src 'self' 'sha256-$hash';" || fail "the policy of $path blocks its style"
done
headers /logo | grep -qi "^content-security-policy: default-src 'none';.* sandbox" || fail "the logo may run script"

has /imprint '<h2>Address</h2>'
has /imprint '&lt;script&gt;alert'
lacks /imprint '<h1>Imprint'
has '/imprint?lang=fr-CA' 'Qui nous sommes'
has '/imprint?lang=de' 'Wer wir sind'
has '/imprint?lang=es' 'Who we are'
has /privacy 'No *cookies* &lt;b&gt;'

# The filter applies to the home page only, and can be removed.
has / 'class="hero"'
has / 'Rice near'
lacks / 'Rice far'
has / '<input type="hidden" name="country" value="KE">'
has / 'href="/?industry=agriculture&amp;country=KE&amp;region=Eastern%20Africa"'
has / 'href="/?country=KE"'
has '/?country=KE' 'href="/?q="'
has '/?country=KE&lang=fr' 'href="/?lang=fr&amp;q="'
has '/?q=' 'class="hero"'
has '/?q=' 'Rice far'
has '/?q=' 'href="/?q=&amp;lang=fr"'
has '/?q=rice' /listing/a/far
has /api/v1/search 'Rice far'

for path in / '/?q=rice' /coverage /members /members/a/about /listing/a/near '/?usage=research+in+KE'; do
	has "$path" 'Republic &lt;of&gt; Kenya'
	lacks "$path" '>Kenya'
done
has '/members?lang=fr' 'République du Kenya'

# A changed file is reloaded; a broken one changes nothing, and doctor reports it.
echo 'Nous avons déménagé' >"$a/site/imprint.fr.md"
kill -HUP "$(pid a)"
within 60 shows '/imprint?lang=fr' 'Nous avons'
mv "$a/site/logo.svg" .
kill -HUP "$(pid a)"
within 60 grep -q 'reload failed, settings unchanged: site-logo' a.log
has /logo '<svg'
fedcat doctor --dir "$a" --json >out || :
jq -e '.checks[] | select(.check == "site") | .state == "bad"' out >/dev/null || fail "doctor: $(cat out)"
mv logo.svg "$a/site"

# A backup has the directory "site", and names the other files.
fedcat backup copy --dir "$a" | grep -qF "$work/privacy.txt is not in the backup" || fail "an omitted file is not named"
fedcat backup copy --dir "$a" --json >out
jq -e --arg file "$work/privacy.txt" '.omitted == [$file]' out >/dev/null || fail "backup: $(cat out)"
fedcat restore copy --dir restored >/dev/null
diff -r "$a/site" restored/site || fail "the files were not restored"

# External pages, and the advice for a public node.
advises() {
	fedcat doctor --dir "$a" --json >out || :
	jq -e '[.checks[].check] | index("contact")' out >/dev/null
}
printf 'site-privacy = https://example.org/privacy\npublic-url = http://%s\n' "$(address http a)" >"$a/config"
kill -HUP "$(pid a)"
within 60 shows / 'href="https://example.org/privacy"'
headers /privacy | grep -qi '^location: https://example.org/privacy$' || fail "no redirect"
advises || fail "no advice to set operator-contact: $(cat out)"
printf 'operator-contact = legal@example.org\nsite-title = Last\n' >>"$a/config"
kill -HUP "$(pid a)"
within 60 shows / 'Last</title>'
! advises || fail "advice despite operator-contact"
stop a
