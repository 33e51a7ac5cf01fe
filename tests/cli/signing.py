"""A member's log, written from docs/formats.md, so that tests can sign valid and invalid batches."""

import base64
import copy
import hashlib
import random
import struct
from typing import Any, Optional

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

PUT, WITHDRAW, STATE, MEMBER = 1, 2, 6, 7
SEED = 42
salts = random.Random(SEED)


def sha(*parts: bytes) -> bytes:
    return hashlib.sha256(b"".join(parts)).digest()


def pack(value: Any) -> bytes:
    """MessagePack, not always in its shortest form."""
    if value is None or isinstance(value, bool):
        return {None: b"\xc0", False: b"\xc2", True: b"\xc3"}[value]
    if isinstance(value, int):
        return bytes([value]) if value < 128 else b"\xce" + struct.pack(">I", value)
    if isinstance(value, str):
        return b"\xdb" + struct.pack(">I", len(value.encode())) + value.encode()
    if isinstance(value, bytes):
        return b"\xc6" + struct.pack(">I", len(value)) + value
    if isinstance(value, dict):
        return bytes([0x80 + len(value)]) + b"".join(pack(key) + pack(value[key]) for key in sorted(value))
    return b"\xdc" + struct.pack(">H", len(value)) + b"".join(map(pack, value))


def split(count: int) -> int:
    return 1 << (count - 1).bit_length() - 1


def tree_root(leaves: list[bytes]) -> bytes:
    if len(leaves) <= 1:
        return leaves[0] if leaves else sha()
    half = split(len(leaves))
    return sha(b"\1", tree_root(leaves[:half]), tree_root(leaves[half:]))


def tree_path(leaves: list[bytes], start: int, width: int = 1) -> list[bytes]:
    """The proof of the aligned subtree of that width which contains the leaf at start."""
    if len(leaves) <= width:
        return []
    half = split(len(leaves))
    if start < half:
        return tree_path(leaves[:half], start, width) + [tree_root(leaves[half:])]
    return tree_path(leaves[half:], start - half, width) + [tree_root(leaves[:half])]


def view_root(rows: list[tuple[bytes, int]]) -> bytes:
    prefix = b"fedcat-trie-v1"
    if len(rows) <= 1:
        return sha(prefix, b"\1", rows[0][0], struct.pack(">Q", rows[0][1])) if rows else sha(prefix, b"\0")
    bit = 256 - (int.from_bytes(rows[0][0], "big") ^ int.from_bytes(rows[-1][0], "big")).bit_length()
    left = [row for row in rows if not row[0][bit // 8] >> 7 - bit % 8 & 1]
    return sha(prefix, b"\2", struct.pack(">H", bit), view_root(left), view_root(rows[len(left):]))


def zstd_frame(data: bytes) -> bytes:
    frame, step = b"\x28\xb5\x2f\xfd\xa0" + struct.pack("<I", len(data)), 128 * 1024
    for at in range(0, len(data), step):
        block = data[at:at + step]
        frame += (len(block) << 3 | (at + step >= len(data))).to_bytes(3, "little") + block
    return frame


class Log:
    def __init__(self, federation: str, member: str, index: int, seed: bytes) -> None:
        self.federation, self.member, self.index, self.seed = federation, member, index, seed
        self.entries: list[bytes] = []
        self.leaves: list[bytes] = []
        self.view: dict[bytes, tuple[int, int]] = {}
        self.start = 0  # of the next batch

    def branch(self) -> "Log":
        other = copy.copy(self)
        other.entries, other.leaves, other.view = list(self.entries), list(self.leaves), dict(self.view)
        return other

    def append(self, *fields: Any) -> None:
        self.entries.append(pack(list(fields)))
        self.leaves.append(sha(b"\0", self.entries[-1]))

    def add(self, kind: int, name: str, body: Any, has_prev: bool = True) -> "Log":
        key = sha(b"fedcat-thing-v1\0", bytes([PUT if kind == WITHDRAW else kind]), name.encode())
        prev = self.view[key][0] if has_prev and key in self.view else None
        self.view[key] = (len(self.entries), kind)
        self.append(kind, name, 1700000000, prev, salts.randbytes(16), body)
        return self

    def put(self, *names: str, text: str = "Water") -> "Log":
        for name in names:
            self.add(PUT, name, {"title": {"en": name}, "description": {"en": text}})
        return self

    def close(self, extra_live: int = 0, root: Optional[bytes] = None) -> "Log":
        kinds = [kind for _, kind in self.view.values()]
        root = root or view_root(sorted((key, index) for key, (index, _) in self.view.items()))
        self.append(STATE, "", 1700000000, None, salts.randbytes(16),
                    [kinds.count(PUT) + extra_live, kinds.count(WITHDRAW), root])
        return self

    def public_key(self) -> bytes:
        return Ed25519PrivateKey.from_private_bytes(self.seed).public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)

    def sign(self, message: bytes) -> bytes:
        return Ed25519PrivateKey.from_private_bytes(self.seed).sign(message)

    def note(self) -> bytes:
        origin = f"fedcat/{self.federation[:16]}/{self.member}".encode()
        text = b"%s\n%d\n%s\n" % (origin, len(self.leaves), base64.b64encode(tree_root(self.leaves)))
        key_id = sha(origin, b"\n\1", self.public_key())[:4]
        return text + "\n\u2014 ".encode() + origin + b" " + base64.b64encode(key_id + self.sign(text)) + b"\n"

    def records(self, level: int = 8) -> list[tuple[bytes, bytes]]:
        """The checkpoint, and the entries since the last call in chunks of at most 2^level."""
        records, size, width = [(b"H", struct.pack(">I", self.index) + self.note())], len(self.entries), 1 << level
        while self.start < size:
            end = min(size, (self.start // width + 1) * width)
            records.append((b"C", pack([2, self.index, size, level, self.start,
                                        tree_path(self.leaves, self.start, width),
                                        zstd_frame(pack(self.entries[self.start:end]))])))
            self.start = end
        return records

    def bundle(self, records: list[tuple[bytes, bytes]]) -> bytes:
        data = f"fedcat-bundle v1 {self.federation}\n".encode()
        data += b"".join(kind + struct.pack(">I", len(payload)) + payload for kind, payload in records)
        return data + b"E" + struct.pack(">IQ", 40, len(records)) + sha(data)

    def batch(self, level: int = 8) -> bytes:
        return self.bundle(self.close().records(level))

    def authorization(self, time: int) -> str:
        message = b"fedcat-log-request-v1\0" + bytes.fromhex(self.federation) + struct.pack(">Q", time)
        return f"Fedcat-Member {time}.{self.sign(message + self.member.encode()).hex()}"
