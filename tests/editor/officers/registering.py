"""Use the register of members as an officer."""
from __future__ import annotations

import csv
import io
import json

from client import Browser, Page
from hosted.enrolling import Key
from officer import URL, Node, Passkey

REGISTER = "/council/members"


def as_csv(rows: list[list[str]], delimiter: str = ",", encoding: str = "utf-8") -> bytes:
    text = io.StringIO()
    csv.writer(text, delimiter=delimiter).writerows(rows)
    return text.getvalue().encode(encoding)


def names(page: Page) -> list[str]:
    assert not page.all("#injected"), page
    return [one.attrs["value"] for one in page.all("input") if one.attrs.get("name", "").startswith("name-")]


class Desk:
    """The register, as seen in an officer's browser."""

    def __init__(self, site: Node, browser: Browser) -> None:
        self.site, self.browser = site, browser

    def upload(self, data: bytes) -> Page:
        return self.browser.get("/council/import").submit("Upload and continue", files={"file": ("members", data)})

    def press(self, page: Page, key: Passkey | None = None) -> Page:
        assert page.all("#passkey-controls"), page
        data, [form] = page.all("#passkey-controls")[0].attrs, [form for form in page.forms if "nonce" in form.fields]
        fields = {"_token": form.fields["_token"], "action": data["data-council"], "subject": data["data-subject"]}
        fields["statement"] = form.fields.get("statement", "")
        issued = json.loads(page.browser.post(data["data-url"], fields).body)
        return form.submit({"nonce": issued["nonce"], **(key or self.site.passkey).get(issued["challenge"], URL)})

    def remind(self, name: str) -> Page:
        return self.browser.get("/council/invitations", {"member": name})

    def stages(self, **query: str) -> dict[str, str]:
        page = self.browser.get(REGISTER, query)
        assert page.status == 200 and not page.all("#injected"), page
        return {row.attrs["id"].partition("-")[2]: row.attrs["data-stage"]
                for row in page.all("tr") if "id" in row.attrs}

    def join(self, browser: Browser, name: str, title: str, country: str) -> Key:
        key = Key(self.site, name)
        request = key.request(bytes.fromhex(self.site.json("status")["federation"]["id"]), name=name, title=title,
                              country=country)
        assert browser.get(f"/hosted/{name}/key/new").form("/key/join").submit({"request": request}).status == 200
        return key
