#!/usr/bin/env python3
"""Put a marker word through every feature, erase it, and search the node directory and a new backup.

To cover another feature, add a function to STEPS. It finds the listing "case" published with the marker.
"""
from __future__ import annotations

import contextlib
import ctypes
import functools
import gzip
import http.server
import io
import os
import pathlib
import re
import shutil
import subprocess
import sys
import threading
import zipfile
from collections.abc import Callable, Iterator
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, Browser, Page, wait_for  # noqa: E402
from inboxing import InboxSite, send_request  # noqa: E402
from officer import ask  # noqa: E402
from runner import run_tests  # noqa: E402
from translator import Translator  # noqa: E402
from uploading import columns, listings, proceed, publish, review, settle, upload  # noqa: E402

MARKER = "Quillon"
OTHERS = ("apples", "beans", "tea", "yams")
LMDB = ctypes.CDLL("liblmdb.so.0")
MDB_RDONLY, MDB_NEXT = 0x20000, 8
ZSTD = ctypes.CDLL("libzstd.so.1")
ZSTD.ZSTD_createDCtx.restype = ctypes.c_void_p
ZSTD.ZSTD_findFrameCompressedSize.restype = ZSTD.ZSTD_decompress_usingDict.restype = ctypes.c_ssize_t
ZSTD_CONTEXT = ctypes.c_void_p(ZSTD.ZSTD_createDCtx())


class Node(InboxSite):
    others = ("ngo=Water Network,country=MW",)
    portal = ""

    def table(self, note: str) -> bytes:
        return f"id,title,description,download url\ncase,Case {MARKER},{note},{self.portal}/{MARKER}.csv\n".encode()


def dictionary() -> bytes:
    """The dictionary with which this build compresses entries."""
    numbers = (BUILD / "catalog" / "dictionary.c").read_text().partition("{")[2].partition("}")[0]
    return bytes(int(number, 0) for number in re.findall(r"\w+", numbers))


DICTIONARY = dictionary()


def contents(data: bytes) -> Iterator[bytes]:
    """A file's bytes, and everything that is compressed in them."""
    yield data
    if data.startswith(b"\x1f\x8b"):
        yield gzip.decompress(data)
    if data.startswith(b"PK\3\4"):
        with zipfile.ZipFile(io.BytesIO(data)) as archive:
            yield from map(archive.read, archive.namelist())
    size = ctypes.c_size_t
    for match in re.finditer(re.escape(b"\x28\xb5\x2f\xfd"), data):
        frame, output = data[match.start():match.start() + 65536], ctypes.create_string_buffer(65536)
        length = max(0, ZSTD.ZSTD_findFrameCompressedSize(frame, size(len(frame))))
        ZSTD.ZSTD_decompress_usingDict(ZSTD_CONTEXT, output, size(len(output)), frame, size(length),
                                       DICTIONARY, size(len(DICTIONARY)))
        yield output.raw


def has_marker(data: bytes) -> bool:
    return any(MARKER.lower().encode() in part.lower() for part in contents(data))


def rows(txn: ctypes.c_void_p, table: bytes | None) -> Iterator[tuple[bytes, bytes]]:
    handle, cursor = ctypes.c_uint(), ctypes.c_void_p()
    key, value = (ctypes.c_size_t * 2)(), (ctypes.c_size_t * 2)()  # MDB_val: size and address
    assert LMDB.mdb_dbi_open(txn, table, 0, ctypes.byref(handle)) == 0
    assert LMDB.mdb_cursor_open(txn, handle, ctypes.byref(cursor)) == 0
    while LMDB.mdb_cursor_get(cursor, key, value, MDB_NEXT) == 0:
        yield ctypes.string_at(key[1], key[0]), ctypes.string_at(value[1], value[0])
    LMDB.mdb_cursor_close(cursor)


def marked_tables(site: Node) -> set[bytes]:
    """The tables of the live store that have the marker in a row."""
    env, txn = ctypes.c_void_p(), ctypes.c_void_p()
    assert LMDB.mdb_env_create(ctypes.byref(env)) == 0 and LMDB.mdb_env_set_maxdbs(env, 64) == 0
    assert LMDB.mdb_env_open(env, bytes(site.dir / "store"), MDB_RDONLY, 0) == 0
    assert LMDB.mdb_txn_begin(env, None, MDB_RDONLY, ctypes.byref(txn)) == 0
    found = {table for table, _ in rows(txn, None) for key, value in rows(txn, table) if has_marker(b" " + key + value)}
    LMDB.mdb_txn_abort(txn)
    LMDB.mdb_env_close(env)
    return found


def copies(folder: pathlib.Path, with_store: bool = False) -> set[str]:
    found = set()
    for path in (pathlib.Path(parent, name) for parent, _, names in os.walk(folder) for name in names):
        with contextlib.suppress(FileNotFoundError):
            if path.is_file() and (with_store or path.suffix != ".mdb") and has_marker(path.read_bytes()):
                found.add(str(path.relative_to(folder)))
    return found


def update(user: Browser, name: str, content: bytes) -> Page:
    """Upload a file to the source "a", which at first adopts the published listings."""
    page = upload(user, name, content)
    page = columns(page)
    names = [option.attrs["value"] for option in page.all("#replaced-source")[0].all("option")]
    return proceed(page, {"source": "a" if "a" in names else ":"})


def published_upload(site: Node, user: Browser) -> None:
    publish(review(update(user, "a.csv", site.table(f"Upload {next(site.numbers)}"))))


def published_form(_: Node, user: Browser) -> None:
    publish(user.get("/listing?id=case").submit("Review changes", {"/version": "2"}))


def open_form(_: Node, user: Browser) -> None:
    user.get("/listing?id=case").submit("Save draft", {"/version": "3"})


def open_upload(site: Node, user: Browser) -> None:
    review(update(user, "b.csv", site.table("Open")))


def unreviewed_upload(site: Node, user: Browser) -> None:
    update(user, "c.csv", site.table("Not reviewed"))


def upload_of_others(_: Node, user: Browser) -> None:
    review(update(user, "d.csv", b"id,title,description\nmaize,Maize,Yields\n"))


def workbook(_: Node, user: Browser) -> None:
    upload(user, "e.xlsx", user.get("/workbook/listings").body)


def access_request(site: Node, _: Browser) -> None:
    send_request(site.requester(), "case")


def harvest(site: Node, _: Browser) -> None:
    (site.work / "portal" / "list.csv").write_bytes(site.table("Harvested"))
    # The download is cached, although the id belongs to the uploaded source.
    site.fedcat("publish", site.portal + "/list.csv", "--private-addresses=yes", "--rate", "6000", status=5)


def link_check(site: Node, _: Browser) -> None:
    site.fedcat("links", "--private-addresses=yes", "--rate", "6000", status=None)


def scan(site: Node, _: Browser) -> None:
    site.fedcat("scan", "--private-addresses=yes", "--rate", "6000", status=None)


def translation(site: Node, _: Browser) -> None:
    """Sign one translation, and leave another waiting for approval."""
    options = ("--from", "es", *Translator().options)
    site.fedcat("translate", "--to", "fr", *options)
    site.stop_editor()
    site.start_editor("--two-people", "yes")
    site.fedcat("translate", "--to", "de", "--watch", "0", *options)
    wait_for(lambda: not (site.dir / "spool/run..").exists(), "the draft")
    site.stop_editor()
    site.start_editor()


STEPS: list[Callable[[Node, Browser], None]] = [
    published_upload, published_form, harvest, open_form, open_upload, unreviewed_upload, upload_of_others, workbook,
    access_request, link_check, scan, translation]


def native(key: str, title: str, **more: object) -> dict[str, object]:
    """A whole listing.  Unlike a plain record, it can replace a source's listing, and does not wait after a restore."""
    return {"id": key, "listing": {"title": {"und": title}, **more}}


def spread(site: Node, user: Browser) -> None:
    # The others keep the segment from being merged, and have facet values on both sides of the marker.
    files = [{"downloadURL": f"{site.portal}/{MARKER}.csv"}]
    site.publish([native("case", MARKER, keyword={"und": [MARKER]}, distribution=files),
                  *(native(word, f"{word} {next(site.numbers)}", keyword={"und": [word]}) for word in OTHERS)],
                 "--release", "case", "--take-source", "case")
    assert marked_tables(site) >= {b"entries", b"postings", b"index"}
    for step in STEPS:
        before = copies(site.dir)
        step(site, user)
        assert copies(site.dir) - before, f"{step.__name__} made no copy"


def check_backup(site: Node) -> None:
    site.fedcat("backup", site.work / "new")
    assert not (found := copies(site.work / "new", with_store=True)), found


def check_directory(site: Node) -> None:
    wait_for(lambda: not copies(site.dir), f"the removal of {copies(site.dir)}")


def check_keywords(site: Node, *words: str) -> None:
    for word in words:
        assert f"nbs/{word}" in site.fedcat("search", word, "--keyword", word).stdout


def check_store(site: Node) -> None:
    wait_for(lambda: not marked_tables(site), f"the removal from {marked_tables(site)}")
    check_keywords(site, *OTHERS)


def test_running_editor(site: Node, user: Browser) -> None:
    spread(site, user)
    draft = review(update(user, "f.csv", site.table("Mixed") + b"rice,Rice,Yields,\n")).path
    site.fedcat("withdraw", "case", "--erase")
    check_backup(site)
    check_directory(site)
    check_store(site)
    page = user.get(draft)
    assert "because of an erasure" in page.all("#list-rejected")[0].text, page
    publish(page)
    assert set(listings(site)) == {"wells", "rice", *OTHERS}


def test_stopped_editor_and_restore(site: Node, user: Browser) -> None:
    spread(site, user)
    site.stop_editor()
    site.fedcat("backup", site.work / "old")
    assert "store/data.mdb" in copies(site.work / "old", with_store=True), "the search misses entries"
    site.stop_node()
    site.publish([native("case", "Corrected")], "--erase-older", "--force-new-log")
    check_backup(site)
    site.fedcat("bundle", "export", site.work / "newer.bundle")
    site.start_node()
    site.start_editor()
    check_directory(site)

    later = user.get("/listing?id=case").submit("Review changes", {"/version": "4"}).path
    site.stop_editor()
    site.start_editor()
    assert "Corrected" in user.get(later).text, "a draft of the corrected version was removed"

    site.stop_editor()
    site.stop_node()
    shutil.rmtree(site.dir)
    site.fedcat("restore", site.work / "old")
    site.start_node()
    site.start_editor()
    assert copies(site.dir)
    site.fedcat("bundle", "import", site.work / "newer.bundle")
    check_directory(site)


def test_hosted_member(site: Node) -> None:
    def sign(*command: str | pathlib.Path) -> None:
        for arguments in ([*command, "--force-new-log"], ["bundle", "export", site.work / "ngo.bundle"]):
            subprocess.run([BUILD / "fedcat", *arguments, "--dir", site.dir.parent / "ngo"], check=True,
                           env=site.environment)
        site.fedcat("bundle", "import", site.work / "ngo.bundle")

    sign("publish", site.work / "portal" / "list.csv")
    site.fedcat("host", "add", "ngo")
    site.fedcat("confirm", "ngo=0")  # a restored host accepts no batch until its own log is confirmed
    user, password = site.visitor(), "a password that is long enough"
    link = site.fedcat("editor", "invite", "ben", "--role", "approver", "--member", "ngo").stdout.strip()
    user.get(link).submit("Save the password", {"password": password, "repeat": password})
    settle(user.get("/hosted/ngo/listing?id=case").submit("Review changes", {"/version": "2"}))
    assert copies(site.dir / "editor" / "hosted")
    site.stop_editor()
    address = dict(line.split()[:2] for line in (site.dir / "addresses").read_text().splitlines())["http"]
    subprocess.run([BUILD / "fedcat", "withdraw", "case", "--erase", "--via", f"http://{address}",
                    "--dir", site.dir.parent / "ngo"], check=True, env=site.environment)
    check_backup(site)
    site.start_editor()
    check_directory(site)
    check_store(site)


def test_activity(site: Node) -> None:
    """The editor looks for erasures only after the stamp has changed."""
    def since(stamp: int) -> Any:
        return ask(site.dir, {"op": "activity", "since": stamp})

    wait_for(lambda: "sizes" not in since(since(0)["stamp"]), "a stamp that stays the same")
    before = since(0)
    site.publish([native("activity", "Activity")])
    site.fedcat("withdraw", "activity")
    assert since(before["stamp"])["sizes"][site.member] >= before["sizes"][site.member] + 2


def test_cleaned_backup_works(site: Node) -> None:
    site.stop_editor()
    site.stop_node()
    shutil.rmtree(site.dir)
    site.fedcat("restore", site.work / "new")
    site.publish([native("quillon", MARKER, keyword={"und": [MARKER]})], "--force-new-log", "--release", "quillon")
    check_keywords(site, "quillon", *OTHERS)
    site.fedcat("audit")


def main() -> None:
    site = Node()
    with site:
        (site.work / "portal").mkdir()
        handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=str(site.work / "portal"))
        portal = http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler)
        threading.Thread(target=portal.serve_forever, daemon=True).start()
        site.portal = f"http://127.0.0.1:{portal.server_port}"
        site.environment["no_proxy"] = "127.0.0.1"
        site.publish([{"id": "wells", "title": "Wells"}], "--force-new-log")
        user = site.sign_in("ann")
        run_tests(site=site, user=user, in_order=True)


main()
