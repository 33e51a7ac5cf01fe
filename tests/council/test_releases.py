#!/usr/bin/env python3
"""Nodes of the latest release in a federation of edition 4."""
import sys

sys.dont_write_bytecode = True
from federation import Federation, await_charter  # noqa: E402
from fixtures import UPGRADE, build_release  # noqa: E402
from lost_host import check_lost_host  # noqa: E402
from runner import run_tests  # noqa: E402


def test_seat() -> None:
    """The release has a seat and publishes. The node of b completes the ballots, although b does not vote."""
    with Federation("abr", council="abr") as federation:
        federation.members["r"].build = release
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


def test_lost_host() -> None:
    check_lost_host(200, release)


release = build_release((UPGRADE / "releases").read_text().split()[-2])
run_tests()
