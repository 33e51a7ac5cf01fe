#!/bin/sh
# federation= pins an amendment, and moves the client off a losing branch of the charter.
# shellcheck source=tests/python/lib.sh
. "${srcdir:?}/tests/python/lib.sh"
needs fedcat
# shellcheck source=tests/cli/branches.sh
. "$srcdir/tests/cli/branches.sh"

"$python" - <<'END' || fail "the client"
from os import environ as env
from unittest import TestCase

from fedcat import VerificationError, connect

refused = TestCase().assertRaisesRegex
with refused(VerificationError, "has no amendment"):
    connect(env["loser_url"], federation=env["winning"])
with refused(VerificationError, "not 64 hexadecimal digits"):
    connect(env["loser_url"], federation=env["losing"][:16])
old = connect(env["loser_url"], federation=env["losing"])
assert old.federation == env["id"] and env["loser"] in old.dataset("d/rice-1").title
for pin in None, env["id"], env["common"]:
    with refused(VerificationError, "two amendments with the number 2.*federation="):
        connect(env["winner_url"], federation=pin)
for pin in env["winning"].upper(), env["winning"], None:
    assert env["winner"] in connect(env["winner_url"], federation=pin).dataset("d/rice-1").title
with refused(VerificationError, "conflicts"):
    old.dataset("d/rice-1")
END
