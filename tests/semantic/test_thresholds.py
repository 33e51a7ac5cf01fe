#!/usr/bin/env python3
"""A search skips the scores that cannot beat the hits of earlier segments, and this changes no result.

The reference is a node with the same listings in one segment, where there are no earlier hits."""
from __future__ import annotations

import random
from typing import Any

from searcher import Json, Node

SEED, SEGMENTS, EACH, QUERIES = 77, 4, 300, 150
WORDS = {"en": "water school health population budget forest election library the".split(),
         "de": "Wasser Schule Gesundheit Bevölkerung Haushalt Wald Wahl Bibliothek der".split(),
         "fr": "eau école santé population budget forêt élection bibliothèque les".split()}
FREQUENCIES = [30, 20, 10, 6, 3, 2, 1, 1, 20]


def make_listing(rng: random.Random, number: int) -> tuple[str, Json]:
    language = rng.choice(list(WORDS))

    def text(most: int) -> dict[str, str]:
        words = rng.choices(WORDS[language], FREQUENCIES, k=rng.randint(1, most))
        return {language: " ".join(words + [f"x{number}"] * rng.randint(1, 4 * most))}

    return f"d{number}", {"title": text(2), "description": text(3), "spatial": [{"country": rng.choice(["KE", "PE"])}]}


def outcome(answer: Json) -> list[Any]:
    hits = [(hit["id"], hit["score"], hit.get("explanation")) for hit in answer["hits"]]
    return [answer["total"], answer.get("more"), hits, "others" in answer and outcome(answer["others"])]


def main() -> None:
    print("seed", SEED)
    rng = random.Random(SEED)
    listings = [make_listing(rng, number) for number in range(SEGMENTS * EACH)]
    with Node() as reference, Node() as node:
        reference.publish(listings)
        for start in range(0, len(listings), EACH):
            node.publish(listings[start:start + EACH])
        reference.start(has_embedder=False)
        node.start(has_embedder=False)
        kinds = set()
        for _ in range(QUERIES):
            language = rng.choice(list(WORDS))
            words = rng.sample(WORDS[language], rng.choice([1, 1, 2, 2, 3, 6]))
            query = {"q": " ".join(words) + rng.choice(["", "", "", " Kenya"]), "lang": language, "others": 100,
                     "limit": rng.choice([1, 5, 40]), "explain": rng.choice(["yes", "no"])}
            answer = node.search(**query)
            assert outcome(answer) == outcome(reference.search(**query)), query
            kinds.add(("more" in answer, "others" in answer))
        assert {(False, True), (True, True)} <= kinds, kinds


if __name__ == "__main__":
    main()
