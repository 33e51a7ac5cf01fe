#!/bin/sh
# A restore (story 0) and an offline mirror (story 2) at the limit of a host, which is 1,000 tenants.
# Story 4, in which members have moved and the peer sends 500 bytes a second, still forks logs at this size.
set -eu
for story in 0 2; do
	"${top_builddir:?}/tests/sim/sim_hosting" 1000 "$story"
done
