"""Download a member's workbook, change it with openpyxl, and upload it."""
from __future__ import annotations

import io
import json
import re
from typing import Any

import openpyxl
from client import Browser, Page, Site

LISTS = ("new", "changed", "rejected", "missing", "conflict")


class Book:
    def __init__(self, browser: Browser, url: str = "/workbook/listings", language: str = "en") -> None:
        self.browser, self.download = browser, browser.get(url, headers={"Accept-Language": language})
        assert self.download.status == 200, self.download
        self.book = openpyxl.load_workbook(io.BytesIO(self.download.body))
        self.sheet = self.book.worksheets[0]

    def column(self, key: str) -> int:
        return next(cell.column for cell in self.sheet[1] if f"[{key}]" in (cell.value or ""))

    def cell(self, id: str | int, key: str) -> Any:
        ids = self.column("id") - 1
        return self.sheet.cell(next(row[0].row for row in self.sheet.rows if row[ids].value == id), self.column(key))

    def add(self, cells: dict[str, Any]) -> None:
        self.sheet.append({self.column(key): value for key, value in cells.items()})

    def content(self) -> bytes:
        self.book.save(content := io.BytesIO())
        return content.getvalue()

    def upload(self, content: bytes | None = None) -> Page:
        form = self.browser.get("/upload").form("/upload")
        return form.submit(files={"file": ("book.xlsx", content or self.content())})


def outcomes(review: Page) -> dict[str, list[str]]:
    """The ids in each list that has items, except the unchanged ones."""
    assert review.status == 200 and re.fullmatch(r"/drafts/\w+", review.path), review
    found = {name: sorted(row.attrs["data-id"]
                          for row in review.browser.get(review.path, {"show": name}).all(f".row-{name}"))
             for name in LISTS}
    return {name: ids for name, ids in found.items() if ids}


def listings(site: Site) -> dict[str, Any]:
    lines = site.fedcat("export", "--format", "native").stdout.split("\n")
    return {item["id"]: item["listing"] for item in map(json.loads, filter(None, lines))}


def assert_signs_nothing(review: Page) -> None:
    assert outcomes(review) == {} and "nothing to publish" in review.text, (outcomes(review), review)
