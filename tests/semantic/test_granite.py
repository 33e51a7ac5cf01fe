#!/usr/bin/env python3
"""The real model: `fedcat model install` downloads it from a mirror on loopback, and the demo searches with it."""
from __future__ import annotations

import hashlib
import http.server
import json
import os
import re
import shutil
import subprocess
import tempfile
import threading
import urllib.parse
from pathlib import Path

from built_in import SOURCE, encode, fetch_model
from searcher import BUILD, OPENER, eventually

FILES = fetch_model()
# Packages must be reproducible, so the conversion must give the same bytes everywhere.
CONVERTED = "e3a74bf8fe889d6a049db80a0621a41eab8a3e92b2340e22bb6bb481f4d7400e"
# The tokens and the start of the vector, from the publisher's implementation (tests/real/granite_reference.py).
TEXT = "Rainfall 2020～2024, 水稻灌溉 وبيانات المياه"
TOKENS = [0, 82507, 9146, 11075, 6087, 1549, 2357, 4, 6, 1553, 145547, 104541, 249851, 65, 157588, 396, 80057, 2]
VECTOR = [1.096, 3.286, -0.685, 0.027, 0.261, 0.163, 0.553, 1.135, 0.45, 0.322, -3.749, 0.857]


class Mirror(http.server.BaseHTTPRequestHandler):
    """Like Hugging Face, it redirects to the file.  It then has each of the faults in turn."""

    faults: list[str] = []
    offsets: list[int] = []

    def do_GET(self) -> None:
        file = FILES / Path(self.path).name
        size, start = file.stat().st_size, int(self.headers.get("Range", "bytes=0-")[6:-1])
        if "/resolve/" in self.path:
            self.send_response(302)
            self.send_header("Location", f"/storage/{file.name}")
            self.send_header("Content-Length", "5")
            self.end_headers()
            self.wfile.write(b"Found")
            return
        self.offsets.append(start)
        fault = self.faults.pop(0) if self.faults else ""
        if fault.isdigit():
            self.send_error(int(fault))
            return
        self.send_response(206 if start else 200)
        self.send_header("Content-Length", str(size - start))
        if start:
            self.send_header("Content-Range", f"bytes {start}-{size - 1}/{size}")
        self.end_headers()
        with file.open("rb") as content:
            self.connection.sendfile(content, start, 5000 if fault == "drop" else None)


def download(*command: str | Path, **variables: str) -> bytes:
    """The first run retries until the file is gone, and the second resumes it."""
    server = http.server.HTTPServer(("127.0.0.1", 0), Mirror)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    Mirror.faults, Mirror.offsets = ["drop", "429", "", "drop", "404"], []
    env = os.environ | variables | {"HF_ENDPOINT": f"http://127.0.0.1:{server.server_port}/", "no_proxy": "127.0.0.1"}
    assert subprocess.run(command, env=env).returncode == 1
    output = subprocess.check_output(command, umask=0o077, env=env)
    assert Mirror.offsets == [0, 5000, 5000, 0, 5000, 5000], Mirror.offsets
    return output


def check_installation(model: Path) -> None:
    download(Path(__file__).resolve().parents[2] / "tools/fetch-model", MODEL_CACHE=str(model.parent / "cache"))
    shutil.rmtree(model.parent / "cache")
    model.write_text("damaged")
    output = download(BUILD / "fedcat", "model", "install", "--json")
    assert json.loads(output) == {"path": str(model), "changed": True}
    assert model.stat().st_mode & 0o777 == 0o644 and list(model.parent.iterdir()) == [model]
    assert hashlib.sha256(model.read_bytes()).hexdigest() == CONVERTED
    result, = encode([BUILD / "tests/semantic/encode", model], [TEXT])
    assert result["tokens"] == TOKENS, result
    assert all(abs(ours - theirs) < 0.15 for ours, theirs in zip(result["vector"], VECTOR)), result


def first_hit(url: str) -> str:
    """Wait until the node has the query's vector, which can take over a second on a busy machine."""
    eventually(lambda: json.load(OPENER.open(url.replace("/?", "/api/v1/search?semantic=yes&")))["semantic"]["used"])
    return str(re.findall(r'href="/listing/([^"?#]*)', OPENER.open(url + "&lang=en").read().decode())[0])


def check_demo(directory: Path) -> None:
    environment = {**os.environ, "FEDCAT_DEMO_BUILD": str(BUILD), "FEDCAT_DEMO_DIR": str(directory)}
    try:
        print(output := subprocess.check_output([SOURCE / "tools/demo"], env=environment, text=True))
        links = dict(re.findall(r"(?m)^   (a (?:semantic )?search): (.*)", output))
        assert first_hit(links["a search"]) == "health/cholera-water-points"
        assert first_hit(links["a semantic search"]) == "ferries/fuel-use"
        assert re.findall(r"(?s)--semantic.*?(\w+/[\w-]+)", output)[0] == "ferries/fuel-use"
        assert "Similar in meaning" in output and "Found by translation" not in output
        by_words = urllib.parse.urlsplit(links["a semantic search"])._replace(path="/api/v1/search")
        assert json.load(OPENER.open(by_words.geturl()))["hits"] == []
    finally:
        subprocess.run([SOURCE / "tools/demo", "--stop"], env=environment, check=True)


def main() -> None:
    with tempfile.TemporaryDirectory(prefix="fedcat.", dir="/tmp") as work:
        os.environ["_FEDCAT_MODEL"] = f"{work}/embedding.model"
        check_installation(Path(work, "embedding.model"))
        check_demo(Path(work, "demo"))


if __name__ == "__main__":
    main()
