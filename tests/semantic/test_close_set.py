#!/usr/bin/env python3
"""The heading, filters, pages, exports and feed of a results page describe one set.  SEED=N gives other listings."""
from __future__ import annotations

import csv
import html
import io
import json
import os
import random
import re
import sys
import urllib.parse
import urllib.request
from collections.abc import Iterator
from pathlib import Path

from searcher import OPENER, Json, Node, eventually, page_link

sys.path.append(str(Path(__file__).resolve().parents[1] / "editor"))
from runner import run_tests  # noqa: E402

SEED = int(os.environ.get("SEED", "1"))
LISTINGS: dict[str, Json] = {}
QUERIES = (
    "weekly dengue cases",  # partial matches only
    "court cases",  # ten rows of full matches
    "ferry crossings",  # many full matches in one row
    "forest",  # one word, and neighbours
    "bosque",  # neighbours only
    "dengue cases Peru 2020",
    "dengue -tests weekly",  # no meaning
)


def listings() -> Iterator[tuple[str, Json]]:
    chance = random.Random(SEED)
    titles = [f"Dengue {what}" for what in ("outbreaks", "outbreaks", "cases", "control", "cases by district", "tests")]
    titles += [f"{what} p{i}x" for i in range(25) for what in ("Court cases", "Weekly wages", "Street crossings")]
    titles += [f"Ferry crossings {year}" for year in range(2001, 2013)] + ["Ferry piers", "Ferry fares"]
    titles += ["Forest f1", "Forest f2", "Wald", "Wald w", "Woodland", "Woodland w"]
    titles += [f"Topic{i} about{i % 7} thing{i % 11}" for i in range(120)]
    chance.shuffle(titles)
    for i, title in enumerate(titles):
        is_series = title.startswith("Ferry crossings")
        LISTINGS[f"n{i}"] = {
            "title": {"en": title}, "modified": f"2020-01-{chance.randint(1, 9):02}",
            "issued": f"{chance.randint(2018, 2020)}-01-01", "language": [chance.choice(["en", "de"])],
            "spatial": [{"country": "PE" if is_series else chance.choice(["PE", "KE", "FJ"])}],
            "distribution": [{"format": chance.choice(["CSV", "JSON"])}]}
        yield f"n{i}", LISTINGS[f"n{i}"]


def heading(page: str) -> str:
    return " ".join(re.findall(r"(?s)<h1>(.*?)</h1>", page)[0].split())


def count(page: str) -> int:
    return 0 if heading(page) == "No results" else int(heading(page).split()[0])


def link(page: str, text: str) -> str:
    target = page_link(page, text)
    assert target, text
    return target


def pages(node: Node, target: str) -> list[str]:
    found = [node.get(target)]
    while after := page_link(found[-1], "Next page"):
        found.append(node.get(after))
    return found


def shown(node: Node, target: str) -> list[str]:
    """The listings of all pages, with those behind the links of a group."""
    names = []
    for page in pages(node, target):
        for row in page.split('<li class="hit">')[1:]:
            group = re.search(r'href="([^"]*like=(?!all)[^"]*)"', row.split("</ol>")[0])
            names += (shown(node, html.unescape(group[1])) if group and not re.search("like=(?!all)", target) else
                      re.findall(r'href="/listing/nbs/(\w+)', row))
    return names


def exported(node: Node, page: str) -> list[str]:
    return [row["id"] for row in csv.DictReader(io.StringIO(node.get(link(page, "CSV")).lstrip("\ufeff")))]


def followed(node: Node, page: str) -> list[str]:
    names: list[str] = []
    target: str | None = link(page, "JSON Feed") + "&limit=30"
    while target:
        feed = json.loads(node.get(target))
        names += [item["url"].rsplit("/", 1)[1] for item in feed["items"]]
        target = feed.get("next_url", "").removeprefix(node.url)
    return names


def offers(page: str) -> list[tuple[str, int]]:
    """The links that add a filter, with their counts."""
    found = re.findall(r'<li><a href="([^"]*)"><bdi>[^<]*</bdi> <small>(\d+)</small>', page)
    return [(html.unescape(target), int(number)) for target, number in found]


def check_set(node: Node, target: str) -> set[str]:
    names = shown(node, target)
    page = node.get(target)
    assert len(names) == len(set(names)) == count(page), (target, heading(page), names)
    if names:
        assert sorted(exported(node, page)) == sorted(names), target
        answer = json.loads(node.get(link(page, "API")))
        assert answer["total"] + answer.get("more", 0) == len(names), target
    assert followed(node, page) == sorted(names, key=list(LISTINGS).index, reverse=True), target
    return set(names)


def address(query: str, **more: str) -> str:
    return "/?" + urllib.parse.urlencode({"q": query, "lang": "en", "translate": "no", **more})


def test_all_views_have_one_set(node: Node) -> None:
    for query in QUERIES:
        for semantic in "yes", "no":
            start = address(query, semantic=semantic)
            whole = check_set(node, start)
            assert whole or (query, semantic) == ("bosque", "no"), start
            for options in "&limit=4", "&like=all&limit=11", "&sort=modified&limit=6", "&sort=entry&limit=6":
                assert check_set(node, start + options) == whole, (start, options)
                for page in pages(node, start + options):
                    assert count(page) == len(whole) and offers(page) == offers(node.get(start + options)), start


def test_a_filter_has_its_count_and_adds_nothing(node: Node) -> None:
    for query in QUERIES:
        whole = set(shown(node, address(query)))
        for sort in "relevance", "modified", "entry":
            start = address(query, sort=sort, limit="10")
            found = offers(node.get(start + "&facets=all"))
            assert found or len(whole) == 1, start
            for target, number in found:
                names = check_set(node, target) if "format=" in target else set(shown(node, target))
                assert len(names) == number and names <= whole, target
            for target, number in offers(node.get(start + "&format=csv")):
                other = target.replace("format=csv&", "") if target.count("format=") > 1 else target
                assert count(node.get(other)) == number, target
        recent = {name for name in whole if LISTINGS[name]["modified"] >= "2020-01-05"}
        assert check_set(node, address(query, since="2020-01-05")) == recent, query


def test_the_weaker_matches_are_behind_one_link(node: Node) -> None:
    for query in QUERIES[:3]:
        for options in "", "&format=csv", "&sort=modified", "&semantic=no", "&language=de":
            start = address(query) + options
            *earlier, last = pages(node, start)
            (number,) = re.findall(r"Show (\d+) weaker", last)
            assert not any("weaker" in page.split("</style>")[-1] for page in earlier), start
            wider = link(last, f"Show {number} weaker match(?:es)?")
            close, everything = set(shown(node, start)), check_set(node, wider)
            assert close < everything and len(everything) == len(close) + int(number), start
            back = re.findall(r'class="chip" href="([^"]*)"><span[^>]*>[^<]*</span>Weaker matches', node.get(wider))
            assert set(shown(node, html.unescape(back[0]))) == close, start


def test_a_group_has_its_own_feed(node: Node) -> None:
    page = node.get(address("dengue ferry outbreaks crossings", partial="yes"))
    groups = re.findall(r'href="([^"]*like=[^"]*)"', page)
    assert sorted(len(check_set(node, html.unescape(target))) for target in groups) == [2, 12]


def test_rows_are_only_omitted(node: Node) -> None:
    for query in QUERIES:
        wide, close = shown(node, address(query, partial="yes")), shown(node, address(query))
        assert close == [name for name in wide if name in close], query


def test_common_words_are_weaker(node: Node) -> None:
    for semantic in "yes", "no":
        titles = [LISTINGS[name]["title"]["en"] for name in shown(node, address(QUERIES[0], semantic=semantic))]
        assert "Dengue cases" in titles and all("Dengue" in title for title in titles), titles


def test_an_empty_filtered_page_keeps_the_link(node: Node) -> None:
    node.publish([("lone", {"title": {"en": "Weekly notes"}, "spatial": [{"country": "TO"}]})])
    page = node.get(address(QUERIES[0], country="TO"))
    assert heading(page) == "No results" and "Remove filter" in page
    assert shown(node, link(page, "Show 1 weaker match")) == ["lone"]
    node.fedcat("withdraw", "lone", "--reason", "test")


def test_a_doubtful_page_has_rows_and_an_empty_feed(node: Node) -> None:
    start = address("okapi quagga zebu wages", semantic="no")
    for options in "", "&format=csv", "&sort=entry":
        page = node.get(start + options)
        assert heading(page) == "No close matches" and '<li class="hit">' in page and not followed(node, page), options
        assert not offers(page) and not page_link(page, "CSV") and page_link(page, "Ask a member"), options
        assert ("Remove filter" in page) == ("format" in options)
    assert heading(node.get(start.replace("semantic=no", "semantic=yes"))) != "No close matches"  # another model
    node.publish([("answer", {"title": {"en": "Okapi and quagga herds"}})])
    assert followed(node, page) == ["answer"] and heading(node.get(start)) == "1 result"


def test_the_advice_names_a_country_that_has_members(node: Node) -> None:
    page = node.get(address("dengue okapi Fiji"))
    assert link(page, "Ask a member in <bdi>Fiji</bdi>") == "/members?country=FJ&lang=en"
    assert link(node.get(address("dengue okapi Peru")), "Ask a member") == "/members?lang=en"
    assert "Ask a member" not in node.get(address("court cases"))
    site = node.get("/members/nbs", q="dengue okapi Fiji")
    assert "Dengue" in site and "Ask a member" not in site and "/members/other" not in site


def test_a_feed_notices_a_new_vector(node: Node) -> None:
    url = node.url + "/feed.json?q=precipitation&translate=no&partial=close&semantic=yes"
    node.semantic(q="precipitation")
    node.service.set(stall="Lluvia")
    node.publish([("rain", {"title": {"en": "Lluvia"}})])
    date = eventually(lambda: OPENER.open(url).headers["Last-Modified"])
    assert "Lluvia" not in OPENER.open(url).read().decode()
    node.service.set(stall=None)
    node.settle()
    assert "Lluvia" in OPENER.open(urllib.request.Request(url, headers={"If-Modified-Since": date})).read().decode()


def test_a_feed_without_the_model_uses_the_words(node: Node) -> None:
    node.service.set(status=503)
    feeds = [json.loads(node.get("/feed.json", q="weekly cases dengue", partial="close", semantic=semantic))["items"]
             for semantic in ("yes", "no")]
    assert feeds[0] == feeds[1] != [] and not json.loads(node.get("/feed.json", q="weekly cases dengue"))["items"]
    page = node.get(address("weekly cases dengue"))
    assert "Some results may be missing." in page and "semantic=no" in link(page, "CSV") + link(page, "Atom")
    assert node.status("/feed.json", q="dengue", partial="near") == 400
    assert node.status("/feed.json", q="dengue", modified="soon") == 400


def test_an_assistant_can_count_by_facets(node: Node) -> None:
    call = {"name": "search_datasets", "arguments": {"q": "court cases", "facets": "country", "semantic": "no"}}
    answer = json.loads(node.fedcat("mcp", stdin=json.dumps(
        {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": call})))["result"]["structuredContent"]
    places = [one["spatial"][0]["country"] for one in LISTINGS.values() if one["title"]["en"].startswith("Court")]
    assert {one["value"].upper(): one["count"] for one in answer["facets"]["country"]} == {
        place: places.count(place) for place in places}


def main(node: Node) -> None:
    print("SEED", SEED)
    everything = list(listings())
    for start in range(0, len(everything), 80):  # several segments
        node.publish(everything[start:start + 80])
    node.start()
    node.settle()
    # The node then has these vectors, however busy the machine is.
    for query in *QUERIES[:-1], "dengue cases 2020", "okapi quagga zebu wages", "dengue ferry outbreaks crossings":
        node.semantic(q=query, lang="en")
    run_tests(node=node)
    node.stop()


with Node("other") as started:
    main(started)
