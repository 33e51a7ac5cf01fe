"""A node with an embedding service, and the ways to search it."""
from __future__ import annotations

import html
import json
import os
import re
import subprocess
import tempfile
import time
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

from service import Service

Json = dict[str, Any]
BUILD = Path(os.environ["top_builddir"]).resolve()
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def eventually(attempt: Callable[[], Any]) -> Any:
    end = time.monotonic() + 180
    while not (result := attempt()):
        assert time.monotonic() < end, "waited in vain"
        time.sleep(0.05)
    return result


def ids(answer: Json) -> list[str]:
    return [hit["id"] for hit in answer["hits"]]


def page_hits(page: str) -> list[str]:
    """The ids in the rows of a results page."""
    return [re.findall(r'href="/listing/nbs/([^"?]*)', item)[0] for item in page.split('<li class="hit">')[1:]]


def page_link(page: str, text: str) -> str | None:
    found = re.search(f'<a [^>]*?href="([^"]*)"[^>]*>{text}</a>', page)
    return html.unescape(found[1]) if found else None


class Node:
    def __init__(self, *others: str) -> None:
        self.service = Service()
        self.work = tempfile.TemporaryDirectory(prefix="fedcat.", dir="/tmp")
        self.dir = Path(self.work.name, "federation/nbs")
        self.process: subprocess.Popen[bytes] | None = None
        self.url = ""
        self.fedcat("federation", "create", "Test", "--out", str(self.dir.parent), "--member", "nbs=NBS,country=FJ",
                    *(f"--member={name}=Other,country=FJ" for name in others))

    def __enter__(self) -> Node:
        return self

    def __exit__(self, *error: Any) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()
        self.work.cleanup()

    def fedcat(self, *words: str, stdin: str = "") -> str:
        return subprocess.run([BUILD / "fedcat", *words], input=stdin, text=True, check=True, stdout=subprocess.PIPE,
                              env={**os.environ, "FEDCAT_DIR": str(self.dir), "XDG_STATE_HOME": self.work.name}).stdout

    def publish(self, listings: Iterable[tuple[str, Json]]) -> None:
        file = Path(self.work.name, "data.jsonl")
        file.write_text("".join(json.dumps({"id": name, "listing": one}) + "\n" for name, one in listings))
        self.fedcat("publish", str(file), "--format", "native")

    def start(self, has_embedder: bool = True) -> None:
        addresses = self.dir / "addresses"
        addresses.unlink(missing_ok=True)
        self.process = subprocess.Popen([BUILD / "fedcatd", f"--dir={self.dir}", "--listen=127.0.0.1:0",
                                         "--http=127.0.0.1:0", "--log-level=warning",
                                         *[f"--embedder={self.service.url}"] * has_embedder])
        found = eventually(lambda: addresses.exists() and re.findall(r"http (\S+)", addresses.read_text()))
        self.url = "http://" + found[0]

    def stop(self) -> None:
        assert self.process
        self.process.terminate()
        assert self.process.wait() == 0
        self.process = None

    def get(self, target: str, **parameters: Any) -> str:
        query = "?" + urllib.parse.urlencode(parameters) if parameters else ""
        with OPENER.open(self.url + target + query, timeout=120) as response:
            return str(response.read().decode())

    def status(self, target: str, **parameters: Any) -> int:
        try:
            self.get(target, **parameters)
        except urllib.error.HTTPError as error:
            return error.code
        return 200

    def search(self, **parameters: Any) -> Json:
        return dict(json.loads(self.get("/api/v1/search", **parameters)))

    def semantic(self, **parameters: Any) -> Json:
        """Search until the vector is used: on a loaded machine, the service may take more than a second."""
        parameters["semantic"] = "yes"
        return dict(eventually(lambda: (answer := self.search(**parameters))["semantic"]["used"] and answer))

    def settle(self) -> None:
        eventually(lambda: self.search(semantic="yes", limit=1)["semantic"]["pending"] == 0)

    def all_hits(self, **parameters: Any) -> list[Json]:
        hits: list[Json] = []
        while True:
            answer = self.search(**{"limit": 100, **parameters})
            hits += answer["hits"]
            if "cursor" not in answer:
                return hits
            parameters["cursor"] = answer["cursor"]
