#!/usr/bin/env python3
"""An export of several pages has every listing once, while the index is rebuilt in place as after an upgrade."""
from __future__ import annotations

import concurrent.futures
import csv
import io
import json
import pathlib
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from officer import ask  # noqa: E402
from usual.federation import Server  # noqa: E402

IDS = sorted(f"d{number}" for number in range(2500))


def get(path: str) -> str:
    return host.shell(f"curl -fsS 'http://{host.listener('http')}{path}'")


def export(query: str) -> list[str]:
    text = get(f"/search.csv?{query}")
    return sorted(row["id"] for row in csv.DictReader(io.StringIO(text)))


def rebuild_some(begin: bool) -> bool:
    return bool(ask(host.dir, {"op": "reindex", "begin": begin}, path="control.sock")["more"])


with Server("host") as host, concurrent.futures.ThreadPoolExecutor() as pool:
    host.set_up("--create=Trade")
    rows = [f"{name},Wells of ward {name}{' and its farms' * (number % 3)}\n" for number, name in enumerate(IDS)]
    (host.work / "wells.csv").write_text("Identifier,Title\n" + "".join(rows))
    host.fedcat("publish", host.work / "wells.csv", "--yes")
    host.start_node("--address=")
    for query in "", "q=wells":
        assert rebuild_some(True)
        result = pool.submit(export, query)
        while rebuild_some(False):
            pass
        assert result.result() == IDS, (query, len(result.result()))
    assert rebuild_some(True)
    first, later = (json.loads(get(f"/api/v1/search?q=wells&offset={offset}")) for offset in (0, 20))
    assert "partial" not in first and (later.get("partial") or not rebuild_some(False))
