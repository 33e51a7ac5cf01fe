#!/usr/bin/env python3
"""A hosted company is asked for what readers elsewhere need: a place and an English title."""
from __future__ import annotations

import io
import pathlib
import sys

import openpyxl

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from hosted.kept_member import publish  # noqa: E402
from runner import run_tests  # noqa: E402
from usual.federation import REVIEW, Company, Server, admit, lone_host  # noqa: E402


def test_the_place_is_asked_once(host: Server, ferries: Company) -> None:
    for company, answer, place in (ferries, "Kenya", "KE"), (admit(host, "airline"), "Several countries", None):
        company.get("/").submit(answer)
        assert not company.get("/").all("#first-place")[0].all("form")
        member, = [one for one in host.json("members")["members"] if one["name"] == company.name]
        assert member["details"].get("place") == place


def test_a_foreign_title_can_get_an_english_one(ferries: Company) -> None:
    french = {"Accept-Language": "fr"}
    form = ferries.browser.get(f"{ferries.base}/listing/new", headers=french)
    button = next(one.text for one in form.all("button.primary"))
    publish(form.submit(button, {"id": "ventes", "/title/fr": "Ventes", "/terms/access": "request"}))
    assert ferries.listing("ventes")["title"] == {"fr": "Ventes"} and 'name="/title/en"' in form.html
    publish(ferries.get("/listing", {"id": "ventes"}).submit(REVIEW, {"/title/en": "Sales"}))
    assert ferries.listing("ventes")["title"] == {"fr": "Ventes", "en": "Sales"}
    template = ferries.browser.get(f"{ferries.base}/workbook/template", headers=french)
    headings = next(openpyxl.load_workbook(io.BytesIO(template.body)).active.values)
    assert [name for name in headings if "(en)" in name] == ["Titre (en)\n[title@en]"], headings


run_tests(lone_host, in_order=True)
