#!/bin/sh
# Write the archive of a fixture, without the files that only running programs need.
# Usage: pack.sh ARCHIVE PATH...
set -eu
XZ_OPT=-9e tar --owner=0 --group=0 --sort=name --exclude=lock --exclude=lock.mdb --exclude=addresses -cJf "$@"
