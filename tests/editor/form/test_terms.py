#!/usr/bin/env python3
"""The terms form, saved terms, pasted columns, and how the review shows them."""
from __future__ import annotations

import csv
import io
import json
import pathlib
import random
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from form.editing import REVIEW, SAVE, dataset, edit, publish, stored  # noqa: E402

BY = "https://creativecommons.org/licenses/by/4.0/"
PARTNERS = {"/terms/access": "request", "/terms/fee": "EUR 90", "/terms/contract": "yes",
            "/policy/purposes/research": "research", "/policy/purposes/ai-training": "prohibited",
            "/policy/rule": "except", "/policy/countries/add": "gcc"}


def answers(user: Browser, name: str) -> dict[str, str]:
    fields = edit(user, name).form(SAVE).fields
    return {key: value for key, value in fields.items() if value and key.startswith(("/terms/", "/policy/"))}


def test_terms_on_request(site: Site, user: Browser) -> None:
    site.publish([dataset("trucks")])
    page = edit(user, "trucks").submit(REVIEW, {**PARTNERS, "/terms/sample": "no link"})
    assert "Enter a web address" in page.all(".error-summary")[0].text, page
    page = page.submit(REVIEW, {"/terms/sample": "https://example.org/sample.csv"})
    before, after = (terms.text for terms in page.all("#list-terms-policy")[0].all(".terms"))
    assert "AI training" not in before and "Prohibited AI training" in after and "On request" in after, page
    assert page.all("#no-inbox"), page
    assert "Fee Added EUR 90" in page.text and "accessFee" not in page.text and "from the source" not in page.text, page
    publish(page)
    expected = {**PARTNERS, "/terms/sample": "https://example.org/sample.csv", "/policy/shown": "yes"}
    expected["/policy/countries/gcc"] = expected.pop("/policy/countries/add")
    assert answers(user, "trucks") == expected
    assert "no changes to save" in edit(user, "trucks").submit(REVIEW).text
    publish(edit(user, "trucks").submit(REVIEW, {"/terms/access": "none"}))
    assert answers(user, "trucks") == {**expected, "/terms/access": "none"}
    assert "EUR 90" not in site.fedcat("show", f"{site.member}/trucks").stdout.split("accessFee")[0]
    assert edit(user, "trucks").submit("Copy").form(SAVE).fields["/terms/fee"] == "EUR 90"


def test_public_links(site: Site, user: Browser) -> None:
    for key, shown in ("downloadURL", 1), ("accessURL", 0):
        files = [{key: f"https://example.org/{key}"}]
        site.publish([{"id": key, "listing": {"title": {"en": key}, "distribution": files}}])
        assert not edit(user, key).all("#public-links")
        for access in ("request", "none", "open"):
            page = edit(user, key).submit(REVIEW, {"/terms/access": access, "/license": BY})
            assert "stay public" not in page.text and bool(page.all("#closed-links")) == (access != "open"), page
            if access != "open":
                assert ("download links stay public" in page.submit("Yes, show them").text) == shown, access


def test_a_licence_does_not_change_the_answer(site: Site, user: Browser) -> None:
    site.publish([dataset("asked", license="All rights reserved")])
    assert answers(user, "asked")["/terms/access"] == "request"
    publish(edit(user, "asked").submit(REVIEW, {"/license": BY}))
    assert answers(user, "asked")["/terms/access"] == "request"


def test_name_with_a_direction_override(site: Site, user: Browser) -> None:
    site.publish([dataset("turned")])
    edit(user, "turned").submit(SAVE, {**PARTNERS, "terms-name": "New\u202e"})
    file = site.dir / "editor/terms.json"
    saved = json.loads(file.read_text())
    file.write_text(json.dumps({**saved, "Old\u202e": saved["New\ufffd"]}))  # as release 0.5.0 wrote it
    for name in "New\ufffd", "Old\ufffd":
        assert edit(user, "turned").submit(name).status == 200
    for _ in range(2):
        user.get("/terms").submit("Delete")
    assert json.loads(file.read_text()) == {}


def test_saved_terms(site: Site, user: Browser) -> None:
    site.publish([dataset("model"), dataset("one", colour="red", sampleURL="https://example.org/1"), dataset("two")],
                 "--format", "datajson")
    assert "were not saved" in edit(user, "model").submit(SAVE, {"terms-name": "Empty"}).text
    assert "were not saved" in edit(user, "model").submit(SAVE, {**PARTNERS, "terms-name": "x" * 300}).text
    edit(user, "model").submit(SAVE, {**PARTNERS, "terms-name": "Partners: <b>"})
    page = user.get("/listings").submit("Change", {"id": ["one"]}).submit("terms").submit("Partners: <b>")
    publish(page.submit(REVIEW))
    publish(edit(user, "two").submit("Partners: <b>").submit(REVIEW))
    marks = {"accessFee": "EUR 90", "contractRequired": True}
    assert stored(site, "one")["extra"] == {**marks, "colour": "red", "sampleURL": "https://example.org/1"}
    assert stored(site, "one")["policy"] == stored(site, "two")["policy"]
    page = user.get("/listings").submit("Change", {"id": ["one"]}).submit("terms")
    publish(page.submit(REVIEW, {"/terms/access": "none"}))
    assert {**marks, "requestsClosed": True}.items() <= stored(site, "one")["extra"].items()
    assert stored(site, "one")["policy"] == stored(site, "two")["policy"]
    search = user.get("/personal-data").form("/personal-data")
    assert ["saved terms" in search.submit({"text": text}).text for text in ("eur 90", "eur 91")] == [True, False]

    rows = {"plain": {"extra": {"colour": "blue"}}, "free": {"license": BY}, "shut": {"accessRights": "non-public"}}
    file = site.work / "rows.jsonl"
    file.write_text("".join(json.dumps({"id": key, "listing": {"title": {"en": key}, **row}}) + "\n"
                            for key, row in rows.items()))
    first = site.work / "first.csv"
    first.write_text("ID,Title\nfirst,First\n")
    site.fedcat("publish", "--source", "erp", "--prefix", "e-", "--accept-layout", str(first))
    page = user.get("/sources/erp")
    publish(next(f for f in page.forms if "terms" in f.fields).submit({"terms": "terms:Partners: <b>"}))
    assert "Partners: <b>" not in user.get("/terms").submit("Delete").text
    events = map(json.loads, (site.dir / "editor/audit.jsonl").read_text().splitlines())
    assert [one["action"] for one in events if one.get("detail") == "Partners: <b>"] == ["terms-save", "terms-delete"]
    site.fedcat("publish", "--source", "erp", "--accept-layout", str(file))
    assert stored(site, "e-plain")["extra"] == {**marks, "colour": "blue"}
    assert stored(site, "e-plain")["policy"] == stored(site, "two")["policy"]
    assert set(stored(site, "e-free")) == {"title", "license"}
    assert set(stored(site, "e-shut")) == {"title", "accessRights"}


def test_pasted_columns(site: Site, user: Browser) -> None:
    site.publish([dataset("orders"), dataset("foreign", tables="twelve")], "--format", "datajson")
    assert "/columns/0" not in edit(user, "foreign").form(SAVE).fields
    full = [{"name": "sku", "type": "text", "description": 'The "item", if any'}, {"name": "net"}]
    for text, columns in [("sku\nnet\n", [{"name": "sku"}, {"name": "net"}]),
                          ("a;b;c;d", [{"name": name} for name in "abcd"]),
                          ('Description\tColumn name\tType\nThe "item", if any\tsku\ttext\n\tnet\t\n', full)]:
        page = edit(user, "orders").submit(REVIEW, {"/columns/0": text})
        assert [name.text for name in page.all(".column-names")[0].all("bdi")] == [c["name"] for c in columns], page
        publish(page)
        assert stored(site, "orders")["extra"]["tables"] == [{"columns": columns}]
    assert "no changes to save" in edit(user, "orders").submit(REVIEW).text
    for text, message in [("a\na", "name of its own"), ('a,"b\nc', "quotation marks"), ("a,b,c,d\n1,2,3,4", "at most"),
                          ("patient,diagnosis,born\n1001,asthma,1970-01-01", "contain data"),
                          ("".join(f"c{n},text,{'long ' * 20}\n" for n in range(2200)), "255 KiB")]:
        page = edit(user, "orders").submit(REVIEW, {"/columns/0": text})
        assert message in page.all(".error-summary")[0].text, page
    publish(page.submit(REVIEW, {"/columns/0": ""}))
    assert "extra" not in stored(site, "orders")


def test_columns_survive_any_quoting(site: Site, user: Browser) -> None:
    seed = 74
    print("seed", seed)
    rng = random.Random(seed)
    site.publish([dataset("quoted")])
    for delimiter in ",;\t":
        rows = [[f"{n}{''.join(rng.choices(['a', 'é', ',', ';', chr(34), ' ', chr(10)], k=5))}z" for _ in range(3)]
                for n in range(40)]
        text = io.StringIO()
        csv.writer(text, delimiter=delimiter).writerows([["name", "type", "description"], *rows])
        shown = edit(user, "quoted").submit(SAVE, {"/columns/0": text.getvalue()}).form(SAVE).fields["/columns/0"]
        assert list(csv.reader(io.StringIO(shown)))[1:] == rows


def main() -> None:
    with Site() as site:
        user = site.sign_in("amina")
        run_tests(site=site, user=user)


if __name__ == "__main__":
    main()
