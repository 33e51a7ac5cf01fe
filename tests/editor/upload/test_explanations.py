#!/usr/bin/env python3
"""Rejection reasons and notes are translated, and say what to change."""
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from uploading import listings, publish, review, upload  # noqa: E402

TABLE = (b"Identifier,Title,Description,Download URL\n"
         b"wells,Wells,Depth of wells,https://example.org/wells.csv\n"
         b"wells,Lakes,Area of lakes,https://example.org/lakes.csv\n"
         b"rain,,Daily rain,https://example.org/rain.csv\n"
         b"roads,Roads,Length of roads,files/roads.csv\n"
         b"Source: Water <b>,,,\n")
LINES = b'{"id": "a", "listing": {"title": {"en": "A"}}}\n' \
        b'{"id": "b", "listing": {"title": {"en": "B"}, "issued": "soon"}}\n' \
        b'{"id": "c", "listing": {"title": {"en": "C"}, "colour": "red"}}\n'


def test_rejections_and_notes(user: Browser) -> None:
    path = review(upload(user, "water.csv", TABLE)).path
    for name, part, texts in (
            ("rejected", "#list-rejected", ["Give each dataset its own ID", "Line 2", "Enter a title"]),
            ("notes", "ol.items", ["Write each address in full", "Occurrences: 1", "Example: Source: Water <b>"])):
        english = user.get(path, {"show": name}).all(part)[0]
        assert all(text in english.text for text in texts), english.text
        assert "--" not in english.text and not english.all("details"), english.text
        chinese = user.get(path, {"show": name}, headers={"Accept-Language": "zh"}).all(part)[0]
        assert not any(text in chinese.text for text in texts), chinese.text

    path = review(upload(user, "native.jsonl", LINES)).path
    known, unknown = user.get(path, {"show": "rejected"}).all(".row-rejected")
    assert "year-month-day" in known.text and "Found: soon" in known.text, known.text
    assert "expected a known listing property" in unknown.all("details")[0].text, unknown.text


def test_renumbered_row(site: Site, user: Browser) -> None:
    def prepare(*titles: str) -> Page:
        rows = "".join(f"{number},{title},On {title}\n" for number, title in enumerate(titles, 1))
        return review(upload(user, "sites.csv", f"ID,Title,Description\n{rows}".encode()))

    publish(prepare("Quarries", "Tenants", "Harbours", "Canals"))
    [erased] = [key for key, one in listings(site).items() if "Tenants" in str(one)]
    site.fedcat("withdraw", erased, "--erase")
    page = prepare("Orchards", "Quarries", "Lodgers", "Harbours", "Canals")
    assert "may be an erased or unpublished dataset under another ID" in page.all(".row-rejected")[0].text, page


def test_new_notes(user: Browser) -> None:
    def prepare(*rows: str) -> tuple[Page, list[bool]]:
        content = "Identifier,Title,Description,Download URL\n" + "".join(row + "\n" for row in rows)
        page = review(upload(user, "birds.csv", content.encode()))
        return page, [bool(note.all(".badge")) for note in page.all("ol.items")[0].all("li")]

    owls, terns = "owls,Owls,Nests of owls,files/owls.csv", "terns,Terns,Flocks of terns,files/terns.csv"
    gulls, kites = "gulls,Gulls,Eggs of gulls,files/gulls.csv", "kites,Kites,Roosts,https://example.org/kites.csv"
    page, marks = prepare(owls, terns, kites)
    assert marks == [False, False], page  # the note, and the links that were dropped
    publish(page)
    page, marks = prepare(owls, terns, kites)
    assert marks == [False, False] and "open" not in page.all("#notes")[0].attrs, page
    page, marks = prepare(gulls, owls, terns, kites)
    assert marks == [False, True], page
    page, marks = prepare(owls, terns, kites, "Source: Bird club,,,")
    assert sorted(marks) == [False, False, True] and "open" in page.all("#notes")[0].attrs, page
    publish(prepare(gulls, owls, terns, kites, "Source: Bird club,,,")[0])
    page, marks = prepare(owls, kites, "Total,,,", "Source: Bird society,,,")
    assert sorted(marks) == [False, False, False, True], "notes of one kind differ by their codes, not their examples"


def main() -> None:
    with Site() as site:
        amina = site.sign_in("amina")
        run_tests(site=site, user=amina)


if __name__ == "__main__":
    main()
