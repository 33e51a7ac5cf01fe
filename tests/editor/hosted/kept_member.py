"""Admit a hosted member with a kept key, and publish for it."""
from __future__ import annotations

from typing import Any

from client import Browser, Page, Site
from hosted.enrolling import Key
from officer import ask

BASE = "/hosted/ngo"
REVIEW = "Review changes"


def admit_lab(site: Site) -> None:
    """Add a member that has its own key."""
    federation = bytes.fromhex(site.json("status")["federation"]["id"])
    (site.work / "lab.txt").write_text(Key(site, "lab").request(federation, name="lab", title="Soil Laboratory"))
    site.fedcat("charter", "propose", "--admit-request", site.work / "lab.txt")


def details(site: Site) -> Any:
    return ask(site.dir, {"op": "act-as", "member": "ngo"}, {"op": "member"})["details"]


def prepare(user: Browser, title: str, base: str = BASE) -> Page:
    return user.get(f"{base}/listing/new").submit(REVIEW, {"id": title.lower().replace(" ", "-"), "/title/en": title})


def finish(page: Page) -> Page:
    assert page.status == 200, page
    return page.browser.wait(page.path, lambda now: not now.path.endswith("/progress"))


def publish(review: Page) -> Page:
    page = finish(review.form("/publish").submit({"number": "1"} if review.all("#number") else {}))
    assert "Changes published" in page.text and not page.all("#signing"), page
    return page
