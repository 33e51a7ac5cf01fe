#!/usr/bin/env python3
"""Choices that were made for one source do not apply to the files of another."""
import sys

sys.dont_write_bytecode = True
from client import Browser, Page, Site  # noqa: E402
from test_upload import TABLE, workbook  # noqa: E402
from uploading import review, settle, upload  # noqa: E402


def test_choices_stay_with_their_source(amina: Browser) -> None:
    def settings(page: Page) -> list[str]:
        return [page.form("review").fields[name] for name in ("date_order", "language")]

    other = b"Title,Issued\nRoads,03/04/2019\n"
    review(upload(amina, "ours.csv", TABLE), {"date_order": "day-first", "language": "fr"})
    page = upload(amina, "theirs.csv", other)
    assert settings(page) == ["", ""] and "1 date will be left out" in page.text, page
    review(page, {"date_order": "month-first"})
    assert settings(upload(amina, "ours 2.csv", TABLE)) == ["day-first", "fr"]
    assert settings(upload(amina, "theirs 2.csv", other)) == ["month-first", ""]

    book = workbook({name: [["Title", "Description"], [name + "-row", "x"]] for name in ("North", "South")})
    assert "South-row" in settle(upload(amina, "a.ods", book).submit("review", {"sheet": "all"})).text
    assert "South-row" in upload(amina, "b.ods", book).text
    book = workbook({name: [["Title", "Keywords"], [name + "-row", "x"]] for name in ("Public", "Internal")})
    assert "Internal-row" not in upload(amina, "c.ods", book).text


if __name__ == "__main__":
    with Site() as site:
        test_choices_stay_with_their_source(site.sign_in("amina"))
