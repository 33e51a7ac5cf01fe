#!/usr/bin/env python3
"""Votes on nodes that have no connection, or that lack a member's newest entries."""
from __future__ import annotations

import sys

sys.dont_write_bytecode = True
from federation import PATIENT, Federation, Peer, wait_for  # noqa: E402
from runner import run_tests  # noqa: E402


def send_bundle(sender: Peer, receiver: Peer) -> str:
    path = sender.work / f"bundle-{next(sender.federation.serial)}"
    sender.fedcat("bundle", "export", path)
    return receiver.fedcat("bundle", "import", path).stdout


def test_bundles() -> None:
    """Without fedcatd, each import continues the ballots. A node without a seat adopts their result."""
    with Federation("abc", council="ab") as federation:
        a, b, c = federation.nodes("abc")
        motion = a.move("--name", "Voted")
        assert "answered the council" not in send_bundle(a, b)
        vote = b.approve(motion)
        assert (vote["approved"], vote["taken"], vote["waiting_for"]) == (True, False, ["a"]), vote
        assert b.approve(motion) == vote
        assert "Approved, waiting for a's node" in b.fedcat("charter", "list").stdout
        for sender, receiver in ((b, a), (a, b), (b, a)):
            assert len(a.charter()) == len(b.charter()) == 1
            assert "answered the council" in send_bundle(sender, receiver)
        for node in (b, c):
            send_bundle(a, node)
        assert [node.charter()[-1].hash for node in (a, b, c)] == [motion["id"]] * 3


def isolate_voter(federation: Federation) -> tuple[Peer, Peer, dict[str, str]]:
    a, b = federation.start("ab")
    motion = b.motion(a.move("--name", "Voted", PATIENT))
    b.await_confirmation()
    a.halt()
    wait_for(lambda: not b.json("status")["peers"], "the end of the connection")
    return a, b, motion


def test_vote_waits_for_nodes() -> None:
    with Federation("ab", council="ab") as federation:
        a, b, motion = isolate_voter(federation)
        vote = b.approve(motion)
        assert (vote["taken"], vote["waiting_for"]) == (False, ["a"]) and len(b.charter()) == 1, vote
        assert b.status()["motions"]["waiting_for"] == ["a"]
        a.boot()
        b.await_amendment(1)
        [event] = [line for line in (b.work / "fedcatd.log").read_text().splitlines() if "event=charter-vote" in line]
        assert f"motion={motion['id']} amendment=1" in event, event


def test_rate_limit_hides_nothing_from_a_suspension() -> None:
    """The member has used up its announcements for the next hour when it erases a listing."""
    with Federation("abc", council="ab") as federation:
        a, b, c = federation.start("abc")
        federation.decide([a, b], "--checkpoint-seconds=3600")
        c.await_amendment(1)
        for number in range(121):
            c.put("private", f"Version {number}")
        c.put("kept", "Kept")
        motion = a.move("--suspend", "c")
        c.fedcat("withdraw", "private", "--erase")
        b.await_catalogue({"c/kept": "Kept"})
        federation.adopt(motion, [b])
        assert b.catalogue() == {"c/kept": "Kept"}


run_tests()
