"""A host with kept keys, its peer, and sessions on the host's sockets."""
import os
import socket
import struct
from pathlib import Path
from typing import Any

from hosting import Node, fedcat, unpack
from signing import pack

NEW_PATH = os.environ["top_builddir"] = str(Path(os.environ["top_builddir"]).resolve())
os.environ["PATH"] = f"{NEW_PATH}:{os.environ['PATH']}"
host, peer = Node("host"), Node("peer")


class Session:
    """A connection that stays open between requests."""

    def __init__(self, member: str = "", has_token: bool = True, path: str = "publish/sock") -> None:
        self.socket = socket.socket(socket.AF_UNIX)
        self.socket.connect(str(host.directory / path))
        self.replies = self.socket.makefile("rb")
        if member:
            token = (host.directory / "editor/custody-token").read_text() if has_token else "0" * 64
            self.custody = self.ask("act-as", member=member, token=token)["custody"]

    def send(self, op: str, **fields: Any) -> None:
        request = pack({"op": op, **fields})
        self.socket.sendall(struct.pack(">I", len(request)) + request)

    def reply(self, op: str, **fields: Any) -> Any:
        self.send(op, **fields)
        return unpack(self.replies.read(int.from_bytes(self.replies.read(4), "big")))[0]

    def ask(self, op: str, **fields: Any) -> Any:
        reply = self.reply(op, **fields)
        assert "ok" in reply, (op, reply)
        return reply["ok"]

    def refuses(self, reason: str, op: str, **fields: Any) -> None:
        error = self.reply(op, **fields).get("error", {})
        assert reason in (error.get("code"), error.get("kind")), (op, reason, error)

    def signs_nothing(self, reason: str) -> None:
        before = sizes()
        self.refuses(reason, "publish-begin", items=items("refused"))
        self.refuses(reason, "withdraw", id="a")
        self.refuses(reason, "member-set", contact="refused@example.org")
        self.refuses(reason, "custody-sign")
        assert sizes() == before


def items(*ids: str) -> list[dict[str, Any]]:
    return [{"id": one, "listing": {"title": {"en": one}, "description": {"en": "Water points."}}} for one in ids]


def sizes(node: Node = host) -> dict[str, int]:
    return {one["name"]: one["entries"] for one in node.status()["members"]}


def sweep() -> int:
    return int(Session(path="control.sock").ask("custody-sweep")["deleted"])


def amend(*change: str) -> None:
    fedcat("host", "charter", "propose", *change)


def start(*flags: str, kill: bool = False, **more: str) -> None:
    host.stop(kill)
    host.start(*(flags or ["--custody=on"]), **more)
