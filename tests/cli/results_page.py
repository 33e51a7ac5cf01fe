"""Checks the pages of the node that test_results_page.sh starts.  Usage: results_page.py BASE-URL"""
import html
import json
import re
import sys
import traceback
import urllib.error
import urllib.request

RICE = "Rice yield in Kenya, 2015"
MAIZE = "Yields of maize and rice"


def get(target: str, status: int = 200) -> str:
    try:
        response = urllib.request.urlopen(sys.argv[1] + target, timeout=60)
    except urllib.error.HTTPError as error:
        response = error
    assert response.status == status, (target, response.status)
    return re.sub(r"(?s)<(script|style)>.*?</\1>", "", response.read().decode())


def text(markup: str) -> str:
    return " ".join(html.unescape(re.sub(r"<[^>]+>", "", markup)).split())


def part(page: str, pattern: str) -> str:
    match = re.search(pattern, page, re.S)
    assert match, (pattern, text(page))
    return match[0]


def links(markup: str) -> dict[str, str]:
    return {text(label): html.unescape(url) for url, label in re.findall(r'(?s)<a (?:class="chip" )?href="([^"]*)"[^>]*>(.*?)</a>', markup)}


def titles(page: str) -> list[str]:
    return [text(title) for title in re.findall(r'(?s)<a class="title clamp"[^>]*>(.*?)</a>', page)]


def headline(page: str) -> str:
    return text(part(page, r"<h1>.*?</h1>"))


def fields(form: str) -> dict[str, tuple[str, bool]]:
    """The value of each field that has one or is marked as invalid, and whether it is marked."""
    found = re.findall(r'<input[^>]* name="(\w+)"[^>]*?\svalue="([^"]*)"([^>]*)>', form)
    for name, rest, options in re.findall(r'(?s)<select name="(purpose)"([^>]*)>(.*?)</select>', form):
        found += [(name, value, rest) for value in re.findall(r'value="([^"]*)" selected', options)]
    return {name: (html.unescape(value), 'aria-invalid="true"' in rest)
            for name, value, rest in found if name != "box" and (value or "aria-invalid" in rest)}


def test_every_example_of_the_help_page_works() -> None:
    full_matches = {
        "rice yield": [RICE, MAIZE], "rice Kenya 2015": [RICE], '"rice yield"': [RICE], "agri*": ["Agricultural census"],
        "rice NOT maize": [RICE], "(rice OR maize) AND yield": [RICE, MAIZE], "title:rice": [RICE, MAIZE],
        "creator:Otieno": [RICE], "publisher:ministry": [RICE], "column:arsenic": ["Village wells"],
        "country:KE format:csv": [RICE], "time:1990..2000": ["Agricultural census"], "modified:2024-03..": [RICE],
        "10.5281/zenodo.12345": [RICE],
    }
    examples = links(part(get(links(get("/?q=rice"))["Search help"]), r"<table.*</table>"))
    assert examples.keys() == full_matches.keys()
    wrong = {}
    for query, url in examples.items():
        page, wanted = get(url), full_matches[query]
        assert fields(part(page, r"<form.*?</form>"))["q"][0] == query
        full = titles(page)[:json.loads(get("/api/v1/search" + url[1:]))["total"]]
        if not headline(page).startswith(f"{len(titles(page))} ") or sorted(full) != sorted(wanted):
            wrong[query] = (headline(page), titles(page))
    assert not wrong, wrong


def test_the_examples_of_the_home_page_have_results() -> None:
    for language in "en", "ar", "zh":
        examples = links(part(get(f"/?lang={language}"), r'<p class="line examples">.*?</p>'))
        assert len(examples) == 3, examples
        assert all(titles(get(url)) for url in examples.values()), examples


def test_the_reading_of_a_query_is_shown_and_can_be_undone() -> None:
    page = get("/?q=rice+Kenya+2015")
    assert "Understood as: in Kenya · 2015" in text(page) and 'class="chip' not in page
    literal = get(links(page)["Search the words only"])
    assert "Understood as" not in literal and 'name="literal" value="yes"' in get(links(literal)["More filters"])
    assert get(links(literal)["Recognise places and years"]) == get("/?q=rice%20Kenya%202015")
    assert "肯尼亚" in part(get("/?q=rice+Kenya&lang=zh"), r'<span class="meta understood".*?</span>')
    assert "1990 to 1999" in text(get("/?q=census+1990s"))
    assert "From 1990" in text(get("/?q=census+since+1990"))
    assert "Understood as" not in get("/?q=rice")


def test_the_filters_can_be_reached_before_the_results() -> None:
    page = get("/?q=rice")
    assert page.index('href="#filters"') < page.index('href="/listing/') < page.index('id="filters"')


def test_translated_hits_are_marked_and_listed_once() -> None:
    page = get("/?q=hospital&lang=en")
    assert titles(page) == ["Hospital beds", "Klinik am See"], titles(page)
    assert page.count('class="reason"') == 1 and page.count("<mark>Klinik</mark>") == 1
    assert "Results in other languages" not in page
    page = get("/?q=rain&lang=en")
    assert titles(page) == ["Regen am See"] and headline(page) == "1 result"


def test_partial_matches_are_counted() -> None:
    page = get("/?q=maize+census")
    assert headline(page) == f"{len(titles(page))} results" and len(titles(page)) == 2
    assert headline(get("/?q=maize+rice&partial=yes")) == "2 results"
    assert headline(get("/?q=maize+okapi+quagga+zebu")) == "No close matches"
    assert headline(get("/?sort=entry")) == "7 datasets"
    assert "None states that it covers Japan." in text(get("/?q=rice+Japan"))
    assert 'class="uncovered"' not in get("/?q=rice+census+Kenya")
    assert headline(get("/?q=zzzzzz")) == "No results"


def test_a_filter_reports_datasets_without_a_value() -> None:
    assert "Time period: 1 dataset was left out" in text(get("/?q=rice&from=2010"))
    assert "left out" not in get("/?q=census&from=2010")
    assert "left out because they have no coordinates: 1." in text(get("/?q=census&bbox=0,0,10,10"))
    assert "terms of use are missing or unclear: 1." in text(get("/?q=census&purpose=research&may=yes"))


def test_close_matches_without_a_value_are_counted_too() -> None:
    page = get("/?q=maize+census&from=1990")
    assert titles(page) == ["Agricultural census"] and "Time period: 1 dataset was left out" in text(page), text(page)


def test_a_row_says_that_it_states_no_place() -> None:
    def rows(query: str) -> dict[str, bool]:
        return {titles(row)[0]: "Place not stated" in row for row in get(f"/?q={query}").split('<li class="hit">')[1:]}

    assert rows("rice+Germany&partial=yes") == {MAIZE: True, RICE: False}
    assert rows("rice") == {MAIZE: False, RICE: False}
    assert "Lakeside" in text(get("/?q=regen+Germany")) and not rows("regen+Germany")["Regen am See"]


def test_a_link_gives_a_format() -> None:
    page = get("/?format=ods")
    assert titles(page) == ["Klinik am See"] and "ODS" in text(part(page, r'<li class="hit">.*?</li>')), text(page)


def test_a_second_permitted_use_joins_the_first() -> None:
    url = links(get("/?permits=research"))["Education 1"]
    assert "permits=research" in url and "permits=education" in url and titles(get(url)) == [MAIZE], url
    assert not titles(get("/?permits=research&permits=commercial"))


def test_a_permitted_purpose_does_not_hide_a_restriction() -> None:
    page = text(get("/?q=maize&purpose=research&may=yes"))
    assert "Permitted" in page and "Non-commercial use only" in page, page


def test_a_mistake_keeps_all_input() -> None:
    cases = {
        "from=01/2015&to=2020&purpose=research": {"from": ("01/2015", True), "to": ("2020", False),
                                                  "purpose": ("research", False)},
        "from=2020&to=2010": {"from": ("2020", True), "to": ("2010", True)},
        "west=1&south=x&east=3&since=soon": {"west": ("1", False), "south": ("x", True), "east": ("3", False),
                                             "north": ("", True), "since": ("soon", True)},
        "purpose=research&where=1": {"purpose": ("research", False), "where": ("1", True)},
        "country=%22Narnia&time=1990..2000": {"country": ('"Narnia', True), "from": ("1990", False), "to": ("2000", False)},
    }
    kept = {"q": ("rice", False), "format": ("csv", False)}
    for parameters, wanted in cases.items():
        page = get(f"/?q=rice&format=csv&{parameters}", 400)
        found = fields(part(page, r'<form action="/" class="refine">.*?</form>'))
        assert found == {**kept, **wanted}, (parameters, found)
        assert 'id="problem"' in page
        search_box = fields(part(page, r"<form.*?</form>"))
        assert search_box.keys() - {"usage", "time"} == kept.keys(), search_box
    assert fields(part(get("/?q=r*", 400), r"<form.*?</form>")) == {"q": ("r*", True)}


def filters(page: str) -> dict[str, list[str]]:
    """The values of each filter, with their counts."""
    folds = re.findall(r"(?s)<summary>([^<]*)</summary>\s*<div><ul>(.*?)</ul>", part(page, r'id="filters".*</section>'))
    return {name: list(links(values)) for name, values in folds}


def test_six_filters_have_a_fixed_order() -> None:
    page = get("/?sort=entry")
    found = filters(page)
    assert list(found) == ["Access to data", "Permitted use", "Country of data or member", "Sector (estimated)",
                           "Year issued", "Format"], found
    assert found["Access to data"] == ["Open 1", "Terms missing or unclear 6"]
    assert found["Permitted use"] == ["Research 1", "Education 1"], found  # the licence is non-commercial
    assert filters(get("/?facets=all"))["Place covered"] == ["Kenya 1"]  # not the member's country
    assert found["Year issued"] == ["2024 1", "2020 1"]
    assert titles(get(links(page)["Research 1"])) == [MAIZE]


def test_more_filters_have_a_map_only_for_results_with_coordinates() -> None:
    page = get(links(get("/?q=census"))["More filters"])
    assert 'name="from"' in page and 'id="draw"' not in page
    offered = filters(get("/?facets=all")).keys()
    assert {"Publisher", "Language"} <= offered and not {"Theme", "Sector of the member", "Terms of use"} & offered
    assert 'id="draw"' in get(links(get("/?q=beds"))["More filters"])


def test_names_are_in_the_readers_order() -> None:
    """The only member with data comes first."""
    for language, wanted in ("en", "Zentrum Église Institut"), ("fr", "Zentrum Église Institut"):
        names = re.findall(r'(?s)<span class="grow"><b>.*?</b>', get(f"/members?lang={language}"))
        assert " ".join(map(text, names)) == wanted, names


def main() -> int:
    failed = 0
    for name, test in list(globals().items()):
        if name.startswith("test_"):
            try:
                test()
            except AssertionError:
                failed += 1
                traceback.print_exc(limit=-1)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
