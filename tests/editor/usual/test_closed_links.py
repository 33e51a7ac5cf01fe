#!/usr/bin/env python3
"""The form, a bulk change and the workbook sign a download link of closed data only after a yes."""
from __future__ import annotations

import json
import pathlib
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Page  # noqa: E402
from hosted.kept_member import REVIEW, publish  # noqa: E402
from runner import run_tests  # noqa: E402
from upload.book import Book  # noqa: E402
from uploading import review, settle  # noqa: E402
from usual.federation import OPEN, Company, lone_host  # noqa: E402

SOLD = {"/terms/access": "request", "/terms/fee": "EUR 500"}
YES, NO = "Yes, show them", "No, keep them private"


def link(name: str) -> str:
    return f"https://example.org/secret/{name}.csv"


def add(ferries: Company, name: str, terms: dict[str, str]) -> Page:
    form = ferries.get("/listing/new").submit("Add a link", {"id": name, "/title/en": name})
    return form.submit(REVIEW, {"/distribution/0/downloadURL": link(name), **terms})


def is_linked(ferries: Company, name: str) -> bool:
    return link(name) in str(ferries.listing(name))


def edit_book(ferries: Company, name: str, key: str, value: str) -> Page:
    book = Book(ferries.browser, ferries.base + "/workbook/listings")
    book.cell(name, key).value = value
    return ferries.get("/upload").submit("Upload and continue", files={"file": ("book.xlsx", book.content())})


def close_all(ferries: Company, *names: str) -> Page:
    return ferries.get("/listings").submit("Change", {"id": names}).submit("terms").submit(REVIEW, SOLD)


def test_a_new_dataset(ferries: Company) -> None:
    page = add(ferries, "quiet", SOLD)
    publish(page)
    assert not is_linked(ferries, "quiet") and link("quiet") in page.all("#closed-links")[0].text
    publish(add(ferries, "refused", SOLD).submit(YES).submit(NO))
    publish(add(ferries, "shown", SOLD).submit(NO).submit(YES))
    assert not is_linked(ferries, "refused") and is_linked(ferries, "shown")


def test_a_confirmed_link_stays(ferries: Company) -> None:
    assert ferries.get("/listing?id=shown").all("#public-links")
    page = ferries.edit("shown", {"/terms/fee": "EUR 600"})
    assert not page.all("#closed-links")
    publish(page)
    page = edit_book(ferries, "shown", "files", f"{link('shown')}\n{link('second')}")
    assert "nothing to publish" in page.text and link("shown") not in page.all("#closed-links")[0].text, page
    publish(page.submit(YES))
    assert [file["downloadURL"] for file in ferries.listing("shown")["distribution"]] == [link("shown"), link("second")]


def test_a_yes_covers_only_the_shown_links(ferries: Company) -> None:
    form = add(ferries, "changed", SOLD).submit(YES).click("Continue editing")
    publish(form.submit(REVIEW, {"/distribution/0/downloadURL": link("other")}))
    assert "secret" not in str(ferries.listing("changed"))


def test_closing_an_open_dataset(ferries: Company) -> None:
    for name in "form", "bulk", "book", "kept":
        page = add(ferries, name, OPEN)
        publish(page)
        assert is_linked(ferries, name) and not page.all("#closed-links")
    assert not ferries.get("/listing?id=form").all("#public-links")
    publish(ferries.edit("form", SOLD))
    publish(close_all(ferries, "bulk", "shown"))
    publish(edit_book(ferries, "book", "fee", "EUR 5"))
    publish(close_all(ferries, "kept").submit(YES))
    assert [name for name in ("form", "bulk", "book", "kept", "shown") if is_linked(ferries, name)] == ["kept", "shown"]


def test_attached_files_and_samples(ferries: Company) -> None:
    ferries.attach("attached", b"port_name,call_count,price\nLamu,4,2\nTanga,7,3\n")
    files = ferries.listing("attached")["distribution"]
    page = close_all(ferries, "attached")
    publish(page)
    assert not page.all("#closed-links") and ferries.listing("attached")["distribution"] == files
    publish(add(ferries, "sampled", {**SOLD, "/terms/sample": link("sample")}))
    assert ferries.listing("sampled")["extra"]["sampleURL"] == link("sample") and not is_linked(ferries, "sampled")


def test_an_uploaded_catalogue(ferries: Company) -> None:
    def send(name: str) -> Page:
        content = json.dumps({"dataset": [{"identifier": one, "title": one, "accessLevel": "restricted public",
                                           "distribution": [{"downloadURL": link(one)}]} for one in {"cargo", name}]})
        files = {"file": ("data.json", content.encode())}
        return review(settle(ferries.get("/upload").submit("Upload and continue", files=files)))

    def signed() -> str:
        return "".join(
            str(cell.value) for row in Book(ferries.browser, ferries.base + "/workbook/listings").sheet for cell in row)

    page = send("cargo")
    assert link("cargo") in page.all("#closed-links")[0].text, page
    publish(page)
    assert "cargo" in signed() and link("cargo") not in signed()
    publish(settle(send("crews").submit(YES)))
    assert link("cargo") in signed() and link("crews") in signed()


def test_after_an_erasure(ferries: Company) -> None:
    publish(ferries.erase("kept"))
    page = edit_book(ferries, "form", "files", link("kept"))
    assert "nothing to publish" in page.text and link("kept") in page.all("#closed-links")[0].text, page


def test_two_people(ferries: Company) -> None:
    ana = ferries.add_colleague("ana")
    ferries.post("/two-people")
    path = add(ferries, "alone", SOLD).submit("Submit for approval").path
    assert "Two different people" in ana.get(path).submit(YES).text
    path = add(ferries, "both", SOLD).submit(YES).submit("Submit for approval").path
    assert link("both") in ana.get(path).all("#closed-links")[0].text
    publish(ana.get(path))
    path = add(ferries, "vetoed", SOLD).submit(YES).submit("Submit for approval").path
    publish(ana.get(path).submit(NO))
    assert is_linked(ferries, "both") and not is_linked(ferries, "vetoed")


run_tests(lone_host, in_order=True)
