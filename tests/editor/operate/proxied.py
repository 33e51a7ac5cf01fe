"""A browser that reaches the editor through a reverse proxy with a path prefix."""
from __future__ import annotations

import urllib.parse
from typing import Any

from client import Browser, Headers, Page, Site

ORIGIN, PORTAL = "https://portal.example", "https://portal.example/catalogue"
FIELD_ATTRIBUTES = ("name", "value")  # these can hold JSON pointers


class Proxied(Browser):
    """Fails on any request, link or cookie outside the prefix."""

    def __init__(self, site: Site, prefix: str, removes: bool) -> None:
        super().__init__(site, {"Origin": ORIGIN})
        self.prefix, self.removes = prefix, removes

    def request(self, method: str, url: str, body: Any = None, headers: Headers | None = None,
                follow: bool = True) -> Page:
        url = url.removeprefix(ORIGIN)
        assert url.startswith(self.prefix + "/"), url
        page = super().request(method, url.removeprefix(self.prefix) if self.removes else url, body, headers, False)
        page.url, page.path = url, urllib.parse.urlsplit(url).path
        for value in [value for element in page.root.walk() for name, value in element.attrs.items()
                      if name not in FIELD_ATTRIBUTES and value.startswith(("/", ORIGIN))]:
            assert value.removeprefix(ORIGIN).startswith(self.prefix + "/") or value.startswith(PORTAL + "/"), value
        for cookie in page.headers.get_all("Set-Cookie", []):
            assert cookie.startswith("__Secure-") and f"; Path={self.prefix};" in cookie, cookie
        return self.get(page.headers["Location"]) if follow and page.status == 303 else page
