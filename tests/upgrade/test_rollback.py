#!/usr/bin/python3
"""A host and its company go back to release 0.8.0, work there, and upgrade again, as docs/upgrading.md describes."""
from __future__ import annotations

import json
import pathlib
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "editor"))
from client import BUILD  # noqa: E402
from hosted.kept_member import REVIEW, publish  # noqa: E402
from rolling_back import PRICES, SAMPLE, build_release, switch, upload, with_scripts  # noqa: E402
from runner import run_tests  # noqa: E402
from upload.book import Book  # noqa: E402
from uploading import listings, review  # noqa: E402
from usual.federation import Server, admit  # noqa: E402
from usual.selling import Sale, sell  # noqa: E402

sales: list[Sale] = []
workbooks: list[Book] = []


def rights() -> dict[str, tuple[str, bool, bool]]:
    """The stored role of each editor, and whether it reads and decides requests."""
    accounts = (json.loads(path.read_text()) for path in host.dir.glob("editor/hosted/ferries/accounts/[!.]*"))
    return {one["name"]: (one["role"], one["requests"], one.get("decides_requests", False))
            for one in accounts if one["role"] != "admin"}


def grant_as(name: str, sale: Sale) -> int:
    return ferries.post(f"/inbox/{sale.file.stem}", host.enter(name, ferries.base), reply="granted", revision="0",
                        message="Welcome").status


def change_price(price: str) -> None:
    expected = listings(host)
    [calls] = [name for name in expected if name.endswith("-calls")]  # a later source's ids have a prefix
    expected[calls]["extra"]["accessFee"] = f"{price} EUR"
    publish(upload(ferries, PRICES.replace("800", price)))
    assert listings(host) == expected and "Okello" not in str(expected)


def test_work_before_the_rollback() -> None:
    for name in "rates", "loads":
        sell(ferries, name, f"Freight {name}", "USD 77")
    page = ferries.get("/listing", {"id": "rates"}).submit("Attach a public sample")
    publish(page.submit("Upload", files={"file": ("a.csv", SAMPLE)}).submit(REVIEW))
    for name in "sam", "barred":
        ferries.add_colleague(name, "editor")
        ferries.get("/colleagues", {"name": name}).submit("Change the role", {"decides": "yes"})
    sales.extend(Sale(ferries, "rates") for _ in range(2))
    assert grant_as("sam", sales[0]) == 200 and set(rights().values()) == {("editor", True, True)}
    book = Book(ferries.browser, ferries.base + "/workbook/listings")
    book.cell("loads", "title@en").value = "Freight weights"
    workbooks.append(book)
    host.upload()


def test_the_old_setup_keeps_the_settings() -> None:
    """Compose runs it at every start."""
    before = (host.dir / "config").read_text()
    switch(ferries, release)
    host.set_up()
    assert (host.dir / "config").read_text() == before


def test_the_right_to_decide_is_lost_and_never_widened() -> None:
    assert grant_as("sam", sales[1]) == 403
    sam = host.enter("sam", ferries.base)
    assert sam.get(sales[1].desk().path).status == 200
    draft = sam.get(ferries.base + "/listing", {"id": "rates"}).submit(REVIEW, {"/terms/fee": "USD 1"})
    for path in "/inbox", draft.path.removeprefix(ferries.base) + "/publish":
        assert ferries.post(path, sam).status == 403
    ferries.get("/colleagues", {"name": "barred"}).submit("Change the role", {"requests": None})
    assert rights() == {"sam": ("editor", True, False), "barred": ("editor", False, False)}


def test_work_with_the_old_release() -> None:
    assert "Access granted" in sales[0].status().text and sales[0].row()["Decided by"] == "sam"
    assert ferries.fetch(ferries.listing("rates")["extra"]["sampleURL"]).body == SAMPLE
    publish(review(upload(ferries, PRICES)))  # a source of a later release would be refused
    change_price("810")
    [book], form = workbooks, ferries.get("/upload")
    assert form.submit("Upload and continue", files={"file": ("book.xlsx", book.content())}).status == 422
    book.sheet.delete_cols(book.column("fee"))
    publish(form.submit("Upload and continue", files={"file": ("book.xlsx", book.content())}))
    loads = ferries.listing("loads")
    assert (loads["title"], loads["extra"]["accessFee"]) == ({"en": "Freight weights"}, "USD 77")
    host.upload()


def test_the_second_upgrade() -> None:
    switch(ferries, BUILD)
    assert grant_as("sam", sales[1]) == grant_as("barred", sales[1]) == 403
    ferries.get("/colleagues", {"name": "sam"}).submit("Change the role", {"decides": "yes"})
    assert grant_as("sam", sales[1]) == 200
    change_price("820")
    host.upload()


programs = build_release("0.8.0")
with Server("host") as host:
    release = with_scripts(host, programs)
    host.set_up("--create=Trade", "--custody=on")
    host.run()
    ferries = admit(host, "ferries")
    host.set_up(f"--backup-to={host.work}/repository")
    run_tests(in_order=True)
