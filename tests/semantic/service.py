#!/usr/bin/env python3
"""A deterministic embedding service with OpenAI's API, for tests.

A vector is the sum of one pseudo-random vector for each word, and synonyms share theirs. Import Service, or run this
file: it prints its URL, takes settings as JSON at URL/control, and returns the recorded texts at URL/texts.
"""
from __future__ import annotations

import functools
import hashlib
import http.server
import json
import re
import socket
import threading
import time
from collections.abc import Callable
from typing import Any

FIXED = "Annual statistics on population, water and schools"  # the node's fixed sentence
SYNONYMS = {word: group.split()[0] for group in (
    "water agua eau wasser maji", "rain rainfall precipitation lluvia pluie niederschlag",
    "school schools education escuela escuelas école écoles schule schulen",
    "hospital hospitals clinic clinics hôpital krankenhaus", "population inhabitants población einwohner",
    "road roads highway carretera route straße", "bicycle bicycles bike cycling bicicleta vélo fahrrad",
    "forest forests woodland bosque forêt wald", "budget spending presupuesto haushalt",
    "unemployment jobless desempleo chômage arbeitslosigkeit") for word in group.split()}

# Ways to spoil the list "data" of a response.
WRONG: dict[str, Callable[[list[dict[str, Any]]], Any]] = {
    "count": lambda data: data + data[:1],
    "empty": lambda data: [],
    "index": lambda data: [{**one, "index": one["index"] + 1} for one in data],
    "dimensions": lambda data: [{**one, "embedding": one["embedding"][:-1]} for one in data],
    "zero": lambda data: [{**one, "embedding": [0] * len(one["embedding"])} for one in data],
    "nan": lambda data: [{**one, "embedding": [float("nan")] + one["embedding"][1:]} for one in data],
    "null": lambda data: [{**one, "embedding": [None] + one["embedding"][1:]} for one in data],
    "base64": lambda data: [{**one, "embedding": "AAAA"} for one in data],
    "size": lambda data: [{**one, "padding": " " * 2_000_000} for one in data],
    "truncated": lambda data: data,  # the last byte of the body is missing
}


@functools.lru_cache(maxsize=None)
def word_vector(word: str, model: str, dimensions: int) -> list[int]:
    return [2 * byte - 255 for byte in hashlib.shake_128(f"{model} {word}".encode()).digest(dimensions)]


def embed(text: str, model: str = "first", dimensions: int = 128) -> list[float]:
    text = text.replace("轮船耗油多少", "vessel fuel use diesel")  # the query of tools/demo
    words = {SYNONYMS.get(word, word) for word in re.findall(r"\w+", text.lower())} or {""}
    return [sum(column) / 1024 for column in zip(*(word_vector(word, model, dimensions) for word in words))]


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Service

    def log_message(self, *arguments: Any) -> None:
        pass

    def send(self, status: int, value: Any, missing: int = 0) -> None:
        body, framing = json.dumps(value).encode(), self.server.framing
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Connection", "close")
        if status == 429 and self.server.retry_after:
            self.send_header("Retry-After", self.server.retry_after)
        if status // 100 == 3:
            self.send_header("Location", self.server.url + "/moved")
        if framing == "length":
            self.send_header("Content-Length", str(len(body)))
        elif framing == "chunked":
            self.send_header("Transfer-Encoding", "chunked")
            parts = [body[at:at + 700] for at in range(0, len(body), 700)] + [b""]
            body = b"".join(b"%x\r\n%s\r\n" % (len(part), part) for part in parts)
        self.end_headers()
        self.wfile.write(body[:len(body) - missing])

    def do_GET(self) -> None:
        self.send(200, self.server.texts)

    def do_POST(self) -> None:
        service, request = self.server, json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.path.endswith("/control"):
            service.set(**request)
            return self.send(200, {})
        texts = [request["input"]] if isinstance(request["input"], str) else request["input"]
        with service.changed:
            service.requests.append({**request, "input": texts, "path": self.path, "headers": dict(self.headers),
                                     "time": time.monotonic()})
            is_broken = service.alternates and len(service.requests) % 2 == 0
            service.held += 1
            service.changed.notify_all()
            service.changed.wait_for(lambda: service.stall is None or not any(service.stall in t for t in texts))
            service.held -= 1
            service.changed.notify_all()
            is_glitch = service.glitches > 0 and not texts[0].endswith(FIXED)
            service.glitches -= is_glitch
        if service.drop or (is_glitch and service.glitch_status == 0):
            self.close_connection = True
        elif is_glitch or is_broken:
            self.send(service.glitch_status, {})
        elif self.path != "/v1/embeddings":
            self.send(404, {"error": {"message": "File Not Found"}})
        elif service.key and self.headers["Authorization"] != "Bearer " + service.key:
            self.send(401, {"error": {"message": "Invalid API Key"}})
        elif service.status != 200:
            self.send(service.status, {"error": {"message": service.message}})
        elif service.refuse and (refused := [text for text in texts if service.refuse in text]):
            self.send(service.refuse_status, {"error": {"message": f"input is too large to process: {refused[0]}"}})
        else:
            data = [{"index": index, "embedding": embed(text, service.model, service.dimensions)}
                    for index, text in enumerate(texts)][::-1]  # only the index gives the order
            self.send(200, {"data": WRONG[service.wrong](data) if service.wrong else data},
                      missing=service.wrong == "truncated")


class Service(http.server.ThreadingHTTPServer):
    """Serves on a free loopback port until the process ends. Change these settings with set()."""
    model = "first"  # another name gives unrelated vectors
    dimensions = 128
    stall: str | None = None  # hold requests with a text that contains this; "" holds all, None releases them
    refuse = ""  # fail requests with a text that contains this, as llama.cpp does for long ones
    refuse_status = 500
    alternates = False  # fail every second request with glitch_status, as one of two servers would
    retry_after = ""  # that header field of status 429
    status, message = 200, "Loading model"  # any other status fails all requests
    drop = False  # close connections without a response
    glitches, glitch_status = 0, 500  # fail this many requests, except the fixed sentence; status 0 drops them
    wrong = ""  # a key of WRONG
    framing = "length"  # or "chunked" or "close"
    key = ""
    request_queue_size = 64

    def __init__(self, **settings: Any) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}/v1"
        self.requests: list[dict[str, Any]] = []
        self.held = 0
        self.changed = threading.Condition()
        self.set(**settings)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, request: socket.socket | tuple[bytes, socket.socket], address: Any) -> None:
        """The node closes connections when it gives up."""

    def set(self, **settings: Any) -> None:
        with self.changed:
            for name, value in settings.items():
                assert hasattr(Service, name), name
                setattr(self, name, value)
            self.changed.notify_all()

    @property
    def texts(self) -> list[str]:
        """All texts received so far, except the fixed sentence."""
        return [text for request in list(self.requests) for text in request["input"] if not text.endswith(FIXED)]

    def wait_for(self, condition: Callable[[], Any], timeout_s: float = 120) -> None:
        """Wait for a condition on requests, texts or held."""
        with self.changed:
            assert self.changed.wait_for(condition, timeout_s), "the embedding service waited in vain"


if __name__ == "__main__":
    print(Service().url, flush=True)
    threading.Event().wait()
