"""Downloading one file: docs/formats.md, "Responses"."""
import os
import re
import secrets
import zlib
from contextlib import suppress
from pathlib import Path

from ._credentials import Secret
from ._display import progress
from ._encoding import lookup
from ._errors import DownloadError, VerificationError
from ._files import File, hash_file, source_digest
from ._folder import is_regular, replace
from ._http import BLOCK_BYTES, TRIES, Interrupted, blocks, number, parse_json, request

ERROR_BYTES_MAX = 16 << 10
SLACK_BYTES = 1_000_000
CODINGS = ("gzip", "x-gzip", "deflate")
HTML = re.compile(rb"\s*<(!doctype\s+html|html|head|body)[\s>]", re.IGNORECASE)


def _implausible(file: File, path: Path) -> str:
    """Describe content that cannot be the file; "" if it can."""
    with path.open("rb") as stream:
        head = stream.read(ERROR_BYTES_MAX)
    if not head:
        return "an empty response"
    if HTML.match(re.sub(rb"(?s)^\xef\xbb\xbf|<\?xml.*?>|<!--.*?-->", b"", head)) and "page" not in file.classes:
        return "a web page, perhaps for signing in"
    if len(head) == ERROR_BYTES_MAX:
        return ""
    value = parse_json(head)
    if lookup(value, dict[str, object](), "error") or re.search(rb"<[\w:]*ExceptionReport\b", head[:512]):
        return "an error message"
    if isinstance(value, dict) and file.classes and file.classes <= {"table", "workbook", "binary", "XML"}:
        return "JSON instead of the declared format"
    return ""


class Transfer:
    """Works on files with unique names, so that several processes can share a cache."""

    def __init__(self, file: File, folder: Path, private: bool, secret: Secret | None, accept_changed: bool,
                 max_bytes: int | None) -> None:
        self._file, self._folder, self._private, self._secret = file, folder, private, secret
        self._accept_changed, self._max_bytes = accept_changed, max_bytes
        self._raw, self._decoded = (folder / f"~{secrets.token_hex(8)}" for _ in range(2))
        self._coding, self._announced, self._is_resumed = "", 0, False

    def _check_size(self, size: int) -> None:
        file = self._file
        if self._max_bytes is not None and size > self._max_bytes:
            raise DownloadError(f"{file.name} is larger than {self._max_bytes:,} bytes; increase max_bytes")
        if file.size is None or not file.digest or self._accept_changed:
            return
        # A size that the source stated may be in the wrong unit.
        if size > max(2 * file.size + SLACK_BYTES, 0 if "size" in file.scan else self._announced):
            raise VerificationError(f"{file.name} is much larger than its signed size; "
                                    "to use it unverified, pass accept_changed=True")

    def _receive(self) -> None:
        # Only a signed digest can show that two parts belong together.
        done = self._raw.stat().st_size if self._file.digest and self._raw.exists() else 0
        with request(self._file.url, self._private, {"Range": f"bytes={done}-"} if done else {},
                     secret=self._secret) as response:
            self._is_resumed = response.status in (206, 416)
            if response.status == 416:
                return
            done = done if self._is_resumed else 0
            self._coding = response.headers.get("Content-Encoding", "").strip().lower()
            length = number(response, "Content-Length")
            self._announced = 0 if length is None else done + length
            self._check_size(self._announced)
            with self._raw.open("ab" if done else "wb") as stream:
                with progress(self._file.name, self._announced or self._file.size, done) as advance:
                    for block in blocks(response):
                        self._check_size(stream.tell() + len(block))
                        advance(stream.write(block))

    def _decode(self) -> bool:
        decoder = zlib.decompressobj(zlib.MAX_WBITS | 32)
        with self._raw.open("rb") as source, self._decoded.open("wb") as target:
            try:
                while data := (decoder.unused_data if decoder.eof else decoder.unconsumed_tail) or source.read(1 << 16):
                    if decoder.eof:
                        decoder = zlib.decompressobj(zlib.MAX_WBITS | 32)
                    target.write(decoder.decompress(data, BLOCK_BYTES))
                    self._check_size(target.tell())
            except zlib.error:
                return False
        return decoder.eof

    def _content(self) -> tuple[Path, bool]:
        """Download the file. Return the form to keep, and whether it matches the signed digest."""
        for attempt in range(1, TRIES + 1):
            try:
                self._receive()
                break
            except Interrupted:
                if attempt == TRIES:
                    raise
        file, is_archive = self._file, "gzip" in self._file.classes
        if file.matches(self._raw):
            return self._raw, True
        is_decoded = self._coding in CODINGS and (file.digest or not is_archive) and self._decode()
        if is_decoded and file.matches(self._decoded):
            return self._decoded, True
        if is_archive or self._is_resumed or self._coding not in (*CODINGS, "zstd"):
            return self._raw, False
        if not is_decoded:
            raise DownloadError(f"cannot decode the {self._coding} content coding of {file.name}")
        return self._decoded, False

    def _keep(self, content: Path, matches: bool) -> str:
        file, path = self._file, self._folder / self._file.name
        problem = "" if matches and source_digest(file.distribution) else _implausible(file, content)
        is_changed = bool(file.digest) and not matches
        if problem or (is_changed and not self._accept_changed):
            kept = content.replace(f"{path}~different-{hash_file(content)[:8]}")
            if problem:
                raise (VerificationError if is_changed else DownloadError)(
                    f"for {file.name}, the server sent {problem}; see {kept}")
            raise VerificationError(f"{file.name} does not match its signed digest and was saved as {kept}; "
                                    "to use it unverified, pass accept_changed=True")
        if is_changed:
            replace(Path(f"{path}~accepted"), hash_file(content).encode())
        with content.open("ab") as stream:
            os.fsync(stream.fileno())
        content.replace(path)
        return "verified" if matches else "unverified" if is_changed else "no-digest"

    def run(self) -> str:
        """Save the file under its name, and return its outcome."""
        (self._folder / self._file.name).parent.mkdir(parents=True, exist_ok=True)
        part = self._folder / f"{self._file.name}~part"
        with suppress(FileNotFoundError):
            if is_regular(part) and part.stat().st_nlink == 1:
                part.replace(self._raw)
        try:
            content, matches = self._content()
            if self._is_resumed and not matches:
                self._raw.unlink()
                content, matches = self._content()
                if self._is_resumed and not matches:
                    raise DownloadError(f"the parts of {self._file.name} do not match its signed digest; try again")
            return self._keep(content, matches)
        except (DownloadError, KeyboardInterrupt):
            if self._file.digest and self._raw.exists():
                self._raw.replace(part)
            raise
        finally:
            self._raw.unlink(missing_ok=True)
            self._decoded.unlink(missing_ok=True)
