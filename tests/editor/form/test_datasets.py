#!/usr/bin/env python3
"""The list of datasets, changes to many of them, and a listing's source in the form."""
from __future__ import annotations

import pathlib
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site, wait_for  # noqa: E402
from runner import run_tests  # noqa: E402
from form.editing import BY, REVIEW, SAVE, dataset, edit, publish, stored, titles  # noqa: E402


def marks(page: Page) -> list[str]:
    return [mark.all("button")[0].attrs["value"].split("/")[1] for mark in page.all(".edited")]


def run_source(site: Site, description: str) -> None:
    table = site.work / "health.csv"
    table.write_text(f"ID,Title,Description,Publish on portal?\n1,Clinics,{description},Yes\n2,Staff,Names,No\n")
    site.fedcat("publish", table, "--source", "health", "--accept-layout")


def test_order_and_pages(site: Site, user: Browser) -> None:
    assert "Nothing is published yet" in user.get("/listings").text
    names = ["Zinc", "apples 10", "Écoles", "Apples 9"]
    site.publish([dataset(f"o-{n}", title=name) for n, name in enumerate(names)])
    assert titles(user, "") == names[::-1] and titles(user, "sort=oldest") == names
    assert titles(user, "sort=title") == ["Apples 9", "apples 10", "Écoles", "Zinc"]
    site.publish([dataset("o-0", title="Barley")])
    assert titles(user, "sort=title")[2] == titles(user, "")[0] == "Barley" and not titles(user, "q=zinc")
    assert titles(user, "q=9+APPLES") == ["Apples 9"]
    assert user.get("/listings").click("Barley").link("Public page").endswith("/listing/nbs/o-0")
    site.publish([dataset(f"p-{n:04}") for n in range(1002)])
    for page in ("41", "9" * 30):
        assert titles(user, f"q=p-&sort=id&page={page}") == ["P-1000", "P-1001"]
    assert titles(user, "page=-1&sort=x&show=y") == titles(user, "")


def test_states(site: Site, user: Browser) -> None:
    site.fedcat("hide", "nbs/o-0", "--reason", "legal")
    site.fedcat("charter", "propose", "--delist", "nbs/o-1", "--reason", "copyright")
    site.fedcat("withdraw", "o-2", "--reason", "Old")
    assert [titles(user, f"q=o-&show={state}") for state in ("hidden", "delisted", "withdrawn", "published")] == [
        ["Barley"], ["apples 10"], ["Écoles"], ["Apples 9"]]
    page = user.get("/").click("Delisted by the council")
    page = page.click("apples 10")
    assert "Public page" not in page.text and "Copyright" in page.all("#hidden")[0].text
    assert "See the decision" in (notice := page.all("#hidden")[0].text) and "operator" not in notice, notice
    site.fedcat("unhide", "nbs/o-0")
    assert not titles(user, "show=hidden")
    for name in ("o-2", "o-3"):
        publish(page := user.get("/listing/erase", {"id": name}).submit(REVIEW, {"confirm": "on"}))
    notice = user.get(page.path).all("#delisted")[0].text
    assert "Delisted by the council (1)" in notice and "stay hidden" in notice, notice
    assert titles(user, "show=withdrawn") == ["o-3", "o-2"] and not titles(user, "show=withdrawn&q=coles")


def test_selected_listings(site: Site, user: Browser) -> None:
    def start(name: str) -> Page:
        return user.get("/listings?q=s-").submit("Change", {"id": ["s-a", "s-b"]}).submit(name)

    def values(name: str) -> list[object]:
        return [stored(site, f"s-{n}").get(name) for n in "abc"]

    site.publish([dataset("s-a", keyword=["old"], license="Own terms"), dataset("s-b", license="notspecified"),
                  dataset("s-c")])
    assert "select at least one" in user.get("/listings").submit("Change").text
    assert start("license").submit(REVIEW).status == 422
    assert start("license").submit(REVIEW, {"property": "title"}).status == 400
    for mode, expected in [("fill", ["Own terms", BY]), ("replace", [BY, BY]), ("remove", [None, None])]:
        publish(start("license").submit(REVIEW, {"/license": BY, "mode": mode}))
        assert values("license") == [*expected, None]
    publish(start("keyword").submit(REVIEW, {"/keyword/en": "new\nold"}))
    assert values("keyword") == [{"und": ["old", "new"]}, {"en": ["new", "old"]}, None]
    page = start("contact").submit(REVIEW, {"/contact/0/name": "Desk", "/contact/0/email": "none"})
    assert page.status == 422 and "Enter one email address" in page.text, page
    publish(page.submit("Add a contact", {"/contact/0/email": ""}).submit(REVIEW, {"/contact/1/name": "Help"}))
    assert values("contact")[1] == [{"name": "Desk"}, {"name": "Help"}]
    page = start("terms").submit("show:/policy/countries", {"/policy/countries/add": "KE"})
    publish(page.submit(REVIEW, {"/policy/countries/add": "UG"}))
    assert {"/policy/countries/KE", "/policy/countries/UG"} <= set(edit(user, "s-a").form(SAVE).fields)


def test_all_that_match(site: Site, user: Browser) -> None:
    page = user.get("/listings?q=p-").submit("Change", {"scope": "all"}).submit("rights")
    assert "1,002 datasets" in page.text, page
    publish(page.submit(REVIEW, {"/rights/en": "Partners only"}))
    assert site.fedcat("export", "--format", "native").stdout.count("Partners only") == 1002


def test_terms(site: Site, user: Browser) -> None:
    def badges(query: str) -> list[str]:
        return [row.all(".badge")[0].text for row in user.get("/listings?q=terms-&sort=id&" + query).all(".pick")]

    site.publish([dataset("terms-1", license=BY), dataset("terms-2", accessRights="restricted"),
                  dataset("terms-3", accessRights="non-public"), dataset("terms-4"), dataset("terms-5", license=BY)])
    site.fedcat("withdraw", "terms-5")
    names = {"open": "Open", "request": "On request", "none": "Not available", "unspecified": "Terms not specified"}
    assert badges("") == list(names.values())
    assert all(badges(f"terms={value}") == [name] for value, name in names.items())
    assert not badges("terms=other") and not user.get("/listings?q=terms-&show=withdrawn").all(".terms-badge")

    page = user.get("/listings?q=terms-").submit("Search", {"terms": "unspecified"})
    publish(page.submit("Change", {"scope": "all"}).submit("license").submit(REVIEW, {"/license": BY}))
    assert badges("") == ["Open", "On request", "Not available", "Open"] and "license" not in stored(site, "terms-2")
    assert not badges("terms=unspecified")


def test_the_charters_licences(site: Site, user: Browser) -> None:
    def offers() -> list[str]:
        return [option.attrs["value"] for option in user.get("/listing/new").all("#field-license")[0].all("option")]

    site.fedcat("charter", "propose", "--licences", f"{BY},https://example.org/terms")
    wait_for(lambda: offers() == ["", BY, "https://example.org/terms"], "the charter's licences")
    assert "/license/other" not in user.get("/listing/new").form(SAVE).fields


def test_sources(site: Site, user: Browser) -> None:
    run_source(site, "First")
    assert titles(user, "source=health") == ["Clinics"] and not titles(user, "source=.&q=clinics")
    assert "Publish on portal?" in user.get("/listings?show=held").text and titles(user, "show=held") == ["health-2"]
    page = edit(user, "health-1")
    assert "health" in page.all("#origin")[0].text and not marks(page), page
    original = stored(site, "health-1")
    field = "/description/" + next(iter(original["description"]))
    publish(page.submit(REVIEW, {field: "Mine", "/version": "2"}))
    page = edit(user, "health-1")
    assert marks(page) == ["description", "version"], page
    page = page.submit("source:/description").submit("source:/version")
    assert not marks(page), page
    publish(page.submit(REVIEW))
    assert stored(site, "health-1") == original


def test_a_value_that_the_log_lacks(site: Site, user: Browser) -> None:
    tag = next(iter(stored(site, "health-1")["description"]))
    run_source(site, "Ask amina@example.org")
    found = user.get("/personal-data").submit("Search", {"text": "Ask amina@example.org"})
    publish(found.submit(REVIEW, {"replacement": "Mine"}))
    page = edit(user, "health-1").submit("source:/description")
    assert "next update of the source" in page.text and b"amina@" not in page.body, page
    page = page.submit("Keep my value")
    assert "next update of the source" not in page.text, page
    publish(page.submit("source:/description").submit(REVIEW))
    assert stored(site, "health-1")["description"] == {tag: "Mine"}
    run_source(site, "Third")
    assert stored(site, "health-1")["description"] == {tag: "Third"}


def test_a_truncated_log(site: Site, user: Browser) -> None:
    site.fedcat("key", "rotate", "--after", "1000000", "--output", site.work / "rotation")
    site.publish([dataset("o-0", title="Revoked"), dataset("late", title="Revoked too")], "--release", "o-0")
    assert titles(user, "q=revoked") == ["Revoked too", "Revoked"]
    site.fedcat("charter", "submit", site.work / "rotation")
    wait_for(lambda: not (site.dir / "member.key.next").exists(), "the new key")
    user.wait("/listings?q=revoked", lambda page: "No datasets were found" in page.text)
    assert titles(user, "q=o-0") == ["Barley"]


def main() -> None:
    with Site() as site:
        user = site.sign_in("amina")
        run_tests(site=site, user=user, in_order=True)


if __name__ == "__main__":
    main()
