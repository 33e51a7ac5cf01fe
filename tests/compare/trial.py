"""Run one build through the steps of a scenario, and write down what each step reports, stores and signs."""
from __future__ import annotations

import http.client
import json
import pathlib
import re
import shutil
import subprocess
from collections.abc import Iterator
from typing import Any

import msgpack
from client import Browser, Page, wait_for
from files import Server
from hosted.two_keys import Host
from stored_files import Entry, read_entries, read_plan
from usual.browser_key import BrowserKey

# These members of reports and summaries differ between two runs of one build.
RANDOM = {"time", "root", "checkpoint", "checkpoint_root", "wait_s", "page", "url", "stamp", "digest", "draft",
          "meanings", "run_requested"}


def flatten(value: Any, path: str = "") -> Iterator[str]:
    """One line for each scalar, so that a difference shows its own path."""
    if isinstance(value, dict) and value:
        for key in sorted(value.keys() - RANDOM):
            yield from flatten(value[key], f"{path}/{key}")
    elif isinstance(value, list) and value:
        for position, item in enumerate(value):
            yield from flatten(item, f"{path}/{position}")
    else:
        yield f"{path} {value!r}"


def unpacked(span: bytes) -> str:
    """MessagePack in a readable form that keeps the order of its keys."""
    return repr(msgpack.unpackb(span, strict_map_key=False))


def plan_lines(path: pathlib.Path) -> Iterator[str]:
    plan = read_plan(path)
    for item in plan.items:
        yield f"item {item['id']} of the {path.name}"
        for name, value in item.items():
            if value not in ("", b""):
                yield f"  {item['id']} {name} {unpacked(value) if isinstance(value, bytes) else value}"
    yield from flatten(plan.summary, f"summary of the {path.name} ")


class Trial(Host):
    """A copy of the federation in `common`, so both builds have the same keys.  Input files are written there too.

    `server` has the files that are fetched.  It is also the programs' proxy, so no request leaves this machine.
    """

    def __init__(self, build: pathlib.Path, common: pathlib.Path, server: Server) -> None:
        super().__init__()
        self.build = self.editor_build = build
        self.common, self.server = common, server
        self.lines: list[str] = []
        self.seen: set[Entry] = set()
        self.key: BrowserKey | None = None  # signs the drafts, if the node does not
        self.environment = {name: text for name, text in self.environment.items()
                            if not name.lower().endswith("_proxy")}
        self.environment.update(XDG_STATE_HOME=str(self.work / "state"), XDG_CACHE_HOME=str(self.work / "cache"),
                                http_proxy=server.url(""), https_proxy=server.url(""), no_proxy="127.0.0.1")

    def copy(self, template: pathlib.Path) -> None:
        shutil.copytree(template, self.dir.parent)

    @property
    def http(self) -> str:
        return dict(line.split()[:2] for line in (self.dir / "addresses").read_text().splitlines())["http"]

    def record(self) -> list[str]:
        text = "\n".join(self.lines).replace(str(self.work), "WORK")
        return re.sub(r"127\.0\.0\.1:\d+", "LOOPBACK", text).splitlines()

    def note(self, step: str, *facts: str) -> None:
        """Write down a step, its new entries, and the sources' held and waiting rows."""
        self.lines += [f"== {step}", *facts]
        self.fedcat("bundle", "export", self.work / "bundle")
        for entry in read_entries(self.work / "bundle"):
            if entry not in self.seen:
                self.seen.add(entry)
                self.lines += [f"entry {entry.log} {entry.kind} {entry.id} after {entry.prev} {unpacked(entry.body)}"]
        (self.work / "bundle").unlink()
        for source in self.json("source")["sources"]:
            if source["kind"] != "prefix":
                self.lines += flatten(self.json("source", "show", source["name"]), f"source {source['name']} ")

    def run(self, *words: str, directory: pathlib.Path | None = None) -> Any:
        done = subprocess.run([self.build / "fedcat", *words, "--json", "--dir", directory or self.dir], text=True,
                              capture_output=True, env=self.environment, stdin=subprocess.DEVNULL, cwd=self.common)
        assert done.returncode >= 0 and done.returncode != 2, done  # a crash, or a wrong command line
        documents = re.split(r"(?<=\})\n(?=\{)", done.stdout or "null")  # one for each member
        report = [*map(json.loads, documents)] if len(documents) > 1 else json.loads(documents[0])
        self.note(re.sub("[0-9a-f]{16,}", "DIGEST", " ".join(words)), f"status {done.returncode}",
                  *flatten(report, "report "))
        return report

    def send(self, method: str, path: str, body: str, token: str) -> None:
        connection = http.client.HTTPConnection(self.http)
        connection.request(method, path, body.encode(), {"Authorization": f"Bearer {token}"})
        response = connection.getresponse()
        report = json.load(response)
        connection.close()
        self.note(f"{method} {path}", f"status {response.status}", *flatten(report, "report "))

    def write(self, text: str, name: str = "list.csv") -> str:
        (self.common / name).write_text(text)
        return name

    def native(self, listings: dict[str, Any]) -> str:
        return self.write("".join(json.dumps({"id": name, "listing": listing}) + "\n"
                                  for name, listing in listings.items()), "native.jsonl")

    def listing(self, name: str) -> Any:
        return self.json("show", f"{self.member}/{name}")["listing"]

    def approve(self, step: str, review: Page, **choices: str) -> None:
        """Publish a draft if its review allows that.  It may turn out to be stale."""
        folder = self.dir / "editor" / review.path.lstrip("/")
        facts = list(plan_lines(folder / "plan"))
        if form := next((form for form in review.forms if form.action.endswith("/publish")), None):
            if "number" in form.fields:
                choices["number"] = re.findall(r"\d+", review.all("#number-hint")[0].text.partition("%")[2])[0]
            page = form.submit(choices)
            assert page.status == 200, page
            if self.key and page.all("#signing"):
                self.key.sign(page)
            draft = wait_for(lambda: (now := json.loads((folder / "draft.json").read_text()))["state"] != "publishing"
                             and now, "the end of publishing")
            facts += [f"draft {draft['state']} {draft.get('problem')}",
                      *plan_lines(folder / ("result" if draft["state"] == "published" else "plan"))]
        self.note(step, *facts)

    def note_page(self, user: Browser, path: str, selector: str) -> None:
        texts = [re.sub(r"\d+:\d\d", "TIME", element.text) for element in user.get(path).all(selector)]
        assert texts, f"{path} has no {selector}"
        self.note(f"GET {path}", *texts)
