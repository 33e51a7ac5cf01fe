"""Scenarios in which one node of an edition 4 federation runs a released version."""
from __future__ import annotations

import pathlib
import subprocess
import sys

from federation import Federation, Peer, await_charter, submit_rival, wait_for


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
