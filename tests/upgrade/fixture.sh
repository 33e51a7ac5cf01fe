# shellcheck shell=sh
# Opens the nodes that a release has stored.  Source it after tests/cli/nodes.sh.

# unpack NAME VERSION FUNCTION: replace the directory "federation" with the one in data/NAME-VERSION.tar.xz.  Only with
# UPDATE=1 is the release built, and the function run with its programs to write the archive again.
unpack() {
	archive=${srcdir:?}/tests/upgrade/data/$1-$2.tar.xz
	if [ -n "${UPDATE:-}" ]; then
		programs=$("$srcdir/tests/upgrade/build_release.sh" "$2") || exit
		current=$PATH PATH=$programs:$PATH
		rm -rf federation
		"$3"
		PATH=$current
		"$srcdir/tests/upgrade/pack.sh" "$archive" federation
	fi
	rm -rf federation
	tar -xJf "$archive" --no-same-owner
}
