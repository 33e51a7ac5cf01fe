"""A federation of real nodes on a network that can be split.

    with Federation("abcd", council="abc") as federation:
        a, b, c, d = federation.start("abcd")
        federation.decide([a, b], "--suspend", "d")
"""
from __future__ import annotations

import base64
import contextlib
import dataclasses
import glob
import hashlib
import http.client
import io
import itertools
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Callable, Iterable, Sequence
from typing import Any

from network import Network

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "editor"))
from client import TIMEOUT_S  # noqa: E402
from officer import Node, pack, unpack  # noqa: E402

HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))
PATIENT = f"--timeout={TIMEOUT_S}"


def wait_for(condition: Callable[[], Any], what: str) -> Any:
    """Poll less and less often, because a condition that queries five nodes competes with them for the processor."""
    start = time.monotonic()
    while not (result := condition()):
        elapsed = time.monotonic() - start
        assert elapsed < 2 * TIMEOUT_S, f"timed out waiting for {what}"
        time.sleep(min(0.05 + elapsed / 4, 2))
    return result


@dataclasses.dataclass(frozen=True)
class Amendment:
    """Copies of an amendment are equal, whichever signatures they have."""

    hash: str
    changes: Any = dataclasses.field(compare=False, repr=False)
    encoded: bytes = dataclasses.field(compare=False, repr=False)


def is_interrupted(result: subprocess.CompletedProcess[str]) -> bool:
    """A node that switches to a new key restarts, which ends the commands in progress."""
    return result.returncode == 7 or "closed the connection" in " ".join((result.stdout + result.stderr).split())


class Peer(Node):
    """The node of a member, or a mirror."""

    def __init__(self, federation: Federation, name: str) -> None:
        super().__init__(proxy=False)
        self.federation, self.name, self.dir = federation, name, federation.work / "nodes" / name
        self.environment = {key: value for key, value in self.environment.items() if "proxy" not in key.lower()}
        self.clock_error = 0  # in days

    def __repr__(self) -> str:
        return self.name

    def __exit__(self, kind: object, *details: object) -> None:
        if kind is not None:
            print(f"=== node {self}", file=sys.stderr)
            for command in (["status"], ["charter", "list"]):
                print(self.fedcat(*command, status=None).stdout, file=sys.stderr)
        self.federation.network.listeners.pop(self.name, None)
        super().__exit__(kind, *details)

    def fedcat(self, *arguments: Any, status: int | None = 0) -> subprocess.CompletedProcess[str]:
        """Repeat a command that is interrupted or must wait for a log, unless the caller checks the exit status."""
        def attempt() -> Any:
            result = Node.fedcat(self, *arguments, status=None)
            must_wait = status == 0 and "is complete only up to" in " ".join((result.stdout + result.stderr).split())
            return (status is None or not (is_interrupted(result) or must_wait)) and result
        result = wait_for(attempt, f"{arguments} on {self}")
        assert status in (None, result.returncode), result
        return result

    def boot(self, peers: Iterable[str] = (), *options: str) -> None:
        """Start the node, which dials these members, or else all. It ignores the addresses in their logs."""
        network = self.federation.network
        addresses = [f"{name}@{network.address(self.name, name)}"
                     for name in peers or self.federation.members if name != self.name]
        self.start_node("--private-addresses=no", "--peers=" + ",".join(addresses), *options)
        network.listeners[self.name] = lambda: self.listener("gossip")

    def halt(self, kill: bool = False) -> None:
        assert self.node is not None and self.node.poll() is None, f"the node of {self} has crashed"
        del self.federation.network.listeners[self.name]
        self.stop_node(kill)

    def set_clock(self) -> None:
        """Give the stopped node and its commands the federation's date, plus this node's error."""
        if days := self.federation.age + self.clock_error:
            libraries = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
            assert libraries, "libfaketime is missing; run tools/install-packages slow"
            sanitizer = os.environ.get("ASAN_OPTIONS", "") + ":verify_asan_link_order=0"
            self.environment |= {"LD_PRELOAD": libraries[0], "FAKETIME": f"{days:+}d", "NO_FAKE_STAT": "1",
                                 "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0",
                                 "ASAN_OPTIONS": sanitizer}
        elif self.environment.pop("FAKETIME", None):
            del self.environment["LD_PRELOAD"]

    def restore(self) -> None:
        """Replace the stopped node with its backup, and copy the current keys back, as the manual says."""
        keys = {path: path.read_bytes() for path in self.dir.glob("member.key*")}
        self.fedcat("restore", self.work / "backup", "--yes")
        (self.dir / "member.key.next").unlink(missing_ok=True)
        for path, key in keys.items():
            path.touch(0o600)
            path.write_bytes(key)
        self.boot()

    def is_confirmed(self) -> bool:
        signing = self.json("status").get("signing")  # absent until a restored node's charter names its key
        return bool(signing and signing["confirmed"])

    def is_recovering(self) -> bool:
        return (self.dir / "recovering").exists() and not (self.node and self.is_confirmed())

    def get(self, path: str) -> bytes:
        """A node that switches to a new key closes its ports for a moment."""
        def attempt() -> list[bytes]:
            assert self.node is not None and self.node.poll() is None, f"the node of {self} has crashed"
            try:
                with HTTP.open(f"http://{self.listener('http')}{path}", timeout=TIMEOUT_S) as response:
                    return [response.read()]
            except (OSError, http.client.HTTPException) as error:
                if getattr(error, "code", 503) != 503:
                    raise
                return []
        return wait_for(attempt, f"{path} on {self}")[0]

    def status(self) -> Any:
        return json.loads(self.get("/api/v1/status")) if self.node else self.json("status")

    def log(self, member: Peer) -> Any:
        return next(one for one in self.status()["members"] if one["name"] == member.name)

    def conflicts(self) -> list[int]:
        return list(self.status()["federation"]["conflicts"])

    def checks(self) -> list[Any]:
        return list(json.loads(self.fedcat("health", "--json", status=None).stdout)["checks"])

    def charter(self) -> list[Amendment]:
        data = self.get("/charter") if self.node else (self.dir / "charter").read_bytes()
        stream, amendments = io.BytesIO(data), []
        while (start := stream.tell()) < len(data):
            body = unpack(stream)[0]
            amendments.append(Amendment(hashlib.sha256(body).hexdigest(), unpack(io.BytesIO(body))["changes"],
                                        data[start:stream.tell()]))
        return amendments

    def catalogue(self) -> dict[str, str]:
        """The title of each listing, by MEMBER/ID."""
        return {f"{one['member']}/{one['id']}": one["listing"]["title"]["en"]
                for one in map(json.loads, self.get("/api/v1/export").splitlines())}

    def listing_file(self, identifier: str, title: str) -> pathlib.Path:
        path = self.work / "listing.jsonl"
        path.write_text(json.dumps({"id": identifier, "listing": {"title": {"en": title}}}) + "\n")
        return path

    def put(self, identifier: str, title: str, *options: str) -> None:
        self.fedcat("publish", self.listing_file(identifier, title), PATIENT, *options)

    def approve(self, motion: Any) -> Any:
        return self.json("charter", "vote", motion["id"], PATIENT)

    def await_amendment(self, number: int) -> None:
        wait_for(lambda: len(self.charter()) > number, f"amendment {number} on {self}")

    def await_new_key(self) -> None:
        wait_for((self.dir / "member.key.old").exists, f"the change of key on {self}")
        wait_for(self.is_confirmed, f"the confirmation of the log of {self}")

    def await_catalogue(self, expected: dict[str, str]) -> None:
        wait_for(lambda: self.catalogue() == expected, f"{expected} on {self}")


class Federation(contextlib.ExitStack):
    """Each member's name is one letter. options go to `fedcat federation create`."""

    def __init__(self, names: str, *options: str, council: str) -> None:
        super().__init__()
        self.work = pathlib.Path(self.enter_context(tempfile.TemporaryDirectory(prefix="fedcat.", dir="/tmp")))
        self.network = self.enter_context(contextlib.closing(Network()))
        self.serial = itertools.count()
        self.age = 0  # the days by which all correct clocks are ahead of this machine's
        self.members = {name: self.add(name) for name in names}
        self.seats, self.threshold = self.nodes(council), len(council) // 2 + 1
        founder = self.seats[0]
        mirror_key = founder.json("key", "make", self.work / "mirror.key")["public"]
        specs = [f"--member={name}=Institute {name},country=KE" for name in names]
        specs[0] += f",node={mirror_key}"
        founder.fedcat("federation", "create", "Test", "--out", self.work / "nodes", "--council", ",".join(council),
                       *specs, *options)
        for seat in self.seats:
            (seat.work / "founding.key").touch(0o600)
            (seat.work / "founding.key").write_bytes((seat.dir / "member.key").read_bytes())

    def add(self, name: str) -> Peer:
        return self.push(Peer(self, name))

    def nodes(self, names: Iterable[str]) -> list[Peer]:
        return [self.members[name] for name in names]

    def start(self, names: Iterable[str]) -> list[Peer]:
        for node in self.nodes(names):
            node.boot()
        return self.nodes(names)

    def start_mirror(self, peer: Peer, charter: pathlib.Path | None = None) -> Peer:
        """Start an empty node of the first member. It has one peer, and by default only amendment 0."""
        mirror = self.add("mirror")
        mirror.set_clock()
        mirror.fedcat("init", "--charter", charter or self.work / "nodes/charter",
                      "--node-key", self.work / "mirror.key")
        mirror.boot([peer.name])
        return mirror

    def draft(self, signers: Sequence[Peer], *changes: str) -> pathlib.Path:
        path = self.work / f"draft-{next(self.serial)}.txt"
        signers[0].fedcat("charter", "propose", *changes, "--output", path)
        for node in signers[1:]:
            node.fedcat("charter", "sign", path)
        return path

    def hurry(self) -> None:
        """Before the nodes start, adopt amendment 1, which lets them announce a checkpoint every second."""
        path = self.draft(self.seats[:self.threshold], "--checkpoint-seconds=1")
        for node in self.members.values():
            node.fedcat("charter", "submit", path)

    def adopt(self, motion: Any, voters: Sequence[Peer]) -> None:
        for node in voters:
            node.approve(motion)
        for node in voters:
            node.await_amendment(motion["number"])
            assert node.motion(motion)["state"] == "adopted", node.motion(motion)

    def decide(self, voters: Sequence[Peer], *changes: str) -> None:
        """The first voter proposes the motion."""
        motion = voters[0].move(*changes, PATIENT)
        self.adopt(motion, voters[1:])
        voters[0].await_amendment(motion["number"])

    def rival(self, charter: list[Amendment], number: int, is_smaller: bool = True) -> pathlib.Path:
        """A charter file that ends with a rival of that number, signed with the founding council's keys."""
        bodies = (pack({"v": 1, "number": number, "prev": bytes.fromhex(charter[number - 1].hash),
                        "time": int(time.time()),
                        "changes": [["profile", {"name": f"Rival {attempt}", "limits": {"checkpoint_s": 1}}]]})
                  for attempt in itertools.count())
        body = next(one for one in bodies if (hashlib.sha256(one).hexdigest() < charter[number].hash) == is_smaller)
        outdated = self.add(f"outdated-{next(self.serial)}")
        (outdated.work / "charter").write_bytes(b"".join(one.encoded for one in charter[:number]))
        outdated.fedcat("init", "--charter", outdated.work / "charter")
        path, text = outdated.work / "rival.txt", base64.encodebytes(pack([body, []])).decode()
        path.write_text(f"-----BEGIN FEDCAT AMENDMENT-----\n{text}-----END FEDCAT AMENDMENT-----\n")
        for seat in self.seats[:self.threshold]:
            outdated.fedcat("charter", "sign", path, "--key", seat.work / "founding.key")
        outdated.fedcat("charter", "submit", path)
        return outdated.dir / "charter"


def submit_rival(node: Peer, path: pathlib.Path, number: int) -> None:
    """The node stores the conflict, whether or not it adopts the rival."""
    result = node.fedcat("charter", "submit", path, status=None)
    assert result.returncode in (0, 4), result
    wait_for(lambda: number in node.conflicts(), f"the conflict on {node} after {result}")


def await_charter(charter: list[Amendment], *nodes: Peer) -> None:
    for node in nodes:
        wait_for(lambda: node.charter() == charter, f"the same charter on {node}")
