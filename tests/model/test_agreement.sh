#!/bin/bash
# The ballots are final and finish, and each safeguard is necessary.  agreement.pml explains the definitions.
# The numbers of motions (M) and rounds (R) are chosen to keep the stage to about two CPU minutes.
set -euo pipefail
model=agreement.pml
. "${srcdir:?}/tests/model/spin.sh"

holds N=3 T=2 M=3 R=4
holds N=4 T=3 M=2 R=4
holds N=5 T=3 M=2 R=2

# Later cut-offs and expiry.
holds N=3 T=2 M=3 R=3 CUT_OFF
holds N=5 T=3 M=2 R=2 CUT_OFF
holds N=3 T=2 M=3 R=3 CUT_OFF STALE
holds N=3 T=2 M=3 R=3 EXPIRY
holds N=4 T=3 M=2 R=3 EXPIRY

# A council of 2 of 3 changes itself.
holds M=2 R=3 NEW=14 U=2 # a rotation
holds M=2 R=3 NEW=15 U=3 # an added seat
holds M=2 R=3 NEW=3 U=2  # a removed seat
holds M=2 R=3 NEW=7 U=3  # a higher threshold
holds M=2 R=3 NEW=31 U=3 # two added seats
holds M=2 R=3 NEW=24 U=2 # a wholly new council

# Motion M lacks votes here, so rivals need three motions.
holds N=4 T=3 M=3 R=3 LIARS=1
holds N=3 T=2 M=3 R=3 LIARS=1 NO_FINALITY
violates finality N=3 T=2 M=3 R=3 LIARS=1

violates finality N=4 T=2 M=2 R=3
violates finality M=2 R=3 NO_BALLOTS
violates finality M=2 R=3 NO_FIRM
violates approval N=4 T=3 M=3 R=3 LIARS=1 NO_VOTES
violates progressed M=2 R=3 NEW=24 U=2 NO_NEW
violates finality M=2 R=3 NO_RECOVERY
violates progressed M=2 R=3 DRAFT
violates kept M=2 R=3 CUT_OFF NO_RAISE
violates kept M=2 R=3 CUT_OFF NO_ORDER
violates kept M=3 R=3 CUT_OFF STALE NO_SECOND
violates lapsed M=2 R=3 EXPIRY NO_LEAVE
