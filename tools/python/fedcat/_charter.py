"""The members and their keys: docs/formats.md, "Charter"."""
import re
from dataclasses import dataclass
from typing import Any

from ._checkpoint import Checkpoint, parse_checkpoint
from ._encoding import array, binary, integer, is_signed, lookup, sha256, typed, unpack, unpack_all
from ._errors import VerificationError, require
from ._merkle import EMPTY

CHARTER_BYTES_MAX = 16 << 20
AMENDMENT_BYTES_MAX = 4 << 20
DELISTINGS_MAX = 10000
MEMBERS_MAX = 4096
CUT_OFFS_MAX = 64
FIELDS: dict[str, dict[str, type]] = {
    "profile": {"name": str, "licences?": list, "vocabularies?": list, "limits?": dict, "retention?": int},
    "council": {"keys": list, "threshold": int},
    "admit": {"index": int, "name": str, "title": str, "key": bytes, "country": str, "sector": str,
              "addresses": list, "node?": list},
    "rotate": {"member": int, "key": bytes, "after": dict},
    "suspend": {"member": int, "at": dict},
    "readmit": {"member": int, "at": dict},
    "expel": {"member": int, "at": dict},
    "edition": {"number": int},
    "base": {"url?": str},
    "delist": {"member": int, "id?": str, "reason": str},
    "relist": {"member": int, "id?": str},
    "rename": {"member": int, "title": str, "country?": str},
}


def _has_fields(fields: dict[str, Any], schema: dict[str, type]) -> bool:
    return (all(name.endswith("?") or name in fields for name in schema)
            and all(type(value) is schema.get(name, schema.get(f"{name}?")) and "?" not in name
                    for name, value in fields.items()))


@dataclass(frozen=True)
class CutOff:
    size: int
    root: bytes
    key: bytes  # signs larger checkpoints


@dataclass
class Member:
    name: str
    title: str
    origin: bytes
    key: bytes
    cut_offs: list[CutOff]
    state: str = "active"
    epoch: int = 0  # the number of cut-offs ever set

    def verify(self, checkpoint: Checkpoint, is_readmission: bool = False) -> bytes:
        """Verify a checkpoint of this member, and return the key that signed it."""
        require(checkpoint.origin == self.origin, "the checkpoint belongs to another log")
        key = next((cut.key for cut in reversed(self.cut_offs) if cut.size < checkpoint.size), None)
        if key is None or (self.state != "active" and not is_readmission and checkpoint.size > self.cut_offs[-1].size):
            raise VerificationError(f"the charter does not allow {self.name} a checkpoint of size {checkpoint.size}")
        checkpoint.verify(key)
        require(all(cut.root == checkpoint.root for cut in self.cut_offs if cut.size == checkpoint.size),
                f"the checkpoint contradicts the charter's cut-off for {self.name}")
        return key


class Charter:
    """A verified charter. Its `federation` id still has to be compared with a trusted one."""

    def __init__(self, data: bytes) -> None:
        require(0 < len(data) <= CHARTER_BYTES_MAX, "the charter is empty or larger than 16 MiB")
        self.data = data
        self.name = ""
        self.hashes: list[bytes] = []
        self.members: dict[str, Member] = {}
        self.delisted: set[tuple[str, str | None]] = set()
        self._by_index: dict[int, Member] = {}
        self._node_keys: set[bytes] = set()
        self._keys: set[bytes] = set()
        self._council: tuple[set[bytes], int] = (set(), 0)
        self._edition = 1
        for amendment, length in unpack_all(data):
            require(length <= AMENDMENT_BYTES_MAX, "an amendment is larger than 4 MiB")
            body, signatures = array(amendment, "an amendment", 2)
            self._amend(typed(body, bytes, "an amendment's body"), array(signatures, "the signature list", 1, 128))

    @property
    def federation(self) -> str:
        return self.hashes[0].hex()

    def expect(self, federation: str | None) -> None:
        """Require the amendment with this hash. The federation id is the hash of amendment 0."""
        require(federation is None or re.fullmatch("[0-9a-fA-F]{64}", federation),
                f'federation: "{federation!s:.80}" is not 64 hexadecimal digits')
        require(federation is None or any(federation.lower() == each.hex() for each in self.hashes),
                f"the charter belongs to federation {self.federation} and has no amendment {federation}; "
                "it is from another federation or branch, or is outdated")

    def _amend(self, data: bytes, signatures: list[Any]) -> None:
        name = f"amendment {len(self.hashes)}"
        body = typed(unpack(data), dict, name)
        require(lookup(body, 0, "v") == 1, f"{name} has an unknown version; upgrade this package")
        require(list(body) == ["v", "number", "prev", "time", "changes"], f"{name} has the wrong fields")
        typed(body["time"], int, f"the time of {name}")
        require(integer(body["number"], name) == len(self.hashes)
                and body["prev"] == (self.hashes[-1] if self.hashes else None), f"{name} is out of sequence")
        self.hashes.append(sha256(data))
        signers = set()
        for pair in signatures:
            key, signature = array(pair, "a signature", 2)
            require(is_signed(binary(key, "a key"), binary(signature, "a signature", 64),
                              b"fedcat-amendment-v1\0" + self.hashes[-1]), f"{name} has an invalid signature")
            signers.add(key)
        previous = self._council
        for change in array(body["changes"], "the list of changes", 0, 8192):
            verb, fields = array(change, "a change", 2)
            self._change(typed(verb, str, "a verb"), typed(fields, dict, "a change"))
        require(self.name, "the charter has no profile")
        require(len(signers) == len(signatures) and signers <= previous[0] | self._council[0],
                f"{name} has a duplicate signature or one from outside the council")
        require(all(len(signers & keys) >= threshold for keys, threshold in (previous, self._council)),
                f"{name} has too few signatures")

    def _change(self, verb: str, fields: dict[str, Any]) -> None:
        require(re.fullmatch("[a-z0-9][a-z0-9-]{0,39}", verb), "the charter has a malformed verb")
        if verb not in FIELDS:
            return
        is_valid = _has_fields(fields, FIELDS[verb])
        if verb in ("delist", "relist", "rename"):
            if is_valid and self._edition >= 3 and fields["member"] in self._by_index:
                self._moderate(verb, self._by_index[fields["member"]], fields)
            return
        require(is_valid, f"the charter has a malformed {verb} change")
        if verb == "profile":
            self.name = fields["name"]
        elif verb == "council":
            keys = {binary(key, "a council key") for key in array(fields["keys"], "the council", 1, 64)}
            require(len(keys) == len(fields["keys"]), "the council has a duplicate key")
            self._council = keys, integer(fields["threshold"], "the threshold", 1, len(keys))
        elif verb == "edition":
            self._edition = integer(fields["number"], "the edition", self._edition + 1, 255)
        elif verb == "base":
            require(self._edition >= 2, "a base URL needs edition 2")
        elif verb == "admit":
            self._admit(fields)
        else:
            require(fields["member"] in self._by_index, "the charter names an unknown member")
            self._cut(verb, self._by_index[fields["member"]], fields)

    def _claim(self, key: bytes) -> bytes:
        require(binary(key, "a member's key") not in self._keys, "the charter reuses a key")
        self._keys.add(key)
        return key

    def _admit(self, fields: dict[str, Any]) -> None:
        name, key = fields["name"], self._claim(fields["key"])
        require(re.fullmatch("[a-z0-9][a-z0-9-]{0,39}", name), "the charter has a malformed member name")
        index = integer(fields["index"], "a member index", 0, 2**32 - 1)
        nodes = {binary(each, "a node key") for each in fields.get("node", [])}
        require(index not in self._by_index and name not in self.members and not nodes & self._node_keys,
                "an admission reuses an index, name or node key")
        require(len(self.members) < MEMBERS_MAX, "the charter has too many members")
        self._node_keys |= nodes
        origin = f"fedcat/{self.federation[:16]}/{name}".encode()
        self.members[name] = Member(name, fields["title"], origin, key, [CutOff(0, EMPTY, key)])
        self._by_index[index] = self.members[name]

    def _cut(self, verb: str, member: Member, fields: dict[str, Any]) -> None:
        cut = fields["after" if verb == "rotate" else "at"]
        require(member.state != "expelled" and (verb, member.state) != ("readmit", "active"),
                f"the charter cannot {verb} {member.name}, which is {member.state}")
        require(_has_fields(cut, {"size": int, "root": bytes, "note?": bytes}), "a cut-off is malformed")
        if cut["size"] == 0:
            require(cut["root"] == EMPTY and not cut.get("note"), "a cut-off of size 0 is not empty")
        else:
            checkpoint = parse_checkpoint(cut.get("note", b""), skip_malformed=True)
            require((checkpoint.size, checkpoint.root) == (cut["size"], cut["root"]), "a cut-off contradicts its note")
            member.verify(checkpoint, verb == "readmit")
        if verb == "rotate":
            member.key = self._claim(fields["key"])
        else:
            member.state = {"suspend": "suspended", "readmit": "active", "expel": "expelled"}[verb]
        self._keys -= {each.key for each in member.cut_offs}
        member.cut_offs = [each for each in member.cut_offs if each.size < cut["size"]]
        member.cut_offs.append(CutOff(cut["size"], cut["root"], member.key))
        self._keys |= {each.key for each in member.cut_offs}
        require(len(member.cut_offs) <= CUT_OFFS_MAX, f"{member.name} has too many cut-offs")
        member.epoch += 1

    def _moderate(self, verb: str, member: Member, fields: dict[str, Any]) -> None:
        if verb == "rename":
            member.title = fields["title"] or member.title
        elif verb == "relist":
            self.delisted.discard((member.name, fields.get("id")))
        elif (fields["reason"] in ("personal-data", "legal", "copyright", "other")
              and len(self.delisted) < DELISTINGS_MAX):
            self.delisted.add((member.name, fields.get("id")))
