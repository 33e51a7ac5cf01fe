#!/usr/bin/env python3
"""Removing personal data, withdrawing and moving datasets, automatic saving and the two-people rule."""
from __future__ import annotations

import json
import pathlib
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import USER_HEADER, Browser, Page, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from form.editing import BY, REVIEW, SAVE, dataset, edit, stored, titles  # noqa: E402
from uploading import listings, publish  # noqa: E402


def run(site: Site, source: str, rows: str, *options: str) -> None:
    table = site.work / "table.csv"
    table.write_text("ID,Title,Description\n" + rows)
    site.fedcat("publish", table, "--source", source, "--prefix", source + "-", "--accept-layout", *options,
                status=None)


def confirm(review: Page, number: int) -> None:
    publish(review, {"number": str(number)} if "number" in review.form("/publish").fields else {})


def find(user: Browser, text: str) -> Page:
    return user.get("/personal-data").submit("Search", {"text": text})


def drafts(site: Site) -> set[str]:
    return {path.name for path in (site.dir / "editor/drafts").iterdir()}


def test_personal_data(site: Site, user: Browser) -> None:
    rows = "1,Wells,Ask ZOË  Quill first\n2,Pumps,Hand\n"
    run(site, "water", rows)
    site.publish([dataset("old", description="By Zoë\u00a0Quill"), dataset("gone", description="Zoë Quill's"),
                  dataset("deep", **{"Keeper": "Zoe\u0308 Quill", "Zoë Quill's note": "x"}), dataset("namesake",
                  description="Zoë Quill, the poet"),
                  dataset("file", distribution=[{"title": "Zoë Quill", "downloadURL": "https://example.org/a.csv"}])])
    site.publish([dataset("old", description="By the desk")])
    site.fedcat("withdraw", "gone", "--reason", "Old")
    assert sorted(titles(user, "q=quill")) == ["Deep", "File", "Namesake", "Wells"]
    assert titles(user, "q=quill&show=withdrawn") == ["Gone"] and titles(user, "q=a.csv+QUILL") == ["File"]
    assert find(user, " ").status == 422
    page = find(user, " zoë quill ")
    found = {row.all("a")[0].text: row.text for row in page.all(".mentions")[0].all("li")}
    assert sorted(found) == ["Deep", "File", "Gone", "Namesake", "Old", "Wells"], page
    assert "Older version" in found["Old"] and "Older version" not in found["Wells"], page
    assert not any("quill" in e.attrs.get("href", e.attrs.get("action", "")).lower() for e in page.root.walk())
    assert page.submit(REVIEW, {"replacement": "not Zoë Quill"}).status == 422
    review = page.submit(REVIEW, {"replacement": "the desk", "skip": "namesake"})
    assert "Gone" in review.text, review.text
    confirm(review, 1)
    result = user.get(review.form("/publish").element.attrs["action"].removesuffix("/publish"))
    assert "Changes published" in result.text and "Gone" not in result.text, result.text
    assert [row.all("a")[0].text for row in find(user, "quill").all(".mentions")[0].all("li")] == ["Namesake"]
    assert list(stored(site, "water-1")["description"].values()) == ["Ask the desk first"]
    assert stored(site, "deep")["extra"] == {"Keeper": "the desk"}
    confirm(find(user, "quill").submit(REVIEW, {"mode": "erase"}), 1)
    for again in (rows, rows.replace("first", "again")):
        run(site, "water", again)
        assert "No datasets were found" in find(user, "quill").text
    kept = [*site.work.glob("*.log"), *(site.dir / "editor").rglob("*")]
    assert not [path for path in kept if path.is_file() and b"quill" in path.read_bytes().lower()]


def test_personal_data_without_accents(site: Site, user: Browser) -> None:
    for name, typed, others in (("Peñalosa", "penalosa", ("Pen\u0303alosa", "Penalosa")),
                                ("Göran", "göran", ("Goran", "Görans"))):
        source = typed[0]
        run(site, source, f"1,Wells {source},Ask {name} first\n")
        confirm(find(user, typed).submit(REVIEW, {"replacement": "us"}), 0)
        for spelling in (name, *others):
            run(site, source, f"1,Wells {source},Ask {name} first\n2,Pumps,By {spelling}\n3,Taps {source},Hand\n")
            assert f"{source}-3" in listings(site) and f"{source}-2" not in listings(site), spelling
        assert list(stored(site, f"{source}-1")["description"].values()) == ["Ask us first"]
    history = user.get("/listing/history?id=p-1").text
    assert "Earlier versions erased" in history and "Withdrawn" not in history, history


def test_removal_leaves_a_valid_listing(site: Site, user: Browser) -> None:
    site.publish([dataset("solo", title="Okoro", landingPage="https://example.org/~okoro/",
                          contactPoint={"fn": "Desk", "hasEmail": "mailto:okoro@example.org"})])
    confirm(find(user, "okoro").submit(REVIEW), 0)
    assert stored(site, "solo") == {"identifier": ["solo"], "title": {"und": "…"}, "contact": [{"name": "Desk"}]}
    link = "https://example.org/In%C3%A9s%20Vidal.pdf"
    site.publish([dataset("farms", description=f"Covers 5%ab of farms. See {link}\nor the desk.", landingPage=link)])
    confirm(find(user, "inés vidal").submit(REVIEW, {"replacement": "the desk"}), 0)
    assert list(stored(site, "farms")["description"].values()) == ["Covers 5%ab of farms. See \nor the desk."]
    assert "Vidal" not in str(stored(site, "farms")) and "No datasets were found" in find(user, "vidal").text


def test_lacking(site: Site, user: Browser) -> None:
    site.publish([dataset("own", license="Own terms")])
    page = user.get("/listings/change?lacking=license")
    assert f"{len(listings(site)) - 1} datasets" in page.text, page
    publish(page.submit(REVIEW, {"/license": BY}))
    publish(user.get("/listings/change?lacking=contact").submit(REVIEW, {"/contact/0/email": "data@example.org"}))
    run(site, "water", "1,Wells,Deep\n2,Pumps,Changed\n")
    pumps = stored(site, "water-2")
    assert (pumps["license"], pumps["contact"]) == (BY, [{"email": "data@example.org"}]), pumps
    assert "Changed" in pumps["description"].values() and stored(site, "own")["license"] == "Own terms"
    assert "No datasets were found" in user.get("/listings/change?lacking=license").text
    assert user.get("/listings/change?lacking=title").status == 404


def test_move_and_withdraw(site: Site, user: Browser) -> None:
    def check(description: str) -> None:
        assert titles(user, "q=pumps") == titles(user, "q=pumps&source=farm") == ["Pumps"]
        pumps = stored(site, "water-2")
        assert (list(pumps["description"].values()), pumps["license"]) == ([description], BY), pumps

    run(site, "farm", "7,Maize,Yields\n")
    page = user.get("/listings").submit("move", {"id": "water-2"})
    assert page.submit(REVIEW, {"target": "none"}).status == 422
    review = page.submit(REVIEW, {"target": "farm"})
    assert "Moves to the source “farm”" in review.text and "Stays as it is" not in review.text, review.text
    assert review.all("#decision")[0].text.endswith("Publish 1 change"), review.text
    publish(review)
    for source, rows in [("farm", "7,Maize,Yields\n"), ("water", "1,Wells,Deep\n"),
                         ("water", "1,Wells,Deep\n2,Pumps,Stale\n")]:
        run(site, source, rows, "--withdraw-missing", "--yes")
        check("Changed")
    for description in ("Changed", "Newer"):
        run(site, "farm", f"7,Maize,Yields\n8,Pumps,{description}\n", "--withdraw-missing", "--yes")
        check(description)
    run(site, "farm", "7,Maize,Yields\n", "--withdraw-missing", "--yes")
    assert titles(user, "q=pumps&show=withdrawn") == ["Pumps"]
    page = user.get("/listings").submit("withdraw", {"id": ["own", "solo"]})
    assert page.submit(REVIEW, {"reason": " "}).status == 422
    confirm(page.submit(REVIEW, {"reason": "Replaced"}), 2)
    assert not {"own", "solo"} & set(listings(site))


def test_other_contact_details(site: Site, user: Browser) -> None:
    def offers(page: Page) -> list[str]:
        return [box.attrs["value"] for box in page.all("#contacts")[0].all("input")]

    rows = "1,Springs,Ask Ines Marlow or i.mw@example.org first\n"
    run(site, "hills", rows)
    site.publish([{"id": "tanks", "listing": {
        "title": {"en": "Tanks"}, "description": {"en": "By Ines Marlow, I.MW [at] example.org, or desk@example.org"},
        "contact": [{"name": "Ines", "email": "I.MW@example.org", "phone": "+254 20 765432"}]}}])
    site.publish([dataset("taps", description="Ines Marlow"), dataset("apart", description="Ask other@example.org")])
    site.publish([dataset("taps", description="Ask i.mw@example.org")])
    page = find(user, "Ines Marlow")
    chosen = ["i.mw@example.org", "i.mw [at] example.org", "+254 20 765432", "Ines"]
    assert sorted(offers(page)) == sorted([*chosen, "desk@example.org"]), offers(page)
    assert "contact" not in page.form(REVIEW).fields and page.all("#unsearched"), page
    assert page.submit(REVIEW, {"contact": ["abc"] * 51}).status == 404
    refused = page.submit(REVIEW, {"contact": chosen, "replacement": "i.mw@example.org"})
    assert refused.status == 422, refused
    publish(refused.submit(REVIEW, {"replacement": "us"}))
    tanks = stored(site, "tanks")
    assert "contact" not in tanks and tanks["description"] == {"en": "By us, , or desk@example.org"}, tanks
    run(site, "hills", rows + "2,Streams,Ask i.mw@example.org\n")
    for text in ("marlow", "i.mw", "765432"):
        assert "No datasets were found" in (page := find(user, text)).text, page
    kept = [*site.work.glob("*.log"), *(site.dir / "editor").rglob("*")]
    assert not [path for path in kept if path.is_file() and b"765432" in path.read_bytes()]


def test_erasing_withdrawn_datasets_needs_no_number(site: Site, user: Browser) -> None:
    names = [f"retired-{number}" for number in range(len(listings(site)))]
    site.publish([dataset(name, description="Kept by Tomas Brandt") for name in names])
    assert "more than 20%" in find(user, "Brandt").submit(REVIEW, {"mode": "erase"}).text
    confirm(user.get("/listings").submit("withdraw", {"id": names}).submit(REVIEW, {"reason": "Old"}), len(names))
    review = find(user, "Brandt").submit(REVIEW)
    assert "20%" not in review.text, review
    publish(review)
    assert "No datasets were found" in find(user, "Brandt").text


def test_automatic_saving(site: Site, user: Browser) -> None:
    def save(page: Page, values: dict[str, str]) -> Page:
        """Do what the page's script does, and return the page with the form's new action and revision."""
        form = page.form(SAVE)
        fields = {**form.fields, **values, "action": "autosave"}
        saved = json.loads(user.post(form.element.attrs["action"], fields).body)
        form.element.attrs["action"] = f"/drafts/{saved['draft']}/form"
        next(e for e in page.all("input") if e.attrs.get("name") == "autosaved").attrs["value"] = str(saved["revision"])
        return page

    def clashes(page: Page) -> str:
        return page.all("#conflict")[0].text.partition("would replace the other:")[2].strip()

    before = drafts(site)
    page = save(save(edit(user, "old"), {"/version": "1"}), {"/version": "12", "/issued": "4 Ma"})
    assert edit(user, "old").form(SAVE).fields["/issued"] == "4 Ma" and "version" not in stored(site, "old")
    assert len(drafts(site) - before) == 1
    publish(page.submit(REVIEW, {"/version": "123"}))
    assert stored(site, "old")["version"] == "123" and "issued" not in stored(site, "old")

    page = save(edit(user, "old"), {"/version": "4"})
    site.publish([dataset("old", description="By a colleague", version="123")])
    page = save(save(page, {"/version": "45"}), {"/version": "456"}).submit(REVIEW, {"/version": "456"})
    assert "changed while you were editing" in page.text and "Both of you" not in page.text, page
    publish(page.submit(REVIEW))
    assert (stored(site, "old")["version"], stored(site, "old")["description"]) == ("456", {"und": "By a colleague"})

    page = edit(user, "old")
    site.publish([{"id": "old", "listing": {**stored(site, "old"), "version": "theirs", "issued": "2020"}}])
    page = save(page, {"/version": "mine"}).submit(REVIEW, {"/version": "mine"})
    assert "theirs" in page.all("#conflict")[0].text and clashes(page) == "Version", page

    other_tab = user.get(page.path)
    other_tab.submit(SAVE, {"/version": "there", "/type": "Census"})
    page = save(page, {"/version": "here"}).submit(REVIEW, {"/version": "here"})
    assert "another window" in page.text and clashes(page) == "Version", page
    publish(page.submit(REVIEW))
    assert [stored(site, "old")[key] for key in ("version", "issued", "type")] == ["here", "2020", "Census"]

    site.publish([dataset("tides", accessRights="public")])
    page = edit(user, "tides")
    site.publish([dataset("tides", accessRights="restricted")])
    page = save(page, {"/version": "1"})
    draft = user.get(page.form(SAVE).element.attrs["action"].removesuffix("/form"))
    assert draft.status == 200 and not any(f.element.attrs["action"].endswith("/publish") for f in draft.forms), draft
    publish(page.submit(REVIEW, {"/version": "1"}).submit(REVIEW))
    assert [stored(site, "tides")[key] for key in ("version", "accessRights")] == ["1", "restricted"]

    page = edit(user, "tides")
    site.fedcat("withdraw", "tides", "--reason", "Old")
    page = save(page, {"/version": "2"}).submit(REVIEW, {"/version": "2"})
    assert "withdrawn" in page.all("#conflict")[0].text, page

    page = save(user.get("/listing/new"), {"/title/en": "Ri"})
    assert not user.get(page.form(SAVE).element.attrs["action"]).all(".error-summary")
    assert page.form(SAVE).fields["id"] == ""
    publish(page.submit(REVIEW, {"id": "rivers", "/title/en": "Rivers"}))
    assert stored(site, "rivers") == {"title": {"en": "Rivers"}}


def test_copy(site: Site, user: Browser) -> None:
    assert edit(user, "deep").forms[0].element.attrs["id"] == "listing"
    page = edit(user, "deep").submit("Copy")
    publish(page.submit(REVIEW, {"id": "deeper", "/title/und": "Deeper", "/landingPage": "https://example.org/deeper"}))
    original = stored(site, "deep")
    assert stored(site, "deeper") == {"title": {"und": "Deeper"}, "license": BY, "contact": original["contact"],
                                      "landingPage": "https://example.org/deeper"}


def test_an_admin_turns_the_rule_on(site: Site, user: Browser) -> None:
    site.fedcat("editor", "role", "amina", "editor")
    admin = site.sign_in("root", "admin")
    assert "needs two approvers" in admin.get("/colleagues").submit("Turn on the rule").text
    site.fedcat("editor", "role", "amina", "approver")
    form = admin.get("/colleagues").form("/two-people")
    assert user.post("/two-people", {"_token": edit(user, "old").form(SAVE).fields["_token"]}).status == 403
    assert "The rule is on" in form.submit().text and (site.dir / "editor/two-people").exists()
    assert "Turned on the two-people rule" in admin.get("/audit").text
    site.stop_editor()
    site.start_editor()
    assert "The rule is on" in admin.get("/colleagues").text


def test_an_approver_may_only_leave_rows_out(site: Site, user: Browser) -> None:
    def choose(page: Page, label: str) -> Page:
        return admin.get(page.submit(label).path)

    def prepare(rights: str) -> Page:
        page = user.get("/listings").submit("Change", {"id": ["old", "deep"]}).submit("rights")
        return admin.get(page.submit(REVIEW, {"/rights/en": rights}).submit("Submit for approval").path)

    admin = Browser(site, {**user.headers, USER_HEADER: "root"})
    publish(choose(prepare("First"), "Do not update"))
    assert sorted("rights" in stored(site, name) for name in ("old", "deep")) == [False, True]
    page = choose(choose(prepare("Second"), "Do not update"), "Include")
    assert json.loads((site.dir / "editor" / page.path[1:] / "draft.json").read_text())["people"] == ["amina", "root"]


def main() -> None:
    with Site() as site:
        user = site.sign_in("amina")
        run_tests(site=site, user=user, in_order=True)


if __name__ == "__main__":
    main()
