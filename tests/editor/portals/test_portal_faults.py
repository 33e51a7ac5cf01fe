#!/usr/bin/env python3
"""Drafts of portals that fail, and of a saved first page."""
from __future__ import annotations

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site  # noqa: E402
from portals.connecting import ALLOW, connect, fetched  # noqa: E402
from uploading import listings, publish, review, upload  # noqa: E402

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "cli"))
from faulty_portal import Portal  # noqa: E402
from runner import run_tests  # noqa: E402


def fetch(site: Site, browser: Browser, url: str) -> Page:
    page = connect(browser, url)
    site.fedcat("harvest", "--once", *ALLOW, status=None)
    return browser.get(page.url)


def test_saved_page(browser: Browser) -> None:
    saved = {"count": 9, "dataset": [{"identifier": "dams", "title": "Dams"}]}
    page = review(upload(browser, "first.json", json.dumps(saved).encode()))
    assert "This is only part of the catalogue" in page.text, page


def test_skipped(site: Site, browser: Browser, portal: Portal) -> None:
    portal.reset(3)
    portal.bad, portal.fault = {1}, "omit"
    page = review(fetched(fetch(site, browser, portal.url + "/csw?request=GetCapabilities")))
    decision = page.all("#decision")[0].text
    assert "1 row cannot be published" in page.text and "published automatically" in decision, page
    rejected = page.all("#list-rejected")[0].text
    assert "r1" in rejected and "The portal could not deliver this entry" in rejected, rejected
    publish(page)
    assert len(listings(site)) == 2


def test_protocol(site: Site, browser: Browser, portal: Portal) -> None:
    """Neither a later draft nor the first automatic run falls back to another catalogue."""
    search = "/site/api/3/action/package_search"
    result = {"result": {"count": 1, "results": [{"id": "wells", "name": "wells", "title": "Wells", "resources": []}]}}
    others = {"/site/": "<html>Welcome</html>",
              "/site/data.json": {"dataset": [{"identifier": "other", "title": "Other"}]}}
    portal.files = others | {search + "?rows=0": result, search + "?rows=100&start=0&sort=id+asc": result}
    publish(review(fetched(fetch(site, browser, portal.url + "/site/"))))
    assert not [path for path in site.dir.glob("harvest/review/*/*") if path.name.isdigit()]
    portal.files = others
    for _ in range(2):
        assert "previously harvested catalogue" in fetch(site, browser, portal.url + "/site/").text
    assert "Other" not in str(listings(site))


def main() -> None:
    portal = Portal()
    with Site() as site:
        browser = site.sign_in("steward")
        run_tests(site=site, browser=browser, portal=portal)


if __name__ == "__main__":
    main()
