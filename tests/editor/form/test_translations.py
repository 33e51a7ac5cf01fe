#!/usr/bin/env python3
"""Stored machine translations survive every way of publishing, and appear in searches, pages, exports and the form."""
from __future__ import annotations

import contextlib
import hashlib
import io
import json
import pathlib
import sys
from collections.abc import Iterator
from typing import Any

import openpyxl

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Parser, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from node_requests import ask, fetch, publish_file, put  # noqa: E402
from uploading import listings, publish, review, upload  # noqa: E402

KEY = "fedcat:translations"
TITLE, DESCRIPTION = "Kiebitze am Bodensee", "Brutpaare auf den Wiesen am Ufer."
TEXTS = {"title": {"en": "Lapwings & Lake Constance", "zh": "博登湖的凤头麦鸡", "ar": "طيور الزقزاق عند بحيرة كونستانس"},
         "description": {"en": "Nesting pairs on the meadows.", "zh": "岸边草地上的繁殖对。", "ar": "الأزواج المعششة في المروج."}}


def source(id: str = "birds", **changes: Any) -> bytes:
    return json.dumps({"id": id, "listing": {"title": {"de": TITLE}, "description": {"de": DESCRIPTION},
                                             **changes}}).encode() + b"\n"


def translate(site: Site) -> None:
    current = ask(site, {"op": "version", "id": "birds"})
    listing = current["listing"]
    listing["extra"] = {KEY: {name: {"from": "de", "text": texts,
                                     "original_sha256": hashlib.sha256(listing[name]["de"].encode()).hexdigest()}
                              for name, texts in TEXTS.items()}}
    put(site, {"id": "birds", "listing": listing, "operation": "derive", "expects": "entry", "entry": current["entry"]})
    assert stored(site) == TEXTS


def stored(site: Site) -> Any:
    return {name: record["text"] for name, record in listings(site)["birds"].get("extra", {}).get(KEY, {}).items()}


def test_publish(site: Site, *options: str) -> None:
    assert publish_file(site, source(), *options) == (0, 1)
    assert publish_file(site, source(description={"de": DESCRIPTION.replace(" ", "  ")}), *options) == (0, 1)
    assert publish_file(site, source(version="2"), *options) == (1, 0) and stored(site) == TEXTS
    assert publish_file(site, source(title={"de": TITLE, "en": "Peewits"}), *options) == (1, 0)
    assert sorted(stored(site)["title"]) == ["ar", "zh"]
    assert publish_file(site, source(title={"de": "Reiher"}), *options) == (1, 0)
    assert stored(site) == {"description": TEXTS["description"]}


def test_push(site: Site) -> None:
    token = site.fedcat("token", "make", "library").stdout.strip()
    for content, outcome in ((source(), "unchanged"), (source(version="2"), "changed")):
        body = json.dumps(json.loads(content)["listing"]).encode()
        assert json.loads(fetch(site, "/api/v1/listings/birds", body, token))["outcome"] == outcome
        assert stored(site) == TEXTS


def test_exports(site: Site) -> None:
    for name in ("native", "datajson", "dcat-us-3", "ckan", "jsonld", "turtle", "rdfxml", "ntriples"):
        text = site.fedcat("export", "--format", name).stdout
        is_rdf = name in ("jsonld", "turtle", "rdfxml", "ntriples")
        assert ("zh-t-de-t0-und" in text) == is_rdf and ("Lapwings" in text) == (is_rdf or name == "native"), text
        assert publish_file(site, text.encode(), name="export") == (0, 1), name
    for suffix in ("bib", "ris", "csl.json"):
        cited = fetch(site, f"/listing/nbs/birds.{suffix}?lang=en")
        assert TITLE in cited and "Lapwings" not in cited, cited
    assert KEY not in site.fedcat("show", "nbs/birds").stdout
    relayed = "\n".join(line for line in text.splitlines() if "urn:fedcat:exact" not in line)
    publish_file(site, relayed.encode(), name="export")
    assert listings(site)["birds"]["title"] == {"de": TITLE} and stored(site) == TEXTS


def test_pages(site: Site) -> None:
    for path in ("/?", "/?q=Kiebitze&", "/listing/nbs/birds?"):
        for lang, title in TEXTS["title"].items():
            text = fetch(site, f"{path}lang={lang}")
            shown = {(element.attrs.get("lang"), element.text) for element in Parser(text).open[0].walk()}
            assert {(lang, title), ("de", TITLE)} <= shown and KEY not in text, text
            assert path.startswith("/?") or (lang, TEXTS["description"][lang]) in shown, text
            assert (">Machine translation" in text) == (lang == "en")
        assert "Lapwings" not in fetch(site, f"{path}lang=de")
    assert '<bdi lang="en">Nesting <mark>pairs</mark> on the meadows.' in fetch(site, "/?q=pairs&lang=en")


def test_editor(site: Site, user: Browser) -> None:
    def edit(values: dict[str, str]) -> Any:
        form = user.get("/listing", {"id": "birds"})
        page = form.submit("Review changes", values)
        assert not any(word in form.text + page.text for word in (KEY, "sha256")), page
        return page

    assert "nothing to publish" in review(upload(user, "book.xlsx", user.get("/workbook/listings").body)).text
    assert "no changes to save" in edit({}).text
    assert "There is a problem" in edit({"/title/machine/en": "long " * 1000}).text
    page = edit({"/title/machine/en": "Peewits", "/title/machine/ar": ""})
    assert "Machine translation" in page.text and "Peewits" in page.text, page
    publish(page)
    assert publish_file(site, source()) == (0, 1)
    publish(edit({"/description/de": "Gelege"}))
    assert stored(site) == {"title": {"en": "Peewits", "zh": TEXTS["title"]["zh"]}}
    assert listings(site)["birds"]["extra"][KEY]["title"]["corrected"] == {"en": True}
    publish(edit({"/title/de": "Reiher", "/title/machine/zh": "鹭"}))
    assert stored(site) == {"title": {"zh": "鹭"}}
    publish(edit({"/title/de": "Enten"}))
    assert "extra" not in listings(site)["birds"]


def test_bulk_and_workbook(site: Site, user: Browser) -> None:
    page = user.get("/listings").submit("Change", {"id": ["birds"]}).submit("license")
    publish(page.submit("Review changes", {"/license": "https://creativecommons.org/licenses/by/4.0/"}))
    assert stored(site) == TEXTS
    book, saved = openpyxl.load_workbook(io.BytesIO(user.get("/workbook/listings").body)), io.BytesIO()
    next(cell for sheet in book for row in sheet for cell in row if cell.value == DESCRIPTION).value = "Gelege"
    book.save(saved)
    page = review(upload(user, "book.xlsx", saved.getvalue()))
    # A hosted member's browser signs the bytes in the plan, which also has the old version.
    plan = b"".join(file.read_bytes() for file in (site.dir / "editor" / page.path.lstrip("/")).glob("plan*"))
    assert (plan.count(b"Lapwings"), plan.count(b"Nesting")) == (2, 1)
    publish(page)
    assert stored(site) == {"title": TEXTS["title"]}


def test_source(site: Site) -> None:
    test_publish(site, "--source", "survey")


def test_search(site: Site) -> None:
    def found(*words: str) -> list[str]:
        return [hit["id"] for hit in site.json("search", *words)["hits"]]

    publish_file(site, source("own", title={"en": "Lapwings along the coast of the North Sea"}), name="own.json")
    assert found("lapwing") == ["own", "birds"]
    assert found("凤头麦鸡") == found("الزقزاق") == found('"nesting pairs"') == ["birds"]
    assert found("--language", "zh") == [] and "birds" in found("--language", "de")


@contextlib.contextmanager
def translated(site: Site) -> Iterator[None]:
    publish_file(site, source())
    translate(site)
    yield


def main() -> None:
    with Site() as site:
        user = site.sign_in("amina")
        run_tests(translated, fresh=True, site=site, user=user)


if __name__ == "__main__":
    main()
