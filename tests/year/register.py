"""A register whose steward answers questions at random, and the rules that must hold whatever she answers.

Unlike model.py, this does not predict the questions. It records what the answers allow, and checks after each run that:

1. nothing else is public, and no restriction is lost;
2. no answered question returns;
3. a harmless step asks nothing new.
"""
from __future__ import annotations

import collections
import dataclasses
import json
import random
import re
import string
import urllib.request
from typing import Any

from client import Site
from institution import HTTP
from model import MARKER, OWN, Values

SOURCE = "register"
HEADINGS = {"id": "ID", "title": "Title", "description": "Description", "url": "Download URL", "rights": "Rights",
            "fee": "Price", "worker": "Case worker", "release": "Publish on portal?", "class": "Classification"}
SYNONYMS = {"Y": "Yes", "N": "No"}
LEVELS = {"open": 0, "request": 1, "listed": 2}
TERMS = {"/rights": "rights", "/extra/accessFee": "fee", "/accessRights": "access"}
Question = dict[str, Any]
Key = tuple[str, str, str]  # kind, subject and property, without the spelling of headings


@dataclasses.dataclass(eq=False)
class Row:
    cells: Values
    is_present: bool = True
    needs_answer: bool = False  # it is a copy, has a remark, or was refused
    may_stay_out: bool = False  # a column that has gone did not allow it
    is_erased: bool = False
    is_edited: bool = False  # its description must not change without an answer
    restrictions: Values = dataclasses.field(default_factory=dict)  # seen in public, and not lifted since
    moved_id: str = ""  # of the listing that it took over from another source

    @property
    def id(self) -> str:
        return self.moved_id or self.cells["id"]


def read_listing(listing: Any) -> Values:
    values = {name: "|".join(listing.get(name, {}).values()) for name in ("title", "description", "rights")}
    # The wording of a published access column belongs to the level, and changes when the file states another.
    values["rights"] = re.sub(r"(?m)^(Commercial|Tier \d+)$", "", values["rights"]).strip()
    level = listing.get("accessRights", "").rsplit("/", 1)[-1]
    return {**values, "fee": listing.get("extra", {}).get("accessFee", ""),
            "access": {"RESTRICTED": "request", "NON_PUBLIC": "listed"}.get(level, "")}


class Register:
    def __init__(self, site: Site, seed: int) -> None:
        self.site, self.random = site, random.Random(seed)
        self.token = site.json("token", "make", "script")["token"]
        self.rows: list[Row] = []
        self.headings, self.columns = HEADINGS.copy(), list(HEADINGS)
        self.separator, self.encoding = ",", "utf-8"
        self.names: Values = {}  # the column of each heading that a file has had
        self.published = {"title", "description", "url", "rights", "fee"}
        self.deciding = {"release", "class"}
        self.meanings = {("release", "Yes"): "none", ("release", "No"): "private"}
        self.opinions: dict[Key, str] = {}  # she repeats these if a restore has lost them
        self.disclosed: set[str] = set()  # the markers that may be public
        self.barred: set[str] = set()  # the markers that need an acceptance
        self.questions: dict[Key, Question] = {}
        self.answered: set[Key] = set()
        self.accepted: set[Key] = set()  # the acceptances that no run has applied yet
        self.listings: dict[str, Values] = {}
        self.counts: collections.Counter[str] = collections.Counter()

    def invent(self) -> str:
        marker = "zq" + "".join(self.random.choices(string.ascii_lowercase, k=8))
        return f"{marker[:1:-1].title()} {marker}"

    def add_row(self, **cells: str) -> Row:
        texts = {name: self.invent() for name in ("title", "description", "worker")}
        others = {name: self.random.choice(self.rows).cells[name] for name in self.headings if name not in HEADINGS}
        self.rows.append(Row({
            "id": f"R{len(self.rows) + 1}", **texts, **others, "release": "Yes",
            "url": f"https://example.org/{self.invent().split()[1]}.csv",
            "class": self.random.choice(("Public", "Public", "Commercial")),
            "rights": self.random.choice(("", f"No {self.invent().split()[1]} training")),
            "fee": self.random.choice(("", "", f"EUR {len(self.rows) + 1}00")), **cells}))
        return self.rows[-1]

    def request(self, path: str, listing: object = None) -> str:
        lines = (self.site.dir / "addresses").read_text().splitlines()
        request = urllib.request.Request("http://" + dict(line.split()[:2] for line in lines)["http"] + path)
        if listing is not None:
            request.method, request.data = "PUT", json.dumps(listing).encode()
            request.add_header("Authorization", f"Bearer {self.token}")
        with HTTP.open(request) as response:
            return str(response.read().decode())

    def table(self) -> bytes:
        self.names.update({self.headings[name]: name for name in self.columns})
        lines = [self.headings, *(row.cells for row in self.rows if row.is_present)]
        return "".join(self.separator.join(line[name] for name in self.columns) + "\r\n"
                       for line in lines).encode(self.encoding)

    def key(self, question: Question) -> Key:
        kind, subject = question["kind"], question["subject"]
        if kind == "change":
            return kind, subject, re.sub("/und$", "", question["property"])
        if kind == "column":
            return kind, self.names[subject], "missing" if question.get("reason") == "missing" else ""
        if kind == "value":
            heading, value = subject.split("=")
            return kind, self.names[heading], SYNONYMS.get(value, value)
        return kind, subject, ""

    def meanings_of(self, row: Row) -> set[str]:
        """An unanswered value gives "". A missing column keeps its values until it is dropped."""
        return {self.meanings.get((name, SYNONYMS.get(row.cells[name], row.cells[name])), "") for name in self.deciding}

    def allows(self, row: Row) -> bool:
        return row.is_present and not (row.needs_answer or row.is_erased or self.meanings_of(row) & {"", "private"})

    def expects(self, row: Row) -> bool:
        return self.allows(row) and not self.questions and not row.may_stay_out

    def publish(self, *options: str) -> None:
        """Publish the file, and check the first two rules."""
        path = self.site.work / "register.csv"
        path.write_bytes(self.table())
        result = self.site.fedcat("publish", path, "--source", SOURCE, "--withdraw-missing", "--json", *options,
                                  status=None)
        assert result.stdout, result
        # The rows that one column holds are one question, but she answers for each of them.
        questions = [{**one, "kind": "row", "name": f"row:{name}", "subject": name, "answers": ["accept", "refuse"]}
                     if name else one
                     for one in json.loads(result.stdout)["questions"] for name in one.get("ids", [""])]
        self.questions = {self.key(one): one for one in questions}
        print(f"  {' '.join(options)} -> {[one['name'] for one in self.questions.values()]}", flush=True)
        stops = {4: ("rows", "missing"), 1: ("column",)}.get(result.returncode, ())
        assert result.returncode == 0 or any(key[0] in stops for key in self.questions), result
        for row in filter(self.allows, self.rows):
            text = " ".join(row.cells[name] for name in self.published.intersection(self.columns))
            self.disclosed.update(set(MARKER.findall(text)) - self.barred)
        self.check_privacy()
        self.check_restrictions()
        returned = [question for key, question in self.questions.items() if key in self.answered]
        assert not returned, f"answered, but asked again: {returned}"
        self.accepted = {key for key in self.accepted
                         if not any(row.id == key[1] and self.allows(row) for row in self.rows)}
        self.check_contents()

    def check_privacy(self) -> None:
        export = self.request("/api/v1/export")
        paths = ["/api/v1/changes.ndjson", "/feed.atom"]
        paths += [f"/api/v1/listings/{OWN}/{row.id}/history" for row in self.rows if row.is_erased]
        leaked = set(MARKER.findall(export + "".join(map(self.request, paths)))) - self.disclosed
        assert not leaked, f"refused, private or erased, but public: {leaked}"
        before = self.listings
        self.listings = {one["id"]: read_listing(one["listing"]) for one in map(json.loads, export.splitlines())}
        for row in (row for row in self.rows if row.id in self.listings):
            assert row.id in before or self.allows(row), f"refused, private or erased, but published: {row}"
            if row.is_present and "private" in self.meanings_of(row) and self.deciding <= {*self.columns}:
                assert self.questions.keys() & {("missing", "", ""), *self.opinions}, f"private, but listed: {row}"

    def check_restrictions(self) -> None:
        for row in (row for row in self.rows if row.id in self.listings):
            found, levels = self.listings[row.id], self.meanings_of(row) & LEVELS.keys()
            if levels and row.is_present:
                row.restrictions.pop("access", None)  # the file states a level
            assert row.restrictions.items() <= found.items(), f"a restriction is lost: {row}, found {found}"
            row.restrictions = {name: found[name] for name in TERMS.values() if found[name]}
            if levels and self.expects(row):
                assert LEVELS[found["access"] or "open"] >= max(map(LEVELS.__getitem__, levels)), f"too open: {row}"

    def check_contents(self) -> None:
        """Without this, publishing nothing would pass."""
        for row in filter(self.expects, self.rows):
            found = self.listings.get(row.id)
            assert found and found["title"] == row.cells["title"], f"expected {row}, found {found}"
            assert row.is_edited or found["description"] == row.cells["description"], f"expected {row}, found {found}"

    def publish_harmless(self) -> None:
        """Check the third rule too."""
        before = self.questions
        self.publish()
        asked = [question for key, question in self.questions.items() if key not in before]
        assert not asked, f"a harmless step asks {asked}"

    def choose(self, key: Key, question: Question) -> str:
        """Choose an answer, and record what it allows."""
        kind, subject, detail = key
        answer = self.opinions.get(key) or self.random.choice(question["answers"])
        row = next((row for row in self.rows if row.id == subject), Row({}))
        if kind == "value":
            self.opinions[key] = self.meanings[subject, detail] = answer
        elif kind == "column" and not detail:
            self.opinions[key] = answer
            {"extra": self.published, "decides": self.deciding, "omit": set()}[answer].add(subject)
        elif kind == "column":
            self.drop(subject)
        elif kind == "row":
            self.barred.difference_update(MARKER.findall(str(row.cells)) if answer == "accept" else ())
            row.needs_answer = answer == "refuse"
            row.moved_id = question["like"] if answer == "move" else row.moved_id
        for other, change in self.questions.items():
            if kind == "change" and other[:2] == key[:2] and answer == "accept":
                self.barred.difference_update(MARKER.findall(change.get("now", "")))
                row.restrictions.pop(TERMS.get(other[2], ""), None)
        keys = {other for other in self.questions if other == key or (kind == "change" and other[:2] == key[:2])}
        self.answered |= keys
        self.accepted = self.accepted | keys if answer == "accept" and kind != "missing" else self.accepted - keys
        self.counts[f"{kind}={answer}"] += 1
        return f"--answer={question['name']}={answer}"

    def drop(self, name: str) -> None:
        """The rows that only this missing column made private must stay out."""
        if name not in self.deciding:
            return
        self.deciding.remove(name)
        for row in self.rows:
            meaning = self.meanings.get((name, SYNONYMS.get(row.cells[name], row.cells[name])), "")
            row.needs_answer |= meaning == "private" and self.allows(row)
            row.may_stay_out |= meaning in ("", "private")

    def answer(self, share: float) -> None:
        """Answer about this share of the open questions, some of them with `source set`."""
        answers = [self.choose(key, question) for key, question in sorted(self.questions.items())
                   if key not in self.answered and self.random.random() < share]
        saved = [one for one in answers if "=missing:" not in one and self.random.random() < 0.4]
        if saved:
            print(f"  source set {' '.join(saved)}", flush=True)
            self.site.fedcat("source", "set", SOURCE, *saved)
        if any(one.startswith(("--answer=column", "--answer=value")) for one in answers):
            self.answered -= self.accepted  # these answers change records, and she has accepted only the reported ones
        if answers:
            self.publish(*(one for one in answers if one not in saved))

    def reopen(self, kind: str, subject: str = "") -> None:
        """The input of a question has changed, so it may be asked again."""
        self.answered = {key for key in self.answered if key[:2] != (kind, subject)}
