#!/usr/bin/env python3
"""With one page of the store zeroed, either nothing is affected, or audit, health and backup all say so.

The test tries a sample of the pages, chosen by SEED.  With --all, it tries every page.
"""
from __future__ import annotations

import collections
import json
import os
import random
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

FEDCAT = Path(os.environ["top_builddir"]).resolve() / "fedcat"
PAGE = os.sysconf("SC_PAGE_SIZE")
SAMPLE = 12
DAMAGED = 8


def fedcat(command: str, status: int | None = 0) -> subprocess.CompletedProcess[str]:
    done = subprocess.run([FEDCAT, *command.split()], capture_output=True, text=True, stdin=subprocess.DEVNULL,
                          env={**os.environ, "FEDCAT_DIR": "node"}, check=False)
    assert status in (None, done.returncode), (command, done)
    return done


def store_check() -> str:
    checks = json.loads(fedcat("health --json", status=1).stdout)["checks"]
    return "".join(one["text"] for one in checks if one["check"] == "store" and one["state"] != "ok")


def build() -> None:
    """Make a store with large index values, a source, old versions, a hiding rule and free pages."""
    words = random.Random(1)
    fedcat("federation create Pages --out all --member lakes=Lakes,country=TZ")
    os.rename("all/lakes", "node")
    rows = [f"n{i},Lake survey {i},depth {' '.join(f'x{words.randrange(3000)}' for _ in range(12))} depth,k{i % 90}\n"
            for i in range(1200)]
    Path("rows.csv").write_text("id,title,description,keywords\n" + "".join(rows))
    fedcat("publish rows.csv --source surveys --accept-layout")
    Path("rows.csv").write_text(Path("rows.csv").read_text().replace("survey 11", "study 11"))
    fedcat("publish rows.csv --source surveys --accept-layout")
    fedcat("withdraw n5")
    fedcat("hide lakes/n6 --reason other")
    Path("one.jsonl").write_text('{"id": "later", "title": "A later survey"}\n')
    os.rename("node", "intact")


def fresh_node(page: int | None = None) -> None:
    for name in "node", "copy":
        shutil.rmtree(name, ignore_errors=True)
    shutil.copytree("intact", "node")
    if page is not None:
        with open("node/store/data.mdb", "r+b") as file:
            file.seek(page * PAGE)
            file.write(bytes(PAGE))


def try_page(page: int, backup: bytes) -> str:
    fresh_node(page)
    copied = fedcat("backup copy", status=None).returncode
    audit = fedcat("audit --json", status=None)
    if audit.returncode == 0:
        # A backup has exactly the pages in use.
        assert copied == 0 and Path("copy/store/data.mdb").read_bytes() == backup, f"page {page}: unnoticed damage"
        assert not store_check()
        fedcat("publish one.jsonl")
        fedcat("audit")
        return "unaffected"
    assert audit.returncode == DAMAGED and copied == DAMAGED, (page, copied, audit)
    kind = str(json.loads(audit.stdout)["damage"]["class"])
    assert ("fedcat restore" if kind == "pages" else "--repair") in store_check(), (page, store_check())
    if kind == "index":
        fedcat("audit --repair")
        assert not store_check()
    return f"reported ({kind})"


def main() -> None:
    build()
    fresh_node()
    fedcat("backup copy")
    backup = Path("copy/store/data.mdb").read_bytes()
    pages = list(range(Path("intact/store/data.mdb").stat().st_size // PAGE))
    seed = int(os.environ.get("SEED", "1"))
    print(f"seed {seed}, {len(pages)} pages", flush=True)
    if sys.argv[1:] != ["--all"]:
        pages = random.Random(seed).sample(pages, SAMPLE)
    counts = collections.Counter(try_page(page, backup) for page in pages)
    print(dict(counts))
    assert any(outcome != "unaffected" for outcome in counts)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as work:
        os.chdir(work)
        main()
