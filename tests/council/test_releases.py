#!/usr/bin/env python3
"""The releases that CI builds, as the relay or a seat of an edition 4 federation."""
import sys

sys.dont_write_bytecode = True
from federation import PATIENT, Federation, await_charter, wait_for  # noqa: E402
from lost_host import check_lost_host  # noqa: E402
from released import check_seat, release, start_relayed  # noqa: E402
from runner import run_tests  # noqa: E402


def test_relay_0_1() -> None:
    """The relay stops before the edition and at the first approval, so the council waits until it is upgraded."""
    with Federation("abr", "--edition=1", council="ab") as federation:
        a, b, relay = start_relayed(federation, "0.1.0")
        edition = federation.draft([a, b], "--edition=4", "--yes")
        for node in (a, b):
            node.fedcat("charter", "submit", edition)
            node.await_amendment(2)
        charter = a.charter()
        motion = a.move("--name", "Voted", PATIENT)
        wait_for(lambda: relay.log(a)["state"] == "broken", "the relay to stop at the approval")
        assert relay.charter() == charter[:2]

        mirror = federation.start_mirror(relay, federation.rival(charter, 1))  # 0.1.0 cannot submit a rival
        await_charter(mirror.charter(), relay)
        wait_for(lambda: a.conflicts() == b.conflicts() == [1], "the relay's proof")
        assert a.charter() == b.charter() == charter

        relay.upgrade()
        federation.adopt(motion, [b])
        assert b.charter()[:-1] == charter
        await_charter(b.charter(), a, relay, mirror)


def test_seat_0_10() -> None:
    check_seat("0.10.0")


def test_lost_host_beside_0_10() -> None:
    check_lost_host(200, release("0.10.0"))


run_tests()
