#!/bin/sh
# `fedcat dictionary install` with a mock apt-get and lt-print, the system's table, and the advice of `doctor`.
set -eu
. "${srcdir:?}/tests/cli/lib.sh"
found
export FEDCAT_DIR="$work/hd/nbs" XDG_DATA_DIRS="relative:$work/share"
cat >data.json <<-'END'
	{"@type": "dcat:Catalog", "dataset": [
	{"identifier": "fr-rain", "title": {"fr": "Pluie"}, "language": ["fr"]},
	{"identifier": "es-sun", "title": {"es": "Sol"}, "language": ["es"]}
	]}
END
expect 0 fedcat publish data.json --rejects 0

mkdir bin share
cat >bin/apt-get <<-END
	#!/bin/sh
	PATH='$PATH'
	cd '$work'
	echo "\$*" | tee -a apt.log
	[ ! -e offline ] || exit 100
	mkdir -p share/dictd share/apertium/apertium-eng-spa
	entry() {
		printf '%s\n%s\n' "\$2" "\$3" >"share/dictd/freedict-\$1.dict"
		printf '%s\tA\t%s\n' "\$2" "\$4" >"share/dictd/freedict-\$1.index"
	}
	for package; do
		case \$package in
		*-eng-fra) entry eng-fra rain pluie L ;;
		*-fra-eng) entry fra-eng pluie rain L ;;
		dict-freedict-*) entry "\${package#dict-freedict-}" taxi taxi K ;;
		apertium-eng-spa)
			printf '0\t1\ts\ts\n1\t2\tu\to\n2\t3\tn\tl\n3\n' >share/apertium/apertium-eng-spa/eng-spa.autobil.bin
			printf '0\t1\ts\ts\n1\t2\to\tu\n2\t3\tl\tn\n3\n' >share/apertium/apertium-eng-spa/spa-eng.autobil.bin ;;
		lttoolbox-dev) ln -s "\$(command -v cat)" bin/lt-print ;;
		esac
	done
END
chmod +x bin/apt-get
# The programs are copied, because another user may be unable to reach the build directory.
cp "$top_builddir/fedcat" "$top_builddir/fedcatd" bin/
install() {
	PATH=$work/bin fedcat dictionary install "$@"
}

expect 2 install en
expect 2 install fr nonsense
expect 3 install zh
says out CC-CEDICT
expect 0 install French --dry-run
says out 'apt-get install --yes --no-install-recommends dict-freedict-eng-fra dict-freedict-fra-eng'
[ ! -e apt.log ] && [ ! -e hd/nbs/words ] || fail "--dry-run changed something"

fedcatd --listen 127.0.0.1:0 --http off --peers= 2>log &
daemon=$!
trap 'kill "$daemon" 2>/dev/null || :; rm -rf "$work"' EXIT
# shellcheck source=tests/cli/within.sh
. "$srcdir/tests/cli/within.sh"
within 30 test -s hd/nbs/addresses
fedcat doctor >out || :
grep -Eq "fedcat dictionary install en (fr es|es fr)'" out || fail "doctor does not suggest the command: $(cat out)"
kill "$daemon"
wait "$daemon" || :

if [ "$(id -u)" -eq 0 ]; then
	chmod 755 "$work" hd
	chown -R 65534:65534 hd/nbs
	touch offline
	expect 1 install fr
	says err 'apt-get did not install'
	rm offline apt.log
	expect 4 env PATH="$work/bin" "$(command -v setpriv)" --reuid 65534 --regid 65534 --clear-groups \
		fedcat dictionary install fr
	says out 'sudo apt-get install'
	[ ! -e apt.log ] || fail "apt-get ran without root"
else
	expect 4 install fr
	says out 'sudo apt-get install'
	bin/apt-get dict-freedict-eng-fra dict-freedict-fra-eng dict-freedict-eng-spa dict-freedict-spa-eng \
		apertium-eng-spa lttoolbox-dev >/dev/null
fi

expect 0 install en fr zh --json
python3 - <<-'END'
	import json
	report = json.load(open("out"))
	assert [d["state"] for d in report["dictionaries"]] == ["added", "added"], report
	assert [u["language"] for u in report["unavailable"]] == ["zh"] and report["command"] is None, report
END
expect 0 install es
says out 'added    apertium-eng-spa'
finds() {
	expect 0 fedcat search "$1" --lang en --json
	says out "$2"
}
finds rain fr-rain
finds sun es-sun
[ "$(stat -c %u hd/nbs/words)" = "$(stat -c %u hd/nbs)" ] || fail "the table has another owner"

# A repetition changes nothing, even without the packages.
before=$(stat -c %i hd/nbs/words)$(cat apt.log)
mv share away
expect 0 install fr
says out 'present  freedict-eng-fra'
[ "$(stat -c %i hd/nbs/words)$(cat apt.log)" = "$before" ] || fail "the repetition did something"
mv away share

# A node without a table uses the system's, as in a container.
mkdir share/fedcat
echo mine >share/fedcat/words.new
expect 0 install fr --output share/fedcat/words --dir nowhere
grep -qx mine share/fedcat/words.new || fail "--output replaced another file"
rm hd/nbs/words
finds rain fr-rain
printf 'sun\tsol\n' >terms-eng-spa.tsv
expect 0 fedcat dictionary add terms-eng-spa.tsv
finds rain fr-rain
finds sun es-sun
[ -z "$(find hd/nbs ! -user "$(stat -c %u hd/nbs)")" ] || fail "files of another owner: $(ls -lR hd/nbs)"
expect 0 fedcat dictionary remove terms-eng-spa freedict-eng-fra freedict-fra-eng
expect 0 fedcat search rain --lang en --json
! grep -q fr-rain out || fail "the removed dictionaries still translate"
[ "$(id -u)" -eq 0 ] || end_test "the installation of packages for another user's node, which needs root"
