#!/usr/bin/env python3
"""fedcat.publisher() with a node's own token, and with servers that are busy, refuse early or redirect."""
import contextlib
import hashlib
import http.server
import json
import os
import pathlib
import pickle
import secrets
import sys
import threading
import traceback
import tracemalloc
import types
import unittest
from collections.abc import Callable, Iterator
from typing import Any
from unittest.mock import patch

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.dont_write_bytecode = True
sys.path[:0] = [str(TOP / "tests/editor"), str(TOP / "tools/python")]
os.environ["no_proxy"] = "*"
import fedcat  # noqa: E402
from runner import run_tests  # noqa: E402
from usual.federation import Server  # noqa: E402

TOKEN = f"fedcat_{secrets.token_hex(16)}"
LIST = "ID,Title,Classification\n" + "".join(f"{number},Tides of bay {number},Public\n" for number in range(6))
check = unittest.TestCase()
responses: list[tuple[int, dict[str, str], Any]] = []  # for the next requests
received: list[tuple[str, str, str]] = []  # the method, path and digest of each complete request


class Editor(http.server.BaseHTTPRequestHandler):
    def do_PUT(self) -> None:
        digest, left = hashlib.sha256(), int(self.headers["Content-Length"])
        while block := self.rfile.read(min(left, 1 << 16)):
            digest.update(block)
            left -= len(block)
        if left > 0:
            return
        assert self.headers["Authorization"] == f"Bearer {TOKEN}"
        received.append((self.command, self.path, digest.hexdigest()))
        status, headers, body = responses.pop(0)
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    do_POST = do_GET = do_PUT

    def log_message(self, format: str, *args: Any) -> None:
        pass


def write(name: str, content: str) -> pathlib.Path:
    (node.work / name).write_text(content)
    return node.work / name


def mock(*replies: tuple[int, dict[str, str], Any]) -> fedcat.Publisher:
    responses[:], received[:] = replies, []
    return fedcat.publisher(f"http://127.0.0.1:{server.server_port}/hosted/ports/api/v1/", token=TOKEN)


@contextlib.contextmanager
def progress_bar(update: Callable[[int], object]) -> Iterator[dict[str, Any]]:
    """Stand in for tqdm, and yield the options of the bar."""
    options: dict[str, Any] = {}

    def tqdm(**given: Any) -> contextlib.nullcontext[Any]:
        options.update(given)
        return contextlib.nullcontext(types.SimpleNamespace(update=update))

    with patch.dict(sys.modules, tqdm=types.SimpleNamespace(tqdm=tqdm)):
        yield options


def test_a_node_takes_its_own_token() -> None:
    with patch.dict(os.environ, FEDCAT_TOKEN=node.fedcat("token", "make", "nightly").stdout):
        company = fedcat.publisher(site)
    assert company.publish(write("list.csv", LIST), dry_run=True)["new"] == 6
    report = company.publish(node.work / "list.csv")
    assert (report["new"], report.status, report.needs_approval) == (6, 200, False)
    changed = write("list.csv", LIST.replace("5,Tides of bay 5,Public\n", "") + "7,Wrecks,Commercial\n")
    with check.assertRaisesRegex(fedcat.PublishError, "HTTP 422.*strict") as refusal:
        company.publish(changed, strict=True, withdraw_missing=True)
    assert refusal.exception.status == 422 and [each["name"] for each in refusal.exception.report["questions"]] == [
        "value:Classification=Commercial"]
    report = company.publish(changed, strict=True, withdraw_missing=True,
                             answer=["value:Classification=Commercial=request"])
    assert (report["new"], report["withdrawn"]) == (1, 1)
    check.assertRaisesRegex(fedcat.NotFoundError, "no source named prices", company.publish, changed, source="prices")
    check.assertRaises(fedcat.Error, company.attach, "7", changed)


def test_a_refusal_before_the_body_is_reported() -> None:
    check.assertRaisesRegex(fedcat.AccessError, "HTTP 401.*token", fedcat.publisher(site, token=TOKEN).publish, large)


def test_a_large_file_is_streamed_with_progress() -> None:
    company, counts = mock((202, {}, {"draft": "https://edit.example.org/drafts/1"})), list[int]()
    with large.open("rb") as stream:
        digest = hashlib.file_digest(stream, "sha256").hexdigest()
    tracemalloc.start()
    with progress_bar(counts.append) as bar:
        report = company.attach("calls/2026 ?", large, name="港 #1.csv", strict=True)
    peak = tracemalloc.get_traced_memory()[1]
    tracemalloc.stop()
    assert peak < 4 << 20 and len(counts) > 100 and sum(counts) == bar["total"] == large.stat().st_size, peak
    assert report.needs_approval and report["draft"].endswith("/drafts/1")
    path = "/hosted/ports/api/v1/listings/calls%2F2026%20%3F/files/%E6%B8%AF%20%231.csv?strict=true"
    assert received == [("PUT", path, digest)]


def test_a_file_that_changes_is_not_completed() -> None:
    company, growing = mock((200, {}, {"outcome": "changed"})), write("growing.csv", "a" * 300_000)
    with progress_bar(lambda count: os.truncate(growing, 400_000)):
        check.assertRaisesRegex(fedcat.Error, "changed during the upload", company.attach, "calls", growing)
    assert company.attach("calls", growing)["outcome"] == "changed"
    assert [digest for _, _, digest in received] == [hashlib.sha256(growing.read_bytes()).hexdigest()]
    check.assertRaisesRegex(ValueError, "not a regular file", company.publish, node.work)


def test_only_a_short_wait_is_retried() -> None:
    file, busy = write("list.csv", LIST), (503, {"Retry-After": "0"}, {"detail": "busy"})
    assert mock(busy, (200, {}, {"new": 6})).publish(file, source="a&b")["new"] == 6
    assert received == [("POST", "/hosted/ports/api/v1/listings?source=a%26b",
                         hashlib.sha256(LIST.encode()).hexdigest())] * 2
    for replies in [busy] * 5, [(429, {"Retry-After": "3600"}, {})], [(500, {}, {})]:
        check.assertRaisesRegex(fedcat.PublishError, f"HTTP {replies[0][0]}", mock(*replies).publish, file)
        assert len(received) == len(replies)


def test_the_token_follows_no_redirect_and_is_not_shown() -> None:
    file = write("list.csv", LIST)
    for reply, words in (((307, {"Location": "/sign-in"}, {}), "redirects are not followed"),
                         ((200, {}, "a sign-in page"), "not a report"),
                         ((400, {}, {"detail": f"bad header {TOKEN}"}), "bad header [hidden]")):
        try:
            mock(reply).publish(file)
        except fedcat.PublishError as error:
            assert error.__traceback__ and words in str(error) and len(received) == 1, error
            frames = traceback.TracebackException(type(error), error, error.__traceback__.tb_next, capture_locals=True)
            assert TOKEN not in "".join(frames.format()) + repr(error.report)
        else:
            raise AssertionError(reply)
    assert TOKEN not in f"{mock()!r} {vars(mock())!r}"
    check.assertRaisesRegex(TypeError, "cannot be pickled", pickle.dumps, mock())


def test_an_unsafe_url_or_a_missing_token_is_refused() -> None:
    for url in "http://edit.example.org", "edit.example.org", "https://ann@edit.example.org", f"{site}/?source=a":
        check.assertRaisesRegex(ValueError, "invalid URL", fedcat.publisher, url, token=TOKEN)
    with patch.dict(os.environ, FEDCAT_TOKEN=""):
        for token in None, "", f"{TOKEN}\nHost: a":
            check.assertRaisesRegex(ValueError, "^the token is missing or invalid; set FEDCAT_TOKEN, or pass token=$",
                                    fedcat.publisher, site, token=token)


with Server("ports") as node, http.server.HTTPServer(("127.0.0.1", 0), Editor) as server:
    threading.Thread(target=server.serve_forever, daemon=True).start()
    os.truncate(large := write("large.csv", LIST), 40 << 20)
    node.set_up("--create=Trade")
    node.start_node("--address=")
    site = f"http://{node.listener('http')}"
    run_tests(in_order=True)
