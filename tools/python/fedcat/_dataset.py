"""A verified listing, and the ways to obtain its files."""
import json
import os
import re
import time
from contextlib import suppress
from pathlib import Path
from typing import Any

from ._charter import Charter
from ._checkpoint import DAY_S
from ._citation import cite
from ._credentials import Credentials
from ._display import plain, table
from ._encoding import lookup, sha256
from ._errors import AccessError, Error, NotFoundError, VerificationError, warn
from ._files import CHARTER, OWN, PACKAGE, RECEIPT, SUMS, File, best_text, hash_file, read_files, select, url_of
from ._folder import (Folder, PathLike, find_flat, folder_receipt, is_regular, outcome, read_sums, replace, terms_of,
                      urn_of)
from ._frame import import_pandas
from ._names import safe_stem
from ._parts import read_table
from ._receipt import Receipt
from ._sites import Sites
from ._table import describe
from ._transfer import Transfer

DEFAULT_BYTES_MAX = 10_000_000_000
WARNINGS = {"no-digest": "the listing has no digest for it", "unverified": "it differs from its signed digest"}


def _resource(file: File, digest: str, size: int) -> dict[str, Any]:
    """Describe a saved file as a Frictionless data resource."""
    table = describe(file)
    # frictionless does not count the bytes of these formats, and then rejects any stated size.
    omits_size = (table["format"] in ("xls", "ods") if "format" in table
                  else file.name.lower().endswith((".parquet", ".parq")))
    return {"name": f"{file.position}-{re.sub('[^a-z0-9._-]', '-', Path(file.name).name.lower())}",
            "path": file.name,
            **({} if omits_size else {"bytes": size}), "hash": f"sha256:{digest}",
            "sources": [{"path": file.url, "title": file.url}], **table}


class Dataset:
    """A dataset with a verified `listing`. Use Catalogue.dataset() to create it."""

    def __init__(self, sites: Sites, path: str, charter: Charter, receipt: Receipt, is_checked: bool, cache: Path,
                 lang: str, credentials: Credentials) -> None:
        self._credentials = credentials
        self._sites, self._path, self._charter, self._cache = sites, path, charter, cache
        self._signer = charter.members[receipt.member].title
        self.receipt, self.member, self.id, self.listing = receipt, receipt.member, receipt.id, receipt.body
        self.entry, self.pin = receipt.entry, receipt.pin
        self.consistency = "checked" if is_checked else "unchecked"
        self.title = plain(best_text(self.listing.get("title"), lang))
        self.description = best_text(self.listing.get("description"), lang)
        parts = [self.listing, *lookup(self.listing, list[Any](), "distribution")]
        self.licence = plain(", ".join(filter(None, dict.fromkeys(lookup(part, "", "license") for part in parts))))
        self.url = f"{sites.url}/listing/{path}"
        self.files = [file for file in read_files(self.listing) if file.is_file]
        sample_url = lookup(self.listing, "", "extra", "sampleURL")
        self._sample = next((file for file in self.files if file.url == sample_url), None)
        urls = [*map(url_of, lookup(self.listing, list[Any](), "distribution")),
                lookup(self.listing, "", "landingPage")]
        self.links = sorted(set(urls) - {"", *(file.url for file in self.files)})

    @property
    def citation(self) -> str:
        return cite(self.receipt, self._signer, self.url)

    @property
    def terms(self) -> dict[str, Any]:
        """The node's summary of the current terms. It is not signed, and is empty if the node is too old."""
        return lookup(self._sites.json(f"/api/v1/listings/{self._path}"), dict[str, Any](), "terms")

    def _select(self, pattern: str | File | None) -> list[File]:
        try:
            self._check_access(pattern)
        except AccessError as error:
            # The server of a file decides whether a credential is valid.
            bought = [file for file in self.files if file is not self._sample and self._credentials.of(file.url)]
            if error._status or not bought:
                raise
            return bought
        if not self.files:
            raise NotFoundError(f"the dataset has no files to download; see its links at {self.url}")
        return select(self.files, pattern)

    def _check_access(self, pattern: str | File | None) -> None:
        if self.receipt.claim == "superseded":
            # The node applies the current terms. It sends an earlier version only with links that are still public.
            answer = self._sites.json(f"/api/v1/listings/{self._path}?entry={self.entry}")
            if pattern is None and not lookup(answer, False, "current", "allows_download"):
                raise AccessError(f"the dataset is not open now, and its current terms apply; see {self.url}")
        elif pattern is None and lookup(self.listing, "public", "accessRights") != "public":
            # Access rights are free text in any language, so the node classifies them.
            answer = self._sites.json(f"/api/v1/listings/{self._path}")
            why = lookup(answer, "", "use", "because", "why")
            if why == "not-public" and not lookup(answer, True, "terms", "requestable"):
                raise AccessError("the dataset is not available, and its publisher takes no requests")
            if why in ("not-public", "restricted", "embargo"):
                hint = f"get its sample with file={self._sample.name!r}" if self._sample else "try a file with file="
                raise AccessError(f"the dataset is restricted; request access at {self.url}, or {hint}; "
                                  "if you have a credential for its files, give it to connect(credentials=...)")

    def _transfer(self, file: File, folder: Path, accept_changed: bool, max_bytes: int | None) -> str:
        secret = self._credentials.of(file.url)
        return Transfer(file, folder, self._sites.private, secret, accept_changed, max_bytes).run()

    def _note_sample(self, files: list[File]) -> None:
        if files == [self._sample]:
            warn(f"{files[0].name} is a sample, not the full data; see {self.url}", UserWarning)

    def _one(self, files: list[File]) -> File:
        if len(files) != 1:
            raise ValueError(f"name one of the dataset's files: {[file.name for file in files]}")
        return files[0]

    def fetch(self, file: str | File | None = None, *, accept_changed: bool = False, refresh: bool = False,
              max_bytes: int | None = DEFAULT_BYTES_MAX) -> Path:
        """Return the path of one file in the cache. A cached copy is verified again, or kept a day without a digest."""
        return self._fetch(self._one(self._select(file)), accept_changed, refresh, max_bytes)

    def _fetch(self, chosen: File, accept_changed: bool, refresh: bool, max_bytes: int | None) -> Path:
        self._note_sample([chosen])
        folder = self._cache / sha256((chosen.digest or repr(self.listing)).encode()).hex()[:32]
        self._cache.mkdir(mode=0o700, parents=True, exist_ok=True)
        folder.mkdir(exist_ok=True)
        path, result = folder / chosen.name, "missing" if refresh else outcome(folder, chosen, {})
        is_usable = result == "no-digest" or (result == "unverified" and accept_changed)
        if result != "verified" and not (is_usable and path.stat().st_mtime > time.time() - DAY_S):
            result = self._transfer(chosen, folder, accept_changed, max_bytes)
        if result in WARNINGS:
            warn(f"{chosen.name} is not verified: {WARNINGS[result]}")
        return path

    def to_pandas(self, file: str | File | None = None, *, accept_changed: bool = False, refresh: bool = False,
                  max_bytes: int | None = DEFAULT_BYTES_MAX, **options: Any) -> Any:
        """Download, verify and cache a table, and return it as a DataFrame.

        `file` is a name, pattern or URL, needed if there are several tables. A pattern joins parts that have the same
        columns. `options` go to read_csv(), read_excel() or a similar function, and override
        the recorded dialect and sheet, and the types that preserve codes.
        """
        import_pandas()
        return read_table(self._select(file), bool(file),
                          lambda each: self._fetch(each, accept_changed, refresh, max_bytes), options)

    def _bibtex(self) -> bytes:
        path = f"/listing/{self._path}.bib?entry="
        try:
            return self._sites.read(path + self.pin, 1 << 20)
        except Error as error:
            if error._status != 400:  # a node of 0.11.0 accepts only the number
                raise
        return self._sites.read(f"{path}{self.entry}", 1 << 20)

    def _prepare(self, folder: Path) -> Receipt:
        """Write the folder's missing documents, and return its receipt."""
        folder.mkdir(parents=True, exist_ok=True)
        receipt = self.receipt
        if os.path.lexists(folder / RECEIPT):
            receipt = folder_receipt(folder, receipt.federation)[0]
            if (receipt.member, receipt.id, receipt.body) != (self.member, self.id, self.listing):
                raise Error(f"{folder} contains another dataset or version; choose a new folder")
        elif taken := [name for name in OWN if os.path.lexists(folder / name)]:
            if taken != [CHARTER] or not is_regular(folder / CHARTER) or (
                    hash_file(folder / CHARTER) != sha256(self._charter.data).hex()):
                raise Error(f"{folder / taken[-1]} already exists; choose a new folder")
        documents = {CHARTER: self._charter.data, RECEIPT: receipt.data, "CITATION.txt": f"{self.citation}\n".encode(),
                     "LICENSE.txt": "".join(f"{line}\n" for line in terms_of(self.listing, self.url)).encode()}
        with suppress(Error):  # the data matters more than its citation
            documents["CITATION.bib"] = self._bibtex()
        for name, data in documents.items():
            if not os.path.lexists(folder / name):
                replace(folder / name, data)
        return receipt

    def _describe(self, folder: Path, files: list[File], sums: dict[str, str]) -> None:
        replace(folder / SUMS, "".join(f"{digest}  {name}\n" for name, digest in sums.items()).encode())
        package: dict[str, Any] = {
            "$schema": "https://datapackage.org/profiles/2.0/datapackage.json",
            "id": urn_of(self.receipt),
            "title": self.title, "description": self.description or self.title, "homepage": self.url,
            "resources": [_resource(file, sums[file.name], (folder / file.name).stat().st_size)
                          for file in files if file.name in sums and is_regular(folder / file.name)],
            "licenses": [{"path": "LICENSE.txt", "title": self.licence or "Terms of use"}]}
        replace(folder / PACKAGE, json.dumps(package, indent=2, sort_keys=True, ensure_ascii=False).encode() + b"\n")

    def download(self, folder: PathLike | None = None, *, file: str | File | None = None, accept_changed: bool = False,
                 max_bytes: int | None = DEFAULT_BYTES_MAX) -> Folder:
        """Save the files, receipt, charter, licence and citation, as `fedcat get` does. Repeat the call to resume.

        `file` is a name, pattern or URL. If a file fails, the others are downloaded before raising the exception.
        """
        selected = self._select(file)
        self._note_sample(selected)
        path = Path(safe_stem(f"{self.member}-{self.id}") if folder is None else folder).expanduser()
        files = find_flat(path, self.files) if os.path.lexists(path / RECEIPT) else self.files
        positions = {each.position for each in selected}
        receipt, sums = self._prepare(path), read_sums(path)
        results, errors = {each.name: "skipped" for each in files}, []
        try:
            for each in (each for each in files if each.position in positions):
                try:
                    results[each.name] = self._save(path, each, sums, accept_changed, max_bytes)
                    sums[each.name] = hash_file(path / each.name)
                except Error as error:
                    errors.append(error)
        finally:
            if sums:
                self._describe(path, files, sums)
        if errors:
            worst = max(errors, key=lambda each: isinstance(each, VerificationError))
            raise type(worst)("\n".join(dict.fromkeys(map(str, errors))))
        return Folder(path, receipt, results, self._signer)

    def _save(self, folder: Path, file: File, sums: dict[str, str], accept_changed: bool, max_bytes: int | None) -> str:
        result = outcome(folder, file, sums)
        if result in ("missing", "skipped"):
            return self._transfer(file, folder, accept_changed, max_bytes)
        if result == "no-digest" and file.name not in sums:
            raise Error(f"{folder / file.name} already exists; move it or choose a new folder")
        if result in ("verified", "no-digest") or (result == "unverified" and accept_changed):
            return result
        raise VerificationError(f"{folder / file.name} exists and is {result}; move it or choose a new folder")

    def __repr__(self) -> str:
        return f"<Dataset {self.member}/{plain(self.id)} {self.title!r}, files: {len(self.files)}>"

    def _repr_html_(self) -> str:
        return table(self.title, [f"{self.member}/{self.id}, signed by {self._signer}", self.description,
                                  *terms_of(self.listing, self.url), *self.links],
                     ["File", "Bytes", "Signed digest", "Columns"],
                     ([file.name, "" if file.size is None else f"{file.size:,}", file.algorithm or "none",
                       ", ".join(file.columns)] for file in self.files))
