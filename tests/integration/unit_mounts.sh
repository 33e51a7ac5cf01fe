#!/bin/bash
# Reproduces the mounts of a systemd unit around the node directory $dir, without systemd.  Source it after nodes.sh.
# shellcheck disable=SC2154 # dir and work belong to the test

# paths UNIT SETTING: the setting's paths within the node directory, relative to it.
paths() {
	sed -n "s/^$2=//p" "$1" | tr ' ' '\n' | sed -n -E 's#^(-?/var/lib/)?fedcat(/([^:]*))?(:ro)?$#./\3#p'
}

inside() { nsenter --target "$service" --mount -- "$@"; }

bind() { # OPTION PATH
	if [ -d "$dir/$2" ]; then inside mkdir -p "$dir/$2"; else inside touch "$dir/$2"; fi
	inside mount --bind -o "$1" "$work/host/$2" "$dir/$2"
}

# confine UNIT: create the mount namespace in which `inside` runs commands.
confine() {
	local path
	mkfifo hold
	unshare --mount --propagation private sh -c 'touch unshared && read -r _ <hold' &
	service=$! nodes="$nodes $!"
	within 60 test -e unshared
	mkdir host
	inside mount --bind "$dir" "$work/host"
	for path in $(paths "$1" TemporaryFileSystem); do inside mount -t tmpfs none "$dir/$path"; done
	for path in $(paths "$1" StateDirectory); do mkdir -p "$dir/$path" && bind rw "$path"; done
	for path in $(paths "$1" BindPaths); do bind rw "$path"; done
	for path in $(paths "$1" BindReadOnlyPaths); do bind ro "$path"; done
	for path in $(paths "$1" TemporaryFileSystem); do inside mount -o remount,bind,ro "$dir/$path"; done
	inside umount "$work/host"
}
