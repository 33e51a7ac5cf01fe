#!/usr/bin/env python3
"""A dry run, a review and the real run give the same outcomes for a list that changes at random.

In each round, rows change, people edit, withdraw and erase listings, and the list is then evaluated in all three ways.
Only the review may differ, by asking first: about looser terms, a row that was private, a possible rename, and an
unknown value in a published row.  It also resolves a public and a private row with one id.

OUTCOMES_SEED and OUTCOMES_ROUNDS replace the seed and the number of rounds.
"""
from __future__ import annotations

import collections
import dataclasses
import itertools
import os
import pathlib
import random
import sys
import time
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site, wait_for  # noqa: E402
from review.reviewing import counts  # noqa: E402
from uploading import listings, proceed, step, upload  # noqa: E402

SEED, ROUNDS = int(os.environ.get("OUTCOMES_SEED", 9)), int(os.environ.get("OUTCOMES_ROUNDS", 4))
WORDS = """anchor barge berth buoy cargo channel crane customs dredger ferry fog freight fuel harbour lighthouse mooring
    pilot quay reef salvage shoal storm tanker tide timber trawler tug warehouse wave wind""".split()
TERMS = [("CC0 1.0", ""), ("CC BY 4.0", ""), ("CC BY-NC 4.0", ""), ("Proprietary", "EUR 500"), ("", "")]
LISTS = "new changed withdraw missing held edited absent loosened".split()
SAME_KEYS = "questions unchanged rejected left_out_as held_ids conflict_ids".split()

Outcomes = dict[str, set[str]]


@dataclasses.dataclass
class Row:
    number: int
    title: str
    description: str
    terms: tuple[str, str]
    level: str = "Public"


class Table:
    """Each method that CHANGES names changes one row or their numbers."""

    CHANGES = ["retitle", "redescribe", *3 * ["change_terms"], "hide", "doubt", *2 * ["show"], "delete", "restore",
               "add", "copy", "renumber"]

    def __init__(self, chance: random.Random, has_ids: bool) -> None:
        self.chance, self.has_ids, self.numbers = chance, has_ids, itertools.count(1)
        self.rows = [self.new_row() for _ in range(12)]
        self.rows[0].level = "Confidential"
        self.deleted: list[Row] = []

    def words(self, count: int) -> str:
        return " ".join(self.chance.sample(WORDS, count)).capitalize()

    def new_row(self) -> Row:
        return Row(next(self.numbers), self.words(3), self.words(6), self.chance.choice(TERMS[:-1]))

    def retitle(self, row: Row) -> None:
        row.title = self.words(3)

    def redescribe(self, row: Row) -> None:
        row.description = self.words(6)

    def change_terms(self, row: Row) -> None:
        row.terms = self.chance.choice(TERMS)

    def hide(self, row: Row) -> None:
        row.level = "Confidential"

    def doubt(self, row: Row) -> None:
        row.level = self.chance.choice(("Mauve", "", ""))

    def show(self, row: Row) -> None:
        self.chance.choice([one for one in self.rows if one.level != "Public"] or [row]).level = "Public"

    def delete(self, row: Row) -> None:
        self.rows.remove(row)
        self.deleted.append(row)

    def restore(self, row: Row) -> None:
        self.rows.append(self.deleted.pop(0) if self.deleted else self.new_row())

    def add(self, row: Row) -> None:
        self.rows.insert(self.rows.index(row), self.new_row())

    def copy(self, row: Row) -> None:
        self.rows.append(dataclasses.replace(row, number=self.chance.choice((row.number, next(self.numbers)))))

    def renumber(self, row: Row) -> None:
        for number, one in enumerate(self.rows, 1):
            one.number = number

    def change(self) -> list[str]:
        names = self.chance.choices(self.CHANGES, k=8)
        for name in names:
            getattr(self, name)(self.chance.choice(self.rows))
        return names

    def text(self) -> str:
        lines = [("ID", "Title", "Description", "Licence", "Price", "Classification"),
                 *((str(row.number), row.title, row.description, *row.terms, row.level) for row in self.rows)]
        return "".join(",".join(line[not self.has_ids:]) + "\n" for line in lines)


def choose_key(site: Site, chance: random.Random) -> None:
    """Opaque ids and the measure of resemblance depend on the member key."""
    key = site.dir / "member.key.next"
    key.touch(0o600)
    key.write_text((site.dir / "member.key").read_text().splitlines()[0] + f"\n{chance.randbytes(32).hex()}\n")
    site.fedcat("key", "rotate", "--output", site.work / "rotation")
    site.fedcat("charter", "submit", site.work / "rotation")


def interfere(site: Site, table: Table) -> str:
    """Edit, withdraw or erase a listing.  For a conflict, its row gets a new title too."""
    name, listing = table.chance.choice(sorted(listings(site).items()))
    action = table.chance.choice(("edit", "conflict", "withdraw", "erase"))
    if action in ("edit", "conflict"):
        site.publish([{"id": name, "listing": listing | {"title": {"und": table.words(3)}}}])
    else:
        site.fedcat("withdraw", name, *(("--erase", "--yes") if action == "erase" else ()))
    if action == "erase":  # an upload of the same second would count as the earlier one, and be cleaned
        second = int(time.time())
        wait_for(lambda: time.time() > second + 1.1, "the next second")
    for row in table.rows:
        if action == "conflict" and row.description in listing["description"].values():
            table.retitle(row)
    return f"{action} {name}"


def run(site: Site, *options: str) -> Any:
    return site.json("publish", site.work / "list.csv", "--source=list", "--withdraw-missing",
                     "--answer=missing:=accept", *options)


def reported(report: Any) -> Outcomes:
    """The ids of a report, under the names of the review's lists."""
    found: Outcomes = {name: set() for name in LISTS}
    for change in report["changes"]:
        if change["outcome"] == "withdrawn":
            found["missing" if change["reason"] == "missing" else "withdraw"].add(change["id"])
        elif change["outcome"] != "waiting":
            found[change["outcome"]].add(change["id"])
    for question in report["questions"]:
        if question["kind"] == "change":
            found[question["reason"]].add(question["subject"])
    found["held"] = {one["id"] for one in report["held_ids"]}
    found["loosened"] |= {one["id"] for one in report["loosened_ids"]}
    return found


def open_review(user: Browser, table: Table) -> Page:
    """Upload the list, and go as far as possible without an answer."""
    page = upload(user, "list.csv", table.text().encode())
    return page if step(page) == "review" else proceed(page)


def check_review(page: Page, report: Any) -> set[str]:
    """Compare a review with the report of a dry run.  Returns the names of the questions that only it asks."""
    expected, shown = reported(report), counts(page)
    rows = collections.defaultdict(list, {
        name: page.browser.get(page.path, {"show": name}).all(f".row-{name}")
        for name in (*LISTS, "renamed", "left-out", "rejected") if shown.get(name)})
    found = collections.defaultdict(set, {name: {row.attrs["data-id"] for row in rows[name]} for name in rows})
    asked = {"renamed": found["renamed"],
             "was private": {row.attrs["data-id"] for row in rows["held"] if "because its row was private" in row.text},
             "looser": {one["id"] for one in report["loosened_ids"]} - found["changed"] - expected["new"]}
    assert not found["new"] & (asked["renamed"] | asked["was private"])
    found["new"] |= asked["renamed"] | asked["was private"]
    found["changed"] |= asked["looser"]
    for name in "edited", "absent", "loosened":  # these questions follow the one about the whole row
        found[name] |= expected[name] & asked["was private"]
    # A row whose listing a person has removed is left out without a question.
    found["held"] = found["held"] - asked["was private"] | found["left-out"] & expected["held"]
    assert {name: found[name] for name in LISTS} == expected, (found, expected)
    assert len(rows["rejected"]) == report["rejected"], (page, report)
    return {name for name in asked if asked[name]}


def check_round(site: Site, user: Browser, table: Table) -> set[str]:
    """Returns the names of the outcomes that occurred."""
    (site.work / "list.csv").write_text(table.text())
    before, state = listings(site), (site.json("status")["entries"], site.json("source", "show", "list"))
    dry, page = run(site, "--dry-run"), open_review(user, table)
    if step(page) == "review":
        asked = check_review(page, dry)
    else:  # a run withdraws a listing whose row has an unknown value
        assert "Say what it means before you continue" in page.text and reported(dry)["withdraw"], (page, dry)
        asked = set()
    page.form("/discard").submit()
    assert state == (site.json("status")["entries"], site.json("source", "show", "list")), "an evaluation wrote"

    real, after = run(site), listings(site)
    outcomes = reported(real)
    assert reported(dry) == outcomes and all(dry[key] == real[key] for key in SAME_KEYS), (dry, real)
    assert outcomes["new"] == after.keys() - before.keys(), real
    assert outcomes["withdraw"] | outcomes["missing"] == before.keys() - after.keys(), real
    assert outcomes["changed"] == {name for name in before.keys() & after.keys() if before[name] != after[name]}, real
    return asked | {name for name in LISTS if outcomes[name]}


def main() -> None:
    print(f"OUTCOMES_SEED={SEED}")
    chance, seen = random.Random(SEED), set[str]()
    for has_ids in True, False:
        table = Table(chance, has_ids)
        with Site(start=False) as site:
            choose_key(site, chance)
            site.start_node("--embedder=off")
            site.start_editor()
            user = site.sign_in("amina")
            (site.work / "list.csv").write_text(table.text())
            run(site, "--accept-layout")
            for number in range(ROUNDS):
                print(f"round {number}:", interfere(site, table), *table.change(), flush=True)
                seen |= check_round(site, user, table)
    print("outcomes:", *sorted(seen))
    if not {"OUTCOMES_SEED", "OUTCOMES_ROUNDS"} & os.environ.keys():
        assert seen == {*LISTS, "renamed", "was private", "looser"}, "the default seed must reach every outcome"


if __name__ == "__main__":
    main()
