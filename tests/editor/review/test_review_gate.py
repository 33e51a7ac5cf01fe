#!/usr/bin/env python3
"""The review shows what the gate holds or keeps back, and only a choice confirms it."""
from __future__ import annotations

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site, wait_for  # noqa: E402
from runner import run_tests  # noqa: E402
from portals.connecting import ALLOW, Portal  # noqa: E402
from review.reviewing import counts, has_button, ids, post, press, two_people  # noqa: E402
from review.source_rows import prepare  # noqa: E402
from node_requests import call  # noqa: E402
from upload.answering import field  # noqa: E402
from uploading import listings, meanings, publish, review, settle, upload  # noqa: E402

REVIEW = "Review changes"
FARMS = "ID,Title,Description,Access rights\n1,Farms,Census of {},{}\n2,Herds,Cattle by county,{}\n"


def update(user: Browser, source: str, content: str, name: str = "list.csv") -> Page:
    form = user.get("/upload", {"source": source})
    return review(settle(form.submit("Upload and continue", files={"file": (name, content.encode())})))


def run(site: Site, source: str, content: str, name: str = "list.csv", *options: str) -> None:
    (site.work / name).write_text(content)
    site.fedcat("publish", site.work / name, "--source", source, "--accept-layout", *options)


def table(*titles: str) -> str:
    return "Title,Description,Link\n" + "".join(f"{one},About {one},https://example.org/{one}.csv\n" for one in titles)


def titled(site: Site, title: str) -> list[str]:
    return [key for key, listing in listings(site).items() if title in listing["title"].values()]


def access(site: Site) -> list[str | None]:
    return [listing.get("accessRights") for _, listing in sorted(listings(site).items())]


def is_in_drafts(site: Site, word: bytes) -> bool:
    site.stop_editor()
    is_found = any(word in path.read_bytes() for path in site.dir.glob("editor/drafts/*/*"))
    site.start_editor()
    return is_found


def test_decide_reopens_the_last_upload(site: Site, ann: Browser, ben: Browser) -> None:
    bees = "ID,Title,Description,Access rights,Licence\nb,Bee colonies,Hives in {},{}\n"
    run(site, "bees", bees.format(2020, "restricted,CC-BY-NC-4.0"), "list.csv", "--prefix", "bees-")
    page = update(ann, "bees", bees.format(2021, "public,CC0-1.0"))
    assert ids(page, "loosened") == ["bees-b"] and len(page.all(".values")) == 2, page
    assert "Make “Bee colonies” less restricted? Waiting" in page.text, page
    page = ben.get(page.path)
    assert "Publish 1 change" in page.all("#decision")[0].text, page
    publish(page)
    page = review(settle(ann.get("/").submit("Decide")))
    publish(ben.get(press(page, "take", "loosened", "bees-b").path))
    assert "public" in listings(site)["bees-b"]["accessRights"].lower() and "CC0" in str(listings(site)["bees-b"])
    assert not ann.get("/").all(".task-decision")

    # After a run of the command, the last upload is out of date.
    run(site, "bees", bees.format(2022, "restricted,CC0-1.0"))
    run(site, "bees", bees.format(2022, ",CC0-1.0"))
    page = ann.get("/").submit("Decide")
    assert page.path == "/upload" and "To answer, upload the file again" in page.text, page


def test_restrictions(site: Site, ann: Browser, ben: Browser) -> None:
    run(site, "farms", FARMS.format(2020, "restricted", "restricted"))
    page = update(ann, "farms", FARMS.format(2021, "", "public"))
    assert (ids(page, "absent"), ids(page, "loosened")) == (["1"], ["2"]), page
    publish(ben.get(page.path))
    assert access(site) == ["restricted"] * 2 and "2021" in str(listings(site))
    assert "The source no longer states" in ann.get("/").all(".task-decision")[0].text

    page = update(ann, "farms", FARMS.format(2021, "", "public"))
    page = press(press(ben.get(page.path), "take", "absent", "1"), "take", "loosened", "2")
    assert not has_button(page, "Publish"), page
    publish(site.sign_in("cai").get(page.path))
    assert access(site) == [None, "public"]
    assert not ann.get("/").all(".task-decision") and not ann.get("/").all(".task-loosened")
    assert "nothing to publish" in update(ann, "farms", FARMS.format(2021, "", "public")).text


def test_refusals_and_approvals(site: Site, ann: Browser, ben: Browser) -> None:
    """An author may publish only the version that the last person to change the draft has submitted."""
    run(site, "farms", FARMS.format(2020, "restricted", "restricted"))
    rows = FARMS.format(2021, "", "public")
    page = post(update(ann, "farms", rows), "/submit", {})
    page = press(ben.get(page.path), "take", "loosened", "2")
    assert not has_button(page, "Publish") and not has_button(ann.get(page.path), "Publish"), page
    post(site.sign_in("cai").get(page.path), "/submit", {})
    assert not has_button(ann.get(page.path), "Publish")
    assert not has_button(post(ben.get(page.path), "/submit", {}), "Publish")
    publish(press(ann.get(page.path), "keep", "absent", "1"))
    assert access(site) == ["restricted", "public"] and not ann.get("/").all(".task-decision")
    run(site, "farms", rows.replace("2021", "2022"))
    assert access(site) == ["restricted", "public"] and not ann.get("/").all(".task-decision")


def test_a_left_out_row_takes_stricter_terms(site: Site, ann: Browser, ben: Browser) -> None:
    run(site, "farms", FARMS.format(2020, "public", "public"))
    page = update(ann, "farms", FARMS.format("Check", "restricted", "public"))
    publish(press(ben.get(page.path), "out", "terms-accessRights", "1"))
    assert access(site)[0] == "restricted" and "Check" not in str(listings(site))
    rows = FARMS.format("Check", "non-public", "public")
    publish(ben.get(update(ann, "farms", rows).path))
    assert access(site)[0] == "non-public" and "Check" not in str(listings(site))
    publish(ben.get(press(update(ann, "farms", rows), "in", "left-out", "1").path))
    assert "Check" in str(listings(site))


def title(site: Site, listing: str) -> str:
    return str(next(iter(listings(site)[listing]["title"].values())))


def test_unattended_run(site: Site, ann: Browser) -> None:
    run(site, "farms", FARMS.format(2020, "restricted", "restricted"))
    for path in ("/", "/sources/farms"):
        run(site, "farms", FARMS.format(2020, "", "public"))
        page = ann.get(path)
        assert [row.text for row in page.all(".task-decision")[0].all("p")] == [
            f"{title(site, '1')} The source no longer states a restriction."], page
        assert f"(1) farms · {title(site, '2')}" in page.all(".task-loosened")[0].text, page


def test_a_waiting_row_is_renumbered(site: Site, ann: Browser, ben: Browser) -> None:
    """Its new number identifies it when only its title is left of the published version."""
    heading = "ID,Title,Description,Classification\n"
    run(site, "gates", heading + "1,Sluices,All sluices,Open\n2,Weirs,All weirs,Open\n")
    rows = heading + "1,Weirs,All weirs,Open\n2,Sluices,All sluices,\n"
    run(site, "gates", heading + "1,Sluices,All sluices,\n2,Weirs,All weirs,Open\n")
    publish(ben.get(update(ann, "gates", rows).path))
    page = update(ann, "gates", rows.replace("All sluices", "Gates in canals"))
    assert "Missing from the file" not in page.text and "stays public" in page.text, page
    page.submit("Discard the draft", follow=False)
    run(site, "gates", rows.replace("sluices,", "sluices,Open"))


def test_undecided_values(site: Site, ann: Browser, ben: Browser) -> None:
    def waiting() -> list[str]:
        return [one.text for section in ann.get("/").all(".task-decision") for one in section.all("p")]

    rows = "ID,Title,Classification\n1,Parks,Open\n2,Pay,Confidential\n"
    run(site, "parks", rows + "3,Keys,Open\n")
    assert not waiting()
    rows += "3,Keys,Official\n4,Moles,Tier B\n"
    run(site, "parks", rows)
    assert not titled(site, "Keys")
    assert waiting() == ["3 Classification Official New value", "4 Classification Tier B New value"], waiting()
    site.fedcat("source", "set", "parks", "--public", "Classification=Official")
    run(site, "parks", rows)
    assert waiting() == ["4 Classification Tier B New value"] and titled(site, "Keys"), waiting()
    page = ann.get(update(ann, "parks", rows).path + "/columns")
    publish(ben.get(review(page, meanings(page, {"Tier B": "private"})).path))
    assert not waiting() and not titled(site, "Moles"), waiting()

    run(site, "bees", "ID,Title,Keeper\n1,Hives,Ann\n", "list.csv", "--map", "Keeper=omit")
    other = ("data.json", json.dumps({"dataset": [{"identifier": "1", "title": "Hives"}]}).encode())
    page = settle(ann.get("/upload", {"source": "bees"}).submit("Upload and continue", files={"file": other}))
    assert "its file must be a table" in page.text, page


def test_deliberate_edits(site: Site, ann: Browser, ben: Browser) -> None:
    run(site, "farms", FARMS.format(2020, "", ""))
    run(site, "farms", FARMS.format(2020, "restricted", "restricted"))
    page = ann.get("/listing?id=1").click("Version history").forms[-1].submit()
    publish(ben.get(press(page, "take", "loosened", "1").path))
    page = ann.get("/listings").submit("Change", {"id": ["2"]}).submit("accessRights")
    publish(ben.get(page.submit(REVIEW, {"mode": "remove"}).path))
    assert access(site) == [None, None]
    for value in ("restricted", "public", "restricted", ""):
        publish(ben.get(ann.get("/listing?id=1").submit(REVIEW, {"/accessRights": value}).path))
        assert access(site)[0] == (value or None)
    site.fedcat("withdraw", "2")
    publish(ben.get(ann.get("/listings?show=withdrawn").click("Herds").forms[-1].submit().path))
    assert access(site) == [None, None]


def test_erased_text(site: Site, ann: Browser, ben: Browser) -> None:
    run(site, "farms", FARMS.format("Zebulon", "", ""))
    page = update(ann, "farms", FARMS.format(2020, "", ""))
    publish(ben.get(post(page, "/submit", {"erase_older": "yes"}).path))
    page = update(ann, "farms", FARMS.format("Zebulon", "", "restricted"))
    assert ids(page, "erased") == ["1"], page
    publish(ben.get(page.path))
    assert "Zebulon" not in str(listings(site)) and not is_in_drafts(site, b"Zebulon")

    page = ann.get("/listing?id=1")
    name = next(name for name in page.form(REVIEW).fields if name.startswith("/description/"))
    page = page.submit(REVIEW, {name: "Census of Zebulon"})
    publish(ben.get(press(page, "take", "erased", "1").path))
    assert "Zebulon" in str(listings(site))


def test_removed_personal_data(site: Site, ann: Browser, ben: Browser) -> None:
    def remove(text: str) -> Page:
        return ann.get("/personal-data").submit("Search", {"text": text}).submit(REVIEW, {"skip": "3"})

    def mentions() -> list[str]:
        return sorted(key for key, listing in listings(site).items() if "quill" in json.dumps(listing).lower())

    heading = "ID,Title,Description,Access rights,Keywords,Link,Desk\n"
    rows = "1,Farms,Ask Zoë Quill,,,,\n3,Poems,By Zoë Quill,,,,\n"
    rows += "".join(f"{number},Herd {number},Cattle,,,,\n" for number in "245")
    run(site, "farms", heading + rows, "list.csv", "--map", "Desk=extra")
    site.fedcat("backup", site.work / "before")
    remove("cattle").submit("Discard the draft", follow=False)
    publish(ben.get(remove("zoë quill").path))
    rows = ("1,Farms,Ask Zoë Quill,,,,\n3,Poems,Written by Zoë Quill,,,,\n2,Herd 2,ZOË  QUILL counts,restricted,,,\n"
            "4,Herd 4,Cattle,,Zoë Quill,,Zoë Quill's\n5,Herd 5,Cattle,,,https://example.org/Zo%C3%AB%20Quill.csv,\n"
            "6,Wells,See Zoë Quill,,,,\n7,Pens,For cattle,,,,\n")
    for _ in range(2):
        run(site, "farms", heading + rows, "list.csv", "--yes")
        assert mentions() == ["3"] and "Written" in str(listings(site)["3"]) and titled(site, "Pens")
        assert listings(site)["2"]["accessRights"] == "restricted"
        site.stop_editor()
        site.stop_node()
        site.fedcat("restore", site.work / "before", "--yes")
        site.start_node()
        site.start_editor()
    page = update(ann, "farms", heading + rows)
    assert (ids(page, "erased"), ids(page, "held")) == (["2", "4", "4", "5"], ["6"]), page
    assert "dataset that was erased" not in page.text + ann.get("/").text, page
    page = press(ben.get(page.path), "in", "held", "6")
    assert "An erased value would" in page.all(".alert")[0].text, page
    publish(site.sign_in("cai").get(page.path))
    run(site, "farms", heading + rows.replace("See", "Ask"))
    assert mentions() == ["3", "6"] and "Ask" in str(listings(site)["6"])
    run(site, "other", table("Zoë Quill's maps"))
    assert "removed as personal data" in site.fedcat("source", "show", "other").stdout and len(mentions()) == 2
    for more in ({}, {"Zoë Quill's note": "Checked", "description": "Daily"}):
        record = {"identifier": "rain", "title": "Rain", "description": "Hourly", **more}
        run(site, "rain", json.dumps({"dataset": [record]}), "data.json")
    assert "Daily" in str(listings(site)[titled(site, "Rain")[0]]) and len(mentions()) == 2


def test_reworded_erased_text(site: Site, ann: Browser, ben: Browser) -> None:
    rows = ("ID,Title,Description,Link\n1,Farms,Ask Zebulon{0},\n"
            "2,Herds{1},Zebulon counts{0},https://example.org/h.csv\n")
    run(site, "farms", rows.format("", ""))
    for key in "12":
        page = ann.get(f"/listing?id={key}")
        name = next(name for name in page.form(REVIEW).fields if name.startswith("/description/"))
        page = page.submit(REVIEW, {name: "Census"})
        publish(ben.get(post(page, "/submit", {"erase_older": "yes"}).path))
    page = ann.get("/listing?id=2")
    name = next(name for name in page.form(REVIEW).fields if name.startswith("/title/"))
    publish(ben.get(page.submit(REVIEW, {name: "Cattle"}).path))

    page = update(ann, "farms", rows.format(" today", " of cows"))
    assert (ids(page, "erased"), ids(page, "edited")) == (["1", "2"], ["2"]), page
    assert "take erased" not in [button.attrs["value"] for button in page.form("/rows").buttons], page
    post(page, "/rows", {"choice": "take erased"})
    publish(ben.get(press(ann.get(page.path), "take", "erased", "2").path))
    assert ["Zebulon" in str(listings(site)[key]) for key in "12"] == [False, True]


def test_held_but_public(site: Site, ann: Browser, ben: Browser) -> None:
    rows = "ID,Title,Description,Licence,Remarks\n1,Farms,Census,{},{}\n2,Herds,Cattle,CC0,\n"
    run(site, "farms", rows.format("CC0", "Annual"), "list.csv", "--map", "Remarks=extra")
    site.fedcat("source", "set", "farms", "--map", "Remarks=omit")
    held = rows.format("CC BY-NC 4.0", "Do not publish until Internal Audit agrees").replace("Census", "Recount")
    page = update(ann, "farms", held)
    assert ids(page, "waiting") == ["1"], page
    assert [text in page.all(".row-waiting")[0].text for text in ("Recount", "Annual")] == [True, False], page
    publish(ben.get(page.path))
    farms = listings(site)["1"]
    assert [text in str(farms) for text in ("BY-NC", "Census", "Annual", "Recount", "Internal")] == [
        True, True, False, False, False], farms
    assert "Farms" in ann.get("/").all(".task-decision")[0].text

    for licence in "CC BY-NC 4.0", "CC BY-ND 4.0", "CC0":  # the second forbids changes, but allows commerce
        page = update(ann, "farms", held.replace("CC BY-NC 4.0", licence))
        assert (ids(page, "waiting"), page.all(".row-changed")) == (["1"], []), page
    publish(ben.get(update(ann, "farms", held.replace("Do not publish until Internal Audit agrees", "")).path))
    assert [text in str(listings(site)["1"]) for text in ("BY-NC", "Recount")] == [True, True]


def test_review_shows_merged_values(site: Site, ann: Browser, ben: Browser) -> None:
    """Defaults and edits are part of what the review describes."""
    rows = "ID,Title,Description,Keeper,Classification\n1,Farms,Census,Ann,{}\n2,Herds,{},Ben,Open\n"
    run(site, "farms", rows.format("Open", "Cattle"), "list.csv", "--map", "Keeper=extra")
    call(site, "source-set", source={"name": "farms", "defaults": {"license": "CC-BY-4.0"}})
    run(site, "farms", rows.format("Open", "Cattle"))
    page = ann.get("/listing?id=2")
    name = next(name for name in page.form(REVIEW).fields if name.startswith("/title/"))
    publish(ben.get(page.submit(REVIEW, {name: "Livestock"}).path))
    page = update(ann, "farms", rows.format("", "Goats").replace("Census", "Survey"))
    waiting = page.all(".row-waiting")[0].text
    assert "Survey" in waiting and "Licence" not in waiting, page
    assert "Livestock" in page.text and "Herds" not in page.text and not page.all("#omitted-column"), page
    assert review(page, {field(page, "Keeper"): "omit"}).all("#omitted-column")


def test_returning_columns(site: Site, ann: Browser, ben: Browser) -> None:
    run(site, "farms", FARMS.format(2020, "restricted", "restricted"))
    publish(ben.get(update(ann, "farms", FARMS.format(2021, "public", "restricted")).path))
    page = update(ann, "farms",
                  "ID,Title,Description\n1,Farms,Census of 2022\n2,Herds,Cattle by county\n3,Vets,Names\n")
    assert (ids(page, "no-terms"), ids(page, "held")) == (["3"], []), page
    publish(ben.get(page.path))
    assert "Farms The source has relaxed" in ann.get("/").all(".task-decision")[0].text

    rows = FARMS.format(2022, "public", "restricted")
    rows += "".join(f"{n},Vets {n},Names {n},restricted\n" for n in range(3, 12))
    page = update(ann, "farms", rows)
    assert ids(page, "loosened") == ["1"], page
    lines = [one.attrs["value"] for one in ann.get(page.path + "/columns").all("#headings")[0].all("option")[1:]]
    assert lines[:6] == list("123456"), lines
    publish(ben.get(page.path))
    assert access(site) == ["restricted"] * 11


def test_matches(site: Site, ann: Browser, ben: Browser) -> None:
    run(site, "roads", table("Bridges"))
    run(site, "care", table("Homes", "Clinics", "Zebulon"))
    site.fedcat("withdraw", *titled(site, "Clinics"))
    site.fedcat("withdraw", *titled(site, "Zebulon"), "--erase")
    merged = table("Bridges", "Homes", "Clinics", "Zebulon", "Ferries")
    page = update(ann, "roads", merged)
    assert counts(page)["held"] == 3, page
    for text in ("Another source already publishes", "withdrawn or not published", "that was erased"):
        assert text in page.text, page
    publish(ben.get(page.path))
    assert len(listings(site)) == 3 and not is_in_drafts(site, b"Zebulon")
    assert "3 datasets need your decision roads" in ann.get("/").text
    page = update(ann, "roads", merged)
    publish(ben.get(press(page, "in", "held", ids(page, "held")[0]).path))
    assert len(titled(site, "Homes")) == 2 and "2 datasets need your decision roads" in ann.get("/").text

    # A match that appears after the review stops the publication.
    page = ben.get(update(ann, "roads", table("Bridges", "Homes", "Ferries", "Nurses")).path)
    run(site, "care", table("Homes", "Clinics", "Zebulon", "Nurses"))
    page.submit("Publish")
    page = ben.wait(page.url, lambda now: "Review it again" in now.text)
    assert counts(page)["held"] == 1 and len(titled(site, "Nurses")) == 1

    page = ann.get("/listing/new")
    texts = {"/title/": "Zebulon", "/description/": "About Zebulon"}
    page = page.submit(REVIEW, {next(name for name in page.form(REVIEW).fields if name.startswith(start)): text
                                for start, text in texts.items()})
    assert "that was erased" in page.text, page
    publish(ben.get(press(page, "in", "held", ids(page, "held")[0]).path))
    assert titled(site, "Zebulon")


def test_edits(site: Site, ann: Browser, ben: Browser) -> None:
    content = "ID,Title,Description,Contact email\n1,Stops,All stops,jane@example.org\n2,Routes,All routes,\n"
    publish(ben.get(prepare(ann, content, "bus.csv").path))
    edits = {"/contact/0/url": "https://example.org/help", "/version": "7"}
    publish(ben.get(ann.get("/listing?id=1").submit(REVIEW, edits).path))
    page = review(ann.get(update(ann, "bus", content).path + "/columns"), {"use-3": "omit"})
    assert "This edit will be removed" in page.text, page
    publish(ben.get(page.path))
    assert "contact" not in listings(site)["1"]

    content = content.replace("Stops,All stops", "Fares,Ticket prices")
    publish(ben.get(update(ann, "bus", content.replace("All routes", "Night routes")).path))
    page = update(ann, "bus", content)
    assert "seems to be a different dataset" in page.text and titled(site, "Stops"), page
    publish(ben.get(press(page, "in", "held", "1").path))
    assert titled(site, "Fares") == ["1"]


def dataverse(embargo: str | None = None, **flags: bool) -> str:
    file = {"label": "a.csv", "dataFile": {"id": 7, "embargo": embargo and {"dateAvailable": embargo}}, **flags}
    title = {"typeName": "title", "typeClass": "primitive", "multiple": False, "value": "Crops"}
    return json.dumps({"persistentUrl": "https://doi.org/10.5072/A", "datasetVersion": {
        "datasetPersistentId": "doi:10.5072/A", "versionState": "RELEASED", "releaseTime": "2020-01-01T00:00:00Z",
        "metadataBlocks": {"citation": {"fields": [title]}}, "files": [file]}})


def test_end_of_embargo(site: Site, ann: Browser, ben: Browser) -> None:
    def restrictions() -> int:
        listing, = listings(site).values()
        return ("accessRights" in listing) + ("rights" in listing["distribution"][0])

    for closed in (dataverse("2999-01-01", restricted=False), dataverse(restricted=True)):
        for content, count in ((closed, 2), (dataverse(), 2), (dataverse(restricted=False), 0), (closed, 2)):
            run(site, "crops", content, "a.json")
            assert restrictions() == count, (content, listings(site))
        page = update(ann, "crops", dataverse(restricted=False), "a.json")
        assert "loosened" in counts(page) and "absent" not in counts(page), page
        publish(ben.get(press(page, "take", "loosened", ids(page, "loosened")[0]).path))
        assert restrictions() == 0


def test_stored_mapping(site: Site, ann: Browser, ben: Browser) -> None:
    def shop(count: int) -> str:
        return json.dumps({"dataset": [{"identifier": f"d{i}", "title": f"Zebulon {i}", "label": f"Port {i}"}
                                       for i in range(count)]})

    def check(count: int) -> None:
        assert len(listings(site)) == count and "Zebulon" not in str(listings(site)), listings(site)

    (site.work / "only.jq").write_text("def record: {identifier, title: .label};")
    run(site, "shop", shop(3), "shop.json", "--mapping", str(site.work / "only.jq"))
    publish(ben.get(update(ann, "shop", shop(4), "shop.json").path))
    check(4)
    publish(ben.get(review(upload(ann, "export.json", shop(5).encode())).path))
    check(5)
    portal = Portal("127.0.0.1")
    portal.table = shop(6)
    site.fedcat("source", "set", "shop", "--url", portal.url + "/shop.json", "--every", "1d")
    site.fedcat("harvest", "--once", *ALLOW)
    check(6)
    portal.table = shop(7)
    settings = call(site, "source-list", name="shop")["sources"][0]["portal"]
    call(site, "source-set", source={"name": "shop", "portal": {**settings, "review": True}})
    site.fedcat("harvest", "--once", *ALLOW)
    wait_for(lambda: not list(site.dir.glob("spool/run*")), "the editor to read the run")
    publish(ben.get("/sources/shop").click("Open the draft"))
    check(7)


if __name__ == "__main__":
    run_tests(two_people, fresh=True)
