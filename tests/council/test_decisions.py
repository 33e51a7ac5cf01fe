#!/usr/bin/env python3
"""A council of real nodes decides despite abandoned drafts, absent seats, stolen keys and late rivals."""
from __future__ import annotations

import sys
import time

sys.dont_write_bytecode = True
from federation import PATIENT, Federation, Peer, await_charter, wait_for  # noqa: E402
from runner import run_tests  # noqa: E402


def test_abandoned_drafts() -> None:
    """Signing a file does not restrict a seat's ballot for the same number."""
    with Federation("abc", council="abc") as federation:
        a, b, c = federation.start("abc")
        for node in (a, b, c):
            federation.draft([node], "--name", f"Draft of {node}")
        federation.decide([a, b], "--name", "Voted")
        await_charter(a.charter(), b, c)
        assert len(c.charter()) == 2 and c.status()["federation"]["name"] == "Voted"
        assert not any(node.conflicts() for node in (a, b, c))


def test_rotation_with_absent_seat() -> None:
    """The rotating seat is needed for both thresholds, and for the next decision without its retired key."""
    with Federation("abc", council="abc") as federation:
        a, b, c = federation.start("abc")
        a.put("early", "Early")
        b.await_confirmation()
        c.halt(kill=True)
        motion = a.json("key", "rotate", "--online")
        a.fedcat("withdraw", "early", "--erase")
        a.put("late", "Late")
        federation.adopt(motion, [b])
        a.await_new_key()
        (a.dir / "member.key.old").unlink()
        federation.decide([b, a], "--name", "Voted")
        c.boot()
        await_charter(a.charter(), b, c)
        for node in (a, b, c):
            node.await_catalogue({"a/late": "Late"})
            node.fedcat("audit")


def test_suspension_after_wrong_clock() -> None:
    """A suspended member cannot correct its future dates, so they do not degrade the other nodes."""
    with Federation("abc", council="ab") as federation:
        federation.members["c"].clock_error = 365
        federation.members["c"].set_clock()
        a, b, c = federation.start("abc")
        c.put("early", "Early")
        a.await_catalogue({"c/early": "Early"})
        assert [one for one in a.checks() if "from c are in the future" in one["text"]]
        federation.decide([a, b], "--suspend", "c")
        assert not [one for one in a.checks() if one["state"] == "degraded"], a.checks()


def operator_page_while_connected(node: Peer) -> bytes:
    """When two nodes dial each other, one may close the first connection before the other has the second."""

    def read() -> bytes:
        page = node.get("/operator")
        return b"" if b"not connected to any other node" in page else page

    return bytes(wait_for(read, f"a peer of {node}"))


def test_operator_page_names_wrong_clock() -> None:
    """A connected member whose clock is wrong is stale, but not out of contact."""
    for days, alert in ((365, b"timestamps from b are in the future"), (-3, b"its clock may be wrong")):
        with Federation("ab", council="a") as federation:
            federation.members["b"].clock_error = days
            federation.members["b"].set_clock()
            a, b = federation.start("ab")
            b.put("rice", "Rice")
            a.await_catalogue({"b/rice": "Rice"})
            page = operator_page_while_connected(a)
            assert a.log(b)["old"] and alert in page and b"No contact" not in page, (days, a.checks())


def test_rotation_with_thief() -> None:
    """A routine rotation keeps the node's own entries, but none from a second node with the same key."""
    with Federation("abc", council="ab") as federation:
        federation.hurry()
        a, b, c = federation.start("abc")
        motion = c.json("key", "rotate", "--online", PATIENT)
        c.put("own", "Own")
        thief = federation.add("thief")
        c.fedcat("backup", thief.work / "backup")
        thief.fedcat("restore", thief.work / "backup")
        thief.put("stolen", "Stolen", "--force-new-log")
        thief.fedcat("bundle", "export", thief.work / "bundle")
        a.fedcat("bundle", "import", thief.work / "bundle")
        c.await_catalogue({"c/own": "Own", "c/stolen": "Stolen"})
        federation.adopt(motion, [a, b])
        for node in (a, b, c):
            node.await_catalogue({"c/own": "Own"})


def test_restore_after_rotation() -> None:
    """The backup's charter does not name the current key. The seat catches up, and its ballots are needed again."""
    with Federation("ab", council="ab") as federation:
        a, b = federation.start("ab")
        a.fedcat("backup", a.work / "backup")
        federation.adopt(a.json("key", "rotate", "--online", PATIENT), [b])
        a.await_new_key()
        a.put("late", "Late")
        b.await_catalogue({"a/late": "Late"})
        a.halt()
        a.restore()
        wait_for(a.is_confirmed, "the confirmation of the restored log")
        federation.decide([a, b], "--name", "Voted")
        assert a.catalogue() == {"a/late": "Late"}


def test_erasure_and_suspension() -> None:
    """A motion's cut-off moves past an erasure. A file's cannot, so a new node gets that log with a hole."""
    with Federation("abcd", council="ab") as federation:
        federation.hurry()
        a, b, c, d = federation.start("abcd")
        for node in (c, d):
            node.put("kept", "Kept")
            node.put("erased", "Erased")
        for node in (a, b):
            wait_for(lambda: len(node.catalogue()) == 4, "the listings")
        motion, draft = a.move("--suspend", "c", PATIENT), federation.draft([a, b], "--suspend", "d")
        for node in (c, d):
            node.fedcat("withdraw", "erased", "--erase")
        for node in (a, b):
            node.await_catalogue({"c/kept": "Kept", "d/kept": "Kept"})
        b.fedcat("charter", "submit", draft)
        b.approve(motion)
        b.await_amendment(3)
        mirror = federation.start_mirror(b)
        mirror.await_catalogue({"c/kept": "Kept", "d/kept": "Kept"})
        wait_for(lambda: mirror.status()["holes"] == ["d/erased"], "the hole")


def test_ten_decisions() -> None:
    """At the default announcement rate, a series of decisions does not wait."""
    with Federation("abc", council="abc") as federation:
        a, b, c = federation.start("abc")
        start = time.monotonic()
        for number in range(1, 11):
            federation.decide([a, b], "--name", f"Decision {number}")
        await_charter(a.charter(), b, c)
        print(f"ten decisions took {time.monotonic() - start:.1f} s")
        assert len(c.charter()) == 11 and c.status()["federation"]["name"] == "Decision 10"
        assert not any(node.conflicts() for node in (a, b, c))


run_tests()
