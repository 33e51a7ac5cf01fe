"""Generate the valid and broken logs: python3 make_logs.py >logs.json

Each element of the output has these fields:

    name, rule   the case, and the rule of docs/formats.md that it shows
    charter      amendment 0, with the one member "nbs", and for a case about holes a key rotation (base64)
    bundle       that member's log (base64); its signature and proofs are always valid
    verdict      "valid"; "broken" if the member broke the rule; "incomplete" if only this copy must be refused
    listings     the ids of the current listings of a valid log, without its holes, or else null
    holes        the ids of the holes of a valid log, or else null

The output is reproducible. This file shares no code with fedcat or the mirror.
"""
import dataclasses
import json
import struct
from collections.abc import Callable, Iterable
from typing import Any

from make_vectors import FOUNDING, TIME, admit, amend, b64, encode, public, record, rotate, secret, sha, trie
from msgpack import packb

PUT, WITHDRAW, STATE = 1, 2, 6
FIELDS = "kind", "id", "time", "prev", "salt", "body"


class Raw(bytes):
    """A value that is already encoded."""


def pack(value: Any) -> bytes:
    return bytes(value) if isinstance(value, Raw) else packb(value)


@dataclasses.dataclass
class Leaf:
    """Log computes prev and a state entry's body. An edit then changes a field's value, or the "bytes" of the entry."""

    kind: int
    name: str = ""
    body: Any = None
    is_pruned: bool = False
    edits: dict[str, Callable[[Any], Any]] = dataclasses.field(default_factory=dict)


def put(name: str, title: str = "Rice", is_pruned: bool = False, **edits: Any) -> Leaf:
    return Leaf(PUT, name, {"title": {"en": title}}, is_pruned, edits)


def withdraw(name: str, is_pruned: bool = False, **body: Any) -> Leaf:
    return Leaf(WITHDRAW, name, body, is_pruned)


def state(is_pruned: bool = False, **edits: Any) -> Leaf:
    return Leaf(STATE, "", None, is_pruned, edits)


def frame(content: bytes) -> bytes:
    """A zstd frame of uncompressed blocks, which no version of the library can change."""
    blocks = [content[at:at + 65536] for at in range(0, len(content), 65536)]
    return b"\x28\xb5\x2f\xfd\xa0" + struct.pack("<I", len(content)) + b"".join(
        (len(block) << 3 | (number == len(blocks))).to_bytes(3, "little") + block
        for number, block in enumerate(blocks, 1))


class Log:
    """The leaves follow a pruned subtree with `start` leaves, which is 0 or a power of two."""

    def __init__(self, leaves: list[Leaf], start: int = 0) -> None:
        self.start, self.size = start, start + len(leaves)
        self.entries: dict[int, bytes] = {}
        self.hashes = {(0, start): sha(b"history")}
        view: dict[bytes, tuple[int, Leaf]] = {}
        for index, leaf in enumerate(leaves, start):
            prev, body = None, leaf.body
            if leaf.kind == STATE:
                kinds = [each.kind for _, each in view.values()]
                body = [kinds.count(PUT), kinds.count(WITHDRAW), trie([(key, at) for key, (at, _) in view.items()])[0]]
            else:
                key = record(leaf.kind, leaf.name)
                prev, view[key] = view.get(key, [None])[0], (index, leaf)
            values = zip(FIELDS, (leaf.kind, leaf.name, TIME, prev, bytes(16), body))
            entry = b"\x96" + b"".join(pack(leaf.edits[name](value) if name in leaf.edits else value)
                                       for name, value in values)
            entry = leaf.edits.get("bytes", bytes)(entry)
            self.hashes[index, index + 1] = sha(b"\0", entry)
            if not leaf.is_pruned:
                self.entries[index] = entry
        self.listings = sorted(leaf.name for _, leaf in view.values() if leaf.kind == PUT)

    def hash(self, start: int, end: int) -> bytes:
        if (start, end) not in self.hashes:
            middle = start + (1 << (end - start - 1).bit_length() - 1)
            self.hashes[start, end] = sha(b"\1", self.hash(start, middle), self.hash(middle, end))
        return self.hashes[start, end]

    def end(self, first: int, level: int) -> int:
        return min((first >> level) + 1 << level, self.size)

    def chunk(self, number: int, first: int, level: int, is_maximal: bool = True) -> list[Any]:
        """The last element is the list of items, which bundle() packs."""
        items, at, end = [], first, self.end(first, level)
        while at < end:
            limit = min([end, *(index for index in self.entries if index >= at)]) if is_maximal else at + 1
            height = max(h for h in range(60) if h == 0 or (at % (1 << h) == 0 and at + (1 << h) <= limit))
            height = max(height, self.start.bit_length() - 1) if at == 0 else height
            items.append(self.entries[at] if at in self.entries else [height, self.hash(at, at + (1 << height))])
            at += 1 << height
        siblings = [((first >> h ^ 1) << h, h) for h in range(level, (self.size - 1).bit_length())]
        proof = [self.hash(at, self.end(at, h)) for at, h in siblings if at < self.size]
        return [2, number, self.size, level, first, proof, items]

    def note(self, charter: list[Any], name: str, extension: bytes = b"", key: str = "") -> bytes:
        origin = f"fedcat/{sha(charter[0][0]).hex()[:16]}/{name}".encode()
        text = b"%s\n%d\n%s\n%s" % (origin, self.size, b64(self.hash(0, self.size)), extension)
        signature = sha(origin, b"\n\1", public(key or name))[:4] + secret(key or name).sign(text)
        return text + "\n— ".encode() + origin + b" " + b64(signature) + b"\n"


def found(names: Iterable[str]) -> list[Any]:
    return amend([], *FOUNDING[:2], *(admit(index, name, name) for index, name in enumerate(names)))


def records(number: int, note: bytes, chunks: list[list[Any]]) -> list[tuple[bytes, bytes]]:
    packed = [[*chunk[:-1], frame(packb(chunk[-1])) if isinstance(chunk[-1], list) else chunk[-1]] for chunk in chunks]
    return [(b"H", struct.pack(">I", number) + note),
            *((b"C", bytes([0x90 + len(chunk)]) + b"".join(map(pack, chunk))) for chunk in packed)]


def bundle(charter: list[Any], parts: list[tuple[bytes, bytes]]) -> bytes:
    data = b"fedcat-bundle v1 %s\n" % sha(charter[0][0]).hex().encode()
    data += b"".join(kind + struct.pack(">I", len(payload)) + payload for kind, payload in parts)
    return data + b"E" + struct.pack(">IQ", 40, len(parts)) + sha(data)


CASES = [
    ("update and withdrawal", "valid", "prev is the index of the newest entry with the same record key, or nil.",
     [put("rice"), put("tea"), state(), put("rice", "Paddy"), withdraw("tea", reason="Duplicate"), state(),
      put("tea", "Tea"), put("maize", "Maize"), withdraw("maize"), state()]),
    ("other kinds", "valid", "Each kind has its own record keys, and its body may be any value. A batch may be empty.",
     [put("details"), Leaf(7, "details", {}), Leaf(99, "details", b"later"), state(), Leaf(7, "details"), state(),
      state()]),
    ("erasure after a withdrawal", "valid", "A withdrawal that erases may follow another withdrawal.",
     [put("rice"), put("tea"), state(), withdraw("tea"), state(), withdraw("tea", erase=True), state()]),
    ("older versions erased", "valid", "After a pruned subtree, prev may name an entry that is absent.",
     [put("rice", "Private", True), put("tea"), state(), withdraw("rice", erase=True), put("rice"), state()]),
    ("pruned history", "valid", "After a pruned subtree, only the counts of the last state entry can be checked.",
     [put("rice", "1", True), put("tea", "1", True), put("maize", "1", True), state(True), put("rice", "2"), state(),
      put("rice", "3", True), state(True), put("rice", "4"), put("tea", "2"), withdraw("maize"), state()]),
    ("current entry omitted", "incomplete", "Every current entry must be present.",
     [put("rice"), put("tea", "Tea", True), state(), put("rice", "Paddy"), state()]),
    ("update without prev", "broken", "prev is nil only in the first entry with its record key.",
     [put("rice"), state(), put("rice", "Paddy", prev=lambda _: None), state()]),
    ("prev of another id", "broken", "prev is the index of the newest entry with the same record key.",
     [put("rice"), put("tea"), state(), put("rice", "Paddy", prev=lambda _: 1), state()]),
    ("old prev after a pruned subtree", "broken", "Even after a pruned subtree, prev cannot precede a present version.",
     [put("rice", "1", True), state(True), put("rice", "2"), state(), put("rice", "3", prev=lambda _: 0), state()]),
    ("withdrawal of an unknown id", "broken", "The first entry of a listing cannot be a withdrawal, even if it erases.",
     [put("rice"), state(), withdraw("tea", erase=True), state()]),
    ("second withdrawal", "broken", "A withdrawal that does not erase must follow a put.",
     [put("rice"), state(), withdraw("rice"), state(), withdraw("rice", reason="Again"), state()]),
    ("state entry with prev", "broken", "The prev of a state entry is nil.",
     [put("rice"), state(), put("tea"), state(prev=lambda _: 1)]),
    ("wrong count", "broken", "Every state entry counts the current listings and withdrawals before it.",
     [put("rice"), state(body=lambda body: [2, *body[1:]]), put("tea"), state()]),
    ("wrong view root", "broken", "The last state entry has the root of the view.",
     [put("rice"), put("tea"), state(body=lambda body: [*body[:2], bytes(32)])]),
    ("no state entry", "broken", "The last leaf of a checkpoint is a state entry.",
     [put("rice"), state(), put("tea")]),
    ("short salt", "broken", "Each field of an entry has its type and length.",
     [put("rice", salt=lambda _: bytes(15)), state()]),
]


# The first list of leaves ends at a cut-off. The last element is the chunk's field with the holes.
LOST = [put("rice"), put("tea", "Tea", True), put("maize", "Maize", True), state()]
HOLE_CASES: list[tuple[str, str, str, list[Leaf], list[Leaf], list[Any]]] = [
    ("holes", "valid", "A current listing before the newest cut-off may be a hole, which counts as a current put.",
     LOST, [], [1, "tea", 2, "maize"]),
    ("hole beside a new listing", "valid", "A hole stays current until a later entry supersedes it.",
     LOST, [put("maize", "Maize"), put("wheat", "Wheat"), state()], [1, "tea"]),
    ("superseded holes", "valid", "A later entry may name a hole as its prev.",
     LOST, [put("tea", "Tea"), withdraw("maize"), state()], [1, "tea", 2, "maize"]),
    ("hole with another id", "incomplete", "The view root authenticates the id of a hole.",
     LOST, [], [1, "tea", 2, "millet"]),
    ("holes with exchanged indices", "incomplete", "The view root authenticates the index of a hole.",
     LOST, [], [1, "maize", 2, "tea"]),
    ("hole omitted", "incomplete", "Every current entry must be present or a hole.",
     LOST, [], [1, "tea"]),
    ("hole after the cut-off", "incomplete", "A hole lies before its log's newest cut-off.",
     [put("rice"), state()], [put("tea", "Tea", True), state()], [2, "tea"]),
    ("hole at a present entry", "incomplete", "A hole lies inside a pruned subtree.",
     LOST, [], [0, "rice", 1, "tea", 2, "maize"]),
    ("holes out of order", "incomplete", "The holes of a chunk are in log order.",
     LOST, [], [2, "maize", 1, "tea"]),
    ("empty list of holes", "incomplete", "A chunk of version 3 has 1 to 256 holes.",
     [put("rice"), state()], [], []),
]


def describe(name: str, verdict: str, rule: str, charter: list[Any], parts: list[tuple[bytes, bytes]],
             log: Log, holes: list[str]) -> dict[str, Any]:
    is_valid = verdict == "valid"
    return {"name": name, "rule": rule, "charter": b64(encode(charter)).decode(),
            "bundle": b64(bundle(charter, parts)).decode(), "verdict": verdict,
            "listings": [one for one in log.listings if one not in holes] if is_valid else None,
            "holes": holes if is_valid else None}


def published() -> str:
    founding, cases = found(["nbs"]), []
    for name, verdict, rule, leaves in CASES:
        log = Log(leaves)
        parts = records(0, log.note(founding, "nbs"), [log.chunk(0, 0, (log.size - 1).bit_length())])
        cases.append(describe(name, verdict, rule, founding, parts, log, []))
    for name, verdict, rule, before, after, holes in HOLE_CASES:
        cut, log = Log(before), Log(before + after)
        charter = amend(founding, rotate({"size": cut.size, "root": cut.hash(0, cut.size),
                                          "note": cut.note(founding, "nbs")}))
        _, *fields, items = log.chunk(0, 0, (log.size - 1).bit_length())
        parts = records(0, log.note(charter, "nbs", key="new" if after else ""), [[3, *fields, holes, items]])
        current = sorted(set(holes[1::2]) - {leaf.name for leaf in after})
        cases.append(describe(name, verdict, rule, charter, parts, log, current))
    return json.dumps(cases, indent=1) + "\n"


if __name__ == "__main__":
    print(published(), end="")
