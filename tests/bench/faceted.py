"""Compare the CPU time of a search in fedcatd, Meilisearch and OpenSearch.  See docs/benchmarks.md.

Every round measures every variant of every engine, so each has one figure, and all figures are comparable.

The run fails if an engine's mean agreement with fedcat is below 90%.  For one query, that is the lowest of three
ratios: the smaller total to the larger, the shorter page to the longer, and the sum of each facet value's smaller count
to the sum of its larger one.  Ranking is not compared."""
import csv
import io
import json
import random
import re
import statistics
import sys
import time
import urllib.parse
import urllib.request
from collections import Counter
from collections.abc import Iterator
from typing import Any, NamedTuple

from asking import SEARCH, Node, Target, asking
from meaning import ModelNode
from servers import call

FACETS = ["theme", "country", "format", "licence", "language", "year"]
WEIGHTS = {"title": 3, "keyword": 2, "description": 1, "other": 1}
SHOWN = ["member", "id", "title", *FACETS]
HITS, VALUES, QUERIES, BATCH = 20, 50, 100, 5000
AGREEMENT_MIN = 0.9
GOAL = 0.25
RATIOS = (("fedcat", ("Meilisearch, snippets", "OpenSearch, snippets")), ("fedcat", ("Meilisearch", "OpenSearch")),
          ("fedcat, defaults", ("Meilisearch, defaults, snippets",)), ("fedcat, defaults", ("Meilisearch, defaults",)),
          ("fedcat, meaning", ("Meilisearch, defaults, snippets",)), ("fedcat, meaning", ("Meilisearch, defaults",)))
Document = dict[str, Any]


class Result(NamedTuple):
    """The comparable parts of a response."""

    total: int
    hits: int
    counts: Counter[tuple[str, str]]  # by facet and value


class Fedcat:
    """The node, with the features that the other engines lack turned off.  It always makes snippets."""

    name = "fedcat"
    options = {"translate": "no", "literal": "yes", "like": "all", "others": "0"}

    def __init__(self, server: Node) -> None:
        self.server = server

    def request(self, text: str) -> Target:
        return asking(SEARCH, [text], facets=",".join(FACETS), limit=str(HITS), values=str(VALUES), **self.options)[0]

    def read(self, body: Document) -> Result:
        return Result(body["total"], len(body["hits"]), Counter(
            {(facet, str(one["value"])): one["count"] for facet in FACETS for one in body["facets"][facet]}))


class FedcatDefaults(Fedcat):
    """The node, with translation, recognition of places and grouping by title."""

    name = "fedcat, defaults"
    options = {}


class FedcatMeaning(Fedcat):
    """The node with its defaults, and the built-in model.  No other engine has a model."""

    name = "fedcat, meaning"
    options = {"semantic": "yes"}

    def __init__(self, server: ModelNode) -> None:
        super().__init__(server)
        self.uses = Counter[str]()

    def request(self, text: str) -> Target:
        """Each repetition gets another space, so that the node has no cached vector for it."""
        self.uses[text] += 1
        return super().request(text + " " * self.uses[text])


class Meilisearch:
    """An index without typo tolerance or prefix matching.  The variants with and without snippets share it."""

    title, index = "Meilisearch", "exact"

    def __init__(self, server: Node, documents: list[Document], snippets: bool) -> None:
        self.server, self.snippets = server, snippets
        self.name = self.title + (", snippets" if snippets else "")
        if any(one["uid"] == self.index for one in call(server, "GET", "/indexes")["results"]):
            return
        self.run("PATCH", "settings", self.settings(len(documents)))
        for start in range(0, len(documents), BATCH):
            self.run("POST", "documents?primaryKey=number", documents[start:start + BATCH])

    def settings(self, count: int) -> Document:
        return {"searchableAttributes": list(WEIGHTS), "filterableAttributes": FACETS,
                "typoTolerance": {"enabled": False}, "rankingRules": ["words", "attribute"],
                "pagination": {"maxTotalHits": count},
                "faceting": {"maxValuesPerFacet": VALUES, "sortFacetValuesBy": {"*": "count"}}}

    def run(self, method: str, path: str, body: Any) -> None:
        """Submit a task, and wait for it."""
        number = call(self.server, method, f"/indexes/{self.index}/{path}", body)["taskUid"]
        while (task := call(self.server, "GET", f"/tasks/{number}"))["status"] in ("enqueued", "processing"):
            time.sleep(0.2)
        if task["status"] != "succeeded":
            sys.exit(f"Meilisearch: {task}")

    def request(self, text: str) -> Target:
        snippet = {"attributesToCrop": ["description"], "cropLength": 30} if self.snippets else {}
        return f"/indexes/{self.index}/search", json.dumps({
            "q": text + " ",  # without the space, the last word is a prefix
            "matchingStrategy": "all", "facets": FACETS, "limit": HITS, "attributesToRetrieve": SHOWN,
            **snippet}).encode()

    def read(self, body: Document) -> Result:
        return Result(body["estimatedTotalHits"], len(body["hits"]), Counter(
            {(facet, value): count for facet, counts in body["facetDistribution"].items()
             for value, count in counts.items()}))


class MeilisearchDefaults(Meilisearch):
    """An index with default settings, apart from the fields that are counted."""

    title, index = "Meilisearch, defaults", "defaults"

    def settings(self, count: int) -> Document:
        return {"filterableAttributes": FACETS}

    def request(self, text: str) -> Target:
        path, body = super().request(text)
        request = {**json.loads(body), "q": text}
        del request["matchingStrategy"]
        return path, json.dumps(request).encode()


class OpenSearch:
    """An index of one segment, which stores only the fields that are returned."""

    def __init__(self, server: Node, documents: list[Document], snippets: bool) -> None:
        self.server, self.snippets = server, snippets
        self.name = "OpenSearch, snippets" if snippets else "OpenSearch"
        self.index = "snippets" if snippets else "plain"
        fields = {**dict.fromkeys(WEIGHTS, {"type": "text"}), **dict.fromkeys(FACETS, {"type": "keyword"})}
        if snippets:
            fields["description"] = {"type": "text", "store": "true", "index_options": "offsets"}
        call(server, "PUT", f"/{self.index}", {
            "settings": {"number_of_shards": 1, "number_of_replicas": 0, "refresh_interval": -1,
                         "search.concurrent_segment_search.mode": "none"},
            "mappings": {"dynamic": False, "_source": {"includes": SHOWN}, "properties": fields}})
        for start in range(0, len(documents), BATCH):
            lines = "".join('{"index":{}}\n' + json.dumps(one) + "\n" for one in documents[start:start + BATCH])
            if call(server, "POST", f"/{self.index}/_bulk", lines.encode())["errors"]:
                sys.exit("OpenSearch rejected some listings")
        for action in ("_refresh", "_flush", "_forcemerge?max_num_segments=1", "_refresh"):
            call(server, "POST", f"/{self.index}/{action}")

    def request(self, text: str) -> Target:
        match = {"query": text, "type": "cross_fields", "operator": "and",
                 "fields": [f"{field}^{weight}" for field, weight in WEIGHTS.items()]}
        fragment = {"number_of_fragments": 1, "fragment_size": 200, "no_match_size": 200}
        snippet = {"highlight": {"fields": {"description": fragment}}} if self.snippets else {}
        return f"/{self.index}/_search", json.dumps({
            "query": {"multi_match": match}, "size": HITS, "track_total_hits": True, **snippet,
            "aggs": {facet: {"terms": {"field": facet, "size": VALUES}} for facet in FACETS}}).encode()

    def read(self, body: Document) -> Result:
        return Result(body["hits"]["total"]["value"], len(body["hits"]["hits"]), Counter(
            {(facet, one["key"]): one["doc_count"] for facet in FACETS
             for one in body["aggregations"][facet]["buckets"]}))


Engine = Fedcat | Meilisearch | OpenSearch


def text_of(value: Any) -> str:
    """Join all strings in a value."""
    if isinstance(value, (dict, list)):
        return " ".join(map(text_of, value.values() if isinstance(value, dict) else value))
    return value if isinstance(value, str) else ""


def lines_of(node: Node, path: str) -> Iterator[str]:
    """Stream an export."""
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"http://{node.address}{path}") as response:
        yield from io.TextIOWrapper(response, encoding="utf-8", newline="")


def read_documents(node: Node) -> list[Document]:
    """Return the searchable text of every listing, and its facet values as the node has normalised them."""
    documents: dict[tuple[str, str], Document] = {}
    for number, record in enumerate(map(json.loads, lines_of(node, "/api/v1/export"))):
        listing = record["listing"]
        parts = [listing.get("publisher", {}), *listing.get("creator", []), *listing.get("distribution", [])]
        listing["other"] = [part.get(key) for part in parts for key in ("name", "title", "description")]
        documents[record["member"], record["id"].lstrip("'")] = {  # CSV may add an apostrophe
            "number": number, "member": record["member"], "id": record["id"],
            **{field: text_of(listing.get(field)) for field in WEIGHTS}, **{facet: [] for facet in FACETS}}
    for facet, values in call(node, "GET", f"{SEARCH}?facets={','.join(FACETS)}&values=1000")["facets"].items():
        for one in values:
            value = str(one["value"])
            rows = csv.DictReader(lines_of(node, "/search.csv?" + urllib.parse.urlencode({facet: value})))
            matches = [documents[row["member"], row["id"].lstrip("'")] for row in rows]
            if len(matches) < 2 * one["count"]:  # a rare spelling of a licence also selects the usual one
                for document in matches:
                    document[facet].append(value)
    return list(documents.values())


def choose_queries(documents: list[Document], seed: int) -> list[str]:
    """Draw one or two words from random listings, so that frequent words are drawn more often.

    Each query fills a page.  Only fedcat stems, so words with other forms in the listings are omitted."""
    texts = [set(map(sys.intern, re.findall(r"\w{3,}", text_of([one[field] for field in WEIGHTS]).lower())))
             for one in documents]
    counts = Counter(word for text in texts for word in text)
    prefixes = Counter(prefix for text in texts for prefix in {word[:5] for word in text})
    usable = {word for word, count in counts.items()
              if re.fullmatch("[a-z]{7,}(?<!ing|ies)(?<!ed)", word) and count >= max(HITS, 0.95 * prefixes[word[:5]])}
    rng = random.Random(seed)
    queries: set[str] = set()
    for _ in range(20 * QUERIES):
        candidates = sorted(rng.choice(texts) & usable)
        words = set(rng.sample(candidates, min(len(candidates), rng.randint(1, 2))))
        if words and len(queries) < QUERIES and sum(words <= text for text in texts) >= HITS:
            queries.add(" ".join(sorted(words)))
    if not queries:
        sys.exit("no suitable query fills a page; use more listings")
    return sorted(queries)


def agreement(ours: Result, theirs: Result) -> float:
    """Return the lowest similarity, from 0 to 1, of the totals, the page lengths and the facet counts."""
    pairs = [(ours.total, theirs.total), (ours.hits, theirs.hits),
             ((ours.counts & theirs.counts).total(), (ours.counts | theirs.counts).total())]
    return min(min(pair) / max(*pair, 1) for pair in pairs)


def measure(engines: list[Engine], queries: list[str], rounds: int) -> dict[Engine, list[float]]:
    """Return each engine's CPU milliseconds per request in each round.  The order changes from round to round."""
    costs: dict[Engine, list[float]] = {engine: [] for engine in engines}
    for number in range(rounds):
        for engine in random.Random(number).sample(engines, len(engines)):
            before = engine.server.used_ms()
            engine.server.fetch([engine.request(text) for text in queries])
            costs[engine].append((engine.server.used_ms() - before) / len(queries))
    return costs


def print_ratios(ms: dict[str, float]) -> None:
    """Print the ratio of each variant of fedcat to the fastest of the comparable engines that were measured."""
    for ours, others in RATIOS:
        if ours in ms and (measured := [name for name in others if name in ms]):
            fastest = min(measured, key=ms.__getitem__)
            ratio = ms[ours] / ms[fastest]
            verdict = f" (target {GOAL}, {'met' if ratio <= GOAL else 'missed'})" if ours == Fedcat.name else ""
            print(f"ratio of {ours} to {fastest}: {ratio:.3f}{verdict}")


def compare(node: Node, peers: list[Engine], queries: list[str], warm_up: int, rounds: int) -> None:
    """Print a line for each engine and the ratios, or fail if the responses are not comparable."""
    engines: list[Engine] = [Fedcat(node), FedcatDefaults(node), *peers]
    if isinstance(node, ModelNode):
        engines.append(FedcatMeaning(node))
    targets = {engine: [engine.request(text) for text in queries] for engine in engines}
    bodies = {engine: engine.server.fetch(targets[engine]) for engine in engines}
    results = {engine: [engine.read(json.loads(body)) for body in bodies[engine]] for engine in engines}
    similarity = {engine: statistics.mean(map(agreement, results[engines[0]], results[engine])) for engine in engines}
    for peer in peers:
        if similarity[peer] < AGREEMENT_MIN and not isinstance(peer, MeilisearchDefaults):
            sys.exit(f"the responses of {peer.name} are not comparable: the agreement is {similarity[peer]:.1%}")
        for _ in range(warm_up // len(queries) if isinstance(peer, OpenSearch) else 0):  # for the JIT compiler
            peer.server.fetch(targets[peer])
    costs = measure(engines, queries, rounds)
    print(f"{'':32}", *(f"{title:>9}" for title in ("CPU ms", "lowest", "highest", "matches", "kB", "agreement")))
    for engine, ms in costs.items():
        print(f"{engine.name:32} {statistics.median(ms):9.3f} {min(ms):9.3f} {max(ms):9.3f}",
              f"{statistics.mean(result.total for result in results[engine]):9.0f}",
              f"{statistics.mean(map(len, bodies[engine])) / 1000:9.1f} {similarity[engine]:9.1%}")
    print_ratios({engine.name: statistics.median(ms) for engine, ms in costs.items()})
