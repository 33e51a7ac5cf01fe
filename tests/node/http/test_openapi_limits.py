#!/usr/bin/env python3
"""The ranges, methods and error types of the OpenAPI description are those of the node."""
from __future__ import annotations

import http.client
import json
import pathlib
import re
import sys
from typing import Any

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "editor"))
from client import Site  # noqa: E402

PLACEHOLDERS = {"member": "nbs", "collection": "_all", "number": "0"}


def check(address: str, token: str) -> None:
    def ask(target: str, method: str = "GET") -> tuple[http.client.HTTPResponse, bytes]:
        connection = http.client.HTTPConnection(address)
        connection.request(method, target, "{}" if method == "POST" else None,
                           {"Content-Type": "application/json", "Authorization": f"Bearer {token}"})
        response = connection.getresponse()
        return response, response.read()

    def check_range(target: str, parameter: Any) -> None:
        is_wider = "$ref" in parameter and "description" in parameter  # it states the larger maximum
        if "$ref" in parameter:
            parameter = api["components"]["parameters"][parameter["$ref"].rpartition("/")[2]]
        name, schema = parameter["name"], parameter["schema"]
        if parameter["in"] != "query" or schema["type"] != "integer":
            return
        others = "&limit=100" if name == "offset" else ""
        for bound, step in (("minimum", -1), ("maximum", 1)):
            if bound in schema or bound == "minimum":
                assert ask(f"{target}?{name}={schema[bound]}{others}")[0].status != 400, (target, name, bound)
                # The feeds and exports ignore the parameters that only shape a search's response.
                if name == "limit" or target == "/api/v1/search":
                    status = ask(f"{target}?{name}={schema[bound] + step}{others}")[0].status
                    assert (status == 400) != (is_wider and bound == "maximum"), (target, name, status)

    api = json.loads(ask("/api/openapi.json")[1])
    for path, item in api["paths"].items():
        target = re.sub(r"\{(\w+)\}", lambda found: PLACEHOLDERS.get(found[1], "absent"), path)
        refusal, problem = ask(target, "PATCH")
        allowed = set(refusal.headers["Allow"].lower().split(", ")) - {"head"}
        assert allowed == set(item), (path, allowed)
        assert f"allowed methods: {refusal.headers['Allow']}".encode() in problem or path.startswith("/dataset/"), path
        for method, operation in item.items():
            response = ask(target, method.upper())[0]
            described = operation["responses"].get(str(response.status), operation["responses"]["default"])
            assert "content" not in described or response.headers.get_content_type() in [
                name.split(";")[0] for name in described["content"]], (method, path, response.status)
        for parameter in item.get("get", {}).get("parameters", []):
            check_range(target, parameter)
    assert ask("/api/v1/listings/uni/absent", "PATCH")[0].headers["Allow"] == "GET, HEAD"
    assert ask("/api/v1/listings/rain/2024", "PATCH")[0].headers["Allow"] == "GET, HEAD, PUT, DELETE"


def main() -> None:
    site = Site(start=False)
    site.others = ["uni=University,country=UG"]
    with site:
        token = site.fedcat("token", "make", "test").stdout.strip()
        site.start_node()
        check(dict(line.split()[:2] for line in (site.dir / "addresses").read_text().splitlines())["http"], token)


if __name__ == "__main__":
    main()
