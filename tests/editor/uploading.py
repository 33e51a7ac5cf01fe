"""The steps from a file to published listings, for the tests and the benchmark of uploads."""
from __future__ import annotations

import json
from typing import Any

from client import Browser, Page, Site


def settle(page: Page) -> Page:
    """Follow the progress page until the file has been read."""
    if page.path.endswith("/reading"):
        page = page.browser.wait(page.url, lambda now: not now.path.endswith("/reading"))
    assert page.status == 200, page
    return page


def upload(browser: Browser, name: str, content: bytes) -> Page:
    return settle(browser.get("/upload").submit("Upload and continue", files={"file": (name, content)}))


def columns(page: Page) -> Page:
    """Open the columns of an upload, which are skipped if nothing is new."""
    return page if page.path.endswith("/columns") else settle(page.browser.get(page.path + "/columns"))


def review(page: Page, values: dict[str, str] | None = None) -> Page:
    """Go on to the review, unless page is that already and no column is to change."""
    if values or page.path.endswith("/columns"):
        page = settle(columns(page).submit("review", values))
    assert page.path.split("/")[-2] == "drafts", page
    return page


def publish(page: Page, values: dict[str, str] | None = None) -> None:
    """Publish the draft on a review page, and wait for the end."""
    done = page.browser.post(page.path + "/publish", {**page.form("/rows").fields, **(values or {})}) \
        if values and "erase_older" in values else page.form("/publish").submit(values)  # a field of 0.4.0
    assert done.status == 200, done
    meta = page.browser.site.dir / "editor" / page.path.lstrip("/") / "draft.json"
    page.browser.wait(page.url, lambda _: json.loads(meta.read_bytes())["state"] != "publishing")
    assert json.loads(meta.read_bytes())["state"] == "published", meta.read_text()


def listings(site: Site) -> dict[str, Any]:
    lines = site.fedcat("export", "--format", "native").stdout.split("\n")
    return {record["id"]: record["listing"] for record in map(json.loads, filter(None, lines))}
