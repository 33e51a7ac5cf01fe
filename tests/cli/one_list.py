"""Listings and checks for test_one_list.sh.  Usage: [SEED=N] one_list.py listings | check BASE-URL"""
import csv
import html
import io
import json
import os
import pathlib
import random
import re
import sys
import urllib.error
import urllib.request
from typing import NamedTuple

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "editor"))
from runner import run_tests  # noqa: E402

SEED = int(os.environ.get("SEED", "1"))
WORDS = {"en": ("water", "quality"), "de": ("Wasser", "Qualität"), "fr": ("eau", "qualité")}
SEARCH = "?q=water+quality&lang=en"
QUERY = f"/{SEARCH}&partial=yes"  # tests/semantic/test_close_set.py has the list without the weaker matches


class Listing(NamedTuple):
    name: str
    lang: str
    title: str
    description: str
    country: str
    modified: str
    words: int  # of the query that it has


def make_listings() -> list[Listing]:
    """Titles repeat, also among full and partial matches.  Uganda has few listings."""
    rng, made = random.Random(SEED), []
    for i in range(120):
        lang = rng.choice(list(WORDS))
        words = rng.sample(WORDS[lang], rng.choice([0, 1, 1, 2]))
        cut = rng.randint(0, len(words))
        title = " ".join([*words[:cut], lang + "zone" + rng.choice("abcdefgh")])
        description = " ".join([*words[cut:], *["xyz"] * rng.choice([1, 20, 400])])
        country = "UG" if i % 15 == 0 else rng.choice(["KE", "TZ"])
        made.append(Listing(f"n{i}", lang, title, description, country, f"2020-01-{rng.randint(1, 9):02}", len(words)))
    return made


LISTINGS = {one.name: one for one in make_listings()}


def get(target: str) -> str:
    with urllib.request.urlopen(sys.argv[2] + target, timeout=60) as response:
        return str(response.read().decode("utf-8-sig"))


def link(page: str, label: str) -> str:
    found = re.search(rf'href="([^"]*)">{label}\b', re.sub("</?bdi>", "", page))
    return html.unescape(found[1]) if found else ""


def rows(page: str) -> list[str]:
    return re.findall(r'<a class="title clamp"[^>]*href="/listing/a/(\w+)', page)


def count(page: str) -> int:
    return sum(map(int, re.findall(r"<h1>\s*(\d+) result", page)))


def pages(target: str) -> list[str]:
    found = [get(target)]
    while link(found[-1], "Next page"):
        found.append(get(link(found[-1], "Next page")))
    return found


def check_list(target: str, matches: list[Listing], full: set[str], by_title: bool) -> None:
    """Each match, or each title, has one row, and the full matches come first."""
    whole = rows(get(target + "&limit=100"))
    if len(full) < 10 and "sort=" not in target:  # accidents are among the partial matches
        asked = re.sub("&like=all|&partial=yes", "", target[1:])
        hits = json.loads(get(f"/api/v1/search{asked}&like=all&limit=100"))["hits"]
        bar = max((hit["score"] for hit in hits if hit["id"] not in full), default=0) / 2
        full = full - {hit["id"] for hit in hits if hit["score"] < bar}
    if by_title:
        assert sorted(LISTINGS[name].title for name in whole) == sorted({one.title for one in matches}), target
        assert {LISTINGS[name].title for name in full.intersection(whole)} == {LISTINGS[name].title for name in full}
    else:
        assert sorted(whole) == sorted(one.name for one in matches), target
    assert whole == sorted(whole, key=lambda name: name not in full), target
    for limit in 7, max(5, len(full.intersection(whole))):
        for at, page in enumerate(pages(f"{target}&limit={limit}")):
            wanted = whole[at * limit:][:limit]
            assert wanted and rows(page) == wanted
            assert count(page) == len(matches), (target, at)
        assert (at + 1) * limit >= len(whole), (target, limit)
    assert rows(get(target + "&offset=3&limit=100")) == whole[3:], target


def test_paging_shows_each_row_once_and_full_matches_first() -> None:
    for options in "", "&like=all", "&sort=modified", "&sort=entry", "&sort=entry&like=all":
        for place in "", "KE", "UG":
            matches = [one for one in LISTINGS.values() if one.words > 0 and place in ("", one.country)]
            full = {one.name for one in matches if one.words == 2}
            check_list(f"{QUERY}{options}&place={place}", matches, full, by_title=not options)


def test_the_api_has_the_order_of_the_page() -> None:
    for options in "", "&like=all", "&place=UG", "&translate=no":
        hits = json.loads(get(f"/api/v1/search{SEARCH}&limit=100{options}"))["hits"]
        assert [hit["id"] for hit in hits] == rows(get(f"{QUERY}&limit=100{options}"))
        assert all(hit["partial_match"] == (LISTINGS[hit["id"]].words < 2) for hit in hits), options
        assert all(hit["place"] == [LISTINGS[hit["id"]].country] for hit in hits), options


def test_a_title_with_the_typed_word_precedes_translations() -> None:
    for word in "Wasser", "eau":
        titled = {one.name for one in LISTINGS.values() if word in one.title.split()}
        found = [name for page in pages(f"/?q={word}&lang=en&like=all&limit=4") for name in rows(page)]
        assert titled and set(found[:len(titled)]) == titled and len(found) == len(set(found)), (word, found)
        assert any(LISTINGS[name].lang == "en" for name in found), word


def test_a_named_place_and_no_translation() -> None:
    matches = [one for one in LISTINGS.values() if one.words > 0]
    english = [one for one in matches if one.lang == "en"]
    for options in "&like=all", "&sort=entry":
        check_list("/?q=water+quality+Kenya&lang=en&partial=yes" + options, matches,
                   {one.name for one in matches if one.words == 2 and one.country == "KE"}, by_title=False)
        check_list(f"{QUERY}&translate=no{options}", english, {one.name for one in english if one.words == 2},
                   by_title=False)


def test_a_filter_finds_as_many_as_it_says() -> None:
    for options in "", "&sort=modified", "&country=UG":
        for page in pages(f"{QUERY}&limit=30{options}"):
            for name, code in ("Kenya", "KE"), ("Uganda", "UG"):
                said = re.findall(rf"{name}</bdi>\s*<small>(\d+)", page)
                chosen = get(f"{QUERY}&country={code}&sort=entry")
                assert (said or ["0"]) == [str(count(chosen))], (options, name, said)


def test_the_export_has_the_rows_of_the_page() -> None:
    for target in QUERY, QUERY + "&place=UG", "/" + SEARCH, f"/{SEARCH}&place=KE", f"/{SEARCH}&language=de":
        page = get(target + "&like=all&limit=100")
        names = sorted(rows(page))
        assert sorted(row["id"] for row in csv.DictReader(io.StringIO(get(link(page, "CSV"))))) == names != []
        assert get(link(page, "BibTeX")).count("@misc{") == len(names) == count(page)
        assert sorted(set(re.findall(r"urn:fedcat:\w+:a:(n\d+)", get(link(page, "JSON-LD"))))) == names


def test_an_export_can_have_only_the_full_matches() -> None:
    table = csv.DictReader(io.StringIO(get(f"/search.csv{SEARCH}&partial=no")))
    assert sorted(row["id"] for row in table) == sorted(one.name for one in LISTINGS.values() if one.words == 2)


def test_a_filter_by_language_adds_no_translation() -> None:
    close = rows(get(f"/{SEARCH}&like=all&limit=100"))
    for lang in WORDS:
        found = rows(get(f"/{SEARCH}&like=all&limit=100&language={lang}"))
        assert sorted(found) == sorted(name for name in close if LISTINGS[name].lang == lang), lang


def test_the_languages_can_be_turned_off() -> None:
    page = get(QUERY)
    english = get(link(page, "Search without translations"))
    assert {LISTINGS[name].lang for name in rows(english)} == {"en"}
    assert rows(get(link(english, "Include results in other languages"))) == rows(page)


def test_the_pages_of_translated_matches_have_each_once() -> None:
    api = "/api/v1/search?q=water+quality&lang=en&like=all"
    only = [name for page in pages(QUERY + "&translate=only&limit=7") for name in rows(page)]
    assert len(only) == len(set(only)) == json.loads(get(api + "&translate=only"))["total"] > 0


def test_an_altered_cursor_gives_a_page_or_is_refused() -> None:
    start, cursor = link(get(QUERY + "&limit=5"), "Next page").split("cursor=")
    rng, statuses = random.Random(SEED), set()
    changes = [(2, digit) for digit in "01234567"] + [(3, digit) for digit in "0123456789abcdef"]
    for at, digit in changes + [(rng.randrange(len(cursor)), rng.choice("07f")) for _ in range(40)]:
        try:
            found = rows(get(f"{start}cursor={cursor[:at]}{digit}{cursor[at + 1:]}"))
            assert len(found) == len(set(found)), (at, digit)
            statuses.add(200)
        except urllib.error.HTTPError as error:
            statuses.add(error.code)
    assert statuses == {200, 400}, statuses


if sys.argv[1] == "listings":
    for one in LISTINGS.values():
        print(json.dumps({"id": one.name, "listing": {
            "title": {one.lang: one.title}, "description": {one.lang: one.description}, "modified": one.modified,
            "spatial": [{"country": one.country}]}}))
else:
    print("SEED", SEED)
    run_tests()
