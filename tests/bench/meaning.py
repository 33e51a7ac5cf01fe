"""Run a node with the built-in model, and check that the model really embeds the measured queries.

Embedding a large catalogue takes hours, so listings can get random vectors instead.  These cost as much to scan, but
are not similar to any query, so meaning adds no results.
"""
import array
import contextlib
import functools
import subprocess
import sys
import time
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

import servers
from asking import SEARCH, Node, Target

FINGERPRINT_OFFSET, DIMENSIONS = 16, 384  # node/semantic/README.md describes the file
EMBEDDING_MS_MIN = 0.02
EMBEDDED_MIN = 0.95  # the node does not embed a query that looks like nonsense


def model_pid(parent: int) -> int:
    (child,) = (pid for path in Path(f"/proc/{parent}/task").glob("*/children") for pid in path.read_text().split())
    return int(child)


class ModelNode(Node):
    """A node whose CPU time and memory include those of the model's process."""

    @functools.cached_property
    def child(self) -> Node:
        return Node(model_pid(self.pid), "")

    def used_ms(self) -> float:
        return super().used_ms() + self.child.used_ms()

    def memory_mb(self, key: str = "RssAnon") -> float:
        return super().memory_mb(key) + self.child.memory_mb(key)

    def responses(self, targets: Sequence[Target]) -> Iterator[bytes]:
        """Fail if requests with semantic=yes use a cached vector, or fall back to words."""
        embedded, before = [], self.child.used_ms()
        for body, target in zip(super().responses(targets), targets):
            after = self.child.used_ms()
            if "semantic=yes" in target:
                embedded.append(after - before > EMBEDDING_MS_MIN and b'"used":false' not in body
                                and b"only your words were searched for" not in body)
            before = after
            yield body
        if sum(embedded) < EMBEDDED_MIN * len(embedded):
            sys.exit(f"the model embedded only {sum(embedded)} of {len(embedded)} queries")


def wait_for(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + servers.START_SECONDS_MAX
    while not condition():
        if time.monotonic() > deadline:
            sys.exit("the model does not work; test it with 'fedcat doctor'")
        time.sleep(0.2)


def wait_for_model(node: Node) -> ModelNode:
    """Return once the node has opened its file of vectors."""
    wait_for(lambda: servers.status(node)["semantic"]["bytes"])
    return ModelNode(*node)


@contextlib.contextmanager
def fedcatd(directory: Path, model: Path | None) -> Iterator[Node]:
    """A node that has a vector for every listing, unless there is no model."""
    with servers.fedcatd(directory, model=model) as node:
        if model:
            node = wait_for_model(node)
            while servers.status(node)["semantic"]["pending"]:
                time.sleep(0.5)
            wait_for(lambda: servers.call(node, "GET", f"{SEARCH}?q=first+question&semantic=yes")["semantic"]["used"])
        yield node


def generate_vectors(directory: Path, model: Path) -> None:
    """Give a random vector to each listing of a stopped node that has none.  This needs the build directory."""
    with servers.fedcatd(directory, model=model) as node:
        wait_for_model(node)
    with open(directory / "vectors/data", "rb") as file:
        file.seek(FINGERPRINT_OFFSET)
        fingerprint = array.array("b", file.read(DIMENSIONS))
    subprocess.run(["tests/bench/bench_vectors", "fill", directory], check=True, text=True,
                   input="".join(f"{value}\n" for value in fingerprint))
