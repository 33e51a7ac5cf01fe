#!/usr/bin/env python3
"""The public side of the inbox: forms, status links, limits, expiry and backups."""
from __future__ import annotations

import concurrent.futures
import contextlib
import json
import os
import pathlib
import re
import resource
import secrets
import shutil
import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, Page  # noqa: E402
from inboxing import FIELDS, InboxSite, send_request  # noqa: E402
from runner import run_tests  # noqa: E402

YEAR_S = 365 * 24 * 3600
ODD_ID = "a/b&c=%41#<i>é"
MARKUP = '<script>alert(1)</script> "><b id="injected">'


def clear(site: InboxSite) -> None:
    for path in site.requests():
        path.unlink()


def change(path: pathlib.Path, **fields: Any) -> None:
    path.write_text(json.dumps({**json.loads(path.read_text()), **fields}))


def reply(path: pathlib.Path, state: str, text: str) -> None:
    """Store a steward's message."""
    message = {"state": state, "time": int(time.time()), "user": "steward-account", "text": text}
    change(path, messages=[*json.loads(path.read_text())["messages"], message])


def typed(page: Page) -> dict[str, str]:
    return {name: value.replace("\r\n", "\n") for name, value in page.forms[0].fields.items() if name in FIELDS}


def test_separate(site: InboxSite) -> None:
    steward = site.sign_in("amina")
    for line in subprocess.check_output([BUILD / "fedcat-editor", "--routes"], text=True).splitlines():
        method, template = line.split()[:2]
        path = re.sub(r"\{\w+\}", "x", template)
        browser = site.requester()  # one address would reach the rate limit
        browser.headers.update(steward.headers)
        assert browser.request(method, path).status == 404, line
        assert browser.request(method, "/hosted/nbs" + path).status == 404, line
    assert steward.get("/request?id=rice").status == 404
    assert browser.get("/request?id=rice&lang=fr").status == 200 and not browser.cookies
    assert b"--inbox-url" in browser.get("/request?id=rice", headers={"Host": "other.example"}).body
    for headers in ({"Sec-Fetch-Site": "cross-site"}, {"Origin": "https://other.example"}):
        assert browser.post("/request?id=rice", FIELDS, headers=headers).status == 403
    assert not site.requests()


def test_listings(site: InboxSite) -> None:
    browser = site.requester()
    site.fedcat("hide", "nbs/hidden", "--reason", "copyright")
    site.fedcat("withdraw", "withdrawn")
    for listing in ("hidden", "withdrawn", "unknown", "", "two words", "x" * 300):
        for form in ("/request", "/report"):
            page = browser.get(form, {"id": listing})
            assert page.status == 404 and "copyright" not in page.html, page
    for listing in ("hidden", "withdrawn", "unknown"):
        page = browser.post(f"/request?id={listing}", FIELDS)
        assert page.status == 404 and typed(page) == FIELDS and "Secret title" not in page.html, page
    assert not site.requests()
    page = send_request(browser, ODD_ID)
    assert page.status == 200 and MARKUP in page.text and ODD_ID in page.text and not page.all("#injected"), page


def test_private_link(site: InboxSite) -> None:
    browser = site.requester()
    form = browser.get("/request?id=rice")
    assert "Rice yields" in form.text and "only to National Bureau of Statistics" in form.text, form
    assert "after one year" in form.text and not form.all("script")
    page = form.submit("Send", {**FIELDS, "institution": MARKUP})
    token = page.path.removeprefix("/status/")
    assert re.fullmatch("[0-9a-f]{40}", token) and page.all("#link")[0].text == site.ready["inbox"] + page.path
    assert "Received" in page.text and MARKUP in page.text and not page.all("#injected"), page
    assert (page.headers["Referrer-Policy"], page.headers["Cache-Control"]) == ("no-referrer", "no-store")
    assert not browser.cookies
    [path] = site.requests()
    assert path.stat().st_mode & 0o077 == 0 and json.loads(path.read_text())["purpose"] == FIELDS["purpose"]
    for wrong in (token[:-1], token.upper() + "0", path.stem, json.loads(path.read_text())["hash"]):
        assert browser.get(f"/status/{wrong}").status == 404
    for file in [file for file in site.work.rglob("*") if file.is_file() and file.suffix != ".mdb"]:
        assert token.encode() not in file.read_bytes(), file
        assert file == path or b"wanjiru" not in file.read_bytes().lower(), file

    confirmation = page.click("Withdraw and delete")
    assert site.requests() == [path]
    for _ in range(2):
        assert "has been deleted" in confirmation.submit("Withdraw and delete").text
    assert not site.requests() and browser.get(page.url).status == 404


def test_validation(site: InboxSite) -> None:
    browser = site.requester()
    wrong = [(name, " ") for name in FIELDS] + [("name", "n" * 501), ("purpose", "稲" * 2700)]
    wrong += [("email", one) for one in ("a", "a@b", "a@b.org, c@d.org", "-oQ@b.org", "a@b.org\r\nBcc: c")]
    # These look like addresses at example.org.
    wrong += [("email", one) for one in ("a@ex\u0430mple.org", "a@exam\u200bple.org")]
    for name, value in wrong:
        page = send_request(browser, "rice", **{name: value})
        kept = "" if name == "country" else value.replace("\r\n", "")  # a menu has no blank text
        assert page.status == 422 and typed(page) == {**FIELDS, name: kept}, page
        assert [a.attrs["href"] for a in page.all(".error-summary")[0].all("a")] == [f"#{name}"], page
    assert browser.post("/request?id=rice", {"purpose": "x" * 300_000}).status == 413
    assert browser.post("/request?id=rice", FIELDS, files={"file": ("a.txt", b"text")}).status == 400
    assert not site.requests()
    room = 8000 - sum(len(value) for name, value in FIELDS.items() if name != "purpose")
    assert send_request(browser, "rice", purpose="x" * (room + 1)).status == 422
    assert send_request(browser, "rice", purpose="x" * room).status == 200

    clear(site)
    form = browser.get("/report?id=rice")
    assert set(typed(form)) == {"purpose", "name", "email"} and form.submit("Send").status == 422
    assert "Your problem report" in form.submit("Send", {"purpose": "The link\x1b is dead."}).text
    stored = json.loads(site.requests()[0].read_text())
    assert (stored["kind"], stored["purpose"], stored["email"]) == ("problem", "The link  is dead.", "")


def test_double_submission(site: InboxSite) -> None:
    form = site.requester().get("/request?id=rice")
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        paths = set(pool.map(lambda _: form.submit("Send", FIELDS).path, range(20)))
    assert len(paths) == 1 and len(site.requests()) == 1, paths
    assert form.submit("Send", {**FIELDS, "period": "A month"}).path not in paths
    assert send_request(site.requester(), "rice").path not in paths, "the same texts revealed a link"


def test_conversation(site: InboxSite) -> None:
    browser = site.requester()
    url = send_request(browser, "rice").url
    [path] = site.requests()
    assert browser.post(url, {"revision": "1", "answer": "Too early"}).status == 409
    reply(path, "asked", "Who else? " + MARKUP)
    page = browser.get(url)
    assert MARKUP in page.text and "steward-account" not in page.html and not page.all("#injected"), page
    for answer in (" ", "x" * 4001):
        again = page.submit("Send the answer", {"answer": answer})
        assert again.status == 422 and again.forms[0].fields["answer"] == answer, again
    for _ in range(2):
        done = page.submit("Send the answer", {"answer": "Two students\nand I"})
        assert done.status == 200 and "Two students and I" in done.text, done
    assert len(json.loads(path.read_text())["messages"]) == 2
    reply(path, "asked", "Which years?")
    page = browser.get(url)
    reply(path, "refused", "Not this year.")
    late = page.submit("Send the answer", {"answer": "From 2020"})
    assert late.status == 409 and all(text in late.text for text in ("From 2020", "Access refused", "Not this")), late
    reply(path, "granted", "")
    assert "Access granted" in browser.get(url).all("#status")[0].text


def test_languages(site: InboxSite) -> None:
    browser = site.requester()
    page = browser.get("/request?id=rice&lang=ar")
    for page in (page, page.submit("", {}), status := page.submit("", FIELDS), browser.get(status.link("العربية"))):
        assert page.all("html")[0].attrs == {"lang": "ar", "dir": "rtl"}, page
    assert status.all("a.danger")[0].attrs["href"].endswith("/withdraw?lang=ar")
    assert json.loads(site.requests()[0].read_text())["language"] == "ar"
    page = browser.get("/report?id=rice", headers={"Accept-Language": "fr"})
    assert page.all("h1")[0].text == "Signaler un problème" and "Rendements du riz" in page.text, page


def test_failures(site: InboxSite) -> None:
    assert site.editor is not None
    form = site.requester().get("/request?id=rice")
    before = resource.prlimit(site.editor.pid, resource.RLIMIT_FSIZE)
    resource.prlimit(site.editor.pid, resource.RLIMIT_FSIZE, (100, before[1]))
    page = form.submit("Send", FIELDS)
    resource.prlimit(site.editor.pid, resource.RLIMIT_FSIZE, before)
    assert page.status == 507 and "disk is full" in page.text and not site.requests(), page
    status = page.submit("Send")
    assert "Received" in status.text, status

    site.stop_node()
    assert status.browser.get(status.url).status == 200 and status.browser.get("/request?id=rice").status == 503
    page = form.submit("Send", {**FIELDS, "name": "Other"})
    assert page.status == 503 and typed(page)["name"] == "Other", page
    site.start_node()
    assert page.submit("Send").status == 200


def test_full(site: InboxSite) -> None:
    send_request(site.requester(), "rice")
    [first] = site.requests()
    record = json.loads(first.read_text())

    def add(count: int, messages: list[dict[str, Any]]) -> None:
        for digest in [secrets.token_hex(32) for _ in range(count)]:
            first.with_stem(digest[:16]).write_text(json.dumps({**record, "hash": digest, "messages": messages}))

    form = site.requester().get("/request?id=rice")
    add(999, [])
    page = form.submit("Send the request", FIELDS)
    assert page.status == 503 and "inbox is full" in page.text and typed(page) == FIELDS, page
    reply(first, "granted", "")
    assert page.submit("Send").status == 200
    clear(site)
    add(5000, [{"state": "refused", "time": record["created"]}])
    assert "inbox is full" in site.requester().post("/request?id=rice", FIELDS).text


def test_flood(site: InboxSite) -> None:
    host, port = site.ready["inbox_listen"].split(":")
    with contextlib.ExitStack() as stack:
        for _ in range(256):  # the editor's own limit
            stack.enter_context(socket.create_connection((host, int(port)))).sendall(b"GET /req")
        assert site.sign_in("baraka").get("/listings").status == 200


def test_rates(site: InboxSite) -> None:
    site.stop_editor()
    clear(site)
    site.start_editor()
    started = time.monotonic()
    pages = [send_request(site.requester(f"2001:db8:ffff::{i + 1:x}"), "rice") for i in range(11)]
    assert [page.status for page in pages] == [200] * 10 + [429], pages
    assert typed(pages[-1]) == FIELDS and 0 < int(pages[-1].headers["Retry-After"]) <= 360
    # A new address can share the hashed bucket of the one above, so the first refusal need not be the overall limit.
    statuses = [site.requester().post("/request?id=rice", FIELDS, follow=False).status for _ in range(80)]
    assert 429 in statuses, statuses
    stored = [path.name for path in site.requests() if path.suffix == ".json"]  # not a file that is being replaced
    assert 60 <= len(stored) <= 60 + (time.monotonic() - started) // 60, (stored, statuses)
    assert pages[0].browser.get(pages[0].url).status == 200
    browser = site.requester()
    assert any(browser.get("/status/x").status == 429 for _ in range(5000))
    assert site.requester().get("/status/x").status == 404


def test_behind_a_proxy(site: InboxSite) -> None:
    site.stop_editor()
    assert "--inbox-url" in site.fedcat("editor", "serve", "--listen=127.0.0.1:0", "--inbox-listen=0.0.0.0:0",
                                        status=2).stderr
    site.start_editor("--inbox-url", "https://portal.example/ask")
    browser = site.requester()
    for path in ("/ask/request?id=rice", "/request?id=rice"):  # the proxy may remove the path
        page = browser.get(path).submit("Send", FIELDS)
        assert page.path.startswith("/ask/status/"), page
        assert page.all("#link")[0].text == "https://portal.example" + page.path
        assert all(a.attrs["href"].startswith(("/ask/", "#")) for a in page.all("a"))
        assert page.click("Withdraw").submit("Withdraw").path == "/ask/withdrawn"
    site.stop_editor()
    site.start_editor()


def test_backup(site: InboxSite) -> None:
    kept, withdrawn = (send_request(site.requester(), "rice") for _ in range(2))
    site.fedcat("backup", site.work / "backup")
    withdrawn.click("Withdraw").submit("Withdraw")
    later = send_request(site.requester(), "rice")

    def restore() -> list[int]:
        site.fedcat("restore", site.work / "backup", "--yes")
        site.start_editor()
        return [site.requester().get(page.url).status for page in (kept, withdrawn, later)]

    site.stop_editor()
    site.stop_node()
    assert restore() == [200, 404, 200]
    assert not list(site.dir.glob("replaced-*/editor/inbox/*")), "these copies would never expire"
    shutil.rmtree(next(site.dir.glob("replaced-*")))  # a restore in the same second would need its name
    site.stop_editor()
    (site.dir / "editor" / "inbox").rename(site.work / "lost")
    assert restore() == [200, 200, 404]
    site.start_node()


def test_expiry(site: InboxSite) -> None:
    browser, now = site.requester(), int(time.time())
    url = send_request(browser, "rice").url
    [old] = site.requests()
    change(old, created=now - YEAR_S)
    assert browser.get(url).status == 404
    send_request(browser, "rice")
    [young] = set(site.requests()) - {old}
    change(young, created=now - YEAR_S + 86400)
    damaged, old_damaged = old.with_stem("0" * 16), old.with_stem("1" * 16)
    for path in (damaged, old_damaged, old.with_name(".new")):
        path.write_text("{")
    os.utime(old_damaged, (now - YEAR_S,) * 2)
    site.stop_editor()
    del site.options[:2]  # the inbox is off by default, and requests still expire
    site.start_editor()
    assert "inbox" not in site.ready and site.requests() == [damaged, young]


@contextlib.contextmanager
def cleared_afterwards(site: InboxSite) -> Iterator[None]:
    yield
    clear(site)


with InboxSite() as the_site:
    titles = {"rice": {"en": "Rice yields", "fr": "Rendements du riz"}, ODD_ID: {"en": MARKUP},
              "hidden": {"en": "Secret title"}, "withdrawn": {"en": "Secret title"}}
    the_site.publish([{"id": name, "listing": {"title": title}} for name, title in titles.items()])
    run_tests(cleared_afterwards, fresh=True, in_order=True, site=the_site)
    assert not re.search("wanjiru|/status/[0-9a-f]", (the_site.work / "editor.log").read_text(errors="replace"), re.I)
