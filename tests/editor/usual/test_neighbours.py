#!/usr/bin/env python3
"""One company's searches hold up no other, and a crash leaves its first upload ready to be completed."""
from __future__ import annotations

import concurrent.futures
import contextlib
import json
import pathlib
import queue
import select
import socket
import socketserver
import sys
import threading
import urllib.parse
from collections.abc import Iterator

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import TIMEOUT_S, Page, wait_for  # noqa: E402
from hosted.kept_member import finish, publish  # noqa: E402
from runner import run_tests  # noqa: E402
from uploading import review, settle  # noqa: E402
from usual.federation import REVIEW, Company, Server, admit, lone_host  # noqa: E402


@contextlib.contextmanager
def holding(host: Server, mark: bytes, passes: bool = False) -> Iterator[queue.Queue[str]]:
    """Relay the restricted socket, but never answer a request that has the mark.  The node gets it only with passes.
    The queue reports "held", and "closed" when the editor gives up."""
    events: queue.Queue[str] = queue.Queue()
    path = host.dir / "publish/sock"
    real = path.rename(path.with_name("real"))

    class Relay(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            is_held = False
            with socket.socket(socket.AF_UNIX) as node, contextlib.suppress(OSError):
                node.connect(str(real))
                while data := (sender := select.select([self.request, node], [], [])[0][0]).recv(1 << 20):
                    if sender is not node and mark in data and not is_held:
                        is_held = True
                        events.put("held")
                    if not is_held or (passes and sender is not node):
                        (self.request if sender is node else node).sendall(data)
            if is_held:
                events.put("closed")

    with socketserver.ThreadingUnixStreamServer(str(path), Relay) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever).start()
        try:
            yield events
        finally:
            server.shutdown()
            real.rename(path)


def search(company: Company, text: str) -> Page:
    return company.get("/personal-data").submit("Search", {"text": text})


def describe(company: Company, name: str, description: str) -> None:
    publish(company.get("/listing/new").submit(REVIEW, {
        "id": name, "/title/en": f"The {name}", "/description/en": description, "/terms/access": "request"}))


def test_one_search_for_each_member_ends_with_its_connection(host: Server, ferries: Company) -> None:
    trams = admit(host, "trams")
    fields = {**ferries.get("/personal-data").form("Search").fields, "text": "Slow Name"}
    connection = ferries.browser.connect()
    with holding(host, b"slow name") as events:
        connection.request("POST", f"{ferries.base}/personal-data", urllib.parse.urlencode(fields), {
            "Host": urllib.parse.urlsplit(host.url).netloc, "Origin": host.url,
            "Content-Type": "application/x-www-form-urlencoded",
            "Cookie": "; ".join(map("=".join, ferries.browser.cookies.items()))})
        assert events.get(timeout=TIMEOUT_S) == "held"
        assert (search(ferries, "Ann Lee").status, search(trams, "Ann Lee").status) == (429, 200)
        assert ferries.get("/").status == 200
        connection.close()
        assert events.get(timeout=TIMEOUT_S) == "closed"
        assert search(ferries, "Ann Lee").status == 200


def test_a_repeated_search_finds_what_has_changed(host: Server, ferries: Company) -> None:
    def found(text: str) -> list[str]:
        page = search(ferries, text)
        return [name for name in ("fares", "berths", "crews") if f"The {name}" in page.text]

    describe(ferries, "fares", "Ask Ann Lee.")
    describe(ferries, "berths", "Ask Bo Chan.")
    assert [found("Ann Lee"), found("Ann Lee"), found("Bo Chan")] == [["fares"], ["fares"], ["berths"]]
    publish(ferries.edit("berths", {"/description/en": "Ask Ann Lee."}))
    describe(ferries, "crews", "By Ann Lee.")
    assert found("Ann Lee") == ["fares", "berths", "crews"]
    draft = search(ferries, "Ann Lee").submit(REVIEW)
    publish(ferries.describe("ann-lee"))
    assert "ann-lee" in ferries.browser.get(draft.path).all("#remaining")[0].text


def test_a_first_upload_is_completed_after_a_crash(host: Server, ferries: Company) -> None:
    """The node is killed after it has committed a batch, and before the next request."""
    def listed() -> int:
        count: int = host.json("host")["members"][0]["listings"]
        return count

    count = 2500
    text = "ID,Title,Description\n" + "".join(f"b{n},Berth {n},Calls\n" for n in range(count))
    draft = review(settle(ferries.get("/upload").submit("Upload and continue",
                                                        files={"file": ("a.csv", text.encode())})))
    with holding(host, b"publish-put", passes=True), concurrent.futures.ThreadPoolExecutor() as pool:
        sent = pool.submit(lambda: draft.form("/publish").submit(follow=False))
        wait_for(listed, "the first batch")
        host.stop_node(kill=True)
        sent.result()
    host.start_node("--address=")
    assert 0 < listed() < count
    meta = host.dir / "editor" / draft.path.lstrip("/") / "draft.json"
    wait_for(lambda: json.loads(meta.read_bytes())["state"] != "publishing", "the failure")
    page = finish(ferries.browser.get(draft.path))
    assert not page.all("tr.row-held"), page
    publish(page)
    assert listed() == count
    again = review(settle(ferries.get("/upload").submit("Upload and continue", files={
        "file": ("a.csv", (text + "extra,Slipway,Repairs\n").encode())})))
    publish(again)
    assert listed() == count + 1


run_tests(lone_host, fresh=True)
