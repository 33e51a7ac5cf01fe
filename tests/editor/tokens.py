"""Create a token through the page "Access for programs", and call the editor's API as a program does.

    program = make_token(company.browser, company.base, rights=["publish"])
    reply = program.call("POST", "listings?source=prices", b"ID,Title\\n...")
    assert (reply.status, reply.json["changed"]) == (200, 1), reply
"""
from __future__ import annotations

import dataclasses
import email.message
import json
from collections.abc import Sequence
from typing import Any

import jsonschema

from client import Browser, Headers, Site

RIGHTS = ("preview", "publish", "requests")


@dataclasses.dataclass
class Reply:
    status: int
    json: Any
    headers: email.message.Message = dataclasses.field(repr=False)


@dataclasses.dataclass
class Program:
    site: Site
    base: str  # "" or /hosted/NAME
    token: str

    def call(self, method: str, path: str, body: Any = None, headers: Headers | None = None) -> Reply:
        """path follows /api/v1/.  A dictionary is sent as JSON, and a string as UTF-8."""
        body = json.dumps(body) if isinstance(body, dict) else body
        page = Browser(self.site).request(
            method, f"{self.base}/api/v1/{path}", body.encode() if isinstance(body, str) else body,
            {"Authorization": f"Bearer {self.token}", "Origin": None, **(headers or {})}, follow=False)
        assert page.headers.get_content_type() == ("application/json" if page.status < 400
                                                   else "application/problem+json"), page
        assert "Set-Cookie" not in page.headers, page
        return Reply(page.status, json.loads(page.body), page.headers)

    def check_shape(self, route: str, reply: Reply) -> None:
        """Compare a reply with the OpenAPI document, which must name all of its fields.  route is "GET /api/..."."""
        method, path = route.split()
        responses = read_openapi(self.site, self.base)["paths"][path][method.lower()]["responses"]
        [content] = responses[str(reply.status) if reply.status < 400 else "default"]["content"].values()
        jsonschema.validate(reply.json, content["schema"])
        unknown = reply.json.keys() - content["schema"].get("properties", reply.json).keys()
        assert reply.status >= 400 or not unknown, f"{route}: the document lacks {unknown}"


def read_openapi(site: Site, base: str = "") -> Any:
    return json.loads(site.visitor().get(f"{base}/api/openapi.json").body)


def make_token(browser: Browser, base: str = "", name: str = "Nightly prices",
               rights: Sequence[str] = RIGHTS) -> Program:
    """browser belongs to an approver who has signed in recently."""
    page = browser.get(f"{base}/settings/tokens").submit("Create a token", {"name": name, "rights": rights})
    assert page.status == 200, page
    return Program(browser.site, base, page.all("#secret")[0].text)
