"""Receipts: docs/formats.md, "Receipt" and "View root"."""
from dataclasses import dataclass, field
from typing import Any

from ._charter import Charter
from ._checkpoint import Checkpoint, parse_checkpoint
from ._encoding import array, binary, decimal, integer, msgpack, sha256, typed, unbase64, unpack
from ._errors import require
from ._merkle import includes

RECEIPT_BYTES_MAX = 400 << 10
ENTRY_BYTES_MAX = 256 << 10
PUT, WITHDRAW, STATE, MEMBER = 1, 2, 6, 7
CLAIMS = {PUT: "current", WITHDRAW: "withdrawn", MEMBER: "member details"}
TRIE = b"fedcat-trie-v1"


@dataclass(frozen=True)
class Receipt:
    """A proven claim: "current", "withdrawn", "superseded", "absent", "member details" or "not understood"."""
    federation: str
    member: str
    id: str
    claim: str
    attested: int | None
    kind: int | None = field(repr=False)
    body: dict[str, Any] = field(repr=False)
    checkpoint: Checkpoint = field(repr=False)
    data: bytes = field(repr=False)
    entry: int = 0  # its number, from 1; 0 if there is none
    pin: str = field(default="", repr=False)  # the number with the start of its leaf hash, as in a citation


def _entry(data: Any, limit: int) -> tuple[int, str, Any]:
    require(len(typed(data, bytes, "an entry")) <= limit, "an entry is too large")
    kind, name, time, prev, salt, body = array(unpack(data, unique=False), "an entry", 6)
    typed(time, int, "an entry's time")
    binary(salt, "an entry's salt", 16)
    if prev is not None:
        integer(prev, "an entry's predecessor")
    return integer(kind, "an entry's kind", 1, 255), typed(name, str, "an entry's id"), body


def _view_root(state: Any, proof: list[bytes], checkpoint: Checkpoint) -> bytes:
    kind, name, body = _entry(state, 256)
    require(kind == STATE and not name
            and includes(checkpoint.root, checkpoint.size, checkpoint.size - 1, state, proof),
            "the state entry is not the checkpoint's last leaf")
    live, withdrawn, root = array(body, "the state", 3)
    integer(live, "a count")
    integer(withdrawn, "a count")
    return binary(root, "the view root")


def _newest(kind: int, name: str, leaf: Any, path: list[Any], root: bytes) -> int | None:
    """Prove the index of a record's newest entry, or that it has none."""
    if leaf is None:
        require(not path and root == sha256(TRIE, b"\0"), "the view is not empty")
        return None
    wanted = sha256(b"fedcat-thing-v1\0", bytes([PUT if kind == WITHDRAW else kind]), name.encode())
    key, index = array(leaf, "the trie leaf", 2)
    value = sha256(TRIE, b"\1", binary(key, "a record key"), integer(index, "an index").to_bytes(8, "big"))
    bit = 256
    for step in reversed(path):
        bit = integer(array(step, "a trie step", 2)[0], "a trie bit", 0, bit - 1)
        sibling, mask = binary(step[1], "a trie hash"), 0x80 >> bit % 8
        require(key[bit // 8] & mask == wanted[bit // 8] & mask, "the trie path belongs to another id")
        children = sibling + value if key[bit // 8] & mask else value + sibling
        value = sha256(TRIE, b"\2", bit.to_bytes(2, "big"), children)
    require(value == root, "the trie path does not lead to the view root")
    return int(index) if key == wanted else None


def read_receipt(data: bytes, charter: Charter) -> Receipt:
    require(len(data) <= RECEIPT_BYTES_MAX, "the receipt is larger than 400 KiB")
    head, _, note = data.partition(b"\n\n")
    lines = head.split(b"\n")
    require(len(lines) >= 3 and lines[0] == b"c2sp.org/tlog-proof@v1" and lines[1].startswith(b"extra ")
            and lines[2].startswith(b"index "), "this is not a receipt, or its line endings were changed")
    extra, index = unbase64(lines[1][6:], "the receipt"), decimal(lines[2][6:], "the receipt's index")
    proof = [binary(unbase64(line, "a proof hash"), "a proof hash") for line in lines[3:]]
    version, name, entry, state, state_proof, leaf, path, check = parts = array(unpack(extra), "the receipt", 8)
    integer(version, "the receipt's version", 1, 1)
    integer(len(typed(name, str, "the id").encode()), "the id's length", 1, 200)
    require(check == sha256(extra[:-10], note)[:8], "the receipt is damaged")
    state_proof = [binary(each, "a proof hash") for each in array(state_proof, "the state proof", 0, 64)]
    path = array(path, "the trie path", 0, 256)

    checkpoint = parse_checkpoint(note)
    member = checkpoint.origin.rpartition(b"/")[2].decode(errors="replace")
    require(member in charter.members, f"the charter has no member {member!r}")
    attested = checkpoint.attested(charter.members[member].verify(checkpoint))
    root = _view_root(state, proof if entry is None else state_proof, checkpoint)
    kind, body, claim = None, {}, "absent"
    if entry is None:
        require(index == checkpoint.size - 1 and not state_proof and _newest(PUT, name, leaf, path, root) is None,
                "the receipt does not prove absence")
    else:
        kind, entry_name, _ = _entry(entry, ENTRY_BYTES_MAX)
        require(includes(checkpoint.root, checkpoint.size, index, entry, proof), "the entry is not in the signed log")
        require(entry_name == name and not WITHDRAW < kind <= STATE, "the entry has another id or kind")
        newest = _newest(kind, name, leaf, path, root)
        require(newest is not None and index <= newest, "the view does not contain the entry")
        claim = CLAIMS.get(kind, "not understood") if newest == index else "superseded"
        if kind in (PUT, WITHDRAW):
            body = typed(unpack(entry)[5], dict, "the entry's body")
    require(msgpack.packb(parts) == extra, "the receipt does not use the shortest encoding")
    number, pin = 0, ""
    if entry is not None:
        leaf = sha256(b"\0", entry)
        number, pin = index + 1, f"{index + 1}-{leaf.hex()[:32]}"
    return Receipt(charter.federation, member, name, claim, attested, kind, body, checkpoint, data, number, pin)


def verify_receipt(receipt: bytes, charter: bytes, *, federation: str | None = None) -> Receipt:
    """Verify the contents of a receipt file against those of a charter file, offline."""
    verified = Charter(charter)
    verified.expect(federation)
    return read_receipt(receipt, verified)
