#!/usr/bin/env python3
"""The review accounts for a file, also for the rows that the node holds."""
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from upload.answering import field  # noqa: E402
from uploading import publish, review, upload  # noqa: E402

TABLE = ("Water inventory,,,,\n"
         "ID,Title,Description,Download URL,Shelf\n"
         "wells,Wells,Depths,https://example.org/wells-1.csv,<b>North</b>\n"
         "wells,Wells,Depths,https://example.org/wells-2.csv,<b>North</b>\n"
         "lakes,Lakes,Levels,https://example.org/lakes.csv,South\n"
         "dams,,Heights,https://example.org/dams.csv,South\n").encode()


def rows(page: Page, selector: str) -> dict[str, list[str]]:
    return {row.all("th")[0].text: [cell.text for cell in row.all("td")]
            for row in page.all(selector)[0].all("tbody")[0].all("tr")}


def test_review(amina: Browser) -> None:
    page = upload(amina, "water.csv", TABLE)
    page = review(page, {field(page, "Shelf"): "extra"})
    assert "Format · csv" in page.all("#input")[0].text and "open" in page.all("#input")[0].attrs, "two rows merge"
    assert rows(page, "#input") == {"Rows": list("421010"), "Datasets": list("320010"), "Files": list("430010")}, page
    assert "Shelf changes to Shown on the page <b>North</b>" in page.all("#public-columns")[0].text, page
    publish(page)

    page.browser.site.fedcat("withdraw", "wells")
    page = review(upload(amina, "water.csv", TABLE))
    assert rows(page, "#input") == {"Rows": list("411110"), "Datasets": list("310110"), "Files": list("410210")}, page


def main() -> None:
    with Site() as site:
        run_tests(amina=site.sign_in("amina"))


if __name__ == "__main__":
    main()
