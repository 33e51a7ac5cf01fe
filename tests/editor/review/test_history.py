#!/usr/bin/env python3
"""Test the page "History", Undo, and the limits that Undo shares with "Restore this version"."""
from __future__ import annotations

import functools
import http.server
import json
import pathlib
import sys
import threading
import urllib.request
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Element, Page, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from review.reviewing import events, press, undo  # noqa: E402
from uploading import listings, publish, review as go_on, upload  # noqa: E402

HEADINGS = "ID,Title,Description,Download URL,Access,Keywords,Ward,Publish on portal?"


def row(number: int, text: str = "Counts", access: str = "public", keyword: str = "rain", ward: str = "north",
        shown: str = "yes") -> str:
    title = ("Rainfall", "Clinics", "Boreholes", "Markets")[number]
    return f"{number},{title},{text} of {title}.,https://example.org/{title}.csv,{access},{keyword},{ward},{shown}"


def run(site: Site, *rows: str, options: tuple[str, ...] = ()) -> None:
    path = site.work / "list.csv"
    path.write_text("\n".join((HEADINGS, *rows, "")))
    site.fedcat("publish", path, "--source", "survey", "--accept-layout", "--withdraw-missing", "--yes", *options)


def text(site: Site, key: str, name: str = "description") -> str:
    return "".join(listings(site)[key][name].values())


def test_undo(site: Site, browser: Browser) -> None:
    run(site, row(0), row(1), row(2), options=("--map", "Ward=keyword"))
    first = listings(site)
    run(site, row(0, "Totals"), row(1), row(3))
    second = listings(site)
    newest = events(browser)[0].text
    for part in ("survey", "command line", "1 new dataset", "1 changed dataset", "1 withdrawal", "Counts of Rainfall",
                 "Totals of Rainfall"):
        assert part in newest, (part, newest)
    review = undo(browser)
    assert listings(site) == second
    publish(review, {"number": "1"})
    assert listings(site) == first
    assert "undo by steward" in events(browser)[0].text and "Undone" in events(browser)[1].text
    assert len(events(browser, source="survey")) == 3 and not events(browser, source="surve")
    versions = browser.get("/listing/history", {"id": "0"}).text
    assert "undo by steward" in versions and "Totals of Rainfall" in versions, versions

    publish(undo(browser), {"number": "1"})
    assert listings(site) == second
    assert ["Undone" in event.text for event in events(browser)] == [False, True, False, False]

    publish(undo(browser), {"number": "1"})
    run(site, row(0, "Totals"), row(1), row(2), row(3))
    assert listings(site) == {**first, "3": second["3"]}, "the changed value must wait, and the row is new again"
    run(site, row(0), row(1), row(2))


def test_only_withdraw_holds_a_row(site: Site, browser: Browser) -> None:
    rows = row(0), row(1), row(2)
    run(site, *rows, row(3, "Wrong", "restricted"))
    for _ in range(2):  # nothing of the undone version stays, not even its restriction
        publish(undo(browser), {"number": "1"})
        assert "3" not in listings(site)
        run(site, *rows, row(3, "Right", ""))
        assert text(site, "3") == "Right of Markets." and "accessRights" not in listings(site)["3"], listings(site)
    site.fedcat("withdraw", "3")
    run(site, *rows, row(3), options=("--release", "3"))
    publish(undo(browser), {"number": "1"})
    run(site, *rows, row(3))
    assert "3" not in listings(site), "undoing a release did not restore the hold"
    run(site, *rows, row(3), options=("--release", "3"))
    run(site, *rows)


def test_an_undone_row_keeps_its_erasure() -> None:
    named = "9,Wells,Dug by Okoth Odhiambo.,https://example.org/wells.csv,public,rain,north,yes"
    cleaned = named.replace(" by Okoth Odhiambo", " by hand")
    with Site() as site:
        run(site, row(0), named)
        run(site, row(0), cleaned, options=("--erase-older",))
        run(site, row(0))
        run(site, row(0), cleaned)
        publish(undo(site.sign_in("steward")), {"number": "1"})
        assert "9" not in listings(site)
        run(site, row(0), named)
        assert "Okoth" not in str(listings(site))


def test_decisions(site: Site, browser: Browser) -> None:
    run(site, row(0), row(1, "Sums", "restricted"), row(2))
    publish(undo(browser))
    assert (text(site, "1"), listings(site)["1"]["accessRights"]) == ("Counts of Clinics.", "restricted")
    publish(undo(browser))
    publish(press(undo(browser, 2), "take", "loosened", "1"))
    assert (text(site, "1"), listings(site)["1"]["accessRights"]) == ("Counts of Clinics.", "public")

    run(site, row(0, "Means"), row(1), row(2, "Means"))
    run(site, row(0, "Means"), row(1), row(2, "Modes"))
    publish(undo(browser, 1))
    partial = events(browser)[2]
    assert "Partly undone" in partial.text and "Undone" not in partial.text, partial.text
    assert (text(site, "0"), text(site, "2")) == ("Counts of Rainfall.", "Modes of Boreholes.")
    publish(press(undo(browser, 2), "in", "superseded", "2"))
    assert text(site, "2") == "Counts of Boreholes."


def restore(browser: Browser, key: str) -> Page:
    return browser.get("/listing/history", {"id": key}).forms[-1].submit(button="Restore this version")


def test_limits(site: Site, browser: Browser) -> None:
    site.fedcat("source", "set", "survey", "--map", "Ward=omit", "--private", "no")
    run(site, row(0), row(1, "Lists"), row(2, shown="no"), options=("--take-source", "1"))
    assert "2" not in listings(site) and "north" not in json.dumps(listings(site)), listings(site)
    review = undo(browser)
    assert "A value is not restored" in review.text and "This dataset is private" in review.text, review.text
    publish(review)
    assert text(site, "1") == "Counts of Clinics."
    assert "2" not in listings(site) and "north" not in json.dumps(listings(site))
    assert "private in its source. To restore it, mark it as public" in restore(browser, "2").text
    assert "nothing to publish" in restore(browser, "1").text, "the first version differs only in the omitted column"


def test_withheld(site: Site, browser: Browser) -> None:
    """Withholding a value removes no restriction and no other value, and is not an edit."""
    def update(*options: str, title: str = "Loans") -> None:
        path.write_text("ID,Title,Licence,Contact name,Years\n" f"1,{title},CC BY 4.0,Desk,2001-2014\n"
                        "2,Seeds,CC BY 4.0,Desk,2002-2015\n3,Soils,CC BY-NC 4.0,Desk,2003-2016\n")
        site.fedcat("publish", path, "--source", "farm", "--accept-layout", "--yes", *options)

    path = site.work / "farm.csv"
    update("--map", "Years=temporal")
    first = listings(site)
    assert "2001-2014" in json.dumps(first["farm-1"]["original"]), first
    notes = go_on(upload(browser, "years.csv", b"Title,Temporal coverage\nTides,1990-1997\n")).all("div.values")[0].text
    assert notes.count("1997") == 2, notes
    site.fedcat("withdraw", "farm-2")
    site.fedcat("withdraw", "farm-3")
    update("--map", "Contact name=omit", title="Credit")
    publish(undo(browser))
    assert listings(site)["farm-1"] == {key: value for key, value in first["farm-1"].items() if key != "contact"}

    site.fedcat("source", "set", "farm", "--map", "Licence=omit")
    review = undo(browser, 2)
    assert "one of its restrictions" in review.text and "nothing to publish" in review.text, review.text
    publish(undo(browser, 3))
    assert "farm-3" not in listings(site) and "license" not in listings(site)["farm-2"]
    update("--map", "Licence=license", "--map", "Contact name=contact.name")
    assert listings(site)["farm-2"] == first["farm-2"]

    site.fedcat("source", "set", "farm", "--map", "Contact name=omit")
    site.fedcat("withdraw", "farm-2")
    publish(undo(browser))
    assert listings(site)["farm-2"]["license"] == first["farm-2"]["license"]


def listing(key: str, **values: Any) -> dict[str, Any]:
    return {"id": key, "listing": {"title": {"en": f"Report {key}"}, **values}}


def test_erasure(site: Site, browser: Browser) -> None:
    contact = [{"email": "person@example.org"}]
    site.publish([listing("a", contact=contact), listing("b", contact=contact, version="1"), listing("c")])
    site.publish([listing("b", version="2"), listing("c", version="2")])
    site.publish([listing("a")], "--erase-older")
    site.fedcat("withdraw", "c", "--erase")
    for event in events(browser)[:2]:
        assert "Permanent" in event.text and not event.all("form") and not event.all("table"), event.text
    page = browser.get("/history")
    assert "Report c" not in page.text and "Versions no longer stored: 1" in page.all("li.event")[2].text
    end = page.all("li.event")[0].all("h3")[0].attrs["id"].partition("-")[2]
    assert browser.post(f"/history/undo?before={end}", page.form("Undo").fields).status == 403
    review = undo(browser, 2)
    assert "The earlier version is no longer stored" in review.text, review.text
    assert "Versions that cannot be restored (1)" in review.text and "rejected" not in review.text, review.text
    publish(review)
    assert listings(site)["b"]["version"] == "1" and "contact" not in listings(site)["b"] and "c" not in listings(site)


def test_file_and_fields(site: Site, browser: Browser) -> None:
    def update(name: str, day: str, year: int) -> Element:
        rows = [f"w{number},Well {number},Depth of well {number} in each week since {2018 if number else year},{day}"
                for number in range(4)]
        publish(go_on(upload(browser, name, "\n".join(("ID,Title,Description,Modified", *rows)).encode())))
        return events(browser)[0]

    assert "4 new datasets from wells.csv" in update("wells.csv", "2025-11-30", 2018).text
    event = update("wells.csv", "2025-12-28", 2016)
    assert "Description changed (1) 4 dates changed from wells.csv" in event.all("summary")[0].text, event.text
    assert [mark.text for mark in event.all("mark")] == ["2018", "2016"]
    assert not any("Depth" in struck.text for struck in event.all("del"))

    site.fedcat("withdraw", next(key for key in listings(site) if key.endswith("w0")), "--erase")
    page = browser.get("/history")
    assert "wells.csv" not in page.text and "Well 0" not in page.text and "2016" not in page.text, page.text


def test_automatic(site: Site, browser: Browser) -> None:
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=site.work)
    with http.server.HTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        url, loopback = f"http://127.0.0.1:{server.server_port}", ("--private-addresses", "yes")
        (site.work / "table.csv").write_text("county,total\nKisumu,4\n")
        record = listing("e", license="CC0-1.0", distribution=[{"downloadURL": url + "/table.csv"}])
        (site.work / "portal.jsonl").write_text(json.dumps(listing("e")) + "\n")
        site.fedcat("publish", url + "/portal.jsonl", "--source", "portal", *loopback)
        (site.work / "portal.jsonl").write_text(json.dumps(record) + "\n")
        site.fedcat("source", "set", "portal", "--url", url + "/portal.jsonl", "--every", "1d")
        site.fedcat("harvest", "--once", *loopback)
        harvested = listings(site)
        site.fedcat("scan", "portal-e", *loopback)
        server.shutdown()
    scan, harvest = (event.text for event in events(browser)[:2])
    assert "automatic update" in harvest and "portal" in harvest and "scan or translation" in scan, (scan, harvest)
    assert listings(site) != harvested
    publish(undo(browser))
    assert listings(site) == harvested


def test_changed_since(site: Site, browser: Browser) -> None:
    """A new dataset that has changed since is withdrawn only on request."""
    site.publish([listing("f"), listing("g")])
    site.publish([listing("g", version="2")])
    review = undo(browser, 1)
    for choice in "in", "out":
        [question] = review.all("li.row-superseded")
        assert "Withdraw “" in question.text and "ublish" not in question.text, question.text
        review = press(review, choice, "superseded", "g")
    publish(review)
    assert "f" not in listings(site) and "g" in listings(site)
    review = press(undo(browser, 2), "in", "superseded", "g")
    publish(review, {"number": "1"} if "number" in review.form("/publish").fields else None)
    assert "g" not in listings(site)


def test_pages(site: Site, browser: Browser) -> None:
    site.publish([listing(f"many-{number}") for number in range(2100)])
    addresses = dict(line.split()[:2] for line in (site.dir / "addresses").read_text().splitlines())
    request = urllib.request.Request(
        f"http://{addresses['http']}/api/v1/listings/d", json.dumps(listing("d")["listing"]).encode(), method="PUT",
        headers={"Authorization": "Bearer " + site.json("token", "make", "nightly")["token"]})
    urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request).close()
    page = browser.get("/history")
    put, many, before, *rest = page.all("li.event")
    assert "Report d" in put.text and "by nightly · API" in put.text, put.text
    assert "and further changes" in many.text and "undo by" in before.text and len(rest) == 7
    assert "Report many-50" in page.click("All changes").click("Next").text
    assert "2,100 To withdraw" in undo(browser, 1).text
    while "Older publications" in page.text:
        page = page.click("Older publications")
    assert "3 new datasets" in page.all("li.event")[-1].text


def test_restore(site: Site, browser: Browser) -> None:
    """A plain restore keeps all authors. With --exact, a later publication returns from the log without one."""
    site.fedcat("backup", site.work / "backup")
    site.publish([listing("d", version="7")])
    site.fedcat("bundle", "export", site.work / "later.bundle")
    for options in ([], ["--exact"]):
        site.stop_editor()
        site.stop_node()
        site.fedcat("restore", site.work / "backup", "--yes", *options)
        site.start_node()
        site.fedcat("bundle", "import", site.work / "later.bundle")
        site.start_editor()
        browser = site.sign_in("colleague")
        later, put, *_ = events(browser)
        assert "1 changed dataset" in later.text and "by nightly" in put.text
        assert ("by " in later.text) == (not options), later.text
    publish(undo(browser))
    assert "version" not in listings(site)["d"]


def test_two_people(site: Site, browser: Browser) -> None:
    site.publish([listing("d", version="8")])
    site.stop_editor()
    site.start_editor("--two-people", "yes")
    review = undo(site.sign_in("first"))
    assert not any(form.action.endswith("/publish") for form in review.forms)
    review.form("/submit").submit()
    publish(site.sign_in("second").get(review.path))
    newest = events(site.sign_in("third"))[0].text
    assert "undo by first" in newest and "approved by second" in newest, newest
    assert "version" not in listings(site)["d"]


if __name__ == "__main__":
    with Site() as shared:
        steward = shared.sign_in("steward")
        assert not events(steward)
        run_tests(site=shared, browser=steward, in_order=True)
