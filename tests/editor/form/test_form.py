#!/usr/bin/env python3
"""Editing one listing: the form, conflicts, history, withdrawal and erasure."""
from __future__ import annotations

import json
import pathlib
import re
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from form.editing import REVIEW, SAVE, check_untouched, dataset, edit, publish, stored  # noqa: E402


def test_errors_keep_the_input(site: Site, user: Browser) -> None:
    site.publish([dataset("rice", issued="9 March 2020", colour="<b>red</b>")])
    page = edit(user, "rice")
    ids = [e.attrs["id"] for e in page.root.walk() if "id" in e.attrs]
    assert len(ids) == len(set(ids)) and {"field-theme", "field-description", "field-contact"} <= set(ids)
    assert "<b>red</b>" in page.text and "9 March 2020" in page.text, page
    page = page.submit(REVIEW, {"/issued": "03/04/2021", "/description/und": "One\nTwo"})
    assert "day and month" in page.all(".error-summary")[0].text, page
    assert page.all(".error-summary")[0].all("a")[0].attrs["href"] == "#field-issued"
    site.stop_editor(kill=True)
    site.start_editor()
    page = user.get(page.url)
    assert page.form(SAVE).fields["/issued"] == "03/04/2021"
    page = page.form(SAVE).submit({"/issued": "4 March 2021", "language": "fr"})  # Enter
    page = page.submit("Add a contact", {"/title/fr": "Riz"}).submit("Delete colour", {"/contact/0/name": "Desk"})
    publish(page.submit(REVIEW))
    assert stored(site, "rice") == {
        "identifier": ["rice"], "title": {"und": "Rice", "fr": "Riz"}, "description": {"und": "One\nTwo"},
        "issued": "2021-03-04", "contact": [{"name": "Desk"}]}, stored(site, "rice")
    page = page.submit(SAVE, {"/version": "2"})  # the tab of a published draft continues in a new one
    assert not page.all("#conflict"), page
    publish(page.submit(REVIEW))
    assert stored(site, "rice")["version"] == "2"


def test_new_listing(site: Site, user: Browser) -> None:
    page = user.get("/listing/new").submit(REVIEW, {"/version": "1"})
    assert "Enter a title" in page.text, page
    page = page.submit(REVIEW, {"/title/en": "Rice!", "id": "rice"})
    assert "Another dataset has this ID" in page.text, page
    page = page.submit(SAVE, {"id": "", "/license": "https://creativecommons.org/licenses/by/4.0/"})
    assert re.fullmatch("[0-9a-f]{16}", name := page.form(SAVE).fields["id"]), page
    publish(page.submit(REVIEW, {"/landingPage": "https://example.org/rice"}))
    assert stored(site, name)["title"] == {"en": "Rice!"}
    assert [li.text for li in user.get("/listings?q=RIZ").all(".pick")[0].all("a")] == ["Rice"]


def test_pickers_have_names(user: Browser) -> None:
    page = user.get("/listing/new", headers={"Accept-Language": "fr"})
    names = [e.text for e in page.all("option") + page.all("label.check")]
    assert {"Santé", "Quotidienne", "CC BY-SA 4.0", "swahili"} <= {*names, *map(str.lower, names)}, names
    assert not [name for name in names if "://" in name], names


def test_two_people(site: Site, user: Browser) -> None:
    site.publish([dataset("maize")])
    other = site.sign_in("baraka")
    opened, saved = edit(user, "maize"), edit(user, "maize").submit(SAVE, {"/type": "Survey"})
    publish(edit(other, "maize").submit(REVIEW, {"/version": "theirs", "/issued": "2020"}))
    page = opened.submit(REVIEW, {"/version": "mine"})
    assert "theirs" in page.all("#conflict")[0].text and "Both of you" in page.text, page
    assert (page.form(SAVE).fields["/version"], page.form(SAVE).fields["/issued"]) == ("mine", "2020")
    publish(page.submit(REVIEW))
    page = saved.submit(REVIEW)
    assert page.all("#conflict") and "Both of you" not in page.text, page
    publish(page.submit(REVIEW))
    assert [stored(site, "maize")[key] for key in ("version", "issued", "type")] == ["mine", "2020", "Survey"]


def test_two_tabs(site: Site, user: Browser) -> None:
    site.publish([dataset("tea", distribution=[{"accessURL": f"https://example.org/{n}"} for n in "ab"])])
    tab = edit(user, "tea").submit(SAVE, {"/version": "1"})
    tab.submit(SAVE, {"/type": "Census"})
    assert not tab.submit(SAVE, {"/type": "Census"}).all("#conflict")  # a double click
    page = tab.submit(REVIEW, {"/distribution/1/format": "CSV"})
    assert "Census" in page.all("#conflict")[0].text, page
    publish(page.submit(REVIEW))
    assert (stored(site, "tea")["type"], stored(site, "tea")["distribution"][1]["format"]) == ("Census", "CSV")


def test_a_second_conflict_does_not_hide_the_first(site: Site, user: Browser) -> None:
    site.publish([dataset("millet")])
    tab = edit(user, "millet").submit(SAVE, {"/version": "1"})
    tab.submit(SAVE, {"/version": "2"})
    site.publish([dataset("millet", issued="2020")])
    assert tab.submit(SAVE, {"/version": "3"}).all("#conflict")[0].all("ul.bullets")[-1].text == "Version"


def test_a_discarded_draft_keeps_the_input(site: Site, user: Browser) -> None:
    def discard(form: Page) -> Page:
        user.post(form.path.replace("/form", "/discard"), {"_token": form.form(SAVE).fields["_token"], "confirm": "yes"})
        assert user.get(form.path).status == 404
        return form

    files = [{"accessURL": f"https://example.org/{n}"} for n in "ab"]
    site.publish([dataset("beans", colour="red", distribution=files)])
    page = edit(user, "beans").submit("Add a contact", {"language": "fr", "/language/add/0": "sw"})
    page = discard(page).submit(REVIEW, {"/title/fr": "Haricots", "/contact/0/name": "Desk", "/issued": "soon"})
    assert "discarded" in page.text and page.form(SAVE).fields["/issued"] == "soon", page
    event = json.loads((site.dir / "editor/audit.jsonl").read_text().splitlines()[-1])
    assert (event["action"], event["ids"]) == ("edit", ["beans"]) and event["draft"] in page.path, event
    publish(page.submit(REVIEW, {"/issued": ""}))
    beans = stored(site, "beans")
    assert [beans[key] for key in ("title", "contact", "language", "extra", "distribution")] == [
        {"und": "Beans", "fr": "Haricots"}, [{"name": "Desk"}], ["sw"], {"colour": "red"}, files], beans

    page = discard(edit(user, "beans").submit("remove:/distribution/0"))
    publish(page.submit(SAVE, {"/distribution/0/format": "CSV"}).submit(REVIEW))
    assert stored(site, "beans")["distribution"] == [*files, {**files[1], "format": "CSV"}]

    page = discard(user.get("/listing/new").submit(SAVE, {"/title/en": "Peas"})).submit(SAVE, {"/version": "1"})
    assert [page.form(SAVE).fields[name] for name in ("/title/en", "/version")] == ["Peas", "1"]
    assert re.fullmatch("[0-9a-f]{16}", page.form(SAVE).fields["id"])


def test_many_files(site: Site, user: Browser) -> None:
    site.publish([dataset("many", distribution=[{"accessURL": f"https://example.org/{n}"} for n in range(1000)])])
    page = edit(user, "many").submit("show:/distribution/990")
    assert page.size < 40_000, page.size
    page = page.submit("Add a link", {"/distribution/999/format": "CSV"})
    assert "This list is full" in page.all(".error-summary")[0].text and not page.all(".success"), page
    publish(page.submit("remove:/distribution/0").submit(REVIEW))
    files = stored(site, "many")["distribution"]
    assert len(files) == 999 and files[-1] == {"accessURL": "https://example.org/999", "format": "CSV"}


def test_a_hidden_listing_can_be_corrected(site: Site, user: Browser) -> None:
    site.publish([dataset("census", version="1")])
    site.fedcat("hide", f"{site.member}/census", "--reason", "personal-data")
    assert "Census" in user.get("/listings?q=census").all(".pick")[0].text
    publish(edit(user, "census").submit(REVIEW, {"/version": "2"}))
    assert "Restore this version" in edit(user, "census").click("Version history").text
    site.fedcat("unhide", f"{site.member}/census")
    assert stored(site, "census")["version"] == "2"


def test_withdraw_restore_erase(site: Site, user: Browser) -> None:
    site.publish([dataset("a/b?c", version="1")])
    site.publish([dataset("a/b?c", version="2")])
    opened = edit(user, "a/b?c")
    page = opened.click("Withdraw").submit(REVIEW)
    assert page.status == 422 and "Enter a reason" in page.text, page
    publish(page.submit(REVIEW, {"reason": "Replaced"}))
    assert "was withdrawn while" in opened.submit(REVIEW, {"/version": "3"}).text
    page = user.get("/listings").click("Withdrawn datasets").click("A/B?C")
    assert "Replaced" in page.text, page
    publish(page.forms[-1].submit())
    assert stored(site, "a/b?c")["version"] == "1"
    assert "A/B?C" not in user.get("/listings?show=withdrawn").text
    page = edit(user, "a/b?c").click("Version history").click("Erase all").submit(REVIEW)
    assert page.status == 422, page
    publish(page.submit(REVIEW, {"confirm": "on"}))
    page = edit(user, "a/b?c")
    assert "Restore this version" not in page.text
    assert "was erased, with all its versions" in page.text and "Erase all" not in page.text, page
    assert user.get("/listing?id=unknown").status == 404
    events = [json.loads(line) for line in (site.dir / "editor/audit.jsonl").read_text().splitlines()]
    assert [event["action"] for event in events if "a/b?c" in event.get("ids", [])] == [
        "edit", "withdraw", "edit", "restore", "publish", "edit", "erase"], events
    assert {"withdrawal", "erasure"} <= {event.get("detail") for event in events if event["action"] == "edit"}


def test_erasure_leaves_no_title(site: Site, user: Browser) -> None:
    def copies() -> list[object]:
        return [path for path in (site.dir / "editor").rglob("*") if path.is_file() and b"Wanjiru" in path.read_bytes()]

    publish(user.get("/listing/new").submit(REVIEW, {"/title/en": "Case of Wanjiru", "id": "case"}))
    assert copies()
    page = edit(user, "case").click("Version history").click("Erase all")
    publish(page.submit(REVIEW, {"confirm": "on"}))
    assert not copies(), copies()


def test_untouched_forms_make_no_draft(site: Site, user: Browser) -> None:
    records = [dataset("odd", description="a\u202eb\n\n\tc &amp; d", license="Own terms", theme=["x"], keyword=["a, b"])]
    check_untouched(site, user, records)


def test_the_form_starts_with_the_essentials(site: Site, user: Browser) -> None:
    page = user.get("/listing/new")
    folded = {id(e) for fold in page.all("details") for e in fold.walk()}
    assert [e.attrs["name"] for e in page.root.walk() if e.attrs.get("name", "")[:1] == "/" and id(e) not in folded] == [
        "/title/en", "/description/en", *["/terms/access"] * 3, "/license", "/terms/fee", "/terms/sample",
        "/terms/contract", "/terms/personal_data"]
    page = page.submit(SAVE, {"/title/en": "Folds", "/issued": "soon"})
    assert ["open" in fold.attrs for fold in page.all("details") if fold.all("#field-issued")] == [True]


def test_a_new_url_drops_the_old_facts(site: Site, user: Browser) -> None:
    facts = {"format": "CSV", "mediaType": "text/csv", "byteSize": 9, "checksum": {"algorithm": "md5", "value": "ab"}}
    site.publish([dataset("moved", distribution=[{"downloadURL": f"https://example.org/{n}", **facts} for n in "abc"])])
    url = "https://example.org/new"
    publish(edit(user, "moved").submit(REVIEW, {
        "/distribution/0/downloadURL": url, "/distribution/1/downloadURL": url + "er", "/distribution/1/format": "XLSX",
        "/distribution/2/accessURL": url}))
    files = stored(site, "moved")["distribution"]
    assert [{key: file[key] for key in facts if key in file} for file in files] == [{}, {"format": "XLSX"}, facts], files


def test_purposes_and_countries(site: Site, user: Browser) -> None:
    def found(usage: str) -> bool:
        return "Sales" in site.fedcat("search", "sales", "--usage", usage, status=None).stdout

    site.publish([dataset("sales")])
    page = edit(user, "sales").submit("Update preview", {
        "/policy/purposes/research": "research", "/policy/countries/add": "KE"})
    answer = page.all("#field-answer")[0].text
    assert "Permitted Research" in answer and "Kenya" in answer, answer
    publish(page.submit(REVIEW, {"/policy/countries/add": "UG"}))
    assert all(map(found, ["research in KE", "research in UG", "no:research in FR"]))
    assert not any(map(found, ["commercial in KE", "research in TZ"]))
    page = edit(user, "sales")
    assert "no changes to save" in page.submit(REVIEW).text
    assert "contradict the licence" in page.submit(SAVE, {
        "/terms/access": "open", "/license": "https://creativecommons.org/licenses/by/4.0/"}).text

    custom = [{**stored(site, "sales")["policy"][0], "obligation": {"action": "compensate"}}]
    ticked = ["purposes/research", "countries/KE", "countries/UG"]
    publish(page.submit(REVIEW, {f"/policy/{name}": [] for name in ticked}))
    assert "policy" not in stored(site, "sales")
    page = edit(user, "sales").submit(SAVE, {"/policy": json.dumps(custom)})
    assert "custom policy" in page.text, page
    publish(page.submit(REVIEW, {"/version": "2"}))
    assert stored(site, "sales")["policy"] == custom
    publish(edit(user, "sales").submit(REVIEW, {"/policy/countries/add": "TZ"}))
    assert stored(site, "sales")["policy"][:-1] == custom


def main() -> None:
    with Site() as site:
        run_tests(in_order=True, site=site, user=site.sign_in("amina"))


if __name__ == "__main__":
    main()
