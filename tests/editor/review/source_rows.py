"""Prepare the review of a source, and find the choices about its rows."""
from __future__ import annotations

from client import Browser, Page
from uploading import review, upload


def prepare(user: Browser, content: str, name: str = "surveys.csv") -> Page:
    return review(upload(user, name, content.encode()))


def control(page: Page, start: str) -> str:
    return next(name for one in page.all("input") if (name := one.attrs.get("name", "")).startswith(start))


def table(*rows: str) -> str:
    return "Identifier,Title,Description,Licence,Issued\n" + "".join(row + "\n" for row in rows)
