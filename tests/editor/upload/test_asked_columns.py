#!/usr/bin/env python3
"""The editor asks once about columns that may change a row, and about values that would withdraw a dataset."""
import json
import pathlib
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Site  # noqa: E402
from node_requests import ask  # noqa: E402
from runner import run_tests  # noqa: E402
from upload.answering import field, new_site, titles, workbook  # noqa: E402
from uploading import access, columns, listings, meanings, proceed, publish, review, step, upload  # noqa: E402

NOTES = b"ID,Title,Description,Notes\n1,Berths,Lengths.,Ask Dana first\n2,Cranes,Loads.,\n3,Tugs,Power.,Popular\n"


def levels(second: str) -> bytes:
    return f"ID,Title,Description,Classification\n1,Berths,Lengths.,Public\n2,Cranes,Loads.,{second}\n".encode()


def test_an_unknown_value_blocks_the_draft(site: Site, amina: Browser) -> None:
    publish(review(upload(amina, "list.csv", levels("Public"))))
    page = proceed(upload(amina, "list.csv", levels("Wombat")))
    assert step(page) == "columns" and page.all("#needs-meanings"), page
    assert not amina.get(page.path.removesuffix("/columns")).all("#publish-form")
    publish(review(page, meanings(page, {"Wombat": "private"})), {"number": "1"})
    assert list(titles(site).values()) == ["Berths"]


def test_an_answer_brings_a_withdrawn_row_back(site: Site, amina: Browser) -> None:
    publish(review(upload(amina, "list.csv", levels("Public"))))
    (path := site.dir.parent / "list.csv").write_bytes(levels("Wombat"))
    assert site.json("publish", path, "--source=list")["withdrawn"] == 1
    page = upload(amina, "list.csv", levels("Wombat"))
    publish(review(page, meanings(page, {"Wombat": "request"})))
    assert set(titles(site).values()) == {"Berths", "Cranes"}


def test_remarks_wait_for_their_question(site: Site, amina: Browser) -> None:
    page = columns(upload(amina, "list.csv", NOTES))
    assert "Ask Dana first" in page.text and field(page, "Notes") not in page.form("/columns").fields
    publish(review(page))
    assert list(titles(site).values()) == ["Cranes"]
    page = upload(amina, "list.csv", NOTES)
    publish(review(page, {field(page, "Notes"): "none"}))
    assert len(titles(site)) == 3 and "Dana" not in json.dumps(listings(site))
    assert step(upload(amina, "list.csv", NOTES)) == "review"


def test_remarks_can_decide(site: Site, amina: Browser) -> None:
    page = columns(upload(amina, "list.csv", NOTES))
    page = proceed(page, {field(page, "Notes"): "decides"})
    publish(review(page, meanings(page, {"Popular": "none", "Ask Dana first": "private"})))
    assert set(titles(site).values()) == {"Cranes", "Tugs"}


def test_a_cell_beyond_the_header_is_asked_about(site: Site, amina: Browser) -> None:
    book = workbook({"Prices": [["Product", "Description", "Price"], ["Mail lists", "Addresses.", "$150", "per 1,000"],
                                ["Post codes", "Areas.", "$9"]],
                     "Pipeline": [["Product", "Description", "Price"], ["Drone survey", "Images.", "$9000"]]})
    page = columns(upload(amina, "list.ods", book))
    publish(review(page, {field(page, "column 4"): "more", field(page, "column 4", "more"): "fee.period"}))
    assert sorted(one["extra"]["accessFee"] for one in listings(site).values()) == ["$150 (per 1,000)", "$9"]


def test_unknown_access_text_is_one_question(site: Site, amina: Browser) -> None:
    table = b"ID,Title,Licence,Access\n1,Tides,CC0,FTP\n2,Winds,CC0,script\n3,Waves,CC0,Open\n"
    publish(review(upload(amina, "list.csv", table)))
    assert list(titles(site).values()) == ["Waves"]
    publish(review(access(upload(amina, "list.csv", table)), {"access-0": "written"}))
    assert {"FTP", "script"} < {one.get("accessRights") for one in listings(site).values()}


def test_twins_change_places(site: Site, amina: Browser) -> None:
    head = b"ID,Title,Description,Description\n"
    publish(review(upload(amina, "list.csv", head + b"1,Moorings,By berth,WOMBAT\n2,Anchors,By weight,WOMBAT 2\n")))
    publish(review(upload(amina, "list.csv", head + b"1,Moorings,WOMBAT,By berth\n2,Anchors,WOMBAT 2,By size\n")))
    text = json.dumps(listings(site))
    assert "By size" in text and "WOMBAT" not in text


def test_an_inherited_publisher_stays_until_the_answer(site: Site) -> None:
    """Release 0.11.0 gave the second file the listings of the first, and stored a layout of version 4."""
    path, table = site.work / "list.csv", "Publisher,ID,Title\nHarbour board,1,Ferries\n{},2,Barges\n"
    path.write_text(table.format("Harbour board"))
    report = site.json("publish", path, "--source=list", "--accept-layout", "--answer=rows=dataset")
    ask(site, {"op": "source-set", "source": {"name": "list", "layout": {**report["layout"], "version": 4}}})
    path.write_text(table.format(""))
    for _ in range(2):
        report = site.json("publish", path, "--source=list")
        assert (report["changed"], [one["reason"] for one in report["questions"]]) == (0, ["rules"]), report
    assert site.json("publish", path, "--source=list", "--current-rules")["changed"] == 1
    assert "publisher" not in listings(site)["2"]


if __name__ == "__main__":
    run_tests(new_site, fresh=True)
