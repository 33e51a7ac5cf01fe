"""Remembered federations, charters and checkpoints: docs/formats.md, "Checkpoint consistency".

SQLite provides locking and atomic updates on every operating system.
"""
import sqlite3
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from pathlib import Path

from ._charter import Charter, Member
from ._checkpoint import Checkpoint
from ._errors import Error, NotFoundError, require, require_current, warn
from ._merkle import earlier_root

Tree = tuple[int, bytes]  # size and root


def _get(db: sqlite3.Connection, key: str) -> bytes:
    row = db.execute("SELECT value FROM trust WHERE key = ?", (key,)).fetchone()
    return bytes(row[0]) if row else b""


def _put(db: sqlite3.Connection, key: str, value: bytes) -> None:
    db.execute("REPLACE INTO trust VALUES (?, ?)", (key, value))


def _key(charter: Charter, member: Member) -> str:
    return f"checkpoint {charter.federation} {member.name} {member.epoch}"


def _tree(value: bytes, member: Member) -> Tree:
    cut = member.cut_offs[-1]
    return (int.from_bytes(value[:8], "big"), value[8:]) if value else (cut.size, cut.root)


def _check(name: str, base: Tree, checkpoint: Checkpoint, fetch: Callable[[str], bytes]) -> bool:
    """Require that a checkpoint extends the base. Return False if the node lacks the tiles."""
    size, root = base
    require_current(checkpoint.size >= size, f"the node's checkpoint of {name} is older than one seen before")
    if size == 0:
        return True
    found = checkpoint.root
    if size < checkpoint.size:
        try:
            found = earlier_root(size, checkpoint.size, checkpoint.root, fetch)
        except NotFoundError:
            return False
    require(found == root, f"{name} has signed two different histories; report this fork to the federation")
    return True


class Trust:
    def __init__(self, directory: Path) -> None:
        directory.mkdir(mode=0o700, parents=True, exist_ok=True)
        self._path = directory / "trust.sqlite"

    @contextmanager
    def _transaction(self) -> Iterator[sqlite3.Connection]:
        try:
            with closing(sqlite3.connect(self._path, timeout=60)) as db, db:
                db.execute("BEGIN IMMEDIATE")
                db.execute("CREATE TABLE IF NOT EXISTS trust (key TEXT PRIMARY KEY, value BLOB)")
                yield db
        except sqlite3.Error as error:
            raise Error(f"cannot use {self._path}: {error}; repair it or choose another state_dir") from error

    def federation_at(self, url: str) -> str:
        """Return the remembered federation id, or ""."""
        with self._transaction() as db:
            return _get(db, f"node {url}").hex()

    def precedes(self, charter: Charter, amendment: str) -> bool:
        """Whether the remembered charter continues this one, and has an amendment with this hash."""
        with self._transaction() as db:
            chain = _get(db, f"charter {charter.federation}")
        return chain.startswith(b"".join(charter.hashes)) and amendment.lower() in chain.hex(" ", 32).split()

    def accept_charter(self, url: str, charter: Charter, pin: str | None) -> bool:
        """Remember a node's charter. Return whether this is the first use of the URL.

        `pin` is a trusted hash in the charter. If the remembered branch lacks it, that branch is replaced.
        """
        with self._transaction() as db:
            known = _get(db, f"node {url}")
            require(pin is not None or known in (b"", charter.hashes[0]),
                    f"{url} belonged to federation {known.hex()} and now claims {charter.federation}; "
                    "if a trusted source confirms the change, pass the new id as federation=")
            chain = _get(db, f"charter {charter.federation}")
            seen = [chain[i:i + 32] for i in range(0, len(chain), 32)]
            conflict = next((i for i, (old, new) in enumerate(zip(seen, charter.hashes)) if old != new), None)
            if conflict is None:
                require_current(len(seen) <= len(charter.hashes), f"the charter at {url} is older than one seen before")
            else:
                require(pin is not None and bytes.fromhex(pin) not in seen,
                        f"the charter at {url} conflicts with one seen before: the council signed two amendments "
                        f"with the number {conflict}; ask a council member for the hash of the newest amendment "
                        "('fedcat charter show'), and pass it once to connect() as federation=")
                # The other branch may have other members, keys and cut-offs.
                for prefix in "checkpoint", "unchecked checkpoint":
                    db.execute("DELETE FROM trust WHERE key GLOB ?", (f"{prefix} {charter.federation} *",))
            _put(db, f"node {url}", charter.hashes[0])
            _put(db, f"charter {charter.federation}", b"".join(charter.hashes))
        return not known

    def base(self, charter: Charter, member: Member) -> Tree:
        with self._transaction() as db:
            return _tree(_get(db, _key(charter, member)), member)

    def accept_checkpoint(self, charter: Charter, member: Member, base: Tree, checkpoint: Checkpoint,
                          fetch: Callable[[str], bytes]) -> bool:
        """Check and remember a verified checkpoint. Return False if it is accepted unchecked."""
        key, value = _key(charter, member), checkpoint.size.to_bytes(8, "big") + checkpoint.root
        while True:
            is_checked = _check(member.name, base, checkpoint, fetch)
            with self._transaction() as db:
                current, unchecked = _tree(_get(db, key), member), _get(db, f"unchecked {key}")
                if current[0] > checkpoint.size:
                    break
                if current == base:
                    if is_checked:
                        _put(db, key, value)
                    else:
                        _put(db, f"unchecked {key}", max(value, unchecked))
                    break
            base = current
        if not is_checked:
            warn(f"the history of {member.name} is unchecked: the node lacks the necessary hashes")
        if value[:8] < unchecked[:8]:
            warn(f"the checkpoint of {member.name} is older than an unchecked one seen before")
        return is_checked
