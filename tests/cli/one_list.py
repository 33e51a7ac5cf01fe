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
QUERY = "/?q=water+quality&lang=en"
DIVIDER = "divider"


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
    pattern = r'<a class="title clamp"[^>]*href="/listing/a/(\w+)|<li class="(divider)"'
    return [name or divider for name, divider in re.findall(pattern, page)]


def count(page: str) -> int:
    """The number of full matches."""
    return sum(map(int, re.findall(r"<h1>\s*(\d+) dataset", page)))


def closest(page: str) -> int:
    return sum(map(int, re.findall(r"(?:The filters include |<b>)(\d+) (?:closest|more)", page)))


def pages(target: str) -> list[str]:
    found = [get(target)]
    while link(found[-1], "Next page"):
        found.append(get(link(found[-1], "Next page")))
    return found


def check_list(target: str, matches: list[Listing], full: set[str], by_title: bool) -> None:
    """Each match, or each title, has one row, and every page puts its divider before the partial matches."""
    whole = [name for name in rows(get(target + "&limit=100")) if name != DIVIDER]
    if len(full) < 10 and "sort=" not in target:  # accidents are among the closest matches
        hits = json.loads(get(f"/api/v1/search{target[1:].replace('&like=all', '')}&like=all&limit=100"))["hits"]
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
            partial = [name for name in wanted if name not in full]
            assert wanted and rows(page) == wanted[:len(wanted) - len(partial)] + [DIVIDER][:len(partial)] + partial
            assert count(page) == len(full), (target, at)
            assert closest(page) == len(matches) - len(full), (target, at)
        assert (at + 1) * limit >= len(whole), (target, limit)
    assert [name for name in rows(get(target + "&offset=3&limit=100")) if name != DIVIDER] == whole[3:], target


def test_paging_shows_each_row_once_and_full_matches_first() -> None:
    for options in "", "&like=all", "&sort=modified", "&sort=entry", "&sort=entry&like=all":
        for place in "", "KE", "UG":
            matches = [one for one in LISTINGS.values() if one.words > 0 and place in ("", one.country)]
            full = {one.name for one in matches if one.words == 2}
            check_list(f"{QUERY}{options}&place={place}", matches, full, by_title=not options)


def test_the_api_has_the_order_of_the_page() -> None:
    for options in "", "&like=all", "&place=UG", "&translate=no":
        hits = json.loads(get(f"/api/v1/search{QUERY[1:]}&limit=100{options}"))["hits"]
        assert [hit["id"] for hit in hits] == [name for name in rows(get(f"{QUERY}&limit=100{options}"))
                                               if name != DIVIDER]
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
        check_list("/?q=water+quality+Kenya&lang=en" + options, matches,
                   {one.name for one in matches if one.words == 2 and one.country == "KE"}, by_title=False)
        check_list(f"{QUERY}&translate=no{options}", english, {one.name for one in english if one.words == 2},
                   by_title=False)


def test_a_filter_finds_as_many_as_it_says() -> None:
    for options in "", "&sort=modified", "&country=UG":
        for page in pages(f"{QUERY}&limit=30{options}"):
            for name, code in ("Kenya", "KE"), ("Uganda", "UG"):
                said = re.findall(rf"{name}</bdi>\s*<small>(\d+)", page)
                chosen = get(f"{QUERY}&country={code}&sort=entry")
                wanted = count(chosen) + (closest(chosen) if "The filters include" in page else 0)
                assert (said or ["0"]) == [str(wanted)], (options, name, said)


def test_the_export_has_the_full_matches() -> None:
    for place in "", "UG":
        page = get(f"{QUERY}&place={place}")
        full = sorted(one.name for one in LISTINGS.values() if one.words == 2 and place in ("", one.country))
        assert ("Export full matches" in page) == bool(full) and "Export results" not in page
        assert ("Export partial matches" in page) == (not full)
        if not full:
            assert "partial=" not in link(page, "CSV") and list(csv.DictReader(io.StringIO(get(link(page, "CSV")))))
        else:
            assert sorted(row["id"] for row in csv.DictReader(io.StringIO(get(link(page, "CSV"))))) == full
            assert get(link(page, "BibTeX")).count("@misc{") == len(full)
            assert sorted(set(re.findall(r"urn:fedcat:\w+:a:(n\d+)", get(link(page, "JSON-LD"))))) == full
    assert "Export results" in get("/?q=water&lang=en")


def test_the_languages_can_be_turned_off() -> None:
    page = get(QUERY)
    assert "Searched in 3 languages." in page
    english = get(link(page, "Search without translations"))
    assert {LISTINGS[name].lang for name in rows(english) if name != DIVIDER} == {"en"}
    assert rows(get(link(english, "Include results in other languages"))) == rows(page)


def test_a_cursor_of_the_api_continues_its_own_list() -> None:
    """Pages of earlier releases had the same cursors."""
    api = "/api/v1/search?q=water+quality&lang=en&like=all"
    whole = [hit["id"] for hit in json.loads(get(api + "&limit=100"))["hits"]]
    for shown in 5, len(whole) - 5:
        cursor = json.loads(get(f"{api}&limit={shown}"))["cursor"]
        rest = [name for page in pages(f"{QUERY}&like=all&cursor={cursor}") for name in rows(page) if name != DIVIDER]
        assert sorted(rest) == sorted(whole[shown:]), shown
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
