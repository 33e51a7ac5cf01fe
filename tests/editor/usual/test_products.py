#!/usr/bin/env python3
"""A hosted company changes the terms, fees and samples of the products in its price list."""
from __future__ import annotations

import pathlib
import sys
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Page  # noqa: E402
from hosted.kept_member import REVIEW, publish  # noqa: E402
from runner import run_tests  # noqa: E402
from upload.book import Book  # noqa: E402
from uploading import access, listings, meanings, review, settle  # noqa: E402
from usual.federation import Company, lone_host  # noqa: E402

IDS, LINES = ["calls", "loads", "rents"], "1 month: EUR 500\n12 months: EUR 4,800"
PRICES = (f'ID,Title,Description,Price\ncalls,Port calls,By day.,EUR 800\nloads,Quay loads,By week.,"{LINES}"\n'
          "rents,Shop rents,By street.,\n")
PEOPLE = b"buyer,account,amount\n11010519491231002X,DE89 3704 0044 0532 0130 00,4\n,GB82WEST12345698765432,7\n"


def upload(ferries: Company, name: str, content: bytes) -> Page:
    return settle(ferries.get("/upload").submit("Upload and continue", files={"file": (name, content)}))


def marks(ferries: Company, key: str = "accessFee") -> list[object]:
    return [ferries.listing(name).get("extra", {}).get(key) for name in IDS]


def common_terms(ferries: Company) -> Page:
    return ferries.get("/listings").submit("Change", {"id": IDS}).submit("terms")


def attach(ferries: Company, name: str, content: bytes) -> Page:
    return ferries.get("/listing/file?id=calls&as=sample").submit("Upload", files={"file": (name, content)})


def test_the_form_keeps_the_lines_of_a_fee(ferries: Company) -> None:
    publish(review(upload(ferries, "list.csv", PRICES.encode())))
    form = ferries.get("/listing?id=loads")
    assert form.all("#field-terms-fee")[0].tag == "textarea" and "Other details" not in form.text
    publish(form.submit(REVIEW, {"/terms/fee": LINES + " net"}))
    assert marks(ferries) == ["EUR 800", LINES + " net", None]


def test_a_fee_is_called_a_fee(ferries: Company) -> None:
    history, form = ferries.get("/history"), ferries.get("/listing?id=loads")
    assert "Fee changed" in history.text and "Fee · Edited here" in form.text
    assert "Other details" not in history.text + form.text
    publish(form.submit("source:/extra/accessFee").submit(REVIEW))
    assert marks(ferries)[1] == LINES and "Edited here" not in ferries.get("/listing?id=loads").text


def test_common_terms_keep_the_fees(ferries: Company) -> None:
    publish(common_terms(ferries).submit(REVIEW, {"/terms/access": "request", "/terms/contract": "yes"}))
    assert marks(ferries) == ["EUR 800", LINES, None]
    ferries.get("/listing?id=calls").submit("Save the terms", {"terms-name": "Standard"})
    publish(common_terms(ferries).submit("Standard").submit("Update preview").submit(REVIEW))
    assert marks(ferries) == ["EUR 800", LINES, "EUR 800"]
    publish(common_terms(ferries).submit("Standard").submit(REVIEW, {"/terms/fee": "EUR 5"}))
    assert marks(ferries) == 3 * ["EUR 5"]
    publish(common_terms(ferries).submit(REVIEW, {"remove-fees": "yes"}))
    assert marks(ferries) == 3 * [None] and marks(ferries, "contractRequired") == 3 * [True]
    assert "compensate" not in str(ferries.listing("calls"))


def test_the_workbook_changes_fees(ferries: Company) -> None:
    book = Book(ferries.browser, ferries.base + "/workbook/listings")
    book.cell("calls", "fee").value, book.cell("loads", "fee").value = 950, LINES
    publish(upload(ferries, "book.xlsx", book.content()))
    assert marks(ferries) == ["950", LINES, None] and "compensate" in str(ferries.listing("calls")["policy"])
    assert Book(ferries.browser, ferries.base + "/workbook/listings").cell("loads", "fee").value == LINES


def test_an_undo_removes_a_sample_with_identities(ferries: Company) -> None:
    form = attach(ferries, "people.csv", PEOPLE)
    assert "card numbers in this column: 1" in form.text and "(IBAN) in this column: 2" in form.text, form
    page = form.submit(REVIEW, {"/terms/personal_data": "yes"})
    assert [one.text for one in page.all(".personal")] == [
        "This dataset is marked as containing personal data. Check that the sample has none.",
        "Identity card numbers in the column “buyer”: 1",
        "Bank account numbers (IBAN) in the column “account”: 2"], page
    undo, url = publish(page).submit("Undo"), ferries.listing("calls")["extra"]["sampleURL"]
    assert ferries.fetch(url).body == PEOPLE and "Downloads of this file will stop" in undo.text
    publish(undo.submit("Keep old"))
    assert ferries.fetch(url).status == 404 and marks(ferries, "personalData")[0]


def test_a_restore_removes_a_replacement_while_a_term_waits(ferries: Company) -> None:
    form = attach(ferries, "ports.csv", b"port_name,call_count,price\nLamu,4,2\nTanga,7,3\n")
    page = form.submit(REVIEW, {"/terms/personal_data": ""})
    assert not page.all(".personal")
    publish(page)
    form = attach(ferries, "people.csv", PEOPLE)  # all its headings are new
    names = {one.attrs["name"]: "yes" for one in form.all("input") if one.attrs.get("name", "").endswith("/headings")}
    publish(form.submit(REVIEW, {"/terms/personal_data": "yes", **names}))
    url = ferries.listing("calls")["extra"]["sampleURL"]
    assert ferries.fetch(url).body == PEOPLE
    publish(next(form for form in ferries.get("/listing/history?id=calls").forms if "/restore" in form.action).submit())
    assert ferries.fetch(url).body != PEOPLE and marks(ferries, "personalData")[0]


def titled(ferries: Company, title: str) -> Any:
    return next((one for one in listings(ferries.host).values() if title in one["title"].values()), None)


def test_default_terms_reach_priced_rows(ferries: Company) -> None:
    ferries.get("/listing/new").submit("Save the terms", {
        "terms-name": "Strict", "/terms/access": "request", "/terms/contract": "yes", "/terms/fee": "EUR 9",
        "/policy/purposes/ai-training": "prohibited"})
    table = b"Product,Overview,List price\nTides,By hour.,EUR 5\nWinds,By day.,\n"
    publish(review(upload(ferries, "sea.csv", table)))
    page = ferries.get("/sources/sea")
    publish(next(form for form in page.forms if "terms" in form.fields).submit({"terms": "terms:Strict"}))
    table += b"Waves,By week.,EUR 7\nFogs,By year.,Free\n"
    publish(review(upload(ferries, "sea.csv", table)))
    for title, fee in ("Tides", "EUR 5"), ("Winds", "EUR 9"), ("Waves", "EUR 7"), ("Fogs", "Free"):
        found = titled(ferries, title)
        assert found["extra"] == {"accessFee": fee, "contractRequired": True}, found
        assert found["accessRights"].endswith("RESTRICTED") and "prohibition" in str(found["policy"]), found
    assert "nothing to publish" in review(upload(ferries, "sea.csv", table)).text


def test_a_product_becomes_free(ferries: Company) -> None:
    table = "商品ID,商品名称,商品描述,销售定价\nM1,潮汐,每小时的潮位,300\nM2,风速,每天的风速,500\n"
    page = review(upload(ferries, "zh.csv", table.encode()))
    publish(settle(page.submit("Apply the answers", {"currency": "元"})))
    publish(review(upload(ferries, "zh.csv", table.replace("300", "免费").encode())))
    assert [titled(ferries, title)["extra"]["accessFee"] for title in ("潮汐", "风速")] == ["免费", "500 元"]


def test_a_free_row_takes_no_saved_fee(ferries: Company) -> None:
    table = b"Feed name,Summary,Fee,Tier\nBuoys,By hour.,EUR 5,Gold\nLights,By day.,EUR 6,Gold\n"
    page = access(review(access(upload(ferries, "tiers.csv", table)), {"hold-3": "yes"}))
    publish(review(page, {**meanings(page, {"Gold": "terms"}), "terms-0": "Strict"}))
    publish(review(upload(ferries, "tiers.csv", table.replace(b"EUR 5", b"Free"))))
    assert titled(ferries, "Buoys")["extra"] == {"accessFee": "Free", "contractRequired": True}


def test_bans_outlast_a_removed_or_added_price(ferries: Company) -> None:
    table = "SKU,Offering,Abstract,Pricing\ntugs,Tugs,By hour.,{}\npilots,Pilots,By day.,{}\n"
    publish(review(upload(ferries, "boats.csv", table.format("EUR 5", "").encode())))
    for name in listings(ferries.host):
        if name.endswith(("tugs", "pilots")):
            publish(ferries.edit(name, {"/policy/purposes/ai-training": "prohibited"}))
    page = review(upload(ferries, "boats.csv", table.format("", "EUR 6").encode()))
    assert "comes from an edit or an Undo" not in page.text, page
    publish(page.submit("Use new terms"))
    for title, is_paid in ("Tugs", False), ("Pilots", True):
        text = str(titled(ferries, title))
        assert "prohibition" in text and ("compensate" in text) == ("accessFee" in text) == is_paid, text


def test_names_and_internal_products_stay_private(ferries: Company) -> None:
    table = (b"Name,Product,Description,Price,External\nAnna Smith,Crane moves,Moves of each crane.,EUR 5,Yes\n"
             b"Bob Jones,Gate times,Waits at each gate.,EUR 6,No\n")
    publish(review(upload(ferries, "owners.csv", table)))
    assert titled(ferries, "Crane moves") and not titled(ferries, "Gate times")
    assert "Anna" not in str(listings(ferries.host))


run_tests(lone_host, in_order=True)
