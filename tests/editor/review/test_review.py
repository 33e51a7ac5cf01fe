#!/usr/bin/env python3
"""Review, approve and publish drafts: steps 3 and 4 of the steward's path."""
from __future__ import annotations

import json
import pathlib
import re
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site  # noqa: E402
from runner import needs, run_tests  # noqa: E402
from review.reviewing import counts, finish, has_button, ids, post, press, upload  # noqa: E402

LONG = "Rainfall in each county, as measured by the stations of the national network. " * 8


def test_first_upload(site: Site, eve: Browser, ann: Browser) -> Page:
    page = upload(eve, [f'rain,Rain < 5,"{LONG}in 2020.",a;b,desk@example.org',
                        "a/b?c,Maize,Call +254 20 123456,,desk@example.org", "bad,,No title,,",
                        "soil,Soil,,,", "roads,Roads,,,"])
    assert counts(page).items() >= {"new": 4, "rejected": 1, "contacts": 2}.items(), page
    assert "Only an approver can publish" in page.text and not has_button(page, "Publish"), page
    assert eve.post(page.path + "/publish", page.form("/submit").fields).status == 403
    assert re.search(r"(Row|Line) 4.*Title", page.all("#list-rejected")[0].text), page
    contacts = page.click("will become public")
    assert contacts.text.count("desk@example.org") == 1 and contacts.text.count("Not yet public") == 2, contacts

    preview = page.click("Rain < 5")
    assert preview.all("h1")[0].text == "Rain < 5" and "This draft is not published" in preview.text, preview
    assert "signature" not in preview.text and preview.all("cite")[0].text, preview
    for link in preview.all("main")[0].all("a"):
        if link.attrs.get("href", "").startswith("/"):
            assert eve.get(link.attrs["href"]).status == 200, link
    assert eve.get(page.path + "/preview", {"id": "unknown"}).status == 404

    assert "Waiting for approval" in page.submit("Submit for approval").text
    assert ann.get(page.path).submit("Return the draft", {"comment": " "}).status == 422
    ann.get(page.path).submit("Return the draft", {"comment": "Check <i>row 4"})
    assert "Check <i>row 4" in eve.get(page.path).text
    form = ann.get(page.path).form("Publish")
    assert "has changed since you opened it" in form.submit({"digest": "0" * 64}).text
    assert site.fedcat("export", "--format", "native").stdout == ""

    result = finish(form.submit())
    assert "4 new datasets" in result.text, result
    assert result.link("Public page Maize") == "https://data.example.org/listing/nbs/a%2Fb%3Fc"
    assert "Changes published" in form.submit().text  # a double click
    events = [json.loads(line) for line in (site.dir / "editor" / "audit.jsonl").read_text().splitlines()]
    assert [(e["action"], e["user"]) for e in events if e.get("draft") == page.path.split("/")[2]][-4:] == [
        ("submit", "eve"), ("return", "ann"), ("approve", "ann"), ("publish", "ann")], events
    return result


def test_changes(site: Site, eve: Browser, ann: Browser) -> None:
    page = upload(eve, [f'rain,Rain < 5,"{LONG}in 2020. Revised.",a;b,desk@example.org'])
    assert "Removed … " in page.text and "in 2020. Added … " in page.text, page
    draft = upload(eve, [f'rain,Rain < 5,"{LONG}in 2021.",c;b,desk@example.org', "soil,Soil,,,"]).path
    page = ann.get(draft)
    assert counts(page).items() >= {"changed": 1, "unchanged": 1, "missing": 2}.items(), page
    assert [mark.text for mark in page.all("mark")] == ["2020", "2021"] and LONG not in page.text, page
    assert "Keywords Removed a Added c" in page.text, page
    assert LONG in ann.get(draft + "/changes", {"id": "rain"}).text
    assert "Already public" in page.all("#contacts")[0].text
    assert "withdraw_missing" not in page.form("Publish").fields

    press(eve.get(draft), "take", "missing").submit("Submit for approval")
    refused = ann.get(draft).submit("Publish", {"number": "3"})
    assert refused.status == 422, refused
    assert refused.form("Publish").fields["number"] == "3"

    site.publish([{"id": "rain", "listing": {"identifier": ["rain"], "title": {"und": "Changed meanwhile"}}}],
                 "--release", "rain")
    again = finish(refused.submit("Publish", {"number": "2"}))
    assert "Review it again" in again.text and "comes from an edit or an Undo" in again.text, again
    assert "Changed meanwhile" in ann.get(draft + "/preview", {"id": "rain"}).text
    assert "has changed since you opened it" in page.click("Show all (1) Unchanged").text
    assert counts(again)["withdraw"] == 2, again
    press(eve.get(draft), "take", "edited", "rain").submit("Submit for approval")
    result = finish(ann.get(draft).submit("Publish", {"number": "٢"}))
    assert "1 changed dataset" in result.text and "2 withdrawals" in result.text, result


@needs(first=test_first_upload)
def test_receipt(site: Site, first: Page) -> None:
    """The receipt is for the version that the draft signed, which has since been replaced."""
    (site.work / "receipt").write_bytes(first.click("Receipt Rain").body)
    assert "superseded" in site.fedcat("verify", site.work / "receipt", "--json", status=None).stdout


def test_long_draft(site: Site, ann: Browser) -> None:
    page = upload(ann, [f"n{i},Survey {i},,,p{i % 70}@example.org" for i in range(300)])
    assert "another approver must publish" in page.text and not has_button(page, "Publish"), page
    assert ann.post(page.path + "/publish", page.form("/submit").fields).status == 403
    assert ids(page, "new") + ids(page.click("Next"), "new") == [f"n{i}" for i in range(40)], page
    page = page.click("Show all (300)")
    assert page.size < 40000 and "Survey 50" not in page.text and "Survey 50" in page.click("Next").text
    assert ids(page.submit("Search", {"q": "survey 299"}), "new") == ["n299"]
    last = page.click("will become public").click("Next")
    assert last.text.count("Not yet public") == 20 and "Survey 260" in last.click("Show all 4 datasets").text, last
    other = site.sign_in("omar", "editor").get(page.path)
    assert other.browser.post(page.path + "/discard", other.form("/submit").fields).status == 403
    page.submit("Discard the draft")
    assert ann.get(page.path).status == 404


def test_erase_older(site: Site, eve: Browser, ann: Browser) -> None:
    def traces() -> list[str]:
        files = [str(path) for path in (site.dir / "editor").rglob("*") if path.is_file() and b"Wanjiru" in path.read_bytes()]
        return files + [name for name in ("e1", "e2") if "Wanjiru" in ann.get("/listing/history", {"id": name}).text]

    first = ann.get(upload(eve, ["e1,By Wanjiru,,,", "e2,By Wanjiru,,,", "e3,Three,,,"]).path)
    assert "Also erase" not in first.text, first
    finish(first.submit("Publish"))
    page = ann.get(upload(eve, ["e1,One,,,"]).path)
    assert "rase" not in page.text, page
    finish(page.submit("Publish"))
    assert {"e1", "e2"} < set(traces()), traces()

    rows = ["e1,One,,,", "e2,Two,,,", "e3,Three,,,"]
    page = upload(eve, rows)
    assert eve.post(page.path + "/publish", {**page.form("/submit").fields, "erase_older": "yes"}).status == 403
    page = ann.get(post(page, "/submit", {"erase_older": "yes"}).path)
    assert "Also erase the older versions of 2 datasets" in page.text, page
    result = finish(page.submit("Publish"))
    assert "Older versions of 2 datasets erased" in result.text and result.click("Receipt One").status == 200, result
    assert all(text in result.text for text in ("1 changed dataset", "One Unchanged", "Two Changed")), result
    assert traces() == [], traces()
    events = [json.loads(line) for line in (site.dir / "editor" / "audit.jsonl").read_text().splitlines()]
    assert [(e["action"], e["user"], e.get("ids")) for e in events[-3:]] == [
        ("approve-erase-older", "ann", None), ("publish", "ann", ["e1", "e2"]), ("erase-older", "ann", ["e1", "e2"])], events
    assert "Also erase" not in ann.get(upload(eve, rows).path).text


@needs(result=test_first_upload)
def test_links_to_an_assigned_port(site: Site, ann: Browser, result: Page) -> None:
    site.stop_node()
    site.start_node()
    address = (site.dir / "addresses").read_text().split()[-1]
    assert ann.get(result.url).link("Public page").startswith(f"http://{address}/listing/nbs/")


def main() -> None:
    with Site("--two-people", "yes", start=False) as site:
        site.start_node("--public-url=https://data.example.org")
        site.start_editor()
        run_tests(in_order=True, site=site, eve=site.sign_in("eve", "editor"), ann=site.sign_in("ann", "approver"))


if __name__ == "__main__":
    main()
