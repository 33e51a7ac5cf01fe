"""The steps from a file to published listings, for the tests and the benchmark of uploads."""
from __future__ import annotations

import json
from typing import Any

from client import Browser, Page, Site, Values


def settle(page: Page) -> Page:
    """Follow the progress page until the file has been read."""
    if page.path.endswith("/reading"):
        page = page.browser.wait(page.url, lambda now: not now.path.endswith("/reading"))
    assert page.status == 200, page
    return page


def upload(browser: Browser, name: str, content: bytes) -> Page:
    return settle(browser.get("/upload").submit("Upload and continue", files={"file": (name, content)}))


def step(page: Page) -> str:
    """The page of an upload: "rows", "columns", "access" or "review".  Early releases have no field for it."""
    return page.form("/columns").fields.get("step", "columns") if page.path.endswith("/columns") else "review"


def proceed(page: Page, values: Values | None = None) -> Page:
    """Change fields of a page, and apply them."""
    if step(page) == "review":
        return settle(page.submit("Apply the answers", values))
    buttons = page.all("button.primary")  # 0.4.0 and earlier mark none
    return settle(page.submit(buttons[0].text if buttons else "review", values))


def columns(page: Page) -> Page:
    """Open the columns of an upload, to which the review has a link.  Rows in doubt are datasets."""
    if step(page) == "rows":
        page = proceed(page, {"rows": "dataset"} if page.form("/columns").fields.get("rows", "data") == "data" else {})
    if step(page) == "columns":
        return page
    page = settle(page.browser.get(page.path.removesuffix("/columns") + "/columns"))
    return page if step(page) == "columns" else columns(page)


def access(page: Page) -> Page:
    """Open the page with all values of the deciding columns."""
    if step(page) == "access":
        return page
    return settle(page.browser.get(columns(page).path, {"step": "access"}))


def meanings(page: Page, answers: dict[str, str]) -> dict[str, str]:
    """The fields that give meanings to values; each is named by its text, or by "key=text"."""
    fields = page.form("/columns").fields
    names = {subject: name.replace("text", "meaning") for name, text in fields.items() if name.startswith("text-")
             for subject in (text, fields[name.replace("text", "column")] + "=" + text)}
    return {names[subject]: answer for subject, answer in answers.items()}


def offered(page: Page) -> set[str]:
    forms = [form for form in page.forms if form.action.endswith("/columns")]
    return {control.attrs.get("name", "") for form in forms[:1] for control in form.controls}


def review(page: Page, values: Values | None = None) -> Page:
    """Go on to the review, and change each field on the first page that has it."""
    values = dict(values or {})
    for visit in columns, access:
        if step(page) == "rows" or (step(page) == "review" and not values.keys() <= offered(page)):
            page = visit(page)
        for _ in range(4):  # a release has up to three steps, and may repeat the last
            if step(page) == "review" and not values.keys() & offered(page):
                break
            page = columns(page) if step(page) == "rows" else page
            page = proceed(page, {name: values.pop(name) for name in offered(page) & values.keys()})
    assert step(page) == "review" and not values, (page, values)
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


def tick(page: Page, changes: dict[str, bool]) -> Page:
    """Submit a data contract's Columns page as a browser does, with these boxes changed."""
    page = columns(page)
    pairs = list(page.form("review").pairs)
    for label in page.all("label.check"):
        if label.all("b") and (name := label.all("b")[0].text) in changes:
            box = label.all("input")[0].attrs
            pairs = [pair for pair in pairs if pair != (box["name"], box["value"])]
            if changes[name]:
                pairs.insert(0, (box["name"], box["value"]))
    return settle(page.browser.post(page.path, [*pairs, ("next", "review")]))
