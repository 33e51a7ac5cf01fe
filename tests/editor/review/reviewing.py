"""Read and operate the review of a draft, and undo a publication."""
from __future__ import annotations

import contextlib
import re
from collections.abc import Iterator, Sequence

from client import Browser, Element, Page, Site, Values, uncounted
from uploading import offered, review

HEADER = "Identifier,Title,Description,Keywords,Contact email\n"


def upload(browser: Browser, rows: Sequence[str]) -> Page:
    """Upload a table and return its review page."""
    content = (HEADER + "".join(row + "\n" for row in rows)).encode()
    page = browser.get("/upload").submit("Upload", files={"file": ("list.csv", content)})
    page = browser.wait(page.url, lambda now: now.headers["Refresh"] is None)
    return review(page, {"source": "list"} if "source" in offered(page) else None)


def finish(page: Page) -> Page:
    if page.path.endswith("/progress"):
        assert page.headers["Refresh"] and page.link("Reload this page"), page
    return page.browser.wait(page.url, lambda now: not now.path.endswith("/progress"))


def counts(page: Page) -> dict[str, int]:
    """The number of rows in each list of a review, of all changed datasets, and of contact details."""
    def number(text: str) -> int:
        return int(re.findall(r"[\d,]+", text)[0].replace(",", ""))

    found = {"new": 0, "changed": 0}
    found |= {link.attrs["href"].split("#list-")[1]: number(link.text)
              for totals in page.all(".totals") for link in totals.all("a")}
    found = {name: len(ids(page, name))
             for name in (group.attrs["id"][len("list-"):] for group in page.all(".group"))} | found
    for fold in page.all("details"):
        if (name := fold.attrs.get("id", "")).startswith("list-") or name == "contacts":
            found[name.removeprefix("list-")] = number(fold.all("summary")[0].text)
    return found | {"changed": number(link.text)
                    for link in page.all("a") if "?show=changed&" in link.attrs.get("href", "")}


def ids(page: Page, name: str) -> list[str]:
    """The ids of the rows that a review shows in a list."""
    return [row.attrs["data-id"] for row in page.all(f".row-{name}")]


def press(page: Page, verb: str, name: str, key: str | None = None) -> Page:
    """Press the button for a row of a list, or for the whole list."""
    for button in page.form("/rows").buttons:
        words = button.attrs["value"].split()
        if words[:2] == [verb, name] and words[4:] == ([key] if key else []):
            return page.form("/rows").submit(button=button.attrs["value"])
    raise AssertionError(f"no button {verb} {name} {key}: {page}")


def post(page: Page, action: str, values: Values) -> Page:
    """Post fields that the review of 0.4.0 had."""
    return page.browser.post(page.path + action, {**page.form("/rows").fields, **values})


def has_button(page: Page, label: str) -> bool:
    return any(uncounted(button.text) == label for button in page.all("button"))


@contextlib.contextmanager
def two_people() -> Iterator[dict[str, object]]:
    with Site("--two-people", "yes") as site:
        yield {"site": site, "ann": site.sign_in("ann"), "ben": site.sign_in("ben")}


def events(browser: Browser, **query: str) -> list[Element]:
    return browser.get("/history", query).all("li.event")


def undo(browser: Browser, position: int = 0) -> Page:
    action = events(browser)[position].all("form")[0].attrs["action"]
    page = browser.get("/history").form(action).submit()
    assert page.status == 200 and "/drafts/" in page.path, page
    return page
