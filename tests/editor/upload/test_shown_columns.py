#!/usr/bin/env python3
"""Which sources show their kept columns, and what pages and CKAN make of unusual lists of them."""
import json
import pathlib
import sys
import urllib.request
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from uploading import columns, listings, publish, review, settle, upload  # noqa: E402

KEY, SHOW = "fedcat:shown", "Show kept columns on the page"
OLD = "ID,Title,Shelf,Device\nwells,Wells,North,Probe\nlakes,Lakes,South,\n"


def run(site: Site, text: str, *options: str, status: int = 0) -> Any:
    (site.work / "list.csv").write_text(text)
    return json.loads(site.fedcat("publish", site.work / "list.csv", *options, "--json", status=status).stdout)


def shown(site: Site, name: str) -> object:
    return listings(site)[name].get("extra", {}).get(KEY)


def test_an_older_source_shows_nothing_until_its_steward_says_so(site: Site, amina: Browser) -> None:
    site.publish([{"id": "wells", "listing": {"identifier": ["wells"], "title": {"und": "Wells"},
                                              "extra": {"Shelf": "North", "Device": "Probe"}}}])
    run(site, OLD, "--source=old", "--accept-layout")
    before = listings(site)
    assert before["lakes"]["extra"] == {"Shelf": "South"} and shown(site, "wells") is None
    page = review(upload(amina, "list.csv", OLD.encode()))
    assert "nothing to publish" in page.text and "open" in page.all("#extra")[0].attrs, page
    assert SHOW in columns(page).text
    page = review(columns(page), {"shows_kept": "yes"})
    assert not page.all("#extra") and SHOW in page.all("#source")[0].text and KEY not in page.html, page
    page = review(columns(page), {"shows_kept": None})
    assert page.all("#extra"), page
    page = amina.wait(page.submit(SHOW).url, lambda now: not now.path.endswith("/reading"))
    assert listings(site) == before
    publish(page)
    assert [shown(site, name) for name in ("wells", "lakes")] == [["Shelf", "Device"], ["Shelf"]]
    assert SHOW not in columns(upload(amina, "list.csv", OLD.encode())).text


def test_a_run_does_not_reverse_an_undo(site: Site, amina: Browser) -> None:
    publish(amina.get("/history").submit("Undo"))
    report = run(site, OLD, "--source=old")
    assert shown(site, "wells") is None and "change:wells" in json.dumps(report), report
    run(site, OLD, "--source=old", "--answer=change:wells=accept")
    assert shown(site, "wells") == ["Shelf", "Device"]


def test_a_source_that_is_made_again_shows_the_same(site: Site) -> None:
    table, options = "ID,Title,Depth\nmines,Mines,90\n", ("--source=mines", "--accept-layout", "--map=Depth=extra")
    run(site, table, *options, "--answer=rows=dataset", "--prefix=m.")
    site.fedcat("source", "remove", "mines")
    run(site, table + "pits,Pits,4\n", *options, "--prefix=m.")
    assert shown(site, "m.mines") == shown(site, "m.pits") == ["Depth"]


def test_an_unattended_run_shows_only_mapped_and_vague_columns(site: Site) -> None:
    table = "ID,Title,Description,Margin,Year,Sensor\nrain,Rain,Daily totals.,31750,2020,Gauge\n"
    run(site, table, "--prefix=p.")
    assert listings(site)["p.rain"]["extra"] == {"Year": "2020", KEY: ["Year"]}
    run(site, table, "--prefix=p.", "--map=Sensor=extra")
    assert shown(site, "p.rain") == ["Year", "Sensor"]


def test_unusual_lists(site: Site) -> None:
    long = "word " * 120 + "https://example.org/more"
    site.publish([{"id": "odd", "listing": {"title": {"en": "Odd"}, "extra": {
        "license": "Mine", "Sizes": ["S", 4, "L"], "Map": {"a": "b"}, "Long": long, "Unchosen": "Secret",
        KEY: ["Sizes", 7, "Absent", "Map", KEY, "license", "Sizes", "Long"]}}}])
    base = "http://" + dict(line.split()[:2] for line in (site.dir / "addresses").read_text().splitlines())["http"]
    with urllib.request.urlopen(f"{base}/listing/{site.member}/odd") as response:
        section = response.read().decode().partition('id="kept"')[2].partition("</section>")[0]
    assert section.count("<dt>") == 3 and section.count('class="folded"') == 1 and "Secret" not in section, section
    assert 'href="https://example.org/more"' in section
    packages = map(json.loads, site.fedcat("export", "--format", "ckan").stdout.splitlines())
    [extras] = (one["extras"] for one in packages if one["title"] == "Odd")
    assert [(one["key"], one["value"]) for one in extras[-3:]] == [
        ("Sizes", "S\nL"), ("license (column)", "Mine"), ("Long", long)]


def test_the_question_about_a_currency_asks_for_a_missing_unit(site: Site, amina: Browser) -> None:
    for heading, label in (("Price per month", "Currency, such as EUR"), ("Price", "Currency and unit, such as")):
        page = review(upload(amina, "fees.csv", f"Code,Product name,{heading}\nF1,Ferry fares,800\n".encode()))
        assert label in page.all("#no-currency")[0].text and 'maxlength="24"' in page.html, page
    page = page.submit("Apply the answers", {"currency": "元" * 24})
    publish(amina.wait(page.url, lambda now: not now.path.endswith("/reading")))
    assert "800 " + "元" * 24 in str(listings(site))


def twins(name: str, *cells: tuple[str, str]) -> str:
    """A table with one row, and further columns as pairs of heading and cell."""
    first = ("ID", name), ("Title", f"List {name}"), ("Description", f"About {name}.")
    return "".join(",".join(row) + "\n" for row in zip(*first, *cells))


def test_similar_headings_keep_their_choices(site: Site) -> None:
    public, private = ("Price", "8000 EUR"), ("Price*", "3111 EUR")
    maps = "--map=Price*=omit", "--map=Price=fee"
    for name, order, source in (("a", 1, "--source=a"), ("b", -1, "--source=b"), ("c", 1, "--prefix=c."),
                                ("d", -1, "--prefix=d.")):
        options = (source, f"--prefix={name}.")
        first = ("--accept-layout", "--answer=rows=dataset") if "source" in source else ()
        run(site, twins(name, *[public, private][::order]), *options, *maps, *first)
        before = listings(site)
        assert "8000" in str(before[f"{name}.{name}"]), before
        for cells in ([private, public], [public, private], [public], [private]):
            run(site, twins(name, *cells), *options, status=int(cells == [private]))
            assert listings(site) == before, (name, cells)
            assert "3111" not in str(listings(site)), (name, cells)


def test_identical_headings_wait_when_one_is_removed(site: Site) -> None:
    public, private, options = ("Rebate", "Tenth"), ("Rebate", "Quagga"), ("--source=e", "--prefix=e.")
    run(site, twins("e", public, private), *options, "--accept-layout", "--answer=rows=dataset",
        "--map=Rebate=extra", "--map=rebate#2=omit")
    before = listings(site)
    assert before["e.e"]["extra"]["Rebate"] == "Tenth"
    assert not run(site, twins("e", public, private), *options)["questions"]
    report = run(site, twins("e", private), *options, status=1)
    assert listings(site) == before
    [key] = (one["subject"] for one in report["questions"] if "#" in one["subject"])
    run(site, twins("e", ("Rebate", "Fifth")), *options, f"--answer=column:{key}=extra")
    assert not run(site, twins("e", ("Rebate", "Fifth")), *options)["questions"]
    assert listings(site)["e.e"]["extra"]["Rebate"] == "Fifth"


def test_the_editor_follows_exact_headings(site: Site, amina: Browser) -> None:
    def send(*cells: tuple[str, str]) -> Any:
        return settle(amina.get("/upload", {"source": "f"}).submit(
            "Upload and continue", files={"file": ("f.csv", twins("f", *cells).encode())}))

    public, private = ("折扣率", "Tenth"), ("折扣率*", "Okapi")
    run(site, twins("f", public), "--source=f", "--prefix=f.", "--accept-layout", "--answer=rows=dataset",
        "--map=折扣率=extra")
    page = send(private, public)
    assert "New column" in page.text and "was renamed" not in page.text, page
    publish(review(page))
    assert "nothing to publish" in review(send(public, private)).text
    assert listings(site)["f.f"]["extra"] == {"折扣率": "Tenth", KEY: ["折扣率"]}
    publish(review(send(private)))
    assert "extra" not in listings(site)["f.f"]


def main() -> None:
    with Site() as site:
        run_tests(site=site, amina=site.sign_in("amina"), in_order=True)


if __name__ == "__main__":
    main()
