"""An institution's node, editor, spreadsheets and portal, and the ways to publish them."""
from __future__ import annotations

import contextlib
import copy
import http.server
import json
import pathlib
import random
import re
import shutil
import string
import threading
import time
import urllib.error
import urllib.request
from collections.abc import Callable
from typing import Any

from client import Page, Site, wait_for
from model import MARKER, OPEN, OWN, Attachment, Conflicts, Listing, Row, Source, View
from signer import Signer
from node_requests import ask
from translator import translations
from uploading import columns, meanings, proceed, review, settle

LOOPBACK = ("--private-addresses", "yes")
CORE = ("title", "description", "url")
COMMON = (*CORE, *OPEN)
MAPPING = 'def record: select(.tier == "yes") | del(.tier, .worker);'
PASSWORD = "a password that is long enough"
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))


class Host(Site):
    """ngo publishes with --via, and lab in the editor."""

    others = ("ngo=Farm Network,country=MW", "lab=Soil Laboratory,country=GH")
    inbox = "127.0.0.1:0"

    def start_editor(self, *options: str) -> None:
        """The inbox keeps its port, because the links of attached files contain it."""
        super().start_editor("--inbox-listen", self.inbox, "--files-quota", "1M", *options)
        self.inbox = self.ready["inbox_listen"]


class Portal(http.server.HTTPServer):
    """Serves a source as /data.json, the given files, and a small table at any other path."""

    def __init__(self, source: Source) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.source, self.url = source, f"http://127.0.0.1:{self.server_port}"
        self.files: dict[str, str] = {}
        self.interruptions: list[Callable[[], None]] = []  # one is called in the middle of the next response
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def catalogue(self) -> str:
        keys = {"title": "title", "description": "description", "accessRights": "accessLevel", "rights": "rights",
                "worker": "worker"}
        # Without a total, a round number of mapped records could be a first page, and withdraws nothing.
        total = sum(row.is_present for row in self.source.rows)
        return json.dumps({"@type": "dcat:Catalog", "total": total, "dataset": [
            {"identifier": str(row.number), "tier": row.visibility, "license": "CC0-1.0",
             "distribution": [{"downloadURL": row.cells["url"]}],
             **{key: row.cells[name] for name, key in keys.items() if row.cells[name]}}
            for row in self.source.rows if row.is_present]})


class Handler(http.server.BaseHTTPRequestHandler):
    server: Portal

    def do_GET(self) -> None:
        body = self.server.files.get(self.path, "county,total\nKisumu,4\nNakuru,7\n")
        if self.path == "/data.json":
            body = self.server.catalogue()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body[:len(body) // 2].encode())
        if self.server.interruptions:
            self.server.interruptions.pop()()
        self.wfile.write(body[len(body) // 2:].encode())

    def log_message(self, *_: object) -> None:
        pass


def read_listing(record: Any) -> Listing:
    listing = record["listing"]
    values = {name: "|".join(listing[name].values()) for name in ("title", "description", "rights") if name in listing}
    values.update({name: listing[name] for name in ("accessRights", "version") if name in listing})
    if "keyword" in listing:
        values["keyword"] = "|".join(word for words in listing["keyword"].values() for word in words)
    files = listing.get("distribution", [])
    values["url"] = "|".join(file["downloadURL"] for file in files)
    return Listing(record["entry"], values, "".join(file.get("checksum", {}).get("value", "") for file in files),
                   {name: text for name in values for text in translations(listing, name).values()})


class Institution:
    def __init__(self, site: Site, seed: int) -> None:
        self.site, self.random = site, random.Random(seed)
        columns = [*COMMON, "worker", "visibility"]
        self.sheets = [Source("health", True, ["number", *columns, "keyword", "version"],
                              {*COMMON, "keyword", "version"}),
                       Source("water", False, [*columns], {*COMMON}),
                       Source("farms", True, ["number", *columns], {*COMMON}, ("command",), "ngo"),
                       Source("soil", False, [*columns], {*COMMON}, ("editor",), "lab")]
        self.portal = Portal(Source("portal", True, [*COMMON], {*COMMON}, ("harvester",)))
        self.sources = [*self.sheets, self.portal.source]
        self.turn = self.seed = seed
        self.has_lost_disk = False
        self.file_random = random.Random(f"files {seed}")
        self.files: list[Attachment] = []
        for member in ("ngo", "lab"):
            site.fedcat("host", "add", member)
        site.fedcat("member", "set", "--inbox", site.ready["inbox"])
        (site.dir / "editor/hosted/lab").mkdir(parents=True, exist_ok=True)
        (site.dir / "editor/hosted/lab/config").write_text("files-quota = 1M\n")
        self.signer = Signer(site, "lab", 2)
        self.token = site.json("token", "make", "script")["token"]
        self.stewards = {OWN: site.sign_in("steward"), "lab": site.visitor()}
        link = site.fedcat("editor", "invite", "steward", "--role", "approver", "--member", "lab").stdout.strip()
        self.stewards["lab"].get(link).submit("Save the password", {"password": PASSWORD, "repeat": PASSWORD})

    @property
    def url(self) -> str:
        lines = (self.site.dir / "addresses").read_text().splitlines()
        return "http://" + dict(line.split()[:2] for line in lines)["http"]

    @property
    def own_rows(self) -> list[Row]:
        return [row for source in self.sources if source.member == OWN for row in source.rows]

    @property
    def rows(self) -> list[Row]:
        return [row for source in self.sources for row in source.rows]

    def invent(self, name: str) -> str:
        """Texts share no words, because a new row that resembles a missing held one is deliberately held too."""
        marker = "zq" + "".join(self.random.choices(string.ascii_lowercase, k=8))
        text = f"{marker[:1:-1].title()} {marker}"
        return {"url": f"{self.portal.url}/{marker}.csv", "title": text, "description": text + ".",
                "rights": f"No {marker} training"}.get(name, marker)

    def add_row(self, source: Source, visibility: str = "yes") -> Row:
        cells = {name: self.invent(name) for name in (*CORE, "keyword", "comment", "worker", "version")}
        cells["accessRights"] = self.random.choice(("public", "restricted"))
        cells["rights"] = self.random.choice((OPEN["rights"], self.invent("rights")))
        cells["cited"] = self.random.choice(("yes", "yes", "yes", "no"))
        number = 1 + max((row.number for row in source.rows), default=0)
        source.rows.append(Row(number, cells, self.random.choice(CORE), visibility))
        return source.rows[-1]

    def source_of(self, row: Row) -> Source:
        return next(source for source in self.sources if row in source.rows)

    def take_turn(self, sources: list[Source]) -> Source:
        """Choose in rotation, so that few seeds cover every way of publishing."""
        self.turn += 1
        return sources[self.turn % len(sources)]

    def get(self, path: str) -> str:
        with HTTP.open(self.url + path) as response:
            return str(response.read().decode())

    def write(self, method: str, path: str, body: bytes, status: int) -> None:
        request = urllib.request.Request(f"{self.url}/api/v1/listings{path}", body, method=method,
                                         headers={"Authorization": f"Bearer {self.token}"})
        try:
            response = HTTP.open(request)
        except urllib.error.HTTPError as error:
            response = error
        with response:
            assert response.status == status, (response.status, response.read())

    @staticmethod
    def download(url: str) -> tuple[int, bytes]:
        """Wait while the log is being confirmed, as a client would."""
        def attempt() -> bool:
            try:
                response = HTTP.open(url)
            except urllib.error.HTTPError as error:
                response = error
            with response:
                results.append((response.status, response.read()))
            return results[-1][0] != 503

        results: list[tuple[int, bytes]] = []
        wait_for(attempt, url)
        return results[-1]

    @staticmethod
    def stored(directory: pathlib.Path) -> set[bytes]:
        """The attached files in a backup or a node directory, including those that a restore has moved aside."""
        found = set()
        with contextlib.suppress(FileNotFoundError):  # the editor is deleting files, so the caller looks again
            for path in directory.glob("**/files/*/*"):
                found.add(path.read_bytes())
        return found

    def look_up(self) -> dict[str, Listing]:
        return {one["id"]: read_listing(one) for one in map(json.loads, self.get("/api/v1/export").splitlines())}

    def look(self) -> View:
        export, search = self.get("/api/v1/export"), self.get("/api/v1/search?limit=100")
        paths = ["/api/v1/changes.ndjson", "/feed.atom"]
        paths += [f"/api/v1/listings/{source.member}/{row.id}/history" for source in self.sources for row in source.rows
                  if row.hold == "erased" or (row.erased_values and row.is_live)]
        members = {source.member for source in self.sources if any(row.base for row in source.rows)}
        listings = {record["id"]: read_listing(record) for record in map(json.loads, export.splitlines())}
        attached = {file.id: listings.pop(file.id) for file in self.files if file.id in listings}
        downloads = {file.url: self.download(file.url) for file in self.files}
        advice = json.loads(self.site.fedcat("health", "--json", status=None).stdout)["advice"] if self.files else []
        return View(listings,
                    export + search + "".join(map(self.get, paths)),
                    sum(int(self.get(f"/log/{member}/checkpoint").split("\n")[1]) for member in members),
                    {hit["id"]: hit["use"]["value"] for hit in json.loads(search)["hits"]},
                    attached, downloads, "".join(one["text"] for one in advice if one["check"] == "files"))

    def restore(self, backup: pathlib.Path, loses_disk: bool) -> None:
        """A bundle supplies the newer entries, as another node would."""
        site, bundle = self.site, backup.with_suffix(".bundle")
        site.fedcat("bundle", "export", bundle)
        site.stop_editor(kill=True)
        site.stop_node(kill=True)
        if loses_disk:
            shutil.rmtree(site.dir)
            self.has_lost_disk = True
        site.fedcat("restore", backup, "--yes")
        if loses_disk:
            site.fedcat("editor", "confirm")
            site.fedcat("editor", "confirm", "--member", "lab")
        site.start_node()
        site.fedcat("bundle", "import", bundle)
        site.start_editor()

    @staticmethod
    def pass_erasure() -> None:
        """Entries have whole seconds, so the editor also cleans a file that is uploaded in the second of an erasure."""
        later_s = int(time.time()) + 1.05
        wait_for(lambda: time.time() > later_s, "the next second")

    def command(self, source: Source, *arguments: str, status: int | None = 0) -> str:
        """Run a command as the source's member."""
        site = copy.copy(self.site)
        site.dir = site.dir.parent / source.member
        via = ["--via", self.url] if source.member != OWN and arguments[0] != "source" else []
        return site.fedcat(*arguments, *via, status=status).stdout

    def open(self, source: Source, path: str, **query: str) -> Page:
        """Open a page of the editor as the source's steward."""
        browser, base = self.stewards[source.member], "" if source.member == OWN else f"/hosted/{source.member}"
        page = browser.get(base + path, query)
        if page.path.endswith("/sign-in"):
            page.submit("Sign in with a password", {"name": "steward", "password": PASSWORD})
            page = browser.get(base + path, query)
        return page

    def publish(self, source: Source, *options: str, status: int | None = 0) -> str:
        path = self.site.work / "list.csv"
        path.write_bytes(table(source))
        return self.command(source, "publish", str(path), *options, status=status)

    def run_command(self, source: Source, *options: str) -> Conflicts:
        if not any(row.id for row in source.rows):
            options += ("--map", "Case worker=omit", *(["--prefix", "farms-"] if source.member != OWN else []))
        report = json.loads(self.publish(source, "--source", source.name, "--accept-layout", "--withdraw-missing",
                                         "--answer", "links=yes", "--yes", "--json", *options))
        if self.confirm_rows(source, report["questions"]):
            return self.run_command(source, *options)
        return {(one["id"], pointer.split("/")[1]) for one in report["conflict_ids"] for pointer in one["paths"]}

    def run_harvester(self) -> Conflicts:
        self.site.fedcat("harvest", "--once", "--yes", *LOOPBACK)
        if self.confirm_rows(self.portal.source, self.site.json("source", "show", "portal")["questions"]):
            return self.run_harvester()
        result = ask(self.site, {"op": "source-list", "name": "portal"})["sources"][0]["result"]
        return {(one["id"], one["path"].split("/")[1]) for one in result.get("conflicts", [])}

    def confirm_rows(self, source: Source, questions: list[Any]) -> bool:
        """Accept the rows that wait because decisions may be lost, and return whether there were any."""
        answers = [f"--answer={one['name']}=accept" for one in questions if one.get("reason") == "forgotten"]
        if answers:
            assert self.has_lost_disk, f"a false alarm: {questions}"
            self.command(source, "source", "set", source.name, *answers)
        return bool(answers)

    def upload(self, source: Source) -> Page:
        """Return the review of a spreadsheet, after stating that its restricted downloads need a sign-in."""
        page = self.accept_suggestions(source)
        if any("doubt" in card.attrs["class"] for card in page.all("#closed-links")):
            page = settle(page.submit("Yes, show them"))
        return page

    def accept_suggestions(self, source: Source) -> Page:
        """Upload a spreadsheet, accept the editor's suggestions, including the source, and return the review."""
        files = {"file": (f"{source.name}.csv", table(source))}
        page = settle(self.open(source, "/upload").submit("Upload and continue", files=files))
        if not any(row.id for row in source.rows):
            return review(page, {f"use-{source.columns.index('worker')}": "omit"})
        page = columns(page)
        if page.form("/columns").fields["source"] != source.name:
            # A file without a known row could be another department's, so the steward must choose.
            is_known = any(row.id and row.is_present for row in source.rows)
            assert source.copies or not is_known, f"the source was not recognised: {page}"
            page = columns(proceed(page, {"source": source.name}))
        if "visibility" in page.form("/columns").fields:  # the column is missing
            page = columns(proceed(page, {"visibility": source.headings["visibility"].lower()}))
            asked = {value for key, value in page.form("/columns").fields.items() if key.startswith("text-")}
            return review(page, meanings(page, {value: "none" if value in source.public else "private"
                                                for value in asked & {*source.public, "no", "ask legal"}}))
        if any(name.startswith("target:") for name in page.form("/columns").fields) and \
                {"keyword", "comment", "cited"} & {*source.columns[:-1]}:
            # The editor suggests no replacement by position if an undecided column has moved the others.
            page = proceed(page, {f"use-{source.columns.index(name)}": name for name in OPEN})
        else:
            page = proceed(page)
        if page.all("#needs-meanings"):  # the unknown value would withdraw a dataset
            return review(page, meanings(page, {"ask legal": "private"}))
        return review(page)

    def run_editor(self, source: Source, decision: str = "") -> Conflicts:
        page, conflicts = self.upload(source), set()
        names = {text: name for row in source.rows for name, value in row.cells.items()
                 for text in MARKER.findall(value)}
        for kind in [kind for kind in ("erased", "edited") if page.all(f"#list-{kind}")]:
            page = page.browser.get(page.path, {"show": kind})
            conflicts |= {(row.attrs["data-id"], names[marker]) for row in page.all(f".row-{kind}")
                          for marker in MARKER.findall(row.all(".values")[0].text) if marker in names}
            if decision and kind == "edited":
                page = self.choose(page, f"{decision} edited")
            elif decision:  # after an erasure, a conflict with an edit is in this list, and needs its own answer
                for question in page.all(".row-erased"):
                    if not any(value in question.text for row in source.rows for value in row.erased_values):
                        page = self.choose(page, question.all("button")[decision == "take"].attrs["value"])
        if decision == "take" and (page := page.browser.get(page.path)).all("#list-loosened"):
            page = self.choose(page, "take loosened")
        self.approve(page)
        return conflicts

    def choose(self, page: Page, choice: str) -> Page:
        """Press the first button of a review whose value starts with choice, such as "take missing"."""
        form = page.form("/rows")
        value = next(one.attrs["value"] for one in form.buttons if one.attrs["value"].startswith(choice))
        return settle(form.submit(button=value))

    def approve(self, page: Page, wait: bool = True) -> None:
        """Publish a draft with its withdrawals, or discard it if it changes nothing."""
        page = page.browser.get(page.path)
        while rows := [row for row in page.all(".doubt") if "decisions about this list may be lost" in row.text]:
            assert self.has_lost_disk, f"a false alarm: {page}"
            page = self.choose(page, rows[0].all("button")[1].attrs["value"])
        if any(button.attrs["value"].startswith("take missing") for button in page.form("/rows").buttons):
            page = self.choose(page, "take missing")
        if "nothing to publish" in page.text:
            page.submit("Discard the draft", follow=False)
            return
        form, values = page.form("/publish"), {}
        if "number" in form.fields:
            values["number"] = re.findall(r"ype (\d+) to confirm", form.element.text)[-1]
        answer = form.submit(values, follow=False)
        assert answer.status == 303, answer
        if wait:
            if page.path.startswith("/hosted/"):
                self.signer.complete(page.browser.get(page.path))
            done = page.browser.wait(page.path, lambda now: not now.headers["Refresh"])
            assert not done.all("#decision"), done


def table(source: Source) -> bytes:
    lines = [source.headings, *({**row.cells, "number": str(row.number), "visibility": row.visibility}
                                for row in source.rows if row.is_present)]
    lines += [{**row.cells, "visibility": "yes", "cited": "yes"} for row in source.copies]
    return "".join(",".join(line[name] for name in source.columns) + "\r\n" for line in lines).encode()
