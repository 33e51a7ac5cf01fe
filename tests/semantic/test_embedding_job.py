#!/usr/bin/env python3
"""Each text is embedded once, and its vector leaves the disk with its last visible listing."""
from __future__ import annotations

import contextlib
import json
import math
import os
import re
import shutil
import signal
import sys
from collections.abc import Iterator
from pathlib import Path

from searcher import Node, eventually
from service import embed

sys.path += [str(Path(__file__).resolve().parents[2] / name) for name in ("tools/dev", "tests/editor")]
import state_table  # noqa: E402
from runner import no_setup, run_tests, using  # noqa: E402


def title(number: int) -> str:
    return f"Survey{number} of item{number}"


def put(node: Node, titles: dict[str, str], version: str = "1") -> None:
    node.publish((name, {"title": {"en": text}, "version": version}) for name, text in titles.items())


def counts(node: Node) -> tuple[int, int, int]:
    status = json.loads(node.get("/api/v1/status"))["semantic"]
    return status["embedded"], status["pending"], status["skipped"]


def settle(node: Node, embedded: int, skipped: int = 0) -> list[str]:
    """Wait until nothing is pending, and return the texts that were sent since the last call."""
    eventually(lambda: counts(node) == (embedded, 0, skipped))
    texts = node.service.texts
    node.service.requests.clear()
    return sorted(texts)


def on_disk(node: Node, text: str, model: str = "first") -> bool:
    """Search the node's files, including those without a name, for a vector's values or bits."""
    vector = embed(text, model)
    largest = max(map(abs, vector))
    values = bytes(int(math.copysign(abs(x / largest * 127) + 0.5, x)) & 255 for x in vector)
    bits = sum(1 << i for i, x in enumerate(vector) if x > 0).to_bytes(len(vector) // 8, "little")
    paths = [path for path in node.dir.rglob("*") if path.is_file() and "store" not in path.parts]
    for path in paths + (list(Path(f"/proc/{node.process.pid}/fd").glob("*")) if node.process else []):
        try:
            if path in paths or "/vectors/" in os.readlink(path):
                content = path.read_bytes()
                if values in content or bits in content:
                    return True
        except (FileNotFoundError, PermissionError):  # it was closed, or the process is not dumpable
            pass
    return False


def check_removed(node: Node, number: int, *command: str) -> None:
    assert on_disk(node, title(number))
    node.fedcat(*command)
    eventually(lambda: not on_disk(node, title(number)))


def configure(node: Node, is_on: bool) -> None:
    (node.dir / "config").write_text(f"embedder = {node.service.url}\n" if is_on else "")


def test_embedded_once(node: Node) -> None:
    put(node, {f"t{i}": title(i) for i in range(30)} | {"twin": title(0), "secret": title(99)})
    node.fedcat("hide", "nbs/secret", "--reason", "legal")
    configure(node, True)
    node.start(False)
    assert settle(node, 31) == sorted(map(title, range(30)))
    assert not state_table.undeclared(node.dir)
    assert [path.stat().st_mode & 0o777 for path in (node.dir / "vectors", node.dir / "vectors/data")] == [0o700, 0o600]
    assert "Datasets with a vector: 31; pending: 0; skipped: 0" in re.sub("<.*?>", "", node.get("/operator"))
    assert "\nfedcat_semantic_embedded 31\n" in node.get("/metrics")

    put(node, {"t1": title(1), "t2": title(3), "t3": title(2)}, version="2")
    node.fedcat("reindex")
    assert settle(node, 31) == []
    assert node.process
    node.process.kill()
    node.process.wait()
    node.start(False)
    assert settle(node, 31) == []
    node.stop()
    node.fedcat("reindex")
    node.start(False)
    assert settle(node, 31) == []


def test_overwritten(node: Node) -> None:
    node.fedcat("withdraw", "twin")
    put(node, {"t4": title(40)})
    assert counts(node) != (30, 0, 0) or node.service.texts
    assert settle(node, 30) == [title(40)]
    assert on_disk(node, title(0)) and not on_disk(node, title(4))
    check_removed(node, 0, "withdraw", "t0")
    check_removed(node, 5, "withdraw", "t5", "--erase")
    check_removed(node, 6, "hide", "nbs/t6", "--reason", "legal")

    # A stalled batch delays no removal, and its own vector is discarded if the listing is gone.
    node.service.set(stall="item41")
    put(node, {"late": title(41)})
    node.service.wait_for(lambda: node.service.held)
    assert counts(node) == (27, 1, 0)
    node.fedcat("withdraw", "late", "--erase")
    check_removed(node, 7, "withdraw", "t7", "--erase")
    node.service.set(stall=None)
    node.fedcat("unhide", "nbs/t6")
    assert set(settle(node, 27)) == {title(41), title(6)}
    assert not on_disk(node, title(41))

    node.stop()
    for number, command in (8, "hide nbs/t8 --reason legal"), (9, "withdraw t9 --erase"):
        assert on_disk(node, title(number))
        node.fedcat(*command.split())
        assert not on_disk(node, title(number))
    node.fedcat("withdraw", "t10")
    node.service.set(status=503)
    node.start(False)
    eventually(lambda: not on_disk(node, title(10)))
    check_removed(node, 11, "hide", "nbs/t11", "--reason", "legal")
    node.stop()
    node.service.set(status=200)
    node.start(False)
    assert settle(node, 23) == []


def test_refused(node: Node) -> None:
    node.service.set(refuse="poison")
    put(node, {"a": title(50), "b": "poison", "c": title(51)})
    assert set(settle(node, 25, skipped=1)) == {title(50), "poison", title(51)}
    node.stop()
    node.start(False)
    assert settle(node, 25, skipped=1) == []
    node.fedcat("withdraw", "b")
    assert settle(node, 25) == []


def test_rebuilt(node: Node) -> None:
    os.truncate(node.dir / "vectors/data", 100)
    node.service.wait_for(lambda: node.service.texts)
    assert len(settle(node, 25)) == 25
    node.stop()
    node.service.set(model="second")
    node.start(False)
    assert len(settle(node, 25)) == 25
    assert on_disk(node, title(12), "second") and not on_disk(node, title(12))
    assert on_disk(node, title(14), "second")
    amendment = str(Path(node.work.name, "amendment"))
    node.fedcat("charter", "propose", "--delist", "nbs/t14", "--reason", "legal", "--output", amendment)
    node.fedcat("charter", "submit", amendment)
    eventually(lambda: not on_disk(node, title(14), "second"))
    node.service.set(model="first")


def test_deleted(node: Node) -> None:
    backup = Path(node.work.name, "backup")
    node.fedcat("backup", str(backup))
    assert not list(backup.rglob("vectors"))
    configure(node, False)
    assert node.process
    node.process.send_signal(signal.SIGHUP)

    def is_off() -> bool:
        try:
            return json.loads(node.get("/api/v1/status"))["semantic"] is None
        except OSError:
            return False

    eventually(is_off)
    assert "with a vector" not in node.get("/operator") and "fedcat_semantic_" not in node.get("/metrics")
    assert on_disk(node, title(12), "second")
    node.fedcat("withdraw", "t12", "--erase")
    eventually(lambda: not (node.dir / "vectors").exists())
    node.stop()
    node.start()
    settle(node, 23)
    node.stop()
    node.fedcat("hide", "nbs/t13", "--reason", "legal")
    assert not (node.dir / "vectors").exists()

    # A restore keeps the vectors, except those of listings that the restored store lacks.
    put(node, {"lost": title(60)})
    node.start()
    settle(node, 23)
    node.stop()
    shutil.rmtree(node.dir / "store")
    node.fedcat("restore", str(backup), "--yes")
    node.start()
    assert settle(node, 23) == [title(12)]  # the backup is older than its erasure
    assert not on_disk(node, title(60))
    node.stop()


@using(no_setup)
def test_turns() -> None:
    """A member with few listings does not wait for one with many."""
    with Node() as node:
        both = Path(node.work.name, "both")
        node.fedcat("federation", "create", "Both", "--out", str(both), "--member", "nbs=A,country=FJ",
                    "--member", "uni=B,country=FJ")
        node.dir = both / "uni"
        put(node, {f"u{i}": f"University {i}" for i in range(8)})
        node.fedcat("bundle", "export", str(both / "bundle"))
        node.dir = both / "nbs"
        put(node, {f"t{i}": title(i) for i in range(100)})
        node.fedcat("bundle", "import", str(both / "bundle"))
        node.start()
        eventually(lambda: counts(node) == (108, 0, 0))
        assert ["University" in text for text in node.service.texts[:16]] == [False, True] * 8
        assert max(len(request["input"]) for request in node.service.requests) == 8


@contextlib.contextmanager
def new_node() -> Iterator[dict[str, object]]:
    with Node() as node:
        yield {"node": node}


run_tests(new_node, in_order=True)
if os.geteuid() != 0:
    print("skipped: only the search in deleted files, which needs root")
    raise SystemExit(77)
