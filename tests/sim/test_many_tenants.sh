#!/bin/sh
# All stories of sim_hosting at the limit of a host, which is 1,000 tenants.
exec "${top_builddir:?}/tests/sim/sim_hosting" 1000
