#!/bin/sh
# All stories of sim_hosting and sim_burst at the limit of a host, which is 1,000 tenants.
"${top_builddir:?}/tests/sim/sim_burst" 1000 || exit
exec "${top_builddir:?}/tests/sim/sim_hosting" 1000
