"""Requests every route of a node whose public URL has a path, and fails on any link that leaves the path.

    prefix_walk.py TABLE ADDRESS DIR SRCDIR PUBLIC_URL    TABLE is the output of route_table

Each request is sent as a proxy that passes the prefix on would send it, and as one that removes it.
"""

import dataclasses
import html
import itertools
import json
import re
import sys
from typing import Any, Iterator
from urllib.parse import urlsplit

from route_walk import CURRENT, Node, Request, Response, list_requests

REQUESTS_PER_ROUTE = 3
UPGRADE = {"Connection": "Upgrade", "Upgrade": "websocket", "Sec-WebSocket-Version": "13",
           "Sec-WebSocket-Key": "AAAAAAAAAAAAAAAAAAAAAA=="}


def json_paths(value: Any) -> Iterator[str]:
    if isinstance(value, str) and re.fullmatch(r"/\S*", value):
        yield value
    elif isinstance(value, (dict, list)):
        for item in value.values() if isinstance(value, dict) else value:
            yield from json_paths(item)


def links(response: Response, origin: str) -> set[str]:
    """The paths on this host that the headers and the body refer to."""
    kind = response.headers.get_content_type()
    text = "" if kind == "application/octet-stream" else response.body.decode(errors="replace")
    found = re.findall(r"<(/[^>]*)>", " ".join(response.headers.get_all("Link", [])))
    found += re.findall(r"^/.*", response.headers.get("Location", ""))
    found += re.findall(re.escape(origin) + r"""([^\s"'<>)\\,]*)""", f"{response.headers}{text}")
    found += re.findall(r'(?:="|fetch\("|url\("?|\]\(|Disallow: )(/[^"\s)]*)', text)
    if kind.endswith("json") and response.body:
        for document in text.splitlines() if kind.endswith("ndjson") else [text]:
            found += json_paths(json.loads(document))
    return {html.unescape(link) for link in found}


class Site:
    def __init__(self, node: Node, url: str) -> None:
        self.node, self.prefix = node, urlsplit(url).path
        self.origin = url.removesuffix(self.prefix)
        self.headers = {"Host": urlsplit(url).netloc, "X-Forwarded-For": "192.0.2.1"}
        self.page_links: set[str] = set()

    def passed(self, request: Request) -> Response:
        return self.node.send(dataclasses.replace(request, target=self.prefix + request.target), self.headers)

    def check_links(self, request: Request, response: Response) -> None:
        found = links(response, self.origin)
        outside = [link for link in found if not re.match(re.escape(self.prefix) + r"($|[/?#])", link)]
        assert not outside, f"{request} leaves {self.prefix}: {outside}"
        if response.headers.get_content_type() == "text/html":
            self.page_links |= found

    def check(self, request: Request) -> Response:
        passed, removed = self.passed(request), self.node.send(request, self.headers)
        kinds = [(one.status, one.headers["Content-Type"], one.headers["Location"]) for one in (passed, removed)]
        assert kinds[0] == kinds[1] and passed.status < 500, f"{request}: {kinds}"
        if passed.headers.get_content_type() == "text/html":
            assert len({re.search(rb"<title>.*?<", one.body)[0] for one in (passed, removed) if one.body}) <= 1, request
        self.check_links(request, passed)
        self.check_links(request, removed)
        return passed


def page(target: str) -> Request:
    return Request("", target, "text/html")


def main(table: str, address: str, directory: str, srcdir: str, url: str) -> None:
    node = Node(address, directory)
    site = Site(node, url)
    prefix = site.prefix
    requests = list_requests(node, table, srcdir)
    if prefix != "/catalogue":  # the others test only the routing
        requests.sort(key=lambda one: one.route)
        requests = [one for _, group in itertools.groupby(requests, lambda one: one.route)
                    for one in itertools.islice(group, REQUESTS_PER_ROUTE)]
    for request in requests:
        if urlsplit(request.target).path in ("/metrics", "/operator"):
            assert site.passed(request).status >= 400, request
            continue
        # A browser that requests the bare prefix gets the home page, which is checked below.
        if not (urlsplit(request.target).path == prefix and request.accept == "text/html" and prefix != "/members"):
            site.check(request)

    operator = node.get("/operator")
    assert operator.status == node.get(prefix + "/operator").status == 200
    assert site.passed(page("/operator")).status != 200
    site.check_links(page("/operator"), operator)

    assert node.get(prefix + "/metrics").status == node.send(Request("", "/metrics", "*/*"), site.headers).status == 200
    assert node.send(Request("", prefix + "/metrics", "*/*"), {**site.headers, "X-Forwarded-Prefix": prefix}).status == 404

    # One link to each path, followed directly, as through an SSH tunnel.
    targets = {urlsplit(link).path: link.partition("#")[0] for link in sorted(site.page_links, reverse=True)}
    assert len(targets) > 20, targets
    for target in targets.values():
        # The page for developers shows the address of MCP, which accepts only POST.
        assert node.get(target).status in ((405,) if target == prefix + "/mcp" else (200, 303, 410)), target

    assert site.check(page("/no-such-page")).status == 404
    assert node.json("/api/openapi.json")["servers"] == [{"url": prefix}]
    assert site.passed(page("/")).has('<div class="hero">')
    assert site.passed(page("")).has('<div class="hero">') == (prefix != "/members")
    assert site.passed(page("?q=glacier")).has("/listing/nbs/open-1") == (prefix != "/members")
    assert node.get(prefix + "x/members").status == 404
    assert node.get(f"/%{ord(prefix[1]):02x}{prefix[2:]}/coverage").status == 200
    assert node.get(prefix + "/?q=" + "a" * 5000).status == 414
    assert not node.send(page("/members/"), {"X-Forwarded-Prefix": prefix}).has('<div class="hero">')

    for target in (prefix + "/link", "/link"):
        response = node.send(Request("", target, "*/*"), {**site.headers, **UPGRADE})
        assert response.status == 101, (target, response)

    node.set_hidden("operator", f"nbs/{CURRENT}", "copyright")
    assert site.check(page(f"/listing/nbs/{CURRENT}")).headers["Link"] == f'<{prefix}/hidden>; rel="blocked-by"'
    node.set_hidden("operator", f"nbs/{CURRENT}", None)
    print(f"{prefix}: {len(requests)} requests in both styles, {len(targets)} links followed")


if __name__ == "__main__":
    main(*sys.argv[1:])
