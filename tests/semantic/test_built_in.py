#!/usr/bin/env python3
"""A node with the built-in model and generated weights: installation, damage, crashes and the queue."""
from __future__ import annotations

import functools
import http.server
import os
import shutil
import signal
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor
from itertools import count
from pathlib import Path

from built_in import SOURCE, ModelNode
from searcher import BUILD, eventually, ids

GENERATED = subprocess.check_output([BUILD / "tests/semantic/encode"])
WORDS = "water school health budget forest election library rainfall harbour market".split()
NUMBERS = count()
# A query waits for one second.  With sanitizers, the layers are too slow to serve a full queue in that time.
SIMULTANEOUS = 2 if b"__asan_init" in (BUILD / "fedcat-reader").read_bytes() else 20


def reload(node: ModelNode) -> None:
    assert node.process
    node.process.send_signal(signal.SIGHUP)


def save_model(node: ModelNode, content: bytes) -> None:
    node.model.with_name("new").write_bytes(content)
    node.model.with_name("new").rename(node.model)


def new_query() -> str:
    """The node remembers the vectors of earlier queries."""
    return "water " + " ".join(WORDS[int(digit)] for digit in str(next(NUMBERS)))


def uses_meaning(node: ModelNode) -> bool:
    return bool(node.search(q=new_query(), semantic="yes")["semantic"]["used"])


def check_failed_installations(node: ModelNode) -> None:
    folder = Path(node.work.name, "files")
    folder.mkdir()
    assert "tokenizer.json: no such file" in node.run("model", "install", str(folder)).stderr
    for size, problem in ((0, "size"), (9081382, "checksum")):
        (folder / "tokenizer.json").write_bytes(bytes(size))
        result = node.run("model", "install", str(folder))
        assert result.returncode == 1 and f"has the wrong {problem}" in result.stderr, result
    server = http.server.HTTPServer(("127.0.0.1", 0),
                                    functools.partial(http.server.SimpleHTTPRequestHandler, directory=str(folder)))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    mirror = {"HF_ENDPOINT": f"http://127.0.0.1:{server.server_port}", "no_proxy": "127.0.0.1"}
    result = node.run("model", "install", **mirror)
    assert result.returncode == 1 and all(word in result.stderr for word in ("404", "HF_ENDPOINT", "FOLDER")), result
    result = subprocess.run([SOURCE / "tools/fetch-model"], text=True, capture_output=True,
                            env={**os.environ, **mirror, "MODEL_CACHE": str(node.model.parent)})
    assert result.returncode == 1 and result.stderr.count("\n") == 1 and "404" in result.stderr, result
    assert not list(node.model.parent.iterdir())


class Proxy(http.server.BaseHTTPRequestHandler):
    """Redirects to another host, and refuses that."""

    def do_GET(self) -> None:
        self.send_response(302)
        self.send_header("Location", "https://storage.invalid/file?signature")
        self.end_headers()

    def do_CONNECT(self) -> None:
        self.send_error(403)


def check_refused_host(node: ModelNode) -> None:
    server = http.server.HTTPServer(("127.0.0.1", 0), Proxy)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    url = f"http://127.0.0.1:{server.server_port}"
    result = node.run("model", "install", HF_ENDPOINT=url, https_proxy=url, no_proxy="127.0.0.1")
    assert "to allow storage.invalid;" in result.stderr, result


def check_locations(top: Path) -> None:
    environment = {name: value for name, value in os.environ.items() if name != "_FEDCAT_MODEL"}
    for programs, data in (("usr/bin", "usr/share/fedcat"), ("build", "build")):
        for folder in (programs, data):
            (top / folder).mkdir(parents=True, exist_ok=True)
        (top / data / "embedding.model").write_bytes(GENERATED)
        output = subprocess.check_output([shutil.copy(BUILD / "fedcat", top / programs), "model", "install"],
                                         env=environment, text=True)
        assert f"already installed as {top / data}/embedding.model" in output, output


def check_bad_files(node: ModelNode) -> None:
    for content, problem in ((GENERATED[:-1], "truncated"), (b"", "truncated"), (b"<html>" * 99, "not a model"),
                             (GENERATED[:-1] + b"?", "damaged")):
        save_model(node, content)
        reload(node)
        finding = eventually(lambda: problem in (text := node.finding()) and text)
        assert finding.startswith("warning") and "fedcat model install" in finding, finding
        assert node.search(q="water", semantic="yes")["total"] == 3 and not uses_meaning(node)
    eventually(lambda: "damaged" in node.run("health").stdout)
    save_model(node, GENERATED)
    eventually(lambda: "model works; 30 of 30" in node.finding())
    assert "model" not in node.run("health").stdout
    eventually(lambda: uses_meaning(node))


def check_child(node: ModelNode) -> None:
    child, = node.children()
    status = Path(f"/proc/{child}/status").read_text()
    assert "fedcat-reader" in status and "NoNewPrivs:\t1" in status, status
    with ThreadPoolExecutor(20) as pool:
        eventually(lambda: all(list(pool.map(uses_meaning, [node] * SIMULTANEOUS))))
        os.kill(child, signal.SIGSTOP)
        node.publish([("late", {"title": {"en": "glaciers"}})])
        assert ids(node.search(q="glaciers")) == ["late"]
        assert not any(list(pool.map(uses_meaning, [node] * 20)))
    os.kill(child, signal.SIGKILL)
    eventually(lambda: "model works; 31 of 31" in node.finding())
    eventually(lambda: uses_meaning(node))
    child, = node.children()
    os.kill(child, signal.SIGKILL)
    eventually(lambda: node.children() not in ([], [child]))  # without any request
    eventually(lambda: uses_meaning(node))


def check_settings(node: ModelNode) -> None:
    for setting, expected in ((node.service.url, "embedding service works"), ("", "built-in model works")):
        (node.dir / "config").write_text(f"embedder = {setting}\n" if setting else "")
        reload(node)
        eventually(lambda: expected + "; 31 of 31" in node.finding())
        assert len(node.children()) == (0 if setting else 1)
    (node.dir / "config").write_text("embedder = off\n")
    reload(node)
    eventually(lambda: not node.children() and node.finding() == "")
    assert not uses_meaning(node)


def check_erasure_without_daemon(node: ModelNode) -> None:
    vectors = node.dir / "vectors/data"
    before = vectors.read_bytes()
    (node.dir / "config").write_text("")
    node.fedcat("withdraw", "late", "--erase", "--yes")
    assert 400 < vectors.read_bytes().count(0) - before.count(0) < 500  # one record
    (node.dir / "config").write_text("embedder = off\n")
    node.fedcat("withdraw", "water-prices", "--erase", "--yes")
    assert not vectors.exists()


def main() -> None:
    with ModelNode() as node:
        check_failed_installations(node)
        check_refused_host(node)
        check_locations(Path(node.work.name).resolve())
        node.publish((f"{word}-{kind}", {"title": {"en": f"{word} {kind}"}})
                     for word in WORDS for kind in ("prices", "survey", "maps"))
        node.start(has_embedder=False)
        finding = node.finding()
        assert "fedcat model install" in finding and not finding.startswith("warning"), finding
        assert not node.children() and not uses_meaning(node)
        assert "--semantic" not in node.fedcat("search", "perfume")
        check_bad_files(node)
        assert "add --semantic" in node.fedcat("search", "perfume")
        check_child(node)
        check_settings(node)
        node.stop()
        check_erasure_without_daemon(node)


if __name__ == "__main__":
    main()
