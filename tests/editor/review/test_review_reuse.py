#!/usr/bin/env python3
"""A review that reuses a reading or a comparison has the same plan as one that repeats it."""
from __future__ import annotations

import contextlib
import pathlib
import sys
from collections.abc import Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from review.reviewing import counts, ids, press  # noqa: E402
from review.source_rows import control, prepare, table  # noqa: E402
from uploading import publish, upload  # noqa: E402

ROWS = [f"{name},Counts of {name},All {name} by county,CC-BY-4.0," for name in ("ants", "bees", "cats", "dogs", "eels")]
UPDATE = table(*(row.replace("county", "month") for row in ROWS[:4]), "owls,Owls,Nests,CC-BY-4.0,",
               "yaks,Yaks,Herds,CC-BY-4.0,")


@contextlib.contextmanager
def published() -> Iterator[dict[str, object]]:
    with Site() as site:
        ann = site.sign_in("ann")
        publish(prepare(ann, table(*ROWS)))
        yield {"site": site, "ann": ann}


def digest(page: Page) -> str:
    return page.form("/rows").fields["digest"]


def limit(site: Site, listings: int) -> None:
    path = site.work / f"limit-{listings}"
    site.fedcat("charter", "propose", "--listings", str(listings), "--output", path)
    site.fedcat("charter", "submit", path)


def check_answers(user: Browser, content: str, *choices: str) -> None:
    """After a restart of the node, an answer compares all rows."""
    def answer(restarts: bool) -> list[str]:
        page, digests = prepare(user, content), []
        for choice in choices:
            if restarts:
                user.site.stop_node()
                user.site.start_node()
            page = press(page, *choice.split())
            digests.append(digest(page))
        return digests

    assert answer(False) == answer(True)


def test_answers(ann: Browser) -> None:
    check_answers(ann, UPDATE, "take missing eels", "out new owls", "in new owls", "keep missing eels")


def test_changes_by_others(site: Site, ann: Browser) -> None:
    def edit() -> None:
        form = ann.get("/listing?id=ants")
        publish(form.submit("Review changes", {control(form, "/title/"): "Edited"}))

    choice = "out", "field-description", "bees"
    for change in (edit, lambda: publish(ann.get("/history").submit("Undo")), lambda: site.fedcat("withdraw", "eels"),
                   lambda: site.fedcat("source", "set", "surveys", "--default", "theme=ENVI"),
                   lambda: limit(site, 4)):
        earlier = prepare(ann, UPDATE)
        unaffected = digest(press(prepare(ann, UPDATE), *choice))
        change()
        answered = press(earlier, *choice)
        assert unaffected != digest(answered) == digest(press(prepare(ann, UPDATE), *choice)), change


def test_limit_of_listings(site: Site, ann: Browser) -> None:
    """Whether the last row fits depends on all others."""
    limit(site, 6)
    check_answers(ann, UPDATE + "zebu,Zebus,Farms,CC-BY-4.0,\n", "out new owls", "in new owls")


def test_rows_after_the_sample(site: Site, ann: Browser) -> None:
    limit(site, 10000)
    content = "Identifier,Title,Description,Status\n" + "".join(
        f"w{number},Well {number},Depth of well {number},{'Secret' if number == 2050 else 'Public'}\n"
        for number in range(2100))
    assert "Secret" in ann.get(upload(ann, "wells.csv", content.encode()).path, {"step": "access"}).text
    page = prepare(ann, content, "wells.csv")
    assert counts(page)["new"] == 2099 and ids(page, "left-out")[0].endswith("w2050"), page


if __name__ == "__main__":
    run_tests(published, in_order=True)
