"""Offline verification: docs/formats.md, "Downloaded folder"."""
import json
import os
import re
import secrets
from contextlib import suppress
from dataclasses import dataclass, field, replace as replace_fields
from pathlib import Path
from typing import Any
from urllib.parse import quote

from ._charter import CHARTER_BYTES_MAX, Charter
from ._citation import cite
from ._display import plain, table
from ._encoding import lookup
from ._errors import Error, NotFoundError, require, warn
from ._files import CHARTER, PACKAGE, RECEIPT, SUMS, File, best_text, hash_file, read_files, select
from ._pages import read_page
from ._parts import read_table
from ._receipt import PUT, RECEIPT_BYTES_MAX, Receipt, read_receipt

SUMS_BYTES_MAX = 1 << 20
PACKAGE_BYTES_MAX = 16 << 20
PathLike = str | os.PathLike[str]
UNCHECKED = "Not signed and not checked: LICENSE.txt, CITATION.txt, CITATION.bib and datapackage.json."


def _credits(part: Any) -> list[str]:
    """Return the credit lines that a dataset or file prescribes, as in DCAT-AP.de."""
    values = [value for key, value in lookup(part, dict[str, Any](), "extra").items()
              if "licenseAttributionByText" in str(key)]
    return [lookup(one, "") or lookup(one, "", "@value")
            for value in values for one in (value if isinstance(value, list) else [value])]


def terms_of(listing: Any, where: str) -> list[str]:
    """Return the terms of a listing and its files as lines. `where` tells the reader where to find a policy."""
    credits = [line for part in [listing, *lookup(listing, list[Any](), "distribution")] for line in _credits(part)]
    files = [file for file in read_files(listing) if file.is_file]
    lines = []
    for suffix, part in [("", listing), *((f" of {file.name}", file.distribution) for file in files)]:
        for key, label in (("license", "Licence"), ("rights", "Rights"), ("accessRights", "Access rights")):
            if text := lookup(part, "", key) or best_text(part.get(key)):
                lines.append(plain(f"{label}{suffix}: {text}"))
        if fee := lookup(part, "", "extra", "accessFee"):
            lines.append(plain(f"Fee{suffix}: {fee}"))
        if "policy" in part:
            lines.append(f"A usage policy{suffix} applies; see {where}")
    lines = lines or ["No terms of use are stated; ask the publisher before reusing the data."]
    return lines + [plain(f"Credit line: {line}") for line in dict.fromkeys(credits) if line]


@dataclass(frozen=True)
class Folder:
    """A download, usable as a path. `files` maps names to "verified", "no-digest", "unverified" or "skipped"."""
    path: Path
    receipt: Receipt
    files: dict[str, str]
    _signer: str = field(default="", repr=False, compare=False)

    @property
    def listing(self) -> dict[str, Any]:
        return self.receipt.body

    @property
    def citation(self) -> str:
        """If the listing has no address, this has that of its page from datapackage.json, or else its URN."""
        address = urn_of(self.receipt)
        with suppress(Error, ValueError, RecursionError):
            url = lookup(json.loads(_read(self.path / PACKAGE, PACKAGE_BYTES_MAX)), "", "homepage")
            if (page := read_page(url)) and (page.member, page.id) == (self.receipt.member, self.receipt.id):
                address = url
        return cite(self.receipt, self._signer, address)

    def _locate(self, file: File) -> Path:
        result = outcome(self.path, file, read_sums(self.path))
        if result in ("missing", "skipped"):
            raise NotFoundError(f"{self.path} lacks {file.name}; download it, or name another file")
        require(result in ("verified", "no-digest") or result == "unverified" == self.files.get(file.name),
                f"{self.path / file.name} is {result}, so it does not match the signed listing")
        return self.path / file.name

    def to_pandas(self, file: str | File | None = None, **options: Any) -> Any:
        """Verify a saved table again, and read it as Dataset.to_pandas() does. No network is needed."""
        files = [each for each in find_flat(self.path, read_files(self.listing)) if each.is_file]
        return read_table(select(files, file), bool(file), self._locate, options)

    @property
    def terms(self) -> list[str]:
        """The terms in the signed listing. LICENSE.txt is only a copy, which anyone can edit."""
        return terms_of(self.receipt.body, "the listing in the receipt")

    def _notes(self) -> list[str]:
        return [f"Federation id: {self.receipt.federation}", "Terms in the signed listing:", *self.terms, UNCHECKED]

    def __repr__(self) -> str:
        return "\n".join([f"<Folder {str(self.path)!r}, {self.receipt.member}/{plain(self.receipt.id)}, "
                          f"files: {self.files!r}>", *self._notes()])

    def __fspath__(self) -> str:
        return str(self.path)

    def __truediv__(self, name: str) -> Path:
        return self.path / name

    def _repr_html_(self) -> str:
        return table(f"{self.receipt.member}/{self.receipt.id} in {self.path}",
                     self._notes(), ["File", "Result"], self.files.items())


def urn_of(receipt: Receipt) -> str:
    return f"urn:fedcat:{receipt.federation}:{receipt.member}:{quote(receipt.id, safe='')}"


def find_flat(folder: Path, files: list[File]) -> list[File]:
    """Give the files their flat names where a download, made by release 0.10.0 or earlier, has them."""
    return [replace_fields(file, name=file.flat)
            if not os.path.lexists(folder / file.name) and os.path.lexists(folder / file.flat) else file
            for file in files]


def has_linked_folder(folder: Path, file: File) -> bool:
    """Whether a partition folder of a file is a symbolic link, or no folder."""
    parents = [folder / each for each in Path(file.name).parents][:-1]
    return any(each.is_symlink() or (each.exists() and not each.is_dir()) for each in parents)


def is_regular(path: Path) -> bool:
    return not path.is_symlink() and path.is_file()


def _read(path: Path, limit: int) -> bytes:
    require(is_regular(path), f"{path} is missing or is not a regular file")
    require(path.stat().st_size <= limit, f"{path} is too large")
    return path.read_bytes()


def replace(path: Path, data: bytes) -> None:
    """Write a file atomically, without following a symbolic link."""
    temporary = path.with_name(f"~{secrets.token_hex(8)}")
    try:
        with temporary.open("xb") as stream:
            stream.write(data)
            stream.flush()
            os.fsync(stream.fileno())
        temporary.replace(path)
    finally:
        temporary.unlink(missing_ok=True)


def read_sums(folder: Path) -> dict[str, str]:
    text = _read(folder / SUMS, SUMS_BYTES_MAX).decode(errors="replace") if os.path.lexists(folder / SUMS) else ""
    return {name: digest for digest, name in re.findall(r"(?m)^([0-9a-f]{64}) [ *]([^\r\n]+)", text)}


def folder_receipt(folder: Path, federation: str | None, charter: Path | None = None) -> tuple[Receipt, str]:
    """Return the verified receipt, and the title of its member."""
    data = _read(folder / RECEIPT, RECEIPT_BYTES_MAX)
    verified = Charter(_read(charter or folder / CHARTER, CHARTER_BYTES_MAX))
    verified.expect(federation)
    receipt = read_receipt(data, verified)
    return receipt, verified.members[receipt.member].title


def outcome(folder: Path, file: File, sums: dict[str, str]) -> str:
    path, marker = folder / file.name, folder / f"{file.name}~accepted"
    if has_linked_folder(folder, file):
        return "not a regular file"
    if not os.path.lexists(path):
        return "skipped" if file.name not in sums and file.is_file != file.is_original else "missing"
    if not is_regular(path):
        return "not a regular file"
    if file.matches(path):
        return "verified"
    digest = hash_file(path)
    if not file.digest and sums.get(file.name, digest) == digest:
        return "no-digest"
    return "unverified" if is_regular(marker) and _read(marker, 128).strip() == digest.encode() else "different"


def verify(folder: PathLike, *, federation: str | None = None, charter: PathLike | None = None,
           ignore_missing: bool = False) -> Folder:
    """Check a folder from Dataset.download() or `fedcat get`, offline.

    Anyone could replace the folder's own charter, so give a trusted `federation` id or `charter` file.
    LICENSE.txt, the citations and datapackage.json are not checked; the result's `terms` are the signed terms.
    """
    path = Path(folder).expanduser()
    if not path.is_dir():
        raise NotFoundError(f"{path} is not a folder")
    trusted = None if charter is None else Path(charter).expanduser().resolve()
    receipt, signer = folder_receipt(path, federation, trusted)
    require(receipt.kind == PUT, f"the receipt in {path} contains no listing")
    sums = read_sums(path)
    files = {file.name: outcome(path, file, sums) for file in find_flat(path, read_files(receipt.body))}
    if ignore_missing:
        files = {name: "skipped" if result == "missing" else result for name, result in files.items()}
    problems = [f"{name} is {result}" for name, result in files.items()
                if result not in ("verified", "no-digest", "skipped")]
    if "missing" in files.values():
        problems.append("if you downloaded only some files, pass ignore_missing=True")
    require(not problems, f"{path} does not match the signed listing: {'; '.join(problems)}")
    require(set(files.values()) - {"skipped"}, f"{path} has none of the listing's files")
    if receipt.claim == "superseded":
        warn(f"the listing in {path} has been superseded")
    return Folder(path, receipt, files, signer)
