#!/usr/bin/env python3
"""The order of a semantic search, the cases that use words alone, and each interface."""
import json
import math
import statistics
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from searcher import Json, Node, eventually, ids, page_hits, page_link
from service import embed

sys.path.append(str(Path(__file__).resolve().parents[1] / "editor"))
from runner import run_tests  # noqa: E402

NOISE = " ".join(f"noise{i}" for i in range(30))
LISTINGS: dict[str, Json] = {}


def listings() -> Iterator[tuple[str, Json]]:
    def one(name: str, title: str, description: str = "", **more: Any) -> tuple[str, Json]:
        LISTINGS[name] = {"title": {"en": title}, **more}
        if description:
            LISTINGS[name]["description"] = {"en": description}
        return name, LISTINGS[name]

    for i in range(180):
        yield one(f"other{i}", f"Topic{i} about{i % 7} thing{i % 11}")
    for i in reversed(range(6)):
        yield one(f"forest{i}", f"Forest f{i}", " ".join(f"tree{k}" for k in range(4 * i)))
    for i in range(4):
        yield one(f"wald{i}", "Wald" + " w" * i, spatial=[{"country": "DE"}])
        yield one(f"bike{i}", "Bicycle strasse" + " bike" * i + " highway", "Fahrrad carretera")
        yield one(f"budget{i}", "Haushalt clinic" + " haushalt" * i)
        yield one(f"code{i}", "Lluvia" + " lluvia" * i)
    # The words of these match best, but their vectors are far from the query's.
    yield one("title", "Budget hospital", NOISE)
    yield one("full", "Unrelated", NOISE + " " + "x" * 300 + " cycling route")
    yield one("named", "Nameless", NOISE, identifier=["rain-pluie"])


def cosine(a: list[float], b: list[float]) -> float:
    return sum(x * y for x, y in zip(a, b)) / math.hypot(*a) / math.hypot(*b)


def test_formula(node: Node) -> None:
    """Nothing matches fully, so all candidates are in one group.  Vectors are rounded, so close ones may swap."""
    texts = {name: f"{one['title']['en']} {one.get('description', {}).get('en', '')[:300]}"
             for name, one in LISTINGS.items()}
    for place, lang, weight in ("", "en", 5), ("", "fr", 1), (" Germany", "en", 5):
        query = {"q": "forest absent" + place, "translate": "no", "like": "all", "lang": lang}
        words = {hit["id"]: hit["score"] for hit in node.search(**query, limit=50)["hits"]}
        whole, topic = embed(query["q"]), embed("forest absent")
        vector = [x / math.hypot(*whole) + y / math.hypot(*topic) for x, y in zip(whole, topic)]
        cosines = {name: cosine(vector, embed(text)) for name, text in texts.items()}
        mean, deviation = statistics.mean(cosines.values()), statistics.pstdev(cosines.values())
        z = {name: (value - mean) / deviation for name, value in cosines.items()}
        ranks = {name: z[name] + 1.5 * bool(place and "spatial" in one) +
                 weight * words.get(name, 0) / max(words.values()) for name, one in LISTINGS.items()}
        near = sorted(ranks[name] for name in z if name not in words and z[name] >= 3)[-3:]
        chosen = ids(node.semantic(**query, limit=10))
        assert near and len(chosen) == len(words) + len(near), (query, chosen)
        for name, expected in zip(chosen, sorted([ranks[name] for name in words] + near, reverse=True)):
            assert abs(ranks[name] - expected) < 0.1, (query, chosen, name)


def test_a_place_is_also_left_out_of_the_query(node: Node) -> None:
    eventually(lambda: node.semantic(q="old Kenya bosque") and "old bosque" in node.service.texts)


def test_exceptions(node: Node) -> None:
    for query, name, added in ("Budget hospital", "title", 3), ("rain-pluie", "named", 0), ("cycling route", "full", 3):
        hits = node.semantic(q=query, translate="no")["hits"]
        assert hits[0]["id"] == name and [hit.get("semantic") for hit in hits[1:]] == [True] * added, hits
    assert node.semantic(q="bosque bosque7", translate="no")["hits"]
    assert not node.semantic(q="bosque-bosque7", translate="no")["hits"]
    question = "wald " + " ".join(f"topic{i}" for i in range(140))
    assert "shortened" in node.semantic(q=question)
    hits = node.semantic(q="bosque", translate="no", explain=1, copies="yes")["hits"]
    assert len(hits) == 3 and all("similar in meaning" in hit["explanation"] for hit in hits)


def test_words_alone(node: Node) -> None:
    cases: list[Json] = [{"q": text} for text in (
        "", '"forest f1"', "“forest f1”", "forest -f1", "forest NOT f1", "forest OR wald", "forest AND f1",
        "title:forest", "fores*", "forest country:FJ", "forest issued:2020..", "10.5281/zenodo.1")]
    cases += [{"q": "woodland forest", **more} for more in (
        {"offset": 0}, {"offset": 3}, {"literal": "yes"}, {"translate": "only"}, {"like": "BAAAAA"},
        {"sort": "modified"}, {"sort": "entry"})]
    asked = len(node.service.texts)
    for case in cases:
        answer = node.search(**case, semantic="yes")
        assert answer.pop("semantic") == {"used": False, "pending": 0} and answer == node.search(**case), case
    for path in ("/search.csv", "/search.bib", "/catalog.jsonld", "/feed.json", "/feed.atom",
                 "/api/3/action/package_search", "/ogc/collections/_all/items"):
        node.get(path, q="woodland")
    node.get("/listing/nbs/forest1")
    assert "semantic" not in node.search(q="woodland forest")
    assert "semantic" not in node.search(q="forest", semantic="no")
    assert len(node.service.texts) == asked, node.service.texts[asked:]
    for path in "/api/v1/search", "/":
        assert node.status(path, q="forest", semantic="maybe") == 400, path


def test_nonsense(node: Node) -> None:
    assert not node.search(q="asdfgh qwerty", semantic="yes")["hits"]
    page = node.get("/", q="asdfgh qwerty")
    assert not page_hits(page) and "Some results" not in page and "asdfgh qwerty" not in node.service.texts
    eventually(lambda: not node.search(q="zxqv blorft", semantic="yes")["hits"] and "zxqv blorft" in node.service.texts)
    assert not page_hits(node.get("/", q="zxqv blorft"))
    assert len(node.semantic(q="zxqv forest")["hits"]) > 6
    assert not node.semantic(q="การว่างงาน")["hits"]  # it is no nonsense, but nothing is near
    assert "No results" in node.get("/", q="การว่างงาน")


def test_pages(node: Node) -> None:
    api = node.semantic(q="bosque", translate="no")
    page = node.get("/", q="bosque", translate="no")
    assert api["total"] == 0 and page_hits(page) == ids(api)
    assert "3 results" in page and "Some results" not in page
    assert sorted(page_hits(node.get(str(page_link(page, "Last updated"))))) == sorted(ids(api))
    words = node.get(str(page_link(page, "Search by words only")))
    assert "No results" in words and page_link(words, "Search by words only") is None
    assert page_hits(node.get(str(page_link(words, "Include results that are similar in meaning")))) == page_hits(page)

    api = node.semantic(q="forest tree10", translate="no")  # full and partial matches keep their order
    page = node.get("/", q="forest tree10", translate="no", partial="yes")
    assert page_hits(page) == ids(api) and api["total"] == 3
    assert page_link(page, "Last updated")
    assert json.loads(node.get(str(page_link(page, "API"))))["hits"] == api["hits"]
    assert "partial=all&semantic=yes" in str(page_link(page, "CSV"))

    words = node.get("/", q="forest", semantic="no", limit=3, country="FJ", facets="all")
    assert words.count('name="semantic" value="no"') == words.count("<form") == 2
    for text in "Next page", "Last updated":
        assert "semantic=no" in str(page_link(words, text)), text
    for text in "CSV", "BibTeX", "JSON-LD", "API", "Atom", "JSON Feed":
        assert node.status(str(page_link(words, text))) == 200, text
    assert "unrelated" not in words and "semantic=no" in str(page_link(words, "API"))
    assert "IP address" in node.get("/help")


def call_mcp(node: Node, **arguments: str) -> Json:
    call = {"name": "search_datasets", "arguments": {"translate": "no", **arguments}}
    message = json.dumps({"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": call})
    return dict(json.loads(node.fedcat("mcp", stdin=message))["result"]["structuredContent"])


def test_a_site_has_no_neighbours_from_other_members(node: Node) -> None:
    assert node.semantic(q="bosque", translate="no")["hits"]
    assert page_hits(node.get("/members/nbs", q="bosque", translate="no").replace("/members/nbs", ""))
    assert "/listing/" not in node.get("/members/other", q="bosque", translate="no")


def test_commands(node: Node) -> None:
    """Each query is new to the node, so the request waits for the service."""
    answer = eventually(lambda: (found := call_mcp(node, q="bosque bosque"))["hits"] and found)
    assert answer["total"] == 0 and all(hit["match"] == "Similar in meaning" for hit in answer["hits"])
    assert not call_mcp(node, q="bosque bosque", semantic="no")["hits"]
    for more in [], ["--url", node.url]:
        words = ["bosque " * (3 + len(more)), "--no-translate", "--semantic", *more]
        text = eventually(lambda: "Similar" in (out := node.fedcat("search", *words)) and out)
        assert "No dataset matches" in text and text.count("Similar in meaning") == 3, text
        assert "by its words; showing results by meaning." in " ".join(text.split()), text
    text = node.fedcat("search", "bosque", "--no-translate")
    assert "Similar" not in text and "add --semantic" in text
    text = node.fedcat("search", "forest", "--lang=en", "--limit=1")
    assert "--semantic" not in text and "In other languages" not in text
    assert "words only" in node.fedcat("search", "bosque", "--semantic", "--offset", "0")


def test_groups_outrank_vectors(node: Node) -> None:
    """The later groups have the nearer vectors."""
    def one(title: str, description: str, place: str) -> Json:
        return {"title": {"en": title}, "description": {"en": description}, "spatial": [{"name": {"en": place}}]}

    node.publish([("exact", one("School France", NOISE + " more noise", "France")),
                  ("typed", one("List of each school that France has", NOISE, "France")),
                  ("country", one("School list", "one two", "France")),
                  ("region", one("School", "School", "Europe")), ("partial", one("Schools", "School", "Asia"))])
    node.settle()
    assert ids(node.semantic(q="school France", translate="no"))[:5] == "exact typed country region partial".split()
    assert "Europe" in node.get("/", q="school France", translate="no", partial="yes")
    node.publish([("around", one("School list", "three four", "Oceania"))])  # the member is in Fiji
    node.settle()
    order = ids(node.semantic(q="school Fiji", translate="no", like="all", limit=100))
    assert order.index("around") < min(order.index("region"), order.index("partial")), order


def test_a_filter_adds_no_neighbour(node: Node) -> None:
    """Ten listings are near, in two countries, and three are shown."""
    query = {"q": "bosque", "translate": "no"}
    parts = [name for country in ("DE", "FJ") for name in ids(node.semantic(**query, country=country))]
    assert len(parts) == 3 and sorted(parts) == sorted(ids(node.semantic(**query))), parts


def test_a_year_does_not_outrank_the_subject(node: Node) -> None:
    """The undated listing has the farthest vector."""
    def dated(title: str, year: str) -> Json:
        return {"title": {"en": title}, "temporal": [{"start": year, "end": year}]}

    node.publish([("undated", {"title": {"en": "Okapi herds"}, "description": {"en": NOISE}}),
                  ("earlier", dated("Herds okapi", "1990")), ("part", dated("Herds 2016", "2016")),
                  ("whole", dated("Large okapi herds", "2016")), ("neither", {"title": {"en": "Okapi"}})])
    node.settle()
    query = {"q": "okapi herds 2016", "translate": "no"}
    assert ids(node.semantic(**query))[:2] == ["whole", "undated"]
    rows = node.get("/", **query, partial="yes").split('<li class="hit">')[1:]
    assert len(rows) >= 5 and [i for i, row in enumerate(rows) if "Period not stated" in row] == [1]
    assert "Period not stated" in node.get(str(page_link(node.get("/", **query, limit=1), "Next page")))


def test_counted_or_similar(node: Node) -> None:
    node.publish([(f"both{i}", {"title": {"en": f"Population unemployment b{i}"}, "keyword": {"en": NOISE.split()}})
                  for i in range(60)] +
                 [("counted", {"title": {"en": "Population jobless"}}),
                  ("near", {"title": {"en": "Einwohner jobless"}})])
    node.settle()
    assert all(name.startswith("both") for name in ids(node.semantic(q="population unemployment", translate="no")))
    query = {"q": "population unemployment chômage", "translate": "no", "lang": "de"}
    hits = {hit["id"]: hit for hit in node.semantic(**query)["hits"]}
    assert [name for name, hit in hits.items() if "semantic" in hit] == ["near"] and hits["counted"]["partial_match"]
    assert {"counted", "near"} <= set(page_hits(node.get("/", **query))[:10])
    rows: list[str] = []
    target: str | None = "/?q=population+unemployment+ch%C3%B4mage&lang=de&translate=no&limit=7&partial=yes"
    while target:
        page = node.get(target)
        rows += page_hits(page)
        target = page_link(page, "Next page")
    assert len(rows) == len(set(rows)) == 62 and "62 results" in page


def test_an_erased_listing_is_no_neighbour(node: Node) -> None:
    gone = ids(node.semantic(q="precipitation", translate="no"))[0]
    node.fedcat("withdraw", gone, "--erase", "--reason", "test")
    left = ids(node.semantic(q="precipitation", translate="no"))
    assert left and gone not in left


def test_missing_vectors(node: Node) -> None:
    """A hit without a vector keeps its position; if no hit has one, only words count."""
    node.service.set(refuse="refused")
    node.publish([(f"late{i}", {"title": {"en": f"Forest quagga refused{i}"}}) for i in range(3)])
    node.settle()
    node.semantic(q="quagga", country="DE")  # the node now has the query's vector
    answer = node.search(q="quagga", semantic="yes", limit=2)
    assert not answer.pop("semantic")["used"] and answer == node.search(q="quagga", limit=2)
    for text in "forest", "forest tree10", "forest quagga":
        words, both = (ids(search(q=text, translate="no")) for search in (node.search, node.semantic))
        assert all(words.index(f"late{i}") == both.index(f"late{i}") for i in range(3)), (words, both)


def test_outage(node: Node) -> None:
    node.service.set(status=503)
    assert "Some results may be missing." in node.get("/", q="forest during an outage")
    assert "Some results" not in node.get("/", q='"forest f1"')
    assert node.search(q="forest during an outage", semantic="yes")["semantic"] == {"used": False, "pending": 0}
    node.publish([(f"waiting{i}", {"title": {"en": f"Waiting w{i}"}}) for i in range(40)])
    page = node.get("/", q="forest during an outage")
    assert page.count("Some results may be missing.") == 1


def test_without_service(node: Node) -> None:
    node.stop()
    assert "words only" in node.fedcat("search", "forest", "--semantic")
    node.start(has_embedder=False)
    assert node.search(q="forest", semantic="yes")["semantic"] == {"used": False, "pending": 0}
    assert "semantic" not in call_mcp(node, q="forest")
    for page in node.get("/", q="forest"), node.get("/", q="forest", semantic="no"), node.get("/help"):
        assert "in meaning" not in page and "words only</a>" not in page
    node.stop()


def main(node: Node) -> None:
    everything = list(listings())
    node.publish(everything[:19])
    node.start()
    node.settle()
    assert not node.search(q="topic1", semantic="yes")["semantic"]["used"] and "topic1" not in node.service.texts
    node.publish(everything[19:])
    node.settle()
    run_tests(node=node)


with Node("other") as started:
    main(started)
