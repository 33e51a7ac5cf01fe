#!/usr/bin/python3
"""A hosted company changes the terms, fees and samples of the products in its price list."""
from __future__ import annotations

import pathlib
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Page  # noqa: E402
from hosted.kept_member import REVIEW, publish  # noqa: E402
from runner import run_tests  # noqa: E402
from upload.book import Book  # noqa: E402
from uploading import review, settle  # noqa: E402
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
    publish(attach(ferries, "people.csv", PEOPLE).submit(REVIEW, {"/terms/personal_data": "yes"}))
    url = ferries.listing("calls")["extra"]["sampleURL"]
    assert ferries.fetch(url).body == PEOPLE
    publish(next(form for form in ferries.get("/listing/history?id=calls").forms if "/restore" in form.action).submit())
    assert ferries.fetch(url).body != PEOPLE and marks(ferries, "personalData")[0]


run_tests(lone_host, in_order=True)
