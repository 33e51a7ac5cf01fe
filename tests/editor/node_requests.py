"""Send requests to a site's node without the editor: on its socket, over HTTP or with a command."""
from __future__ import annotations

import pathlib
import socket
import sys
import urllib.request
from typing import Any

from client import Site

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "cli"))
from hosting import unpack  # noqa: E402
from signing import pack  # noqa: E402


def publish_file(site: Site, content: bytes, *options: str, name: str = "data.json") -> tuple[int, int]:
    """Returns the numbers of changed and unchanged listings."""
    (site.work / name).write_bytes(content)
    report = site.json("publish", site.work / name, *options)
    return report["changed"], report["unchanged"]


def ask(site: Site, *requests: dict[str, Any], path: str = "publish/sock") -> Any:
    """Send requests, by default to the restricted socket, and return the first error or the last answer."""
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(str(site.dir / path))
        with connection.makefile("rb") as replies:
            for request in map(pack, requests):
                connection.sendall(len(request).to_bytes(4, "big") + request)
                reply = unpack(replies.read(int.from_bytes(replies.read(4), "big")))[0]
                if "ok" not in reply:
                    return reply
    return reply["ok"]


def put(site: Site, item: dict[str, Any]) -> Any:
    return ask(site, {"op": "publish-begin"}, {"op": "publish-put", "items": [item]},
               {"op": "publish-end"})


def fetch(site: Site, path: str, body: bytes | None = None, token: str = "") -> str:
    address = dict(line.split()[:2] for line in (site.dir / "addresses").read_text().splitlines())["http"]
    request = urllib.request.Request(f"http://{address}{path}", body, method="PUT" if body else "GET",
                                     headers={"Authorization": f"Bearer {token}"} if token else {})
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as response:
        return response.read().decode()


def call(site: Site, op: str, **fields: Any) -> Any:
    answer = ask(site, {"op": op, **fields})
    assert "error" not in answer, answer
    return answer
