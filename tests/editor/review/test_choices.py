#!/usr/bin/env python3
"""The posted fields that withdraw missing listings and erase older versions, with and without the two-people rule."""
from __future__ import annotations

import contextlib
import json
import pathlib
import sys
from collections.abc import Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site  # noqa: E402
from runner import run_tests, using  # noqa: E402
from review.reviewing import HEADER, finish, has_button, post, upload  # noqa: E402

BOTH = {"withdraw_missing": "yes", "erase_older": "yes"}
SUBMIT = "Submit for approval"


def prepare(site: Site, author: Browser) -> Page:
    """A draft that changes one listing and lacks two."""
    number = site.json("status")["entries"]  # a text that was erased would not be published again
    (site.work / "list.csv").write_text(HEADER + "".join(f"{name},Before {name}{number},,,\n" for name in "abc"))
    site.fedcat("publish", site.work / "list.csv", "--source", "list", "--accept-layout")
    return upload(author, [f"a,After {number},,,"])


def assert_refused(site: Site, page: Page, choices: dict[str, str]) -> None:
    entries = site.json("status")["entries"]
    fields = {name: value for name, value in page.form("/rows").fields.items() if name not in BOTH}
    reply = page.browser.post(page.path + "/publish", {**fields, **choices, "number": "2"})
    assert "has changed since you opened it" in reply.text and site.json("status")["entries"] == entries, reply


def publish_both(page: Page) -> None:
    result = finish(page.submit("Publish", {"number": "2"}))
    assert "2 withdrawals" in result.text and "Older versions of 1 dataset erased" in result.text, result


@contextlib.contextmanager
def two_people() -> Iterator[dict[str, object]]:
    with Site("--two-people", "yes") as site:
        yield {"site": site, "eve": site.sign_in("eve", "editor"), "ann": site.sign_in("ann", "approver"),
               "bob": site.sign_in("bob", "approver")}


@contextlib.contextmanager
def one_person() -> Iterator[dict[str, object]]:
    with Site() as site:
        yield {"site": site, "eve": site.sign_in("eve", "editor"), "ann": site.sign_in("ann", "approver")}


def test_a_change_needs_another_approver(site: Site, eve: Browser, ann: Browser, bob: Browser) -> None:
    draft = prepare(site, eve).submit(SUBMIT).path
    page = ann.get(draft)
    for name in BOTH:
        assert_refused(site, page, {name: "yes"})
    assert has_button(post(page, "/submit", {}), "Publish")  # the same choices are no change
    page = post(page, "/submit", BOTH)
    assert "Submitted by ann" in page.text and not has_button(page, "Publish"), page
    assert post(page, "/publish", {**BOTH, "number": "2"}).status == 403
    page = bob.get(draft)
    assert page.text.count("Included in this draft") == 2, page
    assert_refused(site, page, {})  # as from a page that was opened before the change
    publish_both(page)


def test_a_failed_draft_keeps_its_choices(site: Site, eve: Browser, ann: Browser) -> None:
    page = ann.get(post(prepare(site, eve), "/submit", BOTH).path)
    site.stop_node()
    finish(page.submit("Publish", {"number": "2"}))
    site.start_node()
    page = ann.get(page.path)
    assert "Publishing did not finish" in page.text, page
    publish_both(page)


def test_an_erasure_that_one_approver_began(site: Site, eve: Browser, ann: Browser) -> None:
    """Release 0.3.0 stored only the approver's choices."""
    draft = prepare(site, eve).path
    file = site.dir / f"editor{draft}/draft.json"
    file.write_text(json.dumps({**json.loads(file.read_text()), "state": "failed", "partial": True, "approver": "ann",
                                "erases_older": True, "withdraws_missing": True, "withdrew_missing": True}))
    assert not has_button(ann.get(draft), "Publish")
    assert_refused(site, ann.get(draft), {"erase_older": "yes"})
    post(eve.get(draft), "/submit", {"withdraw_missing": "yes"})
    publish_both(ann.get(draft))


@using(one_person)
def test_without_the_rule(site: Site, eve: Browser, ann: Browser) -> None:
    publish_both(ann.get(post(prepare(site, eve), "/submit", BOTH).path))
    page = ann.get(post(prepare(site, eve), "/submit", {"erase_older": "yes"}).path)
    page = page.submit("Keep the older versions")
    result = finish(post(page, "/publish", {"withdraw_missing": "yes", "number": "2"}))
    assert "2 withdrawals" in result.text and "erased" not in result.text, result
    publish_both(post(prepare(site, ann), "/submit", BOTH))


if __name__ == "__main__":
    run_tests(two_people)
