"""Find a listing, edit it in the form, and publish the change."""
from __future__ import annotations

import json
from typing import Any

from client import Browser, Page, Site

REVIEW, SAVE = "Review changes", "Save draft"
BY = "https://creativecommons.org/licenses/by/4.0/"


def dataset(name: str, **more: Any) -> dict[str, Any]:
    return {"identifier": name, "title": name.title(), **more}


def stored(site: Site, name: str) -> Any:
    return site.json("show", f"{site.member}/{name}")["listing"]


def publish(review: Page, choices: dict[str, str] | None = None) -> None:
    assert review.path.startswith("/drafts/") and review.path.count("/") == 2, review
    form = review.form("/publish")
    form.submit({**({"number": "1"} if "number" in form.fields else {}), **(choices or {})})
    meta = review.browser.site.dir / "editor" / review.path.lstrip("/") / "draft.json"
    review.browser.wait(review.path, lambda _: json.loads(meta.read_text())["state"] == "published")
    assert " account_client=127.0.0.1 " in (review.browser.site.work / "fedcatd.log").read_text()


def edit(user: Browser, name: str) -> Page:
    page = user.get("/listing", {"id": name})
    assert page.status == 200, page
    return page


def check_untouched(site: Site, user: Browser, records: list[dict[str, Any]]) -> None:
    site.publish(records)
    before = set(site.dir.glob("editor/drafts/*"))
    for record in records:
        page = edit(user, record["identifier"])
        assert page.size < 40_000, (page.url, page.size)
        assert "no changes to save" in page.submit(REVIEW).text, page
    assert set(site.dir.glob("editor/drafts/*")) == before


def titles(user: Browser, query: str) -> list[str]:
    page = user.get("/listings?" + query)
    assert page.status == 200, page
    return [cell.all("bdi")[0].text for cell in page.all(".pick")]
