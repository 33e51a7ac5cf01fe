#!/bin/bash
# Install a Debian system in DIRECTORY/root.  Usage, as root: make_root.sh DIRECTORY SUITE [PACKAGE]...
#
# Exits with 77 if the machine's apt mirror is unavailable.
set -euo pipefail
cd "$1"
suite=$2
shift 2

skip() {
	echo "SKIPPED: $*"
	exit 77
}

# Run a script in the new system.  Its mounts and processes end with its namespaces.
inside() { # SCRIPT [ARGUMENT]...
	unshare --pid --fork --kill-child --mount-proc=root/proc chroot root \
		env -i PATH=/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive ${http_proxy:+"http_proxy=$http_proxy"} \
		bash -o pipefail -ec "$1" bash "${@:2}"
}

mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' 'Label: Debian' | sed -n 1p)
[ -n "$mirror" ] || skip "apt knows no Debian mirror; run apt-get update"
debootstrap --variant=minbase "$suite" root "$mirror" 2>&1 | tee debootstrap.log || {
	grep -qE "Failed getting|Couldn't download" debootstrap.log && skip "the mirror of this machine cannot be reached"
	exit 1
}
cp /etc/hosts root/etc/hosts
printf '#!/bin/sh\nexit 101\n' >root/usr/sbin/policy-rc.d # start no services in the chroot
chmod +x root/usr/sbin/policy-rc.d
inside 'apt-get install -y --no-install-recommends -o Dpkg::Use-Pty=0 -o Dpkg::Options::=--force-unsafe-io "$@"' "$@"
inside 'apt-get clean'
