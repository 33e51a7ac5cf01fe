#!/bin/bash
# Write a root file system to standard output, as a small substitute for the image in an emulated guest.
# It has the built programs, and this machine's shells, basic utilities and libraries.
set -euo pipefail
: "${srcdir:?}" "${top_builddir:?}"
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
cd "$root"
umask 022
chmod 755 .
mkdir -p etc tmp usr/{bin,lib,lib64,local/bin} var/lib
ln -s usr/{bin,lib,lib64} .
install -d -m 775 -o 10001 -g 0 var/lib/fedcat
install -d -m 770 -o 10001 -g 0 backup
echo 'fedcat:x:10001:10001::/var/lib/fedcat:/usr/sbin/nologin' >etc/passwd
echo 'fedcat:x:10001:' >etc/group
install -s "$top_builddir"/{fedcat,fedcatd,fedcat-editor,fedcat-reader} usr/bin
install "$top_builddir/fedcat-setup" "$top_builddir/fedcat-offsite" usr/bin
find "$srcdir/tools/container" -maxdepth 1 -type f -executable -exec install -t usr/local/bin {} +
dpkg -L bash coreutils dash diffutils findutils grep mawk sed tar | grep -E '^(/usr)?/bin/.' |
	xargs cp -t usr/bin /usr/bin/{flock,restic}
ln -s mawk usr/bin/awk
curl=/lib/x86_64-linux-gnu/$(sed -n 's/.*CURL "\(.*\)"/\1/p' "$top_builddir/tools/load/sonames.h")
# ldd fails for scripts.  The cache finds libraries in other folders, such as those of a newer compiler.
{ echo " $curl" && ldd usr/bin/* "$curl" 2>/dev/null || :; } | grep -oP '\s(/usr)?\K/\S+' | sort -u |
	xargs cp --parents -t . /etc/ld.so.cache /etc/ssl/certs/ca-certificates.crt
tar -c --numeric-owner .
