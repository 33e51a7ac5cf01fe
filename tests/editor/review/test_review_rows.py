#!/usr/bin/env python3
"""The choices about rows in the review of a source, under the two-people rule."""
from __future__ import annotations

import contextlib
import json
import pathlib
import re
import sys
from collections.abc import Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site  # noqa: E402
from runner import run_tests, using  # noqa: E402
from review.reviewing import counts, finish, has_button, ids, press  # noqa: E402
from uploading import listings, publish, review, settle  # noqa: E402
from review.source_rows import control, prepare, table  # noqa: E402

SURVEYS = """Identifier,Title,Description,Publish on portal?
rain,Rainfall,Daily rainfall in each county,yes
soil,Soil samples,Acidity of the topsoil,yes
case,Cases of Zebulon,Notes on one patient,yes
wage,Wages,Pay of the staff,no
"""
MAPS = """Title,Keywords,Issued,Frequency,Creator,Version
Road map of the coast,roads;coast,2020-01-02,annual,Transport unit,3
Forest cover,trees,2021-03-04,monthly,Forestry unit,1
"""


@contextlib.contextmanager
def two_people() -> Iterator[dict[str, object]]:
    with Site("--two-people", "yes") as site:
        yield {"site": site, **{name: site.sign_in(name) for name in ("ann", "ben", "cai")}}


@contextlib.contextmanager
def one_person() -> Iterator[dict[str, object]]:
    with Site() as site:
        yield {"site": site, "ann": site.sign_in("ann")}


def test_unticking(site: Site, ann: Browser, ben: Browser, cai: Browser) -> None:
    first = prepare(ann, SURVEYS)
    assert "New source" in first.text and "yes Published with the terms in its row" in first.text, first
    assert "The column “Publish on portal?” has the value “no”." in first.text
    assert "Visibility column Publish on portal?" in first.text and "publishonportal" not in first.text, first
    first.submit("Submit for approval")
    approval = cai.get(first.path).form("/publish")
    page = press(ben.get(first.path), "out", "new", "soil")
    assert counts(page)["new"] == 2 and ids(page, "new") == ["rain", "soil", "case"], page
    page = press(press(page, "in", "new", "soil"), "out", "new", "soil")
    assert counts(page)["new"] == 2 and not has_button(page, "Publish") and "Waiting for" not in page.text, page
    assert "seen=older" in approval.submit().url and not listings(site)
    assert counts(review(ann.get(first.path + "/columns"), {"language": "fr"}))["new"] == 2
    publish(cai.get(first.path))
    assert set(listings(site)) == {"rain", "case"}
    page = prepare(ann, SURVEYS)
    assert "stays unpublished" in page.text and "nothing to publish" in page.text, page
    publish(ben.get(press(page, "in", "left-out", "soil").path))
    assert counts(prepare(ann, SURVEYS))["unchanged"] == 3


def test_conflicts(site: Site, ann: Browser, ben: Browser) -> None:
    for name in ("rain", "soil"):
        form = ann.get(f"/listing?id={name}")
        publish(ben.get(form.submit("Review changes", {control(form, "/title/"): f"Edited <{name}>"}).path))
    content = SURVEYS.replace("Rainfall,", "Precipitation,").replace("Soil samples", "Soil tests")
    page = prepare(ann, content)
    assert "Edited <rain> changes to Precipitation" in page.text, page
    page = press(press(page, "keep", "edited", "soil"), "take", "edited")  # only the undecided one
    assert [b.attrs["value"] for b in page.all("button") if b.attrs.get("aria-pressed") == "true"] == [
        "take edited 0 0 rain", "keep edited 1 0 soil"], page
    publish(ben.get(page.path))
    assert [listings(site)[name]["title"]["fr"] for name in ("rain", "soil")] == ["Precipitation", "Edited <soil>"]
    page = prepare(ann, content)
    assert "edited" not in counts(page) and "nothing to publish" in page.text, page


def test_erased_row(site: Site, ann: Browser, ben: Browser) -> None:
    site.stop_editor()
    site.fedcat("withdraw", "case", "--erase")
    site.start_editor()
    page = prepare(ann, SURVEYS)
    assert "This dataset was erased" in page.text, page
    publish(ben.get(page.path))
    site.stop_editor()
    assert "case" not in listings(site)
    assert not [path for path in (site.dir / "editor").rglob("*") if path.is_file() and b"Zebulon" in path.read_bytes()]
    site.start_editor()
    page = press(prepare(ann, SURVEYS), "in", "left-out", "case")
    assert "An erased dataset will be published again" in ben.get(page.path).text
    publish(ben.get(page.path))
    assert "case" in listings(site)


def test_renaming(site: Site, ann: Browser, ben: Browser) -> None:
    page = prepare(ann, MAPS, "maps.csv")
    assert "missing" not in counts(page), page
    publish(ben.get(page.path))
    before, content = set(listings(site)), MAPS.replace("Road map of the coast", "Coastal highways")
    page = prepare(ann, content, "maps.csv")
    assert "Published as “Road map of the coast”" in page.text and counts(page)["missing"] == 1, page
    page = press(page, "take", "renamed", *ids(page, "renamed"))
    assert counts(page)["changed"] == 1 and "missing" not in counts(page), page
    page = review(page, {"date_order": "day-first"})  # the row has no id of its own
    assert counts(page)["changed"] == 1 and "missing" not in counts(page), page
    publish(ben.get(page.path))
    assert set(listings(site)) == before and counts(prepare(ann, content, "maps.csv"))["unchanged"] == 2
    erased, kept = sorted((key for key, one in listings(site).items() if " unit" in str(one)),
                          key=lambda key: "Coastal" in str(listings(site)[key]))
    site.fedcat("withdraw", erased, "--erase")
    content += "Wetlands,water,2022-05-06,annual,Water unit,7\n"
    page = review(prepare(ann, content, "maps.csv"), {"use-5": "identifier"})
    assert "The identifier column has changed" in page.text, page
    assert counts(page)["new"] == 1 and "missing" not in counts(page), page
    publish(ben.get(page.path))
    assert listings(site)[kept]["identifier"] == ["3"] and "Forest" not in str(listings(site))


def test_separate_dataset(site: Site, ann: Browser, ben: Browser, cai: Browser) -> None:
    """This answer publishes a row, so a second person must approve it."""
    content = MAPS.splitlines()[0] + "\nTide tables,tides;sea,2019-07-08,daily,Harbour office,9\n"
    publish(ben.get(prepare(ann, content, "tides.csv").path))
    before = len(listings(site))
    page = ben.get(prepare(ann, content.replace("Tide tables", "High water"), "tides.csv").path)
    page = press(page, "keep", "renamed", *ids(page, "renamed"))
    assert counts(page)["new"] == 1 and not has_button(page, "Publish"), page
    publish(cai.get(page.path))
    assert len(listings(site)) == before + 1


@using(one_person)
def test_outdated_page(site: Site, ann: Browser) -> None:
    first = prepare(ann, table("a,Ants,Nests,CC-BY-4.0,2020-01-01", "b,Bees,Hives,CC-BY-4.0,25.6.2021",
                               "c,Cats,Strays,CC-BY-4.0,25.6.2021", "d,Dogs,Kennels,,", "e,Eels,Catches,,",
                               "x,Xenops,One,,", "y,Yaks,Two,,"))
    assert "Ants Nests Open Attribution required" in first.text, first
    assert first.text.count("25.6.2021 changes to 2021-06-25") == 1, first
    saved = first.form("/rows").submit(button="out new 5 0 x", follow=False)
    assert saved.headers["Location"].endswith("#list-new-5") and ann.get(first.path).all("#list-new-5"), saved.headers
    between = ann.get(first.path)
    assert "has changed since you opened it" in press(first, "out", "new", "y").text
    for reply in (press(between, "in", "new", "x"), first.submit("Publish"), between.submit("Publish")):
        assert "seen=older" in reply.url and not listings(site), reply
    assert ids(ann.get(first.path, {"show": "left-out"}), "left-out") == ["x", "y"]
    assert ids(ann.get(first.path, {"show": "unknown"}), "new")
    publish(ann.get(first.path))
    assert set(listings(site)) == set("abcde")


@using(one_person)
def test_totals_and_missing_rows(site: Site, ann: Browser) -> None:
    content = table("a,Ants,Large nests,,2020-01-01", "b,Bees,Hives,,26.6.2021", "f,Fish,Landings by port,,")
    page = prepare(ann, content)
    assert [link.text for link in page.all(".totals")[0].all("a")] == [
        "2 Licence removed", "1 New dataset", "1 Description changed", "1 Date of first publication changed"], page
    assert "3 questions about this update" in page.text and "Withdraw “" in page.all(".row-missing")[0].text, page
    assert "3 questions are waiting" in page.text, page
    assert "2021-06-26 New" in page.all("#notes")[0].text, page
    page = press(press(page, "keep", "missing", "c"), "take", "missing")
    assert ids(page, "withdraw") == ["d", "e"] and "You can answer" not in page.text, page
    assert page.submit("Publish").status == 422 and len(listings(site)) == 5
    page = press(ann.get(page.path, {"show": "new", "former": "e"}), "rename", "new", "f")
    assert ids(page, "missing") == ["c", "d"] and counts(page)["new"] == 0, page
    page = review(ann.get(page.path + "/columns"))
    assert ids(page, "withdraw") == ["d"] and counts(page)["new"] == 0, page
    for order in ("day-first", ""):  # the file is read again
        page = review(page, {"date_order": order})
        assert ids(page, "withdraw") == ["d"] and counts(page)["new"] == 0, page
        assert ids(page, "missing") == ["c", "d"] and "You can answer" not in page.text, page
    publish(page)
    assert sorted(listings(site)) == list("abce") and "Fish" in str(listings(site)["e"]), listings(site)
    page = prepare(ann, content)
    assert counts(page)["unchanged"] == 3 and not ids(page, "missing"), "the kept listing is remembered"
    assert "New" not in page.all("#notes")[0].text, page
    publish(prepare(ann, content + "c,Cats,Strays,,\n"))
    page = prepare(ann, content)
    assert ids(page, "missing") == ["c"], "until the file has had it again"

    # A withdrawal was chosen for a version that has since been replaced.
    page = press(page, "take", "missing", "c")
    form = ann.get("/listing?id=c")
    publish(form.submit("Review changes", {control(form, "/title/"): "Wild cats"}))
    page = finish(page.submit("Publish", {"number": "1"}))
    assert "Review it again" in page.text and "withdraw" not in counts(page) and "c" in listings(site), page


@using(one_person)
def test_removed_licences(site: Site, ann: Browser) -> None:
    def content(licence: str, year: int) -> str:
        return table(f"t,Tea,Sales in {year},{licence},", f"s,Salt,Sales in {year},{licence},",
                     f"w,Wool,Sales in bales,{licence},")

    def licences() -> list[str | None]:
        return [one.get("license") for one in listings(site).values() if "Sales in" in str(one)]

    publish(prepare(ann, content("CC-BY-4.0", 2020), "sales.csv"))
    before, page = licences(), prepare(ann, content("", 2021), "sales.csv")
    assert page.all(".alert")[0].text.startswith("Datasets that will lose a licence: 3") and all(before), page
    assert page.text.index("will lose a licence") < page.text.index("3 Licence removed"), page
    assert len(re.findall("CC.BY", page.all(".row-removed-license")[0].all(".changes")[0].text)) == 1, page
    page = page.submit("Keep the published licences")
    assert not page.all("#lost-licences") and counts(page)["changed"] == 2, page
    publish(page)
    assert licences() == before and "Sales in 2020" not in str(listings(site))
    page = prepare(ann, content("", 2022), "sales.csv")
    assert not page.all("#lost-licences"), page
    publish(page)
    assert licences() == before


@using(one_person)
def test_open_questions(site: Site, ann: Browser) -> None:
    def tasks() -> dict[str, str]:
        home, own = ({kind: task.text for kind in ("missing", "decision") for task in page.all(f".task-{kind}")
                      if "maps" in task.text} for page in (ann.get("/"), ann.get("/sources/maps")))
        assert home == own, (home, own)
        return home

    def decide() -> Page:
        return review(settle(ann.get("/sources/maps").submit("Decide")))

    page = prepare(ann, MAPS + "Lakes,water,,,,\nPeaks,rock,,,,\n", "maps.csv")
    road, _, lakes, peaks = ids(page, "new")
    publish(page)
    before = set(listings(site))
    page = prepare(ann, MAPS.replace("the coast", "the coast (2027)").replace("trees", "woods"), "maps.csv")
    assert counts(page)["new"] == 0 and "left-out" not in counts(page) and "4 questions are waiting" in page.text, page
    publish(page)
    assert set(listings(site)) == before and "(2027)" not in str(listings(site))
    assert tasks()["missing"].startswith("3 datasets") and "Road map" in tasks()["decision"], tasks()
    site.fedcat("withdraw", peaks)
    assert tasks()["missing"].startswith("2 datasets"), tasks()
    page = decide()
    publish(press(page, "take", "renamed", *ids(page, "renamed")))
    assert "(2027)" in str(listings(site)[road]) and list(tasks()) == ["missing"], tasks()
    publish(press(decide(), "keep", "missing", lakes))
    assert set(listings(site)) == before - {peaks} and not tasks(), tasks()


@using(one_person)
def test_home_counts_a_conflict_with_an_edit(ann: Browser) -> None:
    def tasks() -> list[str]:
        return [task.text for task in ann.get("/").all(".task-decision") if "birds" in task.text]

    content = "ID,Title,Access\nj,Jays,restricted\nk,Kites,restricted\n"
    page = prepare(ann, content, "birds.csv")
    publish(page)
    form = ann.get("/listing", {"id": ids(page, "new")[0]})
    publish(form.submit("Review changes", {control(form, "/title/"): "Blue jays"}))
    content = content.replace("Jays", "Grey jays").replace("Kites,restricted", "Kites,public")
    publish(prepare(ann, content, "birds.csv"))
    assert tasks()[0].startswith("2 datasets need") and "comes from an edit or an Undo" in tasks()[0], tasks()
    page = prepare(ann, content, "birds.csv")
    publish(press(page, "keep", "edited", *ids(page, "edited")))
    assert tasks()[0].startswith("1 dataset needs"), tasks()


@using(one_person)
def test_shared_format(ann: Browser) -> None:
    """A format that an unchanged row also has does not identify a dataset."""
    content = "Our markets,\nTitle,Format\nBond yields,CSV\nShare indices,CSV\n"
    page = prepare(ann, content, "markets.csv")
    assert not page.all("#input")[0].all(".badge"), "a title above the headings is no lost row"
    publish(page)
    page = prepare(ann, content.replace("Bond yields", "Freight rates"), "markets.csv")
    assert counts(page).items() >= {"new": 1, "changed": 0, "missing": 1}.items(), page


@using(one_person)
def test_fees(ann: Browser) -> None:
    content = "ID,Title,Price,Personal data\ng,Gold,$250 / month,yes\no,Oil,EUR 9,no\n"
    page = prepare(ann, content, "prices.csv")
    assert [fee.text for fee in page.all(".fee")] == ["Fee: $250 / month", "Fee: EUR 9"], page
    publish(page)
    page = prepare(ann, content.replace("$250 / month,yes", "None,no"), "prices.csv")
    labels = {values.all("span")[0].text for values in page.all(".values")}
    assert labels == {"Fee", "Personal data"}, page
    page = prepare(ann, "ID,Title,Access,Price,Sample URL\nz,Zinc,restricted,€0.00,https://example.org/zinc.csv\n"
                        "l,Lead,restricted,0.00,\ni,Iron,restricted,EUR 0.50,\n", "metals.csv")
    assert [fee.text for fee in page.all(".fee")] == ["Fee: Free", "Fee: Free", "Fee: EUR 0.50"], page
    assert [link.text for link in page.all(".row-link")] == ["https://example.org/zinc.csv"], page


@using(one_person)
def test_text_without_a_language(site: Site, ann: Browser) -> None:
    site.publish([{"id": "urns", "listing": {"title": {"und": "Urns"}}}])
    table = {"columns": [{"name": "a", "description": {"und": "Size"}}]}
    page = prepare(ann, json.dumps({"id": "urns", "listing": {"title": {"und": "Urns"}, "extra": {"tables": [table]}}}),
                   "urns.jsonl")
    assert "Columns › Description: Size" in page.text, page


@using(one_person)
def test_single_dataset(ann: Browser) -> None:
    form = ann.get("/listing/new")
    title = control(form, "/title/")
    page = form.submit("Review changes", {title: "Owls", title.replace("title", "description"): "Sightings"})
    assert "Owls Description Sightings" in page.all("article.listing")[0].text, page


if __name__ == "__main__":
    run_tests(two_people, in_order=True)
