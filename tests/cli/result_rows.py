"""Listings and checks for test_result_rows.sh.  Usage: result_rows.py listings MEMBER | check BASE-URL"""
import csv
import html
import io
import json
import pathlib
import re
import sys
import urllib.parse
import urllib.request

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "editor"))
from runner import run_tests  # noqa: E402

OPEN = "https://creativecommons.org/licenses/by/4.0/"
YEARS = range(1980, 2020)


def listing(name: str, title: str, lang: str = "en", **more: object) -> None:
    print(json.dumps({"id": name, "listing": {"title": {lang: title}, "license": OPEN, **more}}))


def listings(member: str) -> None:
    listing("buoys", "Buoys")
    if member == "b":
        listing("ferry", "Ferry crossings 2021")
        listing("tolls", "Bridge tolls")
        listing("tolls-stated", "Road tolls", spatial=[{"country": "PE"}])
        for n in range(3):
            listing(f"survey-{n}", f"Lake survey {'ABC'[n]}x", keyword={"en": ["survey"]})
        listing("survey-zh", "湖泊調查", "zh-Hant", keyword={"zh-Hant": ["survey"]})
        listing("survey-fr", "Enquête sur le lac", "fr", keyword={"fr": ["survey"]})
        return
    for n in range(5):
        listing(f"survey-{n}", f"Harbour survey {'ABCDE'[n]}x", keyword={"en": ["survey"]})
    listing("cranes", "Cranes", publisher={"name": {"de": "Stadt Bonn"}},
            temporal=[{"start": "1990-05", "end": "2001"}],
            spatial=[{"country": "DE", "name": {"de": "Bonn"}}], description={"en": "Cranes with their lifting loads."},
            modified="2026-03-09", distribution=[{"format": "CSV"}])
    listing("cranes-own", "Mobile cranes", publisher={"name": {"en": "Port", "sw": "HARBOUR OFFICE"}},
            temporal=[{"start": "2010"}],
            spatial=[{"country": "US", "name": {"en": "USA"}}, {"name": {"en": "Federal agencies"}}])
    listing("dredging", "Dredging", temporal=[{"text": "school terms"}, {"start": "1990", "end": "1995"},
                                              {"start": "2001", "end": "2001"}, {"start": "2010"}])
    listing("mooring", "Mooring", temporal=[{"text": "every wet season, " * 4 + "so far"}])
    listing("cranes-vague", "Tower cranes", spatial=[{"name": {"en": "Street Address"}}])
    for n, year in enumerate(sorted(YEARS, key=lambda year: year * 7 % 40)):
        listing(f"ferry-{year}", f"Ferry crossings {year}")
        if n < 6:
            listing(f"pier-{n}", f"Ferry pier {'ABCDEF'[n]}x")
    listing("ferry-closed", "Ferry crossings 2020", accessRights="restricted")
    listing("copra-to", "Copra 2020", spatial=[{"country": "TO"}])
    listing("copra-ws", "Copra 2021", spatial=[{"country": "WS"}])
    listing("copra-mill", "Copra 2022", spatial=[{"country": "WS"}], publisher={"name": {"en": "Mill"}})
    listing("tolls", "Tunnel tolls")
    for year in (111, 113, 112):
        listing(f"dengue-{year}", f"{year}年登革熱病例", "zh-Hant")
    for month in ("2020-01", "2020-02", "2021-01"):
        listing(f"tide-{month}", f"Tides {month}")
    listing("tenants", "Tenants", keyword={"en": ["desk", "Desk comfort"]}, description={"en": "Sensors from Japan."})
    listing("minutes", "Minutes", license="CC0", description={"en": "Agreed. " * 900 + "Rye, bread and prices."})
    listing("bread", "Rye bread", description={"en": "Rye bread."}, keyword={"en": ["rye", "bread"]})
    listing("quinoa", "Quinoa in Bolivia")
    for code in "DE", "WS":
        listing(f"wells-{code}", f"Well depth {code}x", spatial=[{"country": code}])
    listing("wells-hamburg", "Wells", description={"en": "Hamburg"}, spatial=[{"country": "DE"}])
    listing("freight", "Freight", spatial=[{"name": {"en": "Global except Taiwan"}}])
    listing("fund", "Unemployment fund")
    listing("quake-en", "Earthquake")
    listing("quake-de", "Erdbeben", "de")
    listing("crash-ending", "Fahrradunfall", "de")
    listing("crash", "Unfall", "de")
    listing("budget", "Kommunaler Haushaltsplan", "de")
    listing("map-de", "Verkehrskarte", "de")
    listing("quake-text", "Hazards",
            description={"en": "Floods, storms, landslides and one earthquake, as the districts have reported them."})
    listing("air-en", "Stations that measure air quality along the coast")
    listing("air-zh", "空氣品質", "zh-Hant")
    listing("gauges", "HYDRO", "und", description={"und": "The level of the water in the rivers and in the lakes."})
    listing("air-fr", "Qualité de l'air", "fr")


def get(target: str) -> str:
    with urllib.request.urlopen(sys.argv[2] + urllib.parse.quote(target, "/?&=%+"), timeout=60) as response:
        return response.read().decode()


def rows(page: str) -> dict[str, str]:
    """The markup of each row, by the member and id of its listing."""
    found = re.findall(r'(?s)<li class="hit">.*?</div>.*?</div>', page)
    return {re.findall(r'href="/listing/([^"?]*)', row)[0]: row for row in found}


def text(markup: str) -> str:
    return " ".join(html.unescape(re.sub(r"<[^>]+>", "", markup)).split())


def reason(row: str) -> str:
    return " | ".join(map(text, re.findall(r'(?s)<small class="reason">(.*?)</small>', row)))


def years(row: str) -> list[int]:
    return [int(year) for year in re.findall(r">(\d{4})</a>", row)]


def all_rows(target: str) -> list[str]:
    page = get(target)
    after = re.search(r'rel="next"[^>]* href="([^"]*)"', page)
    return list(rows(page)) + (all_rows(html.unescape(after[1])) if after else [])


def test_another_place_or_publisher_is_not_another_year() -> None:
    assert rows(get("/?q=copra")).keys() == {"a/copra-to", "a/copra-ws", "a/copra-mill"}


def test_a_place_that_is_not_stated_is_labelled() -> None:
    tolls = {name: text(row) for name, row in rows(get("/?q=tolls")).items()}
    assert "Peru" in tolls["b/tolls-stated"] and "estimated" not in tolls["b/tolls-stated"], tolls
    assert "Place" not in tolls["a/tolls"] and "estimated" not in tolls["a/tolls"], tolls
    assert "Place: Bolivia (estimated)" in text(rows(get("/?q=quinoa"))["a/quinoa"])


def test_a_period_from_the_title_is_labelled() -> None:
    assert "Period: 2021 (estimated)" in text(rows(get("/?q=ferry+crossings&member=b"))["b/ferry"])
    assert "estimated" not in text(rows(get("/?q=cranes"))["a/cranes"])
    assert json.loads(get("/api/v1/search?q=ferry+crossings&member=b"))["hits"][0]["temporal"] is None


def test_a_row_names_what_really_matched() -> None:
    assert "Keyword: Desk comfort" in text(rows(get("/?q=desk+comfort"))["a/tenants"])
    assert "Keyword" not in rows(get("/?q=sensors"))["a/tenants"]
    said = reason(rows(get("/?q=失业率&lang=zh"))["a/fund"])
    assert said == "英语的“失业率”", said


def test_only_a_place_that_no_match_has_is_reported() -> None:
    assert "None states that it covers Chile" in text(get("/?q=copra+Chile"))
    assert "None states that it covers Chile" in text(get("/?q=sensors+Chile")), "the result has no place"
    assert "None states that it covers Chile" in text(get("/?q=quinoa+Chile")), "its place is an estimate"
    assert all("None " not in text(get(f"/?q={query}")) for query in ("sensors+Japan", "tolls+Peru", "cranes+Bonn"))


def test_another_country_is_no_close_match() -> None:
    page = get("/?q=copra+exports+Tonga")
    assert list(rows(page)) == ["a/copra-to"] and "1 result" in text(page) and "Show 2 weaker matches" in text(page)
    assert "copra-ws" in get("/?q=copra+exports+Tonga&partial=yes")
    assert "copra-ws" not in get("/search.csv?q=copra+exports+Tonga&partial=close&sort=entry")
    assert "copra-ws" in get("/api/v1/search?q=copra+exports+Tonga")
    page = get("/?q=copra+Tonga+Chile")
    assert list(rows(page)) == ["a/copra-to"] and "None states that it covers Chile" in text(page)
    page = get("/?q=copra+Chile")
    assert "No close matches" in page and all(name in page for name in ("copra-to", "copra-ws"))
    assert sorted(rows(get("/?q=well+depth+Hamburg"))) == ["a/wells-DE", "a/wells-hamburg"], "a city's country stays"
    assert "copra-ws" in get("/?q=copra+except+Tonga"), "an excluded place is not asked for"


def test_an_excluded_country_is_not_covered() -> None:
    for name in "place", "country":
        assert not rows(get(f"/?q=freight&{name}=TW")), name
    assert "a/freight" in rows(get("/?q=freight"))


def test_the_export_marks_estimated_places() -> None:
    for query, mark in ("quinoa", "true"), ("copra", "false"):
        assert re.search(rf',"{mark}","[^"]*"\r\n\Z', get(f"/search.csv?q={query}")), query


def exported(query: str, column: str) -> dict[str, str]:
    return {row["id"]: row[column] for row in csv.DictReader(io.StringIO(get(f"/search.csv?{query}")))}


def test_the_export_has_every_period() -> None:
    assert exported("q=dredging", "period")["dredging"] == "school terms; 1990..1995; 2001; 2010.."
    assert exported("q=mooring", "period")["mooring"] == "every wet season, " * 4 + "so far"


def test_a_year_may_have_its_chinese_suffix() -> None:
    assert list(rows(get("/?q=copra&from=2020年&to=２０２０年"))) == ["a/copra-to"]


def test_the_export_starts_with_the_full_matches() -> None:
    marks = [line.rsplit(",", 4)[1].strip('"') for line in get("/search.csv?q=earthquake+districts").splitlines()[1:]]
    assert marks == ["false", "true", "true"], marks


def test_a_series_is_one_row_on_all_pages() -> None:
    for query in ("q=ferry", "q=ferry&sort=entry", "q=ferry&sort=modified", "licence=CC+BY",
                  "q=ferry+unicorns&partial=yes"):
        found = all_rows(f"/?{query}&limit=2")
        assert len(found) == len(set(found)), (query, found)
        assert sum(bool(re.fullmatch(r"a/ferry-\d+", name)) for name in found) == 1, (query, found)
        assert {"a/ferry-closed", "b/ferry", *(f"a/pier-{n}" for n in range(6))} <= set(found), (query, found)


def test_every_year_is_reachable() -> None:
    row = rows(get("/?q=ferry+crossings"))["a/ferry-2019"]
    assert years(row) == list(range(2018, 2009, -1)), row
    link = html.unescape(re.findall(r'href="([^"]*)">Show all \(40\)', row)[0])
    assert sorted(all_rows(link)) == [f"a/ferry-{year}" for year in YEARS]


def test_a_named_year_is_shown() -> None:
    for query in ("q=ferry+1984", "q=ferry+1984&literal=yes", "q=ferry&time=1984"):
        assert next(iter(rows(get("/?" + query)))) == "a/ferry-1984", query


def test_only_years_fold() -> None:
    found = rows(get("/?q=tides"))
    assert {name: years(row) for name, row in found.items()} == {"a/tide-2021-01": [2020], "a/tide-2020-02": []}


def test_minguo_years_and_simplified_characters() -> None:
    row = rows(get("/?q=登革热"))["a/dengue-113"]
    assert years(row) == [2023, 2022] and "<mark>登革熱</mark>" in row, row


def test_the_api_does_not_fold_series() -> None:
    answer = json.loads(get("/api/v1/search?q=ferry&limit=100"))
    assert len(answer["hits"]) == answer["total"] == 48
    assert not any({"years", "series", "missing"} & hit.keys() for hit in answer["hits"])


def test_an_equal_title_of_another_member_is_declared() -> None:
    found = rows(get("/?q=buoys"))
    assert len(found) == 1, found
    (row,) = found.values()
    assert "1 more dataset with this title (also from other members)" in text(row), row


def test_a_partial_match_has_no_note() -> None:
    for options in ("", "&translate=no"):
        found = rows(get("/?q=tunnel+tolls&partial=yes" + options))
        assert next(iter(found)) == "a/tolls" and "b/tolls" in found and not any(map(reason, found.values()))


def test_only_adjacent_words_are_quoted_as_a_phrase() -> None:
    for query, words in (("municipal+budget+unicorns", "municipal budget"),
                         ("municipal+unicorns+budget", "municipal, budget")):
        assert reason(rows(get(f"/?q={query}&lang=en"))["a/budget"]) == f"“{words}” in German", query


def test_a_word_is_quoted_only_if_its_translation_is_visible() -> None:
    for query in "accident", "accident+tunnel":
        found = rows(get(f"/?q={query}&lang=en&partial=yes"))
        assert reason(found["a/crash"]) == "“accident” in German", query
        assert "“accident”" not in reason(found["a/crash-ending"]), query


def test_a_loose_translation_is_noted_in_the_readers_words() -> None:
    said = reason(rows(get("/?q=municipal+budget&lang=en"))["a/budget"])
    assert said == "“municipal budget” in German", said


def test_the_country_of_a_member_is_not_that_of_the_data() -> None:
    found = {name: text(row) for name, row in rows(get("/?q=tolls+Peru&partial=yes")).items()}
    assert found["b/tolls"].endswith("Lake Institute Place not stated")
    assert found["b/tolls-stated"].endswith("Lake Institute Place: Peru")
    assert list(found) == ["b/tolls-stated", "b/tolls", "a/tolls"]


def test_a_place_offers_the_unplaced_datasets_of_its_members() -> None:
    page = get("/?q=tolls&place=PE")
    [link] = re.findall(r'class="unplaced"><a href="([^"]*)', page)
    assert list(rows(page)) == ["b/tolls-stated"] and "from members in Peru (1)" in text(page)
    assert rows(get(html.unescape(link))).keys() == {"b/tolls-stated", "b/tolls"}
    hits = json.loads(get("/api/v1/search?q=bridge"))["hits"]
    assert [(hit["countries"], hit["place"]) for hit in hits] == [(["PE"], [])]


def test_a_row_names_its_origin() -> None:
    found = {name: text(row) for name, row in rows(get("/?q=cranes")).items()}
    assert found["a/cranes"].endswith("Harbour Office · Stadt Bonn Place: Bonn, Germany Period: 1990–2001 Format: CSV")
    assert "Cranes with their lifting loads." in found["a/cranes"]
    assert re.search("Updated.*Mar.*2026", get("/?q=cranes"))
    assert found["a/cranes-own"].endswith("HHarbour Office Place: United States Period: From 2010"), found
    assert found["a/cranes-vague"].endswith("HHarbour Office"), found
    assert list(rows(get("/?publisher=Stadt%20Bonn"))) == ["a/cranes"]


def test_a_row_has_one_reason_at_most() -> None:
    assert "their <mark>lifting</mark> loads" in rows(get("/?q=cranes+lifting"))["a/cranes"]
    assert 'class="reason' not in rows(get("/?q=air+quality&lang=fr"))["a/air-fr"]


def test_browsing_starts_with_the_readers_language_and_mixes_members() -> None:
    found = all_rows("/?keyword=survey&lang=en")
    assert [name[0] for name in found[:8]] == list("bababaaa") and len(found) == 10, found
    assert set(found[8:]) == {"b/survey-zh", "b/survey-fr"}
    for lang in ("zh", "fr"):
        whole = all_rows(f"/?keyword=survey&lang={lang}")
        assert whole[0] == f"b/survey-{lang}" and sorted(whole) == sorted(found), whole
        assert all(all_rows(f"/?keyword=survey&lang={lang}&limit={limit}") == whole for limit in (1, 3))
    newest = list("bbbbbaaaaa")
    assert [hit["member"] for hit in json.loads(get("/api/v1/search?keyword=survey&lang=en"))["hits"]] == newest
    assert [name[0] for name in all_rows("/?keyword=survey&sort=entry")] == newest


def test_a_filter_that_changes_nothing_is_hidden() -> None:
    def filters(query: str) -> str:
        return text(get("/?" + query).split('id="filters"')[1].split("</section>")[0])

    assert "Access to data" not in filters("q=cranes") and "Permitted use" not in filters("q=cranes")
    assert "Germany 1" in filters("q=cranes") and "Open 3" in filters("q=cranes&availability=open")
    assert all(purpose in filters("q=ferry") for purpose in ("Research", "Education", "Commercial use"))


def test_untranslated_alternatives_are_reported() -> None:
    for query in "earthquake+OR+tolls", "(mobile+OR+tower)+cranes":
        assert "joined by OR" in get(f"/?q={query}").split('<li class="hit">')[0], query
    for query in ("earthquake+or+tolls", "earthquake+OR+tolls&translate=no", "copra+(place:TO+OR+place:WS)",
                  "cranes+-(mobile+OR+tower)", "PORT", "OR"):
        assert "joined by OR" not in get(f"/?q={query}"), query


def test_a_translated_title_outranks_a_typed_description() -> None:
    assert list(rows(get("/?q=earthquake&lang=en"))) == ["a/quake-en", "a/quake-de", "a/quake-text"]


def test_a_compound_of_two_translations_is_a_full_match() -> None:
    for query in "traffic+map", "map+of+traffic":
        assert json.loads(get(f"/api/v1/search?q={query}&lang=en"))["total"] == 1, query
        assert next(iter(rows(get(f"/?q={query}&lang=en")))) == "a/map-de", query


def test_translations() -> None:
    assert reason(rows(get("/?q=ماء&lang=ar"))["a/gauges"]).endswith("الإنجليزية")
    assert "in French" not in text(rows(get("/?q=air+quality"))["a/air-en"])
    assert "“air quality” in French" in text(rows(get("/?q=air+quality"))["a/air-fr"])
    for lang, first in (("ar", ["a/air-en"]), ("fr", ["a/air-fr", "a/air-en"]), ("zh", ["a/air-zh", "a/air-en"])):
        found = list(rows(get(f"/?q=جودة+الهواء&lang={lang}")))
        assert len(found) == 3 and found[:len(first)] == first, (lang, found)


if sys.argv[1] == "listings":
    listings(sys.argv[2])
else:
    run_tests()
