"""Publishing with a token, through a member's editor or its node."""
import os
import stat
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, BinaryIO
from urllib.parse import quote, urlencode, urlsplit

from ._credentials import Secret, origin_of
from ._display import plain, progress
from ._encoding import lookup
from ._errors import AccessError, DownloadError, Error, NotFoundError, PublishError
from ._folder import PathLike
from ._http import BLOCK_BYTES, NODE_RESPONSE_S_MAX, TRIES, WAIT_S_MAX, Upload, blocks, number, parse_json, send

REPORT_BYTES_MAX = 64 << 20
ERRORS: dict[int, type[Error]] = {401: AccessError, 403: AccessError, 404: NotFoundError}


class Report(dict[str, Any]):
    """The JSON response, with its HTTP `status`."""
    status = 0

    @property
    def needs_approval(self) -> bool:
        """Whether the changes are not signed yet, usually because they wait for a person.

        `report["draft"]` is then the address of the review.
        """
        return self.status == 202


def _read(stream: BinaryIO, size: int, advance: Callable[[int], object]) -> Iterator[bytes]:
    """Yield a file in blocks. The last one is withheld if the file has changed, so that the server discards it."""
    before = os.fstat(stream.fileno())
    stream.seek(0)
    while size > 0:
        try:
            block = stream.read(min(BLOCK_BYTES, size))
        except OSError as error:
            raise Error(f"cannot read {stream.name}: {error.strerror}") from error
        size -= len(block)
        now = os.fstat(stream.fileno())
        if not block or (now.st_size, now.st_mtime_ns) != (before.st_size, before.st_mtime_ns):
            raise Error(f"{stream.name} changed during the upload, so nothing was published; try again")
        yield block
        advance(len(block))


class Publisher:
    """A member's write access. Use publisher() to create it."""

    def __init__(self, url: str, token: Secret) -> None:
        self.url, self._token = url, token

    def publish(self, file: PathLike, *, source: str | None = None, dry_run: bool = False,
                withdraw_missing: bool = False, strict: bool = False, **parameters: str | list[str]) -> Report:
        """Publish a list of datasets, and return the report. An editor needs the name of its `source`.

        `dry_run` changes nothing. `withdraw_missing` withdraws the source's datasets that the file lacks.
        With `strict`, a rejected row or an open question raises PublishError, and nothing new is published.
        A node also takes the `parameters` of its HTTP API, such as answer=["links=yes"].
        """
        return self._upload("POST", "/listings", file, {
            "source": source, "dry_run": dry_run, "withdraw_missing": withdraw_missing, "strict": strict, **parameters})

    def attach(self, id: str, file: PathLike, *, name: str | None = None, dry_run: bool = False,
               strict: bool = False) -> Report:
        """Attach a data file to the dataset `id`, or replace its file of that name. This needs an editor's token.

        `name` is the public name of the file, by default its own. The first file of a name always needs approval.
        With `strict`, a file that a person must check raises PublishError instead.
        """
        name = Path(file).name if name is None else name
        return self._upload("PUT", f"/listings/{quote(id, safe='')}/files/{quote(name, safe='')}", file,
                            {"dry_run": dry_run, "strict": strict})

    def _upload(self, method: str, path: str, file: PathLike, parameters: dict[str, Any]) -> Report:
        query = urlencode({name: "true" if value is True else value for name, value in parameters.items()
                           if value is not None and value is not False}, doseq=True)
        url, file = f"{self.url}/api/v1{path}" + (query and f"?{query}"), Path(file).expanduser()
        if not stat.S_ISREG(file.stat().st_mode):
            raise ValueError(f"{file} is not a regular file; save the data first")
        for tries in range(1, TRIES + 1):
            with file.open("rb") as stream:
                report, wait_s = self._send(method, url, stream, file.name)
            # A busy server has not begun the request, and says when to repeat it.
            if report.status not in (429, 503) or wait_s is None or wait_s > WAIT_S_MAX or tries == TRIES:
                break
            time.sleep(wait_s)
        if report.status in (200, 201, 202) and report:
            return report
        raise self._failure(url, report)

    def _send(self, method: str, url: str, stream: BinaryIO, name: str) -> tuple[Report, int | None]:
        size, data = os.fstat(stream.fileno()).st_size, bytearray()
        headers = {"Content-Type": "application/octet-stream", "Content-Length": str(size)}
        with (progress(name, size, 0) as advance,
              send(url, True, headers, NODE_RESPONSE_S_MAX, self._token,
                   Upload(method, _read(stream, size, advance))) as response):
            for block in blocks(response):
                data += block
                if len(data) > REPORT_BYTES_MAX:
                    raise DownloadError(f"the response from {url!r} is too large")
        value = parse_json(self._token.hide(data.decode(errors="replace")).encode())
        report = Report(value if isinstance(value, dict) else {})
        report.status = response.status
        return report, number(response, "Retry-After")

    def _failure(self, url: str, report: Report) -> Error:
        detail = plain(lookup(report, "", "detail"))[:1000]
        if report.status < 400:
            detail = "this is not a report, and redirects are not followed; check the URL of the editor or node"
        failure = ERRORS.get(report.status, PublishError)(f"HTTP {report.status} from {url!r}"
                                                          + (detail and f": {detail}"))
        if isinstance(failure, PublishError):
            failure.status, failure.report = report.status, report
        return failure

    def __repr__(self) -> str:
        return f"<Publisher at {self.url}>"


def publisher(url: str, *, token: str | None = None) -> Publisher:
    """Prepare to publish at the URL of a member's editor, or of its node. This sends no request.

    The token is that of the environment variable FEDCAT_TOKEN, unless you give one.
    """
    secret = Secret("Bearer " + (os.environ.get("FEDCAT_TOKEN", "") if token is None else token).strip())
    del token  # a traceback may show local variables
    if not secret.is_valid():
        raise ValueError("the token is missing or invalid; set FEDCAT_TOKEN, or pass token=")
    if origin_of(url) is None or urlsplit(url).query or urlsplit(url).fragment:
        raise ValueError("invalid URL: expected the https:// address of an editor or node, without a user name or "
                         "query; http:// is only for loopback")
    return Publisher(url.rstrip("/").removesuffix("/api/v1"), secret)
