"""A software authenticator, which signs with openssl, and a client for the officers' requests to fedcatd."""
from __future__ import annotations

import base64
import hashlib
import io
import json
import pathlib
import secrets
import socket
import struct
import subprocess
import tempfile
import urllib.parse
from typing import Any

from client import BUILD, Site, wait_for

URL = "https://edit.example.org"
ES256, EDDSA, RS256 = -7, -8, -257
GENERATE = {ES256: "EC -pkeyopt ec_paramgen_curve:P-256", EDDSA: "ED25519", RS256: "RSA -pkeyopt rsa_keygen_bits:2048"}


def encode(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def pack(value: Any) -> bytes:
    if isinstance(value, bool):
        return b"\xc3" if value else b"\xc2"
    if isinstance(value, int):
        return struct.pack(">Bq", 0xd3 if value < 0 else 0xcf, value)
    if isinstance(value, str):
        return struct.pack(">BI", 0xdb, len(value.encode())) + value.encode()
    if isinstance(value, bytes):
        return struct.pack(">BI", 0xc6, len(value)) + value
    if isinstance(value, dict):
        return struct.pack(">BH", 0xde, len(value)) + b"".join(pack(key) + pack(value[key]) for key in value)
    return struct.pack(">BH", 0xdc, len(value)) + b"".join(map(pack, value))


def unpack(stream: io.BufferedIOBase) -> Any:
    """MessagePack without negative or fractional numbers."""
    tag = stream.read(1)[0]
    if tag in (0xc0, 0xc2, 0xc3):
        return None if tag == 0xc0 else tag == 0xc3
    first, kind, width = max(row for row in (
        (0, "int", 0), (0x80, "map", 0), (0x90, "list", 0), (0xa0, "str", 0), (0xc4, "bin", 1), (0xcc, "int", 1),
        (0xd9, "str", 1), (0xdc, "list", 2), (0xde, "map", 2)) if row[0] <= tag)
    size = int.from_bytes(stream.read(width << tag - first), "big") if width else tag - first
    if kind == "map":
        return {unpack(stream): unpack(stream) for _ in range(size)}
    if kind == "list":
        return [unpack(stream) for _ in range(size)]
    return size if kind == "int" else stream.read(size) if kind == "bin" else stream.read(size).decode()


def ask(node: pathlib.Path, *requests: dict[str, Any], path: str = "publish/sock") -> Any:
    """Send requests to the restricted socket, or to another. Return the last answer, or the text of its error."""
    with socket.socket(socket.AF_UNIX) as connection, connection.makefile("rb") as replies:
        connection.connect(str(node / path))
        for request in map(pack, requests):
            connection.sendall(struct.pack(">I", len(request)) + request)
            replies.read(4)
            reply = unpack(replies)
    return reply["ok"] if "ok" in reply else reply["error"]["text"]


class Passkey:
    """create() and get() return a browser's fields or, with raw, the fields that fedcatd takes."""

    def __init__(self, algorithm: int = ES256) -> None:
        self.algorithm, self.id, self.counter, self.flags = algorithm, secrets.token_bytes(16), 0, 0x05
        self.secret = subprocess.run(["openssl", "genpkey", "-algorithm", *GENERATE[algorithm].split()],
                                     check=True, capture_output=True).stdout

    def respond(self, kind: str, challenge: str, origin: str, credential: bytes = b"") -> tuple[bytes, bytes]:
        client: dict[str, object] = {"type": f"webauthn.{kind}", "challenge": challenge, "origin": origin}
        text = json.dumps(client | {"crossOrigin": False}, separators=(",", ":"))
        if self.algorithm != ES256:  # some devices sort the keys, or escape slashes
            text = json.dumps(client, sort_keys=True).replace("/", "\\/")
        party = hashlib.sha256(str(urllib.parse.urlsplit(origin).hostname).encode()).digest()
        return (text.encode(),
                party + struct.pack(">BI", self.flags | (0x40 if credential else 0), self.counter) + credential)

    def create(self, challenge: str, origin: str, raw: bool = False) -> dict[str, str]:
        client, data = self.respond("create", challenge, origin, bytes(17) + bytes([len(self.id)]) + self.id)
        key = subprocess.check_output(["openssl", "pkey", "-pubout", "-outform", "DER"], input=self.secret)
        if raw:
            key = {ES256: key[-64:], EDDSA: key[-32:], RS256: b"\0" + key[-3:] + key[-261:-5]}[self.algorithm]
        return {"client_data": encode(client), "authenticator_data": encode(data), "key": encode(key)}

    def get(self, challenge: str, origin: str, raw: bool = False) -> dict[str, str]:
        client, data = self.respond("get", challenge, origin)
        with tempfile.TemporaryDirectory() as work:
            pathlib.Path(work, "key").write_bytes(self.secret)
            pathlib.Path(work, "message").write_bytes(data + hashlib.sha256(client).digest())
            signature = subprocess.check_output("openssl pkeyutl -sign -rawin -inkey key -in message".split(), cwd=work)
        if raw and self.algorithm == ES256:
            end = 4 + signature[3]
            signature = b"".join(part[-32:].rjust(32, b"\0") for part in (signature[4:end], signature[end + 2:]))
        return {"client_data": encode(client), "authenticator_data": encode(data), "signature": encode(signature)}


def register(node: pathlib.Path, link: str, passkey: Passkey, **changed: Any) -> Any:
    token = link.rpartition("/")[2]
    invitation = ask(node, {"op": "officer-invitation", "token": token})
    return ask(node, {"op": "officer-register", "token": token, "algorithm": passkey.algorithm,
                      **passkey.create(invitation["challenge"], invitation["origin"], raw=True), **changed})


def appoint(node: pathlib.Path, name: str, url: str, algorithm: int = ES256) -> Passkey:
    """Appoint an officer and register a passkey. In its origin, 127.0.0.1 becomes localhost."""
    added = subprocess.check_output([BUILD / "fedcat", "charter", "officer", "add", name, "--url", url,
                                     "--dir", node, "--json"])
    passkey = Passkey(algorithm)
    answer = register(node, json.loads(added)["link"], passkey)
    assert isinstance(answer, dict), answer
    return passkey


class Node(Site):
    """A council member whose officer is "amina"."""

    passkey: Passkey

    def ask(self, op: str, **fields: Any) -> Any:
        return ask(self.dir, {"op": f"officer-{op}", **fields})

    def start(self, nodes: list[Node]) -> None:
        self.start_node("--peers=" + ",".join(f"{n.dir.name}@{n.listener('gossip')}" for n in nodes if n.node))

    def listener(self, kind: str) -> str:
        return dict(line.split()[:2] for line in (self.dir / "addresses").read_text().splitlines())[kind]

    def await_confirmation(self) -> None:
        wait_for(lambda: self.json("status")["signing"]["confirmed"], "confirmation of the log")

    def signed(self, action: str, subject: str, passkey: Passkey | None = None, origin: str = URL) -> dict[str, str]:
        fields = {"officer": "amina", "action": action, "subject": subject}
        issued = self.ask("challenge", **fields)
        return {**fields, "nonce": issued["nonce"], **(passkey or self.passkey).get(issued["challenge"], origin, True)}

    def draft(self, verb: str, **fields: str) -> Any:
        return self.ask("draft", changes=[{"verb": verb, **fields}])

    def propose(self, draft: Any) -> Any:
        assert isinstance(draft, dict), draft
        return self.ask("act", amendment=draft["amendment"], **self.signed("propose", draft["id"]))

    def motion(self, motion: Any) -> Any:
        assert isinstance(motion, dict), motion
        return wait_for(lambda: [m for m in self.json("charter", "list")["motions"] if m["id"] == motion["id"]],
                        "the motion")[0]

    def vote(self, motion: Any) -> Any:
        return self.ask("act", **self.signed("vote", self.motion(motion)["id"]))

    def move(self, *options: str) -> Any:
        return self.json("charter", "propose", "--online", *options)

    def await_voters(self, motion: Any, *voters: str) -> None:
        wait_for(lambda: set(voters) <= set(self.motion(motion)["voters"]), f"the votes of {voters}")
