#!/usr/bin/env python3
"""A hosted member's draft that the latest release has approved, or partly signed, finishes after the upgrade."""
from __future__ import annotations

import collections
import contextlib
import json
import pathlib
import socket
import sys
import threading
from collections.abc import Iterator
from typing import Any
from unittest import mock

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "editor"))
from client import BUILD, Browser, Page, wait_for  # noqa: E402
from fixtures import UPGRADE, build_release  # noqa: E402
from form.editing import REVIEW, edit  # noqa: E402
from hosted.two_keys import IN_BROWSER, KEPT, Host  # noqa: E402
from review.reviewing import counts, press  # noqa: E402
from review.source_rows import control, prepare  # noqa: E402
from runner import run_tests  # noqa: E402
from stored_files import Entry, read_entries  # noqa: E402
from usual.federation import Company  # noqa: E402

HEADING = "ID,Title,Description,Licence,Classification\n"
FIRST = HEADING + """tides,Tide tables,Levels by hour,CC BY 4.0,Public
calls,Port calls,Arrivals by day,CC BY 4.0,Public
pipes,Pipe network,Length of the pipes,CC BY 4.0,Public
wind,Wind speeds,Gusts at the pier,CC BY 4.0,Public
debts,Customer debts,Open invoices,,Confidential
"""
# The title of "tides" is edited before this list, and the review leaves out "buoys" and withdraws "wind".
SECOND = HEADING + """tides,Tide tables,Levels by minute,CC BY 4.0,Public
calls,Port calls,Arrivals by week,CC BY-NC 4.0,Public
pipes,Pipe network,Length of the pipes,CC BY 4.0,Confidential
debts,Customer debts,Open invoices,,Confidential
fog,Fog signals,Hours of fog,CC BY 4.0,Public
buoys,Buoy sites,Places of the buoys,CC BY 4.0,Public
"""
PUBLISHED = {"tides": ("Tides", "Levels by minute"), "calls": ("Port calls", "Arrivals by week"),
             "fog": ("Fog signals", "Hours of fog")}
SIGNED = [("put", "calls"), ("put", "fog"), ("put", "tides"), ("withdraw", "pipes"), ("withdraw", "wind")]
BATCH_ENTRIES = 1000  # the limit for a hosted member


@contextlib.contextmanager
def cutting(host: Host, operation: bytes) -> Iterator[None]:
    """Relay the editor's requests to the node, but close the connection instead of sending this operation."""
    def read_frame(connection: socket.socket) -> bytes:
        if len(head := connection.recv(4, socket.MSG_WAITALL)) < 4:
            raise ConnectionResetError
        return head + connection.recv(int.from_bytes(head), socket.MSG_WAITALL)

    def relay(editor: socket.socket) -> None:
        with editor, contextlib.suppress(OSError), socket.socket(socket.AF_UNIX) as node:
            node.connect(str(real))
            while operation not in (request := read_frame(editor)):
                node.sendall(request)
                editor.sendall(read_frame(node))

    def accept() -> None:
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=relay, args=(listener.accept()[0],), daemon=True).start()

    path = host.dir / "publish/sock"
    real = path.rename(path.with_name("real"))
    with socket.create_server(str(path), family=socket.AF_UNIX) as listener:
        threading.Thread(target=accept, daemon=True).start()
        yield
        listener.shutdown(socket.SHUT_RDWR)
    real.replace(path)


class Member:
    def __init__(self, host: Host, name: str, more_rows: int) -> None:
        """Publish the first list and an edit, and prepare the review of the second list."""
        self.host, self.name = host, name
        self.surveys = {f"s{number}": (f"Survey {number}", "Depths") for number in range(more_rows)}
        self.table = SECOND + "".join(f"{key},{','.join(texts)},CC BY 4.0,Public\n"
                                      for key, texts in self.surveys.items())
        self.company: Company = host.company(name)
        self.user: Browser = self.company.browser
        self.key = host.browser_key(self.company) if name == IN_BROWSER else None
        self.publish(prepare(self.user, FIRST, "list.csv"))
        form = edit(self.user, "tides")
        self.publish(form.submit(REVIEW, {control(form, "/title/"): "Tides"}))
        review = press(prepare(self.user, self.table, "list.csv"), "out", "new", "buoys")
        self.review = press(review, "take", "missing", "wind")

    def draft(self, page: Page) -> Any:
        return json.loads((self.host.dir / f"editor{page.path.removesuffix('/progress')}/draft.json").read_text())

    def approve(self, review: Page) -> Page:
        form = review.form("/publish")
        page = form.submit({"number": "2"} if "number" in form.fields else {})
        if not self.key:
            wait_for(lambda: self.draft(review)["state"] != "publishing", "the end of the attempt")
        return page

    def publish(self, review: Page) -> None:
        page = review if review.all("#signing") else self.approve(review)
        if self.key:
            self.key.sign(page)
        assert self.draft(review)["state"] == "published", self.draft(review)

    def sign_one_batch(self) -> None:
        """The browser is closed before its second request for changes."""
        assert self.key
        form = (page := self.approve(self.review)).form("/sign")
        batch = self.user.post(form.action, form.fields)
        post, responses = self.company.post, iter((batch, mock.Mock(status=200, body=b"{}")))
        with mock.patch.object(self.company, "post", lambda path, **fields:
                               next(responses) if path.endswith("/sign") else post(path, **fields)):
            self.key.sign(page)


def entries(host: Host) -> set[Entry]:
    (host.work / "bundle").unlink(missing_ok=True)
    host.fedcat("bundle", "export", host.work / "bundle")
    return {entry for entry in read_entries(host.work / "bundle") if entry.kind != "state"}


@contextlib.contextmanager
def old_host() -> Iterator[dict[str, object]]:
    with Host() as host:
        host.build = host.editor_build = release
        host.create()
        host.start()
        host.enrol()
        yield {"host": host}


def finish(host: Host, before: set[Entry], *members: Member) -> None:
    host.halt()
    host.build = host.editor_build = BUILD
    host.start()
    signed = collections.Counter[tuple[str, str]]()
    for member in members:
        member.publish(member.user.get(member.review.path))
        lines = map(json.loads, host.fedcat("export", "--format=native", "--member", member.name).stdout.splitlines())
        assert {line["id"]: (*line["listing"]["title"].values(), *line["listing"]["description"].values())
                for line in lines} == PUBLISHED | member.surveys
        again = counts(prepare(member.user, member.table, "list.csv"))  # the rows were stored too
        assert again["new"] == again["changed"] == 0 and not again.keys() & {"edited", "missing", "withdraw"}, again
        signed.update([*SIGNED, *(("put", name) for name in member.surveys)])
    assert collections.Counter((entry.kind, entry.id) for entry in entries(host) - before) == signed


def test_approved(host: Host) -> None:
    kept, in_browser = Member(host, KEPT, 0), Member(host, IN_BROWSER, 0)
    before = entries(host)
    with cutting(host, b"publish-put"):
        kept.approve(kept.review)
    in_browser.approve(in_browser.review)
    assert [one.draft(one.review)["state"] for one in (kept, in_browser)] == ["failed", "publishing"]
    assert entries(host) == before
    finish(host, before, kept, in_browser)


def test_partly_signed(host: Host) -> None:
    kept, in_browser = Member(host, KEPT, BATCH_ENTRIES), Member(host, IN_BROWSER, BATCH_ENTRIES)
    before = entries(host)
    with cutting(host, b"publish-withdraw"):
        kept.approve(kept.review)
    in_browser.sign_one_batch()
    signed = collections.Counter(entry.log for entry in entries(host) - before)
    assert len(signed) == 2 and max(signed.values()) < BATCH_ENTRIES + len(SIGNED), signed
    finish(host, before, kept, in_browser)


release = build_release((UPGRADE / "releases").read_text().split()[-2])
run_tests(old_host, fresh=True)
