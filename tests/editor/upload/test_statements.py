#!/usr/bin/env python3
"""What a steward states in a list is published, and no later file removes it by accident.  SEED selects the history."""
import os
import pathlib
import random
import sys
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from upload.answering import decide, new_site, titles  # noqa: E402
from uploading import access, listings, meanings, publish, review, settle, upload  # noqa: E402

TITLES = ["Tide levels", "Berth depths", "Rail slots", "Crane hours", "Fuel sales", "Pilot calls"]
WORDED = 'ID,Title,Access\n1,Tide levels,"Public, no AI training"\n2,Berth depths,Green tier\n3,Wages,Confidential\n'


def update_review(user: Browser, text: str) -> Page:
    """Upload a new version of the only source, and accept what is preselected."""
    [source] = user.site.json("source")["sources"]
    page = user.get("/upload", {"source": source["name"]})
    return review(settle(page.submit("Upload and continue", files={"file": ("list.csv", text.encode())})))


def update(user: Browser, text: str) -> None:
    page = update_review(user, text)
    if any(button.text.startswith("Publish") for button in page.all("button.primary")):
        publish(page)


def first(user: Browser, text: str, answers: dict[str, str]) -> None:
    page = access(upload(user, "list.csv", text.encode()))
    publish(review(page, meanings(page, answers)))


def test_wording_stays_and_a_label_can_be_dropped(site: Site, amina: Browser) -> None:
    page = access(upload(amina, "list.csv", WORDED.encode()))
    [label] = meanings(page, {"Green tier": ""})
    publish(review(page, {**meanings(page, {"Public, no AI training": "open", "Green tier": "request"}),
                          label.replace("meaning", "wording"): "label"}))
    before = listings(site)
    assert list(before["1"]["rights"].values()) == ["Public, no AI training"] and "Green" not in str(before), before
    for text in WORDED, WORDED.replace(",Access", ",Access level"):
        update(amina, text)
        assert listings(site) == before


def test_a_column_of_conditions_is_proposed_as_rights(site: Site, amina: Browser) -> None:
    first(amina, "ID,Title,Access,Conditions\n1,Tides,Public,No AI training\n2,Berths,Public,\n", {"Public": "open"})
    assert list(listings(site)["1"]["rights"].values()) == ["No AI training"]


def test_a_doi_beside_an_id_is_a_further_identifier(site: Site, amina: Browser) -> None:
    text = "DOI,ID,Title\n10.5072/x,a,Tides\n10.5072/x,b,Berths\nAsk us,c,Cranes\n"
    first(amina, text, {})
    before = listings(site)
    assert {name: listing["identifier"] for name, listing in before.items()} == {
        "a": ["a", "10.5072/x"], "b": ["b", "10.5072/x"], "c": ["c"]}, before
    assert site.json("search", "--doi", "yes")["total"] == 2 and before["c"]["extra"] == {"DOI": "Ask us"}
    update(amina, text)
    assert listings(site) == before


def test_shared_citations_are_not_proposed_as_ids(site: Site, amina: Browser) -> None:
    rows = "".join(f"{title},Port Review {2020 + n // 2},About {title}\n" for n, title in enumerate(TITLES))
    first(amina, f"Title,Reference,Description\n{rows}", {})
    assert len(listings(site)) == len(TITLES)


def test_an_open_licence_beside_a_condition_gets_a_warning(site: Site, amina: Browser) -> None:
    text = "Title,Licence,Rights\nTides,CC-BY-4.0,Non-commercial use only\nBerths,CC-BY-4.0,Please cite the port\n"
    [warning] = review(upload(amina, "list.csv", text.encode())).all("#licensed-closed")
    assert [item.text for item in warning.all("li")] == ["Tides"] and not listings(site)


def test_a_licence_in_the_access_cell_does_not_replace_the_licence_cell(site: Site, amina: Browser) -> None:
    first(amina, "ID,Title,Access,Licence\n1,Tides,CC BY 4.0,Port Data Licence\n2,Berths,CC BY 4.0,\n", {})
    tides, berths = listings(site)["1"], listings(site)["2"]
    assert tides["license"] == "Port Data Licence" and list(tides["rights"].values()) == ["CC BY 4.0"], tides
    assert "4.0" in berths["license"] and "rights" not in berths, berths


def test_a_column_with_few_values_is_offered(site: Site, amina: Browser) -> None:
    rows = "".join(f"{title},About {title},{'FALSE' if n > 3 else 'TRUE'}\n" for n, title in enumerate(TITLES))
    page = access(upload(amina, "list.csv", f"Dataset,Description,Include\n{rows}".encode()))
    offered = page.all("#deciding")[0].all(".file-settings")[0].text
    assert "TRUE (4)" in offered and "Description" not in offered, offered
    page = decide(page, "include")
    publish(review(page, meanings(page, {"TRUE": "request", "FALSE": "private"})))
    assert sorted(titles(site).values()) == sorted(TITLES[:4])


def test_an_old_file_and_a_copied_id_change_no_listing(site: Site, amina: Browser) -> None:
    old = "ID,Title,Classification\n" + "".join(f"{n},{title},Public\n" for n, title in enumerate(TITLES))
    old += "9,Wages,Confidential\n"
    first(amina, old, {"Public": "request"})
    update(amina, old.replace("slots,Public", "slots,Confidential"))
    assert "2" not in titles(site)
    update(amina, old.replace("0,Tide", "1,Harbour dues,Public\n0,Tide"))
    assert "2" not in titles(site) and titles(site)["1"] == "Berth depths", titles(site)
    update(amina, old.replace("1,Berth depths", "1,Harbour dues,Public\n1,Berth depths 2026"))
    assert titles(site)["1"].startswith("Berth depths"), titles(site)
    update(amina, old.replace("depths,Public", "depths,Confidential") + "1,Harbour dues,Public\n")
    assert "1" not in titles(site), titles(site)


def test_a_licence_waits_with_the_question_about_access(site: Site, amina: Browser) -> None:
    text = "ID,Title,Access,Licence\n1,Tide levels,Public,CC0\n2,Tug costs,Restricted,\n"
    first(amina, text, {"Public": "open", "Restricted": "request"})
    text = text.replace("Restricted,", "Public,CC0")
    update(amina, text.replace("Tide", "Water"))
    assert "license" not in listings(site)["2"]
    publish(update_review(amina, text).submit("Use new terms"))
    assert listings(site)["2"]["license"] == "CC0"


def test_links_and_licences_are_part_of_the_question(site: Site, amina: Browser) -> None:
    text = "ID,Title,Licence,Price,Link\n1,Tide levels,CC0,,https://example.org/tides.csv\n2,Tug costs,{}\n"
    free = text.format("CC0,,https://example.org/tugs.csv")
    first(amina, free, {})
    update(amina, text.format(",GBP 500,https://example.org/shop"))
    sold = listings(site)["2"]
    undo = amina.get("/history").submit("Undo")
    (site.work / "list.csv").write_text(free)
    assert 'adds "CC0"' in site.fedcat("publish", site.work / "list.csv", "--source", "list").stdout
    assert "A new licence waits" in site.fedcat("source", "show", "list").stdout
    for page in undo, update_review(amina, free.replace("Tide", "Water")):
        [question] = page.all("li.question")
        assert all(word in question.text for word in ("GBP 500", "CC0", "tugs.csv")), question.text
    publish(page.submit(question.all("button")[0].text))
    assert listings(site)["2"] == sold
    page = update_review(amina, free.replace("tugs.csv", "costs.csv"))
    [question] = page.all("li.question")
    publish(page.submit(question.all("button")[1].text))
    after = str(listings(site)["2"])
    assert "GBP 500" in after and "costs.csv" in after and "shop" not in after and "CC0" not in after, after
    assert "only to the links" in update_review(amina, free).all("li.question")[0].text


def test_undo_restores_a_link_beside_a_private_column(site: Site, amina: Browser) -> None:
    text = "ID,Title,Data owner,Link\n1,Tides,P. Example,https://example.org/a.csv\n2,Tugs,Q. Sample,{}\n"
    first(amina, text.format("https://example.org/b.csv"), {})
    site.fedcat("source", "set", "list", "--answer", "links=yes")
    update(amina, text.format("https://example.org/b.csv"))
    before = listings(site)
    update(amina, text.format(""))
    assert "b.csv" not in str(listings(site)) and "Sample" not in str(before)
    publish(amina.get("/history").submit("Undo"))
    assert listings(site) == before


def restrictions(listing: Any) -> Any:
    return listing.get("policy"), listing.get("extra", {}).get("accessFee"), listing.get("rights")


def test_no_history_without_a_statement_lifts_a_ban_or_a_fee(site: Site, amina: Browser) -> None:
    seed = int(os.environ.get("SEED", "4"))
    print("seed", seed)
    chance = random.Random(seed)
    terms = {("Price", "Fee"): "GBP 500", ("AI training", "AI training allowed"): "No",
             ("Commercial use", "Commercial use allowed"): "No", ("Access", "Access level"): "Public; no resale"}

    def table(version: int, damage: float) -> str:
        """The list with moved, renamed and missing columns, and with cells that state nothing.  A row that has lost
        its price also has a licence and another link."""
        kept = [names for names in chance.sample(list(terms), len(terms)) if chance.random() >= damage / 3]
        rows = [["ID", "Title", "Version", "Licence", "Link",
                 *(names[chance.random() < damage / 2] for names in kept)]]
        for n, title in chance.sample(list(enumerate(TITLES)), len(TITLES)):
            cells = [chance.choice(["", "", "n/a", "-"]) if chance.random() < damage else terms[names]
                     for names in kept]
            licence, link = ("", "shop") if "GBP 500" in cells else ("CC-BY-4.0", f"free{version}")
            licence = "Port Data Licence" if n == 5 and not licence else licence
            ending = ".csv" if (n if link == "shop" else version) % 2 else ""
            rows.append([str(n), title, str(version), licence, f"https://example.org/{n}/{link}{ending}", *cells])
        return "".join(",".join(row) + "\n" for row in rows)

    first(amina, text := table(0, 0), {"Public; no resale": "request"})
    site.fedcat("source", "set", "list", "--answer", "links=yes")
    update(amina, text)
    stated, versions = restrictions(listings(site)["0"]), set()
    assert all(stated) and "prohibition" in str(stated), stated
    for version in range(1, 11):
        text = table(version, 0.3)
        if chance.random() < 0.5:
            update(amina, text)
        else:
            (site.work / "list.csv").write_text(text)
            site.fedcat("publish", site.work / "list.csv", "--source", "list", "--accept-layout", status=None)
        for name, listing in listings(site).items():
            assert restrictions(listing) == stated, (text, name, listing)
            assert "/shop" in str(listing) and "/free" not in str(listing), (text, name, listing)
            assert listing.get("license") == ("Port Data Licence" if name == "5" else None), (text, name, listing)
            versions.add(listing["version"])
    assert len(versions) > 2, "the other changes were not published"


if __name__ == "__main__":
    run_tests(new_site, fresh=True)
