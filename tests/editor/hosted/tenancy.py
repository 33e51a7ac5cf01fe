"""The editor's routes, and their addresses for each hosted member."""
from __future__ import annotations

import re
import subprocess
from collections.abc import Iterator

from client import BUILD, Browser, Page
from uploading import settle

MEMBERS = ("nbs", "ngo", "lab")  # the first is the host


def base(member: str) -> str:
    return "" if member == MEMBERS[0] else f"/hosted/{member}"


def routes(draft: str) -> Iterator[tuple[str, str, str]]:
    for line in subprocess.check_output([BUILD / "fedcat-editor", "--routes"], text=True).splitlines():
        method, template, role, _ = line.split()
        yield method, re.sub(r"\{\w+\}", draft, template), role


def upload(browser: Browser, member: str, table: str) -> Page:
    page = browser.get(base(member) + "/upload")
    return settle(page.submit("Upload and continue", files={"file": (f"only-{member}.csv", table.encode())}))
