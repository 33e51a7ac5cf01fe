"""The requests of bench_asking and bench_requests, and the measurement of their CPU time."""
import http.client
import json
import pathlib
import statistics
import sys
import time
import urllib.parse
from collections.abc import Iterator, Sequence
from typing import NamedTuple

QUERIES = pathlib.Path(__file__).resolve().parent.parent / "relevance/queries.json"
SEARCH = "/api/v1/search"
DATASETS = 40  # pages in a round
Target = str | tuple[str, bytes]  # a path to get, or a path and JSON to post

# A topic, and the place (and period) that makes it a question.
QUESTIONS = (
    ("solar radiation", "in Kenya"), ("traffic accidents", "Mexico"), ("water quality", "in India"),
    ("consumer prices", "France 2020"), ("births", "in Germany"), ("public schools", "United States"),
    ("electricity consumption", "in Africa"), ("unemployment rates", "Spain since 2015"), ("hospital", "Brazil"),
    ("earthquakes", "in Peru"), ("hourly temperature measurements", "China"), ("wages", "South Africa"),
    ("household survey", "Nigeria"), ("airport passengers", "in Europe"), ("deaths", "United Kingdom 2010-2020"),
    ("gross domestic product", "of Argentina"), ("dépenses des communes", "en France"), ("véhicules", "au Maroc"),
    ("écoles", "au Sénégal"), ("precios", "en Colombia"), ("población hogares", "de México"),
    ("presupuesto", "Chile 2022"), ("Einwohner Alter", "in Deutschland"), ("Museen", "Österreich"),
)


class Node(NamedTuple):
    """A running server."""

    pid: int
    address: str

    def used_ms(self) -> float:
        """Return the CPU time used so far; the clock's number is made as clock_getcpuclockid(3) makes it."""
        return time.clock_gettime((~self.pid << 3) | 2) * 1000

    def memory_mb(self, key: str = "RssAnon") -> float:
        """Return a figure of /proc/PID/status, by default the private memory."""
        return int(pathlib.Path(f"/proc/{self.pid}/status").read_text().split(key + ":")[1].split()[0]) * 1024 / 1e6

    def fetch(self, targets: Sequence[Target]) -> list[bytes]:
        """Request the targets over one connection, and return the first megabyte of each answer."""
        return list(self.responses(targets))

    def responses(self, targets: Sequence[Target]) -> Iterator[bytes]:
        """Like fetch(), but send each request only when its answer is needed."""
        connection = http.client.HTTPConnection(self.address)
        for target in targets:
            if isinstance(target, str):
                connection.request("GET", target)
            else:
                connection.request("POST", *target, {"Content-Type": "application/json"})
            answer = connection.getresponse()
            body = answer.read(1 << 20)
            while answer.read(1 << 20):
                pass
            if answer.status != http.client.OK or b"<error code=" in body[:1000]:  # OAI-PMH errors have 200
                sys.exit(f"{self.address}{target}: {answer.status} {body[:1000]!r}")
            yield body
        connection.close()


def asking(path: str, texts: list[str], **fields: str) -> list[str]:
    """Return a request for each question."""
    return [f"{path}?{urllib.parse.urlencode({'q': text, **fields})}" for text in texts]


def requests(node: Node, number: int) -> dict[str, list[str]]:
    """Return the requests of each kind for the round with this number."""
    searches = [query["text"] for query in json.loads(QUERIES.read_text(encoding="utf-8"))]
    topics = [topic for topic, _ in QUESTIONS]
    places = [" ".join(question) for question in QUESTIONS]
    hits = json.loads(node.fetch([f"{SEARCH}?limit={DATASETS}&offset={number * DATASETS}"])[0])["hits"]
    return {
        "search": asking(SEARCH, searches),
        "search-untranslated": asking(SEARCH, searches, translate="no"),
        "keywords": asking(SEARCH, topics),
        "keywords-untranslated": asking(SEARCH, topics, translate="no"),
        "place": asking(SEARCH, places),
        "place-without-others": asking(SEARCH, places, others="0"),
        "keywords-page": asking("/", topics),
        "place-page": asking("/", places),
        "home-page": ["/"] * 10,
        "dataset-page": [f"/listing/{hit['member']}/{urllib.parse.quote(hit['id'], safe='')}" for hit in hits],
        "healthz": ["/healthz"] * 100,
        "csv": ["/search.csv"],
    }


def measure(kind: str, nodes: list[Node], rounds: list[list[dict[str, list[str]]]]) -> None:
    """Send the requests of one kind, and print one line."""
    costs: list[list[float]] = [[] for _ in nodes]
    waits: list[list[float]] = [[] for _ in nodes]
    matches = [""] * len(nodes)
    for of_nodes in rounds[: 1 if kind == "csv" else None]:
        for i, node in enumerate(nodes):
            targets = of_nodes[i][kind]
            before, start = node.used_ms(), time.monotonic()
            bodies = node.fetch(targets)
            waits[i].append((time.monotonic() - start) * 1000 / len(targets))
            costs[i].append((node.used_ms() - before) / len(targets))
            if targets[0].startswith(SEARCH):
                matches[i] = f"{statistics.median(json.loads(body)['total'] for body in bodies):.0f} matches"
    cells = [f"{statistics.median(ms[1:] or ms):9.3f} {ms[0]:9.3f} {statistics.median(wait[1:] or wait):9.3f} "
             f"{text:>14}" for ms, wait, text in zip(costs, waits, matches)]
    print(f"{kind:22}", *cells, flush=True)
