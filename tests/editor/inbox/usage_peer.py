"""A peer that serves usage counts, and the totals that a node has collected."""
from __future__ import annotations

import http.client
import http.server
import json
import threading
import time
from typing import Any

from client import Site
from node_requests import ask

NOW = time.gmtime().tm_year * 12 + time.gmtime().tm_mon - 1


def month(ago: int = 0) -> str:
    return f"{(NOW - ago) // 12}-{(NOW - ago) % 12 + 1:02}"


def row(name: str, views: Any, clicks: Any = 0, ago: int = 0, member: str = "nbs") -> dict[str, Any]:
    return {"member": member, "id": name, "month": month(ago), "views": views, "clicks": clicks}


class Peer(http.server.ThreadingHTTPServer):
    """Answers /api/v1/usage with a fixed page, or with 404 as version 0.4.0 does."""

    page: Any = None

    def __init__(self) -> None:
        peer = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                body = peer.page if isinstance(peer.page, bytes) else json.dumps(peer.page).encode()
                self.send_response(200 if peer.page and self.path.startswith("/api/v1/usage?") else 404)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_: Any) -> None:
                pass

        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        threading.Thread(target=self.serve_forever, daemon=True).start()


def totals(site: Site, *before: dict[str, Any], erased: tuple[int, int] = (0, 0),
           **fields: Any) -> dict[str, tuple[int, int]]:
    """The views and clicks of each listing. Those that are `erased` count only in the monthly totals."""
    answer = ask(site, *before, {"op": "usage", "limit": 500, **fields})
    assert "error" not in answer, answer
    for key, rest in zip(("views", "clicks"), erased):
        assert sum(one[key] for one in answer["months"]) == sum(one[key] for one in answer["listings"]) + rest
    return {one["id"]: (one["views"], one["clicks"]) for one in answer["listings"]}
