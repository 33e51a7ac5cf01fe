"""A translation service on loopback, with the LibreTranslate and OpenAI-compatible chat APIs.

It follows app.py of LibreTranslate 1.9.6 and the responses of llama.cpp; tests/real has tests with both programs.
"""
from __future__ import annotations

import contextlib
import http.server
import json
import re
import shutil
import subprocess
import sys
import threading
from collections.abc import Callable
from typing import Any

Response = tuple[int, object]  # the status, and bytes or a JSON value
Engine = Callable[[str, str, str], "str | Response"]


def label(text: str, source: str, target: str) -> str:
    """A translation needs letters of its script."""
    return f"{source}>{target} {text}" + ("译" if target.startswith(("zh", "zt")) else "")


def apertium(text: str, source: str, target: str) -> str | Response:
    if (source, target) != ("es", "en"):
        return 400, {"error": f"{target} is not available as a target language from {source}"}
    return subprocess.check_output(["apertium", "-u", "spa-eng"], input=text, encoding="utf-8")


def require_apertium() -> None:
    if not shutil.which("apertium") or b"spa-eng" not in subprocess.check_output(["apertium", "-l"]):
        print("skipped: needs apertium and apertium-eng-spa")
        sys.exit(77)


def completion(content: object, reason: str | None = "stop") -> Response:
    return 200, {"choices": [{"index": 0, "finish_reason": reason,
                              "message": {"role": "assistant", "content": content}}]}


def translations(listing: Any, name: str = "title") -> dict[str, str]:
    return dict(listing.get("extra", {}).get("fedcat:translations", {}).get(name, {}).get("text", {}))


class Translator(http.server.ThreadingHTTPServer):
    def __init__(self, engine: Engine = label, codes: str = "") -> None:
        """codes are those of /languages; without any, that path is not found."""
        super().__init__(("127.0.0.1", 0), Handler)
        self.engine, self.url = engine, f"http://127.0.0.1:{self.server_port}"
        self.options = ("--translator", self.url, "--rate", "60000")
        self.codes = codes.split()
        self.texts: list[str] = []
        self.keys: list[str | None] = []  # of all requests for a translation
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Handler(http.server.BaseHTTPRequestHandler):
    server: Translator

    def respond(self, request: Any) -> Response:
        self.server.keys.append(request.get("api_key") or self.headers["Authorization"])
        if self.path == "/translate":
            text, languages = request["q"], [request["source"], request["target"]]
            if unknown := [code for code in languages if self.server.codes and code not in self.server.codes]:
                return 400, {"error": f"{unknown[0]} is not supported"}
        elif self.path == "/v1/chat/completions" and request["model"]:
            prompt, text = (message["content"] for message in request["messages"])
            languages = re.findall(r'"([\w-]+)"', prompt)
        else:
            return 404, {}
        self.server.texts.append(text)
        result = self.server.engine(text, *languages)
        if not isinstance(result, str):
            return result
        return (200, {"translatedText": result}) if "q" in request else completion(result)

    def do_POST(self) -> None:
        self.send(*self.respond(json.loads(self.rfile.read(int(self.headers["Content-Length"])))))

    def do_GET(self) -> None:
        codes = self.server.codes if self.path == "/languages" else []
        self.send(200 if codes else 404, [{"code": code, "name": code, "targets": codes} for code in codes])

    def send(self, status: int, value: object) -> None:
        body = value if isinstance(value, bytes) else json.dumps(value).encode()
        if status == 0:
            return  # as after a crash
        with contextlib.suppress(ConnectionError):
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            if status == 307:
                self.send_header("Location", "/moved")
            self.end_headers()
            self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        pass
