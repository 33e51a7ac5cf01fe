#!/usr/bin/env python3
"""The review shows what the gate holds or keeps back, and only a tick confirms it."""
from __future__ import annotations

from client import Browser, Page, Site
from test_review import counts, has_button
from test_review_rows import choose, control, prepare
from uploading import listings, publish, review, settle

REVIEW = "Review changes"
FARMS = "ID,Title,Description,Access rights\n1,Farms,Census of {},{}\n2,Herds,Cattle by county,{}\n"


def update(user: Browser, source: str, content: str) -> Page:
    form = user.get("/upload", {"source": source})
    return review(settle(form.submit("Upload and continue", files={"file": ("list.csv", content.encode())})))


def run(site: Site, source: str, content: str) -> None:
    (site.work / "list.csv").write_text(content)
    site.fedcat("publish", site.work / "list.csv", "--source", source, "--accept-layout")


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


def test_restrictions(site: Site, ann: Browser, ben: Browser) -> None:
    run(site, "farms", FARMS.format(2020, "restricted", "restricted"))
    page = update(ann, "farms", FARMS.format(2021, "", "public"))
    assert "no longer states a restriction" in page.text and "has relaxed a restriction" in page.text, page
    publish(ben.get(page.path))
    assert access(site) == ["restricted"] * 2 and "2021" in str(listings(site))
    assert "1 The source no longer states" in ann.get("/").text

    page = update(ann, "farms", FARMS.format(2021, "", "public"))
    page = choose(ben.get(page.path), "Decisions", {"0:1": "take", "0:2": "take"})
    assert not has_button(page, "Publish"), page
    publish(site.sign_in("cai").get(page.path))
    assert access(site) == [None, "public"]
    assert not ann.get("/").all("#waiting-rows") and not ann.get("/").all("#loosened-rows")
    assert "nothing to publish" in update(ann, "farms", FARMS.format(2021, "", "public")).text


def test_unattended_run(site: Site, ann: Browser, _: Browser) -> None:
    run(site, "farms", FARMS.format(2020, "restricted", "restricted"))
    for path in ("/", "/sources/farms"):
        run(site, "farms", FARMS.format(2020, "", "public"))
        page = ann.get(path)
        assert page.all("#waiting-rows")[0].text.endswith("(1) 1 The source no longer states a restriction."), page
        assert page.all("#loosened-rows")[0].text.endswith("farms (1) 2"), page


def test_deliberate_edits(site: Site, ann: Browser, ben: Browser) -> None:
    run(site, "farms", FARMS.format(2020, "", ""))
    run(site, "farms", FARMS.format(2020, "restricted", "restricted"))
    publish(ben.get(ann.get("/listing?id=1").click("Version history").forms[-1].submit().path))
    page = ann.get("/listings").submit("selected", {"id": ["2"], "property": "accessRights"})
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
    publish(ben.get(page.submit("Submit for approval", {"erase_older": "yes"}).path))
    page = update(ann, "farms", FARMS.format("Zebulon", "", "restricted"))
    assert "An erased value would become public again" in page.text, page
    publish(ben.get(page.path))
    assert "Zebulon" not in str(listings(site)) and not is_in_drafts(site, b"Zebulon")

    page = ann.get("/listing?id=1")
    name = next(name for name in page.form(REVIEW).fields if name.startswith("/description/"))
    page = page.submit(REVIEW, {name: "Census of Zebulon"})
    publish(ben.get(choose(page, "Decisions", {"0:1": "take"}).path))
    assert "Zebulon" in str(listings(site))


def test_matches(site: Site, ann: Browser, ben: Browser) -> None:
    run(site, "roads", table("Bridges"))
    run(site, "care", table("Homes", "Clinics", "Zebulon"))
    site.fedcat("withdraw", *titled(site, "Clinics"))
    site.fedcat("withdraw", *titled(site, "Zebulon"), "--erase")
    merged = table("Bridges", "Homes", "Clinics", "Zebulon", "Ferries")
    page = update(ann, "roads", merged).click("Some rows need a decision (3)")
    for text in ("Another source already publishes", "withdrawn or left out", "that was erased"):
        assert text in page.text, page
    publish(ben.get(page.path))
    assert len(listings(site)) == 3 and not is_in_drafts(site, b"Zebulon")
    assert "roads (3)" in ann.get("/").text
    page = update(ann, "roads", merged).click("Left out")
    publish(ben.get(choose(page, "Left out", {control(page, "publish:"): "yes"}).path))
    assert len(titled(site, "Homes")) == 2 and "roads (2)" in ann.get("/").text

    # A match that appears after the review stops the publication.
    page = ben.get(update(ann, "roads", table("Bridges", "Homes", "Ferries", "Nurses")).path)
    run(site, "care", table("Homes", "Clinics", "Zebulon", "Nurses"))
    page.submit("Publish")
    page = ben.wait(page.url, lambda now: "Review it again" in now.text)
    assert counts(page)["left-out"] == 1 and len(titled(site, "Nurses")) == 1

    page = ann.get("/listing/new")
    texts = {"/title/": "Zebulon", "/description/": "About Zebulon"}
    page = page.submit(REVIEW, {next(name for name in page.form(REVIEW).fields if name.startswith(start)): text
                                for start, text in texts.items()})
    assert "that was erased" in page.text, page
    publish(ben.get(choose(page, "Left out", {control(page, "publish:"): "yes"}).path))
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
    page = update(ann, "bus", content).click("Left out")
    assert "seems to be a different dataset" in page.text and titled(site, "Stops"), page
    publish(ben.get(choose(page, "Left out", {"publish:1": "yes"}).path))
    assert titled(site, "Fares") == ["1"]


def main() -> None:
    for test in (test_restrictions, test_unattended_run, test_deliberate_edits, test_erased_text, test_matches,
                 test_edits):
        with Site("--two-people", "yes") as site:
            test(site, site.sign_in("ann"), site.sign_in("ben"))


if __name__ == "__main__":
    main()
