#!/usr/bin/env python3
"""No failing text or server blocks other listings or skips them for ever, and the node's health tells which it is."""
from __future__ import annotations

import concurrent.futures
import json
import struct
import zlib

from searcher import Node, eventually, ids

COUNT = 24


def start(node: Node, *titles: str) -> None:
    every = [*titles, *(f"Rainfall in district{number}" for number in range(COUNT))]
    node.publish((f"d{number}", {"title": {"en": title}}) for number, title in enumerate(every))
    (node.dir / "config").write_text(f"embedder = {node.service.url}\n")
    node.start(False)


def wait_for_counts(node: Node, embedded: int, skipped: int = 0) -> None:
    def has_them() -> bool:
        status = json.loads(node.get("/api/v1/status"))["semantic"]
        return [status[name] for name in ("embedded", "pending", "skipped")] == [embedded, 0, skipped]
    eventually(has_them)


def is_failing(node: Node) -> bool:
    return 'fedcat_service_failing{service="embedder"} 1' in node.get("/metrics")


def one_of_two_servers_fails(node: Node) -> None:
    node.service.set(alternates=True, glitch_status=502)
    start(node)
    wait_for_counts(node, COUNT)
    assert not is_failing(node)


def one_text_breaks_the_server(node: Node) -> None:
    node.service.set(refuse="poison", refuse_status=502)
    start(node, "poison")
    wait_for_counts(node, COUNT, skipped=1)
    eventually(lambda: not is_failing(node))
    node.service.set(refuse="")
    wait_for_counts(node, COUNT + 1)


def all_texts_are_refused(node: Node) -> None:
    node.service.set(refuse="Rainfall", refuse_status=400)
    start(node)
    wait_for_counts(node, 0, skipped=COUNT)
    eventually(lambda: "cannot embed listings: HTTP status 400" in node.fedcat("health"))
    node.service.set(refuse="")
    wait_for_counts(node, COUNT)
    eventually(lambda: not is_failing(node))


def old_refusals_are_dropped(node: Node) -> None:
    """Rewrite all records as the refusals of version 0.5.0; node/semantic/README.md has the format."""
    start(node)
    wait_for_counts(node, COUNT)
    node.stop()
    data = bytearray((node.dir / "vectors/data").read_bytes())
    salt, vector_len = struct.unpack_from("Q", data, 8)[0], node.service.dimensions * 9 // 8
    for number, at in enumerate(range(1056, len(data), 24 + vector_len), 1):
        rest = struct.pack("I", 2) + data[at + 8:at + 24] + bytes(vector_len)
        data[at:at + 4 + len(rest)] = struct.pack("I", zlib.crc32(rest, (salt ^ number) & 0xffffffff)) + rest
    (node.dir / "vectors/data").write_bytes(data)
    node.start(False)
    eventually(lambda: (status := json.loads(node.get("/api/v1/status"))["semantic"])["embedded"] or status["skipped"])
    assert json.loads(node.get("/api/v1/status"))["semantic"]["skipped"] == 0
    wait_for_counts(node, COUNT)
    assert len(node.service.texts) == 2 * COUNT


def the_service_asks_to_wait(node: Node) -> None:
    node.service.set(glitches=2, glitch_status=429, retry_after="3")
    start(node)
    eventually(lambda: len(node.service.texts) == 16)
    assert not is_failing(node)
    wait_for_counts(node, COUNT)
    times = [request["time"] for request in node.service.requests]
    assert times[2] - times[1] > 2.9 and times[3] - times[2] > 2.9, times
    node.service.set(status=429, retry_after="1")
    node.publish([("late", {"title": {"en": "Late"}})])
    eventually(lambda: "check its rate limit" in node.fedcat("health"))
    node.service.set(status=200)
    wait_for_counts(node, COUNT + 1)
    eventually(lambda: not is_failing(node))


def vectors_are_long(node: Node) -> None:
    node.service.set(dimensions=3072)
    start(node, "Forest")
    wait_for_counts(node, COUNT + 1)
    assert ids(node.semantic(q="bosque", translate="no"))[0] == "d0"


def main() -> None:
    """The cases mostly wait for the node's timers, so they run at the same time."""
    cases = [one_of_two_servers_fails, one_text_breaks_the_server, all_texts_are_refused, old_refusals_are_dropped,
             the_service_asks_to_wait, vectors_are_long]

    def run(number: int) -> None:
        with Node() as node:
            cases[number](node)

    with concurrent.futures.ThreadPoolExecutor(len(cases)) as pool:
        list(pool.map(run, range(len(cases))))


if __name__ == "__main__":
    main()
