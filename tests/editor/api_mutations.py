"""Changed requests for the editor's API.  The valid ones name the objects that fuzz_requests.py prepares."""
from __future__ import annotations

import json
import urllib.parse
from random import Random

import mutations
from client import Pairs

PARAMETERS = ("source", "dry_run", "withdraw_missing", "strict", "cursor", "answer", "map")
WORDS = ("true", "false", "data", "wells", "data.csv", "0" * 20 + "-" + "0" * 16)


def make_request(random: Random, route: str, requests: list[str], workbook: bytes,
                 count: int) -> tuple[str, dict[str, str], bytes]:
    """The target, further headers and body for a route such as "GET /api/v1/token", with count changes."""
    method, template = route.split()
    is_request = "/requests" in template
    segments = {"id": random.choice(requests or ["0" * 16]) if is_request else "wells", "name": "data.csv"}
    query: Pairs = [("source", "data")] if route == "POST /api/v1/listings" else []
    answer = {"action": random.choice(("reply", "grant", "refuse", "end")), "message": "Hello"}
    revision = random.choice(("*", "*", '"0"', '"1"'))
    body = (b"" if method == "GET" else json.dumps(answer).encode() if is_request
            else f"id,title,office\nwheat,Wheat {random.randrange(100)},Nakuru\n".encode())
    for _ in range(count):
        kind = random.randrange(6)
        if kind == 0:
            name = random.choice(sorted(segments))
            segments[name] = mutations.change_text(random, segments[name], WORDS)
        elif kind == 1:
            revision = "".join(filter(str.isprintable, mutations.change_text(random, revision)))[:4000]
        elif kind == 2 or method == "GET":
            query = mutations.change_fields(random, query, PARAMETERS, WORDS)
        elif is_request:
            body = mutations.encode(json.dumps(mutations.change_value(random, dict(answer), 1), ensure_ascii=False))
        else:
            body = mutations.make_file(random, workbook)[1]
    path = template.format(**{name: urllib.parse.quote(mutations.encode(text), safe="")
                              for name, text in segments.items()})
    return f"{path}?{urllib.parse.urlencode(query, errors='surrogateescape')}", {"If-Match": revision}, body
