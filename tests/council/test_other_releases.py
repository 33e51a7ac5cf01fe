#!/usr/bin/env python3
"""The releases that CI omits, as the relay, a seat or an ordinary member of an edition 4 federation."""
import sys

sys.dont_write_bytecode = True
from federation import PATIENT, Federation, await_charter, wait_for  # noqa: E402
from released import check_relay, check_seat, release, start_relayed  # noqa: E402
from runner import run_tests  # noqa: E402


def test_relay_0_4() -> None:
    check_relay("0.4.0")


def test_relay_0_3() -> None:
    check_relay("0.3.0")


def test_relay_0_2() -> None:
    check_relay("0.2.0")


def test_seat_0_8() -> None:
    check_seat("0.8.0")


def test_seat_0_7() -> None:
    check_seat("0.7.0")


def test_seat_0_6() -> None:
    check_seat("0.6.0")


def test_seat_0_5() -> None:
    check_seat("0.5.0")


def test_seat_0_4() -> None:
    """Its vote counts as an approval."""
    check_seat("0.4.0")


def test_every_release_converges() -> None:
    """Two nodes of this version push to each other, except in edition 1, which is the only one that 0.1.0 reads."""
    for options, minors in (["--edition=1"], range(1, 10)), ([], range(2, 10)):
        builds = {chr(ord("b") + minor): release(f"0.{minor}.0") for minor in minors}
        with Federation("ab" + "".join(builds), *options, council="a") as federation:
            for name, build in builds.items():
                federation.members[name].build = build
            nodes, expected = federation.start(federation.members), {}
            for number in range(2):
                for node in nodes:
                    node.put(f"rain-{number}", "Rainfall")
                    expected[f"{node}/rain-{number}"] = "Rainfall"
                for node in nodes:
                    node.await_catalogue(expected)
            for node in nodes:
                assert not node.status().get("kept_out"), node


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
