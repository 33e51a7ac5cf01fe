#!/usr/bin/env python3
"""Page through semantic searches while listings change and the service fails, and forge their cursors."""
import os
import random
import re
from collections import Counter
from collections.abc import Callable
from typing import Any

from searcher import Json, Node, eventually, ids, page_hits, page_link

SEED = int(os.environ.get("PAGING_SEED") or 77)
RANDOM = random.Random(SEED)
WORDS = "water water water agua wasser school school escuela forest wald quokka zebu okapi tapir ibex".split()
# Each query has many full matches, few, a tail after more than ten, or no match at all.
QUERIES = "water", "water school", "forest quokka zebu", "zebu okapi", "lluvia"
FILTERS: list[tuple[Json, Callable[[Json], bool]]] = [
    ({}, lambda one: True),
    ({"member": "nbs"}, lambda one: True),
    ({"country": "KE", "facets": "country,year"}, lambda one: one["spatial"][0]["country"] == "KE"),
    ({"bbox": "30,-5,45,5"}, lambda one: one["spatial"][0]["country"] == "KE"),
    ({"since": "2020-01-01", "country": "PE"},
     lambda one: one["modified"] >= "2020" and one["spatial"][0]["country"] == "PE"),
    ({"time": "1990..1995"}, lambda one: one["temporal"][0]["start"] <= "1995"),
    ({"usage": "commercial"}, lambda one: "license" in one),
    ({"usage": "unknown:commercial"}, lambda one: "license" not in one),
]
LISTINGS: dict[str, Json] = {}  # all that were ever published
GONE: set[str] = set()


def make(count: int) -> list[tuple[str, Json]]:
    made = []
    for number in range(len(LISTINGS), len(LISTINGS) + count):
        is_series = number % 10 == 0
        country = "KE" if is_series else RANDOM.choice(["KE", "PE"])
        title = " ".join(RANDOM.sample(WORDS, 2)) + RANDOM.choice(["", f" n{number}", f" n{number}"])
        if number % 30 == 1:  # rare enough to stand out as neighbours
            title = f"rain n{number}"
        one = {"title": {"en": f"{RANDOM.choice(['Water', 'Agua'])} census {1800 + number}" if is_series else title},
               "description": {"en": " ".join(RANDOM.sample(WORDS, 2))},
               "spatial": [{"country": country, "bbox": [35, -1, 36, 1] if country == "KE" else [-76, -9, -75, -8]}],
               "modified": f"{RANDOM.randrange(2015, 2025)}-06-01",
               "temporal": [{"start": str(RANDOM.randrange(1990, 2000)), "end": "2001"}]}
        if not is_series and RANDOM.random() < 0.5:
            one["license"] = "https://creativecommons.org/licenses/by/4.0/"
        LISTINGS[f"d{number}"] = one
        made.append((f"d{number}", one))
    return made


class Walk:
    """One reader, who gets a page at each step."""

    def __init__(self, node: Node, query: str, is_semantic: bool) -> None:
        filters, self.passes = RANDOM.choice(FILTERS)
        self.node, self.is_semantic, self.is_page = node, is_semantic, RANDOM.random() < 0.3
        self.query = {"q": query, "translate": "no", **filters, **RANDOM.choice([{}, {"like": "all"}])}
        self.limit = RANDOM.choice([1, 3, 7, 10, 20, 100])
        self.visible = set(LISTINGS) - GONE
        self.seen: list[str] = []
        self.next: str | None = None
        self.words = [hit["id"] for hit in node.all_hits(**{**self.query, "like": "all"})]
        if not self.is_page and is_semantic:
            self.check_order()
        self.first: list[str] = []  # of a page that has room for all chosen hits
        if is_semantic:
            self.first = ids(node.semantic(**self.query))[:10]
        if is_semantic and self.is_page:
            self.first = page_hits(node.get("/", **self.query, partial="yes"))[:10]
        self.step(self.limit)

    def group(self, name: str) -> str:
        title = str(LISTINGS[name]["title"]["en"])
        return name if "like" in self.query else re.sub(r"census \d+", "", title) if self.is_page else title

    def check_order(self) -> None:
        """Without changes, any limit gives the chosen hits, and then the others in the order of a word search."""
        first, plain = self.node.semantic(**self.query), self.node.search(**self.query)
        for key in "total", "more", "facets", "left_out":
            assert first.get(key) == plain.get(key), (self.query, key)
        words, chosen = self.node.all_hits(**self.query), first["hits"][:10]
        scores = {hit["id"]: hit["score"] for hit in words[:50]}
        for hit in chosen:
            assert (hit["score"], "semantic" in hit) == (scores.get(hit["id"], 0), hit["id"] not in scores), hit
        unfiltered = self.node.semantic(**{k: v for k, v in self.query.items() if k in ("q", "translate", "like")})
        assert {hit["id"] for hit in chosen if "semantic" in hit} <= set(ids(unfiltered)), self.query
        groups = {self.group(hit["id"]) for hit in chosen}
        assert len(groups) == len(chosen) and sum("semantic" in hit for hit in chosen) <= 3, self.query
        expected = chosen + [hit for hit in words if self.group(hit["id"]) not in groups]
        assert self.node.all_hits(**self.query, semantic="yes", limit=max(self.limit, 3)) == expected, self.query

    def step(self, limit: int) -> None:
        if self.is_page:
            page = self.node.get(re.sub(r"limit=\d+", f"limit={limit}", self.next)) if self.next else self.node.get(
                "/", **self.query, partial="yes", limit=limit)
            names, self.next = page_hits(page), page_link(page, "Next page")
            is_used = page_link(page, "Search by words only") is not None
        else:
            answer = self.node.search(**self.query, semantic="yes", limit=limit, cursor=self.next or "")
            names, self.next, is_used = ids(answer), answer.get("cursor"), answer["semantic"]["used"]
        has_no_link = self.is_page and not self.words and not self.first  # the page is empty
        assert is_used == (self.is_semantic and not has_no_link), self.query
        assert len(names) == limit or (len(names) < limit and not self.next), self.query
        for name in names:
            assert name in self.visible and name not in GONE and self.passes(LISTINGS[name]), (self.query, name)
        self.seen += names

    def check_end(self) -> None:
        """A group that has lost a listing may appear again, as in a word search."""
        changed = {self.group(name) for name in GONE & self.visible}
        shown = Counter(self.group(name) for name in self.seen)
        for name, count in Counter(self.seen).items():
            assert count == 1 or (self.is_page and self.group(name) in changed), ("repeated", self.query, name)
        for name in self.words + self.first:
            assert shown[self.group(name)] > 0 or self.group(name) in changed, ("skipped", self.query, name)
        for name in self.first:
            assert shown[self.group(name)] <= 1 or self.group(name) in changed, ("repeated group", self.query, name)


def change(node: Node, walks: list[Walk], turn: int) -> None:
    """Remove listings that readers are about to reach, or publish new ones."""
    awaited = sorted({name for walk in walks if walk.next for name in walk.first if name not in walk.seen} - GONE)
    victims = RANDOM.sample(awaited, min(len(awaited), 3)) + RANDOM.sample(sorted(set(LISTINGS) - GONE), 1)
    if turn % 3 == 0:
        node.fedcat("hide", *{f"nbs/{name}" for name in victims}, "--reason", "legal")
        GONE.update(victims)
    elif turn % 3 == 1:
        node.fedcat("withdraw", victims[0], "--reason", "test")
        GONE.add(victims[0])
    else:
        node.publish(make(5))


def first_cursor(node: Node, **query: Any) -> str:
    return str(node.search(**query, limit=1)["cursor"])


def chosen_part(docs: list[int], returned: int = 0) -> str:
    return f"{len(docs):02x}{returned:02x}" + "".join(f"{doc:08x}" for doc in docs)


def check_forged(node: Node) -> None:
    """Name every document in turn."""
    for filters, passes in FILTERS:
        query = {"q": "water", "like": "all", **filters}
        cursor, seen = first_cursor(node, **query), set()
        for first in [*range(0, len(LISTINGS) + 20, 10), 2 ** 32 - 10]:
            forged = cursor + chosen_part(list(range(first, first + 10)))
            seen.update(ids(node.search(**query, limit=10, cursor=forged)))
        assert seen == {name for name, one in LISTINGS.items() if name not in GONE and passes(one)}, filters
    cursor = first_cursor(node, q="water")
    for wrong in ("0000", "01", chosen_part([1], 2), chosen_part([1, 1]), chosen_part(list(range(11))),
                  chosen_part([1]) + "0"):
        assert node.status("/api/v1/search", q="water", cursor=cursor + wrong) == 400, wrong
    for query in {"q": "water country:KE"}, {"q": "water -school"}, {"q": "water", "sort": "entry"}, {"q": ""}:
        forged = first_cursor(node, **query) + chosen_part([1])
        assert node.status("/api/v1/search", **query, cursor=forged) == 400, query
    cursor = first_cursor(node, q="water", like="all")
    assert node.status("/catalog.jsonld", q="water", cursor=cursor) == 200
    assert node.status("/catalog.jsonld", q="water", cursor=cursor + chosen_part([1])) == 400


def main(node: Node) -> None:
    node.publish(make(100))
    node.publish(make(60))
    node.start()
    node.settle()
    walks = [Walk(node, query, True) for query in QUERIES * 6]
    assert any(name not in walk.words for walk in walks for name in walk.first)
    for turn in range(12):
        if turn == 2:
            node.service.set(status=503)
            walks += [Walk(node, query, False) for query in ("school", "tapir water", "ibex school") * 2]
        elif turn == 4:
            node.service.set(status=200)
            eventually(lambda: node.search(q="school", semantic="yes")["semantic"]["used"])
        elif turn == 7:
            node.stop()
            node.start(has_embedder=False)
        change(node, walks, turn)
        for walk in walks:
            if walk.next:
                walk.step(walk.limit)
    for walk in walks:
        while walk.next:
            walk.step(25)
        walk.check_end()
    check_forged(node)
    node.stop()


print("seed", SEED, flush=True)
with Node() as started:
    main(started)
