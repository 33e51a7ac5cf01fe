"""A portal on loopback, and the steps that connect it in the editor."""
from __future__ import annotations

import http.server
import json
import threading
from collections.abc import Callable

from client import Browser, Page, Site
from uploading import listings, settle

ALLOW = ("--private-addresses", "yes")
PASSWORD = "a password that is long enough"


class Host(Site):
    others = ("ngo=Water Network,country=MW",)


class Portal(http.server.ThreadingHTTPServer):
    """Serves data.json with one dataset on each page, and a table."""

    def __init__(self, address: str) -> None:
        super().__init__((address, 0), Handler)
        self.url = self.next = f"http://{address}:{self.server_port}"
        self.titles = ["Wells", "Rivers"]
        self.table = "id,title,description\nrain,Rainfall,Daily rainfall\n"
        self.authorizations: list[str | None] = []  # one for each request
        self.validators: list[str | None] = []
        self.pending: list[Callable[[], object]] = []  # called during the next request
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Handler(http.server.BaseHTTPRequestHandler):
    server: Portal

    def do_GET(self) -> None:
        portal = self.server
        portal.authorizations.append(self.headers["Authorization"])
        while portal.pending:
            portal.pending.pop()()
        self.send_response(302 if self.path == "/moved" else 200)
        self.send_header("Location", portal.next + "/data.json")
        body = portal.table
        if self.path == "/cached.csv":
            self.send_header("ETag", '"1"')
            portal.validators.append(self.headers["If-None-Match"])
        if self.path.startswith("/data.json"):
            index = int(self.path.partition("?after=")[2] or 0)
            body = json.dumps({"dataset": [{"identifier": f"d{index}", "title": portal.titles[index],
                                            "description": f"Survey {index}"}]})
            if index + 1 < len(portal.titles):
                self.send_header("Link", f'<{portal.next}/data.json?after={index + 1}>; rel="next"')
        elif self.path == "/paged.csv":
            body = "id,title,description,Publish on portal?\nsoil,Soil,Soil samples,yes\n"
            self.send_header("Link", '</last.csv>; rel="next"')
        elif self.path == "/last.csv":
            body = "id,title,description,Publish on portal?\npay,Salaries,Staff salaries,no\n"
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *_: object) -> None:
        pass


def connect(browser: Browser, url: str, base: str = "") -> Page:
    return browser.get(base + "/sources").click("Connect a portal").submit("Fetch and review", {"url": url})


def fetched(page: Page) -> Page:
    return settle(page.browser.wait(page.url, lambda now: not now.path.endswith("/fetching")))


def titles(site: Site) -> dict[str, str]:
    return {next(iter(listing["title"].values())): key for key, listing in listings(site).items()}
