"""Decode a draft's plan and the entries of a bundle, independently of the programs that wrote them."""
from __future__ import annotations

import io
import pathlib
import struct
from collections.abc import Iterator
from compression import zstd
from typing import Any, NamedTuple

import msgpack

# The format is in tools/editor/draft/plan_file.h.
HEAD = struct.Struct(">BBBqqB")
OUTCOMES = "new changed unchanged rejected left-out missing withdraw erase conflict".split()
TEXTS = "id given_id title place kind path found expected reason base hold former_id".split()
SPANS = "listing old repairs record conflicts paths".split()
ENTRY_KINDS = {1: "put", 2: "withdraw", 6: "state"}


class Plan(NamedTuple):
    items: list[dict[str, Any]]
    summary: dict[str, Any]


class Entry(NamedTuple):
    log: int
    kind: str
    id: str
    prev: int | None
    salt: bytes
    body: bytes


def read_plan(path: pathlib.Path) -> Plan:
    """Read the file `plan` or `result` of a draft.  The spans of its items stay encoded."""
    data = path.read_bytes()
    plan = Plan([], msgpack.unpackb(data[int.from_bytes(data[-8:]):-8]))
    stream = io.BytesIO(data)
    assert stream.readline() == b"fedcat-plan-2\n", path
    for _ in range(sum(plan.summary["counts"])):
        item = dict(zip(("outcome", "action", "hidden", "entry", "seen", "flags"), HEAD.unpack(stream.read(HEAD.size))))
        item["outcome"] = OUTCOMES[item["outcome"]]
        for name in TEXTS:
            item[name] = stream.read(int.from_bytes(stream.read(4)) + 1)[:-1].decode()
        for name in SPANS:
            item[name] = stream.read(int.from_bytes(stream.read(4)))
        plan.items.append(item)
    return plan


def read_entries(bundle: pathlib.Path) -> Iterator[Entry]:
    """Yield the puts, the withdrawals and the states that end their batches, except pruned ones."""
    stream = io.BytesIO(bundle.read_bytes())
    stream.readline()
    while (record := stream.read(1)) != b"E":
        payload = stream.read(int.from_bytes(stream.read(4)))
        if record != b"C":
            continue
        _, log, *_, packed = msgpack.unpackb(payload)
        for entry in msgpack.unpackb(zstd.decompress(packed) if isinstance(packed, bytes) else packed[1]):
            if isinstance(entry, bytes):
                fields = msgpack.Unpacker(io.BytesIO(entry))
                fields.read_array_header()
                kind, name, _time, prev, salt = (fields.unpack() for _ in range(5))
                if kind in ENTRY_KINDS:
                    yield Entry(log, ENTRY_KINDS[kind], name, prev, salt, entry[fields.tell():])
