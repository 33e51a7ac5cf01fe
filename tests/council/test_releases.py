#!/usr/bin/env python3
"""Released versions as the relay, a seat and an ordinary member of an edition 4 federation."""
from __future__ import annotations

import pathlib
import subprocess
import sys

sys.dont_write_bytecode = True
from federation import PATIENT, Federation, Peer, await_charter, submit_rival, wait_for  # noqa: E402
from runner import run_tests  # noqa: E402


def release(version: str) -> pathlib.Path:
    script = pathlib.Path(__file__).resolve().parents[1] / "upgrade/build_release.sh"
    built = subprocess.run([script, version], stdout=subprocess.PIPE, text=True, check=False)
    if built.returncode != 0:
        sys.exit(built.returncode)
    return pathlib.Path(built.stdout.strip())


def start_relayed(federation: Federation, version: str) -> list[Peer]:
    """Both seats, and any mirror, can reach only the member r, which runs the release."""
    a, b, relay = federation.nodes("abr")
    relay.build = release(version)
    federation.hurry()  # a release does not refill the announcement burst
    federation.network.split("ar", "br", ["mirror", "r"])
    relay.boot()
    for node in (a, b):
        node.boot("r")
    return [a, b, relay]


def check_relay(version: str) -> None:
    with Federation("abr", council="ab") as federation:
        a, b, relay = start_relayed(federation, version)
        federation.decide([a, b], "--name", "Relayed")

        # The relay has a conflict proof, but stays on the council's branch.
        submit_rival(relay, federation.rival(a.charter(), 2, is_smaller=False), 2)
        federation.decide([b, a], "--name", "Relayed with a proof")
        charter, mirror = a.charter(), federation.start_mirror(relay)
        await_charter(charter, b, relay, mirror)

        # It follows a rival with a smaller hash alone, and still relays the ballots.
        submit_rival(relay, federation.rival(charter, 3), 3)
        assert relay.charter()[3] != charter[3]
        wait_for(lambda: all(3 in node.conflicts() for node in (a, b, mirror)), "the relay's proof")
        assert a.charter() == b.charter() == mirror.charter() == charter
        federation.decide([a, b], "--name", "Relayed on another branch")
        assert a.charter()[:-1] == charter
        relay.fedcat("audit")

        relay.upgrade()
        await_charter(a.charter(), b, relay, mirror)


def test_relay_0_4() -> None:
    check_relay("0.4.0")


def test_relay_0_3() -> None:
    check_relay("0.3.0")


def test_relay_0_2() -> None:
    check_relay("0.2.0")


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


def check_seat(version: str) -> None:
    """The release has a seat and publishes. The node of b completes the ballots, although b does not vote."""
    with Federation("abr", council="abr") as federation:
        federation.members["r"].build = release(version)
        federation.hurry()
        a, b, old = federation.start("abr")
        federation.decide([a, old], "--name", "Voted by the release")
        federation.decide([old, a], "--name", "Proposed by the release")
        await_charter(a.charter(), b, old)
        assert old.status()["federation"]["name"] == "Proposed by the release"
        assert not any(node.conflicts() for node in (a, b, old))
        a.put("new", "From this version")
        old.put("old", "From the release")
        for node in (a, b, old):
            node.await_catalogue({"a/new": "From this version", "r/old": "From the release"})
        old.fedcat("audit")


def test_seat_0_5() -> None:
    check_seat("0.5.0")


def test_seat_0_4() -> None:
    """Its vote counts as an approval."""
    check_seat("0.4.0")


def test_relayed_remarks() -> None:
    """0.4.0 stores and forwards a reason, an objection and their clearing."""
    with Federation("abr", council="ab") as federation:
        a, b, relay = start_relayed(federation, "0.4.0")
        motion = a.move("--name", "Relayed", "--note", "It is shorter.", PATIENT)
        assert b.motion(motion)["note"]["text"] == "It is shorter."
        b.fedcat("charter", "object", motion["id"], "--note", "It is unclear.", PATIENT)
        a.fedcat("charter", "clear", motion["id"])
        wait_for(lambda: a.motion(motion)["objections"] and "note" not in b.motion(motion), "the remarks")
        federation.adopt(motion, [b])
        await_charter(a.charter(), b, relay)
        relay.fedcat("audit")


def test_routine_rotation() -> None:
    """0.4.0 rolls the log back to the cut-off, and accepts the same entries again under the new key."""
    with Federation("abr", council="ab") as federation:
        federation.members["r"].build = release("0.4.0")
        federation.hurry()
        a, b, old = federation.start("abr")
        for identifier in ("withdrawn", "erased"):
            a.put(identifier, "Early")
        motion = a.json("key", "rotate", "--online")
        a.fedcat("withdraw", "withdrawn")
        a.fedcat("withdraw", "erased", "--erase")
        a.put("late", "Late")
        old.await_catalogue({"a/late": "Late"})
        federation.adopt(motion, [b])
        await_charter(b.charter(), a, old)
        a.await_new_key()
        wait_for(lambda: old.status()["vector"] == a.status()["vector"], "the checkpoint of the new key")
        a.put("new", "New")
        old.await_catalogue({"a/late": "Late", "a/new": "New"})
        old.fedcat("audit")


run_tests()
