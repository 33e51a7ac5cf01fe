#!/bin/sh
# The Debian package: it is built with the packages that the build needs, and what it installs is what there is.
# `tools/package` makes it, which takes minutes and is not done here.
set -eu
: "${srcdir:?}"
fail() {
	echo "FAILED: $*" >&2
	exit 1
}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# dpkg-buildpackage has a compiler, and debhelper has autotools.  The package's build downloads nothing.
awk '$1 == "build" && $2 !~ /^(autoconf|automake|build-essential|ca-certificates|curl)$/ {print $2}' "$srcdir/tools/packages" |
	sort >"$work/build"
sed -n '/^Build-Depends:/,/^[A-Z]/s/^ \([a-z0-9.+-]*\),$/\1/p' "$srcdir/debian/control" |
	grep -vE '^(bash-completion|dh-sequence-installsysusers)$' | sort >"$work/control"
cmp "$work/build" "$work/control" || fail "debian/control builds with other packages: $(diff "$work/build" "$work/control")"

manual=$(awk '$1 == "manual" {printf "%s%s", separator, $2; separator = ", "}' "$srcdir/tools/packages")
grep -qxF "Build-Depends-Indep: $manual" "$srcdir/debian/control" || fail "debian/control must build fedcat-doc with $manual"

# dpkg-shlibdeps finds the libraries.  Every other package that the programs need at run time must be named.
for package in $(awk '$1 == "run" && $2 !~ /^z?lib/ {print $2}' "$srcdir/tools/packages"); do
	field=Depends
	case $package in restic | openssh-client) field=Recommends ;; esac # only off-site backups need them
	grep -qE "^$field:.* $package(,|\$)" "$srcdir/debian/control" || fail "debian/control does not depend on $package"
done

version=$(sed -n 's/^AC_INIT(\[fedcat\], \[\(.*\)\])$/\1/p' "$srcdir/configure.ac")
head -n 1 "$srcdir/debian/changelog" | grep -qF "fedcat ($version)" || fail "debian/changelog is not of $version"
grep -qF "## $version" "$srcdir/docs/changelog.md" || fail "docs/changelog.md has nothing of $version"
