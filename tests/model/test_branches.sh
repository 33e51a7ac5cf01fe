#!/bin/bash
# The rules for rival amendments keep a settled amendment, and simpler rules do not.  branches.pml explains the
# definitions.  To save time, three keys get three amendment numbers (LAST=15), but four keys only two (LAST=7).
set -euo pipefail
model=branches.pml
. "${srcdir:?}/tests/model/spin.sh"

holds K=3 LAST=15
holds K=3 LAST=15 BAD=1
holds K=4 LAST=7
holds K=4 LAST=7 BAD=1
holds K=4 LAST=7 BAD=3

violates settled K=3 LAST=7 HASH
violates settled K=3 LAST=7 LONGEST

# These two cases can need `fedcat charter submit --replace`.
violates single K=3 LAST=7 SPLIT
violates untied K=4 LAST=7 TIE
