#!/usr/bin/env python3
"""Later uploads: the suggested source, its layout, and the adoption of listings without a source."""
import hashlib
import json
import pathlib
import re
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from node_requests import call  # noqa: E402
from upload.answering import change, decide, doubtful, field, new_site, titles, use, value, workbook  # noqa: E402
from uploading import access, columns, listings, meanings, proceed, publish, review, settle, upload  # noqa: E402

HEALTH = b"ID,Title,Description,Keywords\n1,Clinics,All clinics,gossip\n2,Budget,Health budget,gossip\n"
ROADS = b"ID,Title,Description,Keywords\n1,Bridges,All bridges,steel\n2,Budget,Road budget,money\n"


def prefix(site: Site, name: str) -> str:
    found: str = call(site, "source-list", name=name)["sources"][0]["prefix"]
    assert re.fullmatch(r"[a-z]\d[a-z]\d-", found), found
    return found


def test_same_template(site: Site, amina: Browser) -> None:
    publish(review(upload(amina, "list.csv", HEALTH), {"use-3": "omit", "language": "fr"}))
    page = upload(amina, "list.csv", ROADS)
    assert [value(page, name) for name in ("source", "language", "use-3")] == ["+", "", "omit"], page
    assert "prefix" not in page.form("/columns").fields, page
    publish(review(page, {"use-3": "keyword", "title": "Roads"}))
    roads = [prefix(site, "roads") + number for number in "12"]
    assert titles(site) == {"1": "Clinics", "2": "Budget", roads[0]: "Bridges", roads[1]: "Budget"}
    assert value(upload(amina, "list.csv", ROADS), "source") == "roads"

    site.fedcat("withdraw", "2", "--erase", "--reason", "Personal data")
    page = upload(amina, "May.csv", HEALTH + b"3,Beds,All beds,gossip\n")
    assert [value(page, name) for name in ("source", "language")] == ["list", "fr"], page
    publish(review(page))
    assert sorted(found := listings(site)) == ["1", "3", *roads] and "gossip" not in str(found), found

    other = b"ID,Title\n1,Tunnels\n"
    page = settle(amina.get("/upload?source=roads").submit("Upload", files={"file": ("x.csv", other)}))
    assert value(page, "source") == "roads", page
    publish(review(proceed(columns(page), {"source": "+"})))
    assert titles(site)[prefix(site, "x") + "1"] == "Tunnels"

    assert "belong to no list" not in columns(upload(amina, "y.csv", b"ID,Title\n9,Ferries\n")).text
    site.fedcat("source", "remove", "roads")
    page = upload(amina, "y.csv", b"Code,Name,Summary\n9,Ferries,By day\n")
    assert "earlier list" not in page.text and "belong to no list" in columns(page).text, page
    publish(review(upload(amina, "again.csv", ROADS)))
    assert sorted(listings(site)) == sorted(["1", "3", *roads, prefix(site, "x") + "1"])


def test_few_known_rows(site: Site, amina: Browser) -> None:
    publish(review(upload(amina, "a.csv", b"Title,Description\nWells,Deep\nOwners,Names\nDams,High\nLakes,Wide\n")))
    site.fedcat("withdraw", next(key for key, title in titles(site).items() if title == "Owners"), "--erase")
    others = b"Title,Description\nPumps,Old\nPipes,Long\nTanks,Full\n"
    for name, row, source in (("a.csv", b"", "+"), ("a.csv", b"Wells,Deep\n", "a"), ("b.csv", b"Owners,Names\n", "a")):
        assert value(upload(amina, name, others + row), "source") == source, row


def test_held_copies(site: Site, amina: Browser) -> None:
    """A merged list has more of a file's rows than the file's own source, but would omit its column Access."""
    health = b"Title,Description,Access\nClinics,Rural,Restricted\nBeds,Free,Public\n"
    moved = b"Wells,Deep,Restricted\n"
    publish(review(upload(amina, "health.csv", health)))
    publish(review(upload(amina, "water.csv", b"Title,Description,Access\n" + moved)))
    merged = b"Title,Description\nClinics,Rural\nBeds,Free\nWells,Deep\n"
    (site.work / "all.csv").write_bytes(merged)
    site.fedcat("publish", site.work / "all.csv", "--source", "all", "--accept-layout")
    for name in ("health.csv", "May.csv"):
        assert value(upload(amina, name, health + moved), "source") == "health", name
    assert value(upload(amina, "May.csv", merged), "source") == "all"
    assert value(upload(amina, "all.csv", merged.replace(b"\n", b",Zzz\n")), "source") == "all"


def test_number_of_missing_row(site: Site, amina: Browser) -> None:
    for rows in (b"1,Wells,Deep\n2,Lakes,Wide\n", b"1,Wells,Deep\n3,Lakes,Wide\n", b"1,Wells,Deep\n2,Dams,High\n"):
        publish(review(upload(amina, "a.csv", b"ID,Title,Description\n5,Pumps,Old\n" + rows)))
    assert (found := titles(site))["2"] == "Lakes" and "Dams" in found.values(), found


def test_copy_of_deleted_row(site: Site, amina: Browser) -> None:
    def run(name: str, table: bytes, *options: str) -> None:
        (site.work / "x.csv").write_bytes(table)
        site.fedcat("publish", site.work / "x.csv", "--source", name, "--accept-layout", "--withdraw-missing", *options)

    own, merged = b"Title,Description,Publish on portal?\nWells,Deep,yes\n", b"Title,Description\nStaff,Names\n"
    for private in (b"Staff,Names,no\n", b""):
        run("own", own + private)
        run("all", merged)
    publish(review(upload(amina, "all.csv", merged := merged + b"Dams,High\n")))
    run("all", merged)
    assert sorted(titles(site).values()) == ["Dams", "Wells"]
    run("all", merged, "--release", call(site, "source-rows", name="all", held=True)["rows"][0]["id"])
    assert "Staff" in titles(site).values()


def test_changing_file(site: Site, amina: Browser) -> None:
    page = columns(upload(amina, "a.csv", b"ID,Title,Ampel\n1,Wells,green\n2,Lakes,green\n3,Staff,red\n"))
    page = access(settle(amina.post(page.path, [*page.form("/columns").pairs, ("visibility", "ampel")])))
    publish(review(page, meanings(page, {"green": "none", "red": "private"})))
    assert titles(site) == {"1": "Wells", "2": "Lakes"}

    table = b"ID,Title,Ampel,Description\n1,Wells,green,gossip\n2,Lakes,amber,x\n3,Staff,red,y\n4,Dams,amber,z\n"
    page = upload(amina, "b.csv", table)
    assert doubtful(page) == ["Description"] and "New column" in page.text, page
    assert [name.text for name in page.all(".meanings")[0].all("tbody")[0].all("th")] == ["amber Rows: 2 Waiting"], page
    assert proceed(page).all("#needs-meanings"), "the value would withdraw a dataset"
    page = review(upload(amina, "b.csv", table.replace(b"Lakes,amber", b"Lakes,")))
    assert "public: 1 Lakes" in page.all("#staying")[0].text and "Not published 3" in page.text, page
    publish(page)
    assert sorted(found := listings(site)) == ["1", "2"] and "gossip" not in str(found), found
    page = upload(amina, "c.csv", table)
    assert doubtful(page) == [], page
    publish(review(page, meanings(page, {"amber": "private"})), {"number": "1"})
    assert titles(site) == {"1": "Wells"}

    for heading in (b"ID", b"Title"):
        assert doubtful(upload(amina, "d.csv", table.replace(heading, b"Zzz"))) == [], "the cells are unchanged"
    other = table.replace(b"1,Wells", b"9,Wells")
    retitled = table.replace(b"Staff", b"People").replace(b"Dams", b"Weirs")
    for heading, name, choice, repair, data in (("ID", "use-0", "identifier", {}, other),
                                                ("Title", "use-1", "title", {}, retitled),
                                                ("ID", "use-0", "identifier", {"use-0": "omit"}, other),
                                                ("Ampel", "visibility", "zzz", {}, table)):
        start = amina.get("/upload", {"source": "a"} if data is retitled else {})  # too few rows are recognised
        page = settle(start.submit("Upload and continue",
                                   files={"file": ("d.csv", data.replace(heading.encode(), b"Zzz"))}))
        assert value(page, name) == choice and amina.get(page.path.removesuffix("/columns")).path == page.path, page
        page = change(page, repair)
        assert not page.all(".error-summary") and value(page, "source") == "a", page
    page = review(upload(amina, "e.csv", table), {"use-0": "omit", "use-3": "identifier"})
    publish(page)
    assert titles(site) == {"1": "Wells"}


def test_remarks(site: Site, amina: Browser) -> None:
    table = b"ID,Dataset,Notes\n1,Wells,Do not publish\n2,Dams,Do not publish\n3,Lakes,\n"
    page = review(upload(amina, "a.csv", table), {"use-2": "none"})
    assert page.text.count("This row has the remark “Do not publish”.") == 2, page
    page = settle(page.submit("Publish this row"))
    assert page.text.count("This row has the remark") == 1, page
    page = settle(page.submit("Do not publish"))
    assert "This row has the remark" not in page.text, page
    publish(page)
    assert titles(site) == {"1": "Wells", "3": "Lakes"}
    assert "This row has the remark" not in review(upload(amina, "a.csv", table)).text
    page = review(upload(amina, "a.csv", table.replace(b"Wells,Do not publish", b"Wells,Internal use only")))
    assert "“Internal use only”" in page.text and "1 To withdraw" in page.text, page


def test_renamed_columns(site: Site, amina: Browser) -> None:
    rows = b"\n1,Wells,Deep,Restricted\n3,Dams,High,Restricted\n"
    publish(review(upload(amina, "a.csv", b"ID,Title,Description,Access" + rows)))
    page = upload(amina, "a.csv", b"ID,Title,Zzz,Access level" + rows)
    assert not page.path.endswith("/columns"), "unchanged cells show that the columns were renamed"
    rows = rows.replace(b"High", b"Tall")
    page = upload(amina, "a.csv", b"ID,Title,Zzz,Access level" + rows + b"2,Staff,Names,Restricted\n")
    assert "Does “Zzz” replace “Description”?" in page.text, page
    assert [value(page, "use-2"), value(page, "use-3")] == ["description", "accessRights"], page
    publish(review(page))
    assert listings(site)["2"]["accessRights"] == listings(site)["1"]["accessRights"]
    page = upload(amina, "a.csv", b"ID,Title,Access level,Yyy\n1,Wells,Restricted,gossip\n")
    assert "A column is missing" in page.text and value(page, "use-3") == "omit", page
    assert not change(page, {"without": "zzz"}).all(".error-summary")
    moved = b"ID,Xxx,Title,Zzz,Access level\n1,gossip,Wells,Deeper,Restricted\n"
    publish(review(upload(amina, "a.csv", moved)))
    page = upload(amina, "a.csv", moved.replace(b"Access level", b"Www").replace(b"Restricted", b"On request"))
    assert value(page, "use-4") == "accessRights", page


def test_renamed_mapped_columns(site: Site, amina: Browser) -> None:
    """The place decides, whatever the reader makes of the new heading, and although other columns have moved."""
    row = b"\n1,Wells,x,water,CC BY 4.0,Deep\n"
    publish(review(upload(amina, "a.csv", b"ID,Title,Qqq,Zzz,Yyy,Description" + row),
                   {"use-3": "keyword", "use-4": "license"}))
    row = b"\n1,Wells,x,springs,CC0,Deep\n"
    page = upload(amina, "a.csv", b"ID,Title,Qqq,Theme,Rights,Description" + row)
    assert [value(page, "use-3"), value(page, "use-4")] == ["keyword", "license"], page
    page = upload(amina, "a.csv", b"ID,Title,Zzz,Xxx,Description" + row.replace(b"x,", b""))
    assert "Does “Xxx” replace “Yyy”?" in page.text and value(page, "use-3") == "license", page
    page = upload(amina, "a.csv", b"ID,Title,Qqq,Access rights,Yyy,Description" + row)
    assert value(page, "use-3") == "accessRights", page


def test_omitted_restrictions(site: Site, amina: Browser) -> None:
    head = b"ID,Title,Restrictions\n1,Wells,\n"
    publish(review(upload(amina, "a.csv", head)))
    table = head + b'2,Loans,"Confidential, ask the director"\n3,Lakes,Cite the survey\n'
    publish(review(upload(amina, "a.csv", table), {"use-2": "omit"}))
    assert titles(site) == {"1": "Wells", "3": "Lakes"}
    (site.work / "a.csv").write_bytes(table)
    site.fedcat("publish", site.work / "a.csv", "--source", "a")
    assert "2" not in listings(site)
    page = review(access(upload(amina, "a.csv", table)), {"hold-2": None})
    assert "This row has the remark" in page.text, page
    publish(settle(page.submit("Publish this row")))
    assert titles(site)["2"] == "Loans" and "director" not in str(listings(site))
    assert not upload(amina, "a.csv", table).path.endswith("/columns")

    publish(review(upload(amina, "b.csv", b"Title,Access rights\nParks,Public\nKeys,Restricted\n"), {"use-1": "omit"}))
    publish(review(upload(amina, "c.csv", b'Title,Zzz,Yyy\nMines,,Closed\nPay,"Confidential; payroll",Open\n')))
    assert sorted(titles(site).values()) == ["Lakes", "Loans", "Mines", "Parks", "Wells"]


def test_routine_update(site: Site, amina: Browser) -> None:
    """After the file is chosen, there are two clicks, also if none of its rows is known."""
    page = upload(amina, "May.csv", HEALTH)
    licence = "https://creativecommons.org/licenses/by/4.0/"
    publish(review(page, {"license": licence, "email": "desk@example.org"}))
    table = b"ID,Title,Description,Keywords\n3,Beds,All beds,wards\n"
    page = settle(amina.get("/upload?source=may").submit("Upload and continue", files={"file": ("June.csv", table)}))
    assert not page.path.endswith("/columns"), page
    publish(page)
    assert [(one["license"], one["contact"]) for one in listings(site).values()] == [
        (licence, [{"email": "desk@example.org"}])] * 3


def test_empty_columns(site: Site, amina: Browser) -> None:
    head = b"ID,Title,Description,Zzz,Contact email,Confidential\n"
    page = upload(amina, "a.csv", head + b"1,Wells,Deep,,,\n")
    assert [name.text for name in columns(page).all(".column-name")] == ["ID", "Title", "Description"], page
    publish(review(page))
    assert not upload(amina, "a.csv", head + b"1,Wells,Deeper,,,\n").path.endswith("/columns")

    table = head + b"1,Wells,Deep,No resale,desk@example.org,\n"
    page = upload(amina, "a.csv", table)
    assert doubtful(page) == ["Zzz", "Contact email"] and "It used to be empty" in page.text, page
    page = proceed(page)
    assert page.path.endswith("/columns") and "Answer this to continue" in page.text, page
    assert "resale" not in str(listings(site))
    publish(review(page, {"use-3": "rights"}))
    assert listings(site)["1"]["rights"] == {"und": "No resale"}
    assert not upload(amina, "a.csv", table).path.endswith("/columns")
    publish(review(upload(amina, "a.csv", table + b"2,Staff,Names,,,yes\n"), {"use-5": "omit"}))
    assert titles(site) == {"1": "Wells"}

    table = b"ID,Title,Zzz,Contact email,Confidential\n1,Wells,No resale,desk@example.org,\n"
    assert "“Description” is no longer in the file" in (page := upload(amina, "a.csv", table)).text, page
    publish(review(page))
    assert not upload(amina, "a.csv", table).path.endswith("/columns")


def test_lost_terms(site: Site, amina: Browser) -> None:
    table = b"ID,Title,Description,Access,Licence\n1,Wells,Deep,Restricted,https://example.org/contract\n"
    publish(review(upload(amina, "a.csv", table)))
    before = listings(site)["1"]
    table = b"ID,Title,Description,Zzz\n1,Wells,Deeper,gossip\n2,Staff,Names,gossip\n"
    page = settle(amina.get("/upload?source=a").submit("Upload", files={"file": ("a.csv", table)}))
    assert value(page, "use-3") == "accessRights" and value(page, "without") == "licence", page
    publish(review(page, {"use-3": "omit"}))
    kept = {"1": {**before, "description": {"und": "Deeper"}}}
    assert listings(site) == kept, listings(site)
    assert [row["waiting"] for row in call(site, "source-rows", name="a", waiting=True)["rows"]] == ["no_terms"]

    (site.work / "a.csv").write_bytes(table)
    site.fedcat("source", "set", "a", "--default", "license=" + before["license"])
    site.fedcat("publish", site.work / "a.csv", "--source", "a")
    assert sorted(listings(site)) == ["1"]
    table = table.replace(b"\n", b",Restricted\n").replace(b"Zzz,Restricted", b"Zzz,Access rights")
    publish(review(upload(amina, "a.csv", table), {"use-4": "accessRights"}))
    assert [(one["accessRights"], one["license"]) for one in listings(site).values()] == [
        (before["accessRights"], before["license"])] * 2


def test_categories(site: Site, amina: Browser) -> None:
    table = b"ID,Title,Classification\n1,Parks,Open\n2,Pay,Confidential\n3,Keys,Official\n4,Moles,Eyes only\n"
    publish(review(upload(amina, "a.csv", table)))
    assert titles(site) == {"1": "Parks"}
    page = upload(amina, "a.csv", table)
    publish(review(page, meanings(page, {"Official": "none"})))
    assert titles(site) == {"1": "Parks", "3": "Keys"}


def test_earlier_layout(site: Site, amina: Browser) -> None:
    """A layout without accepted values gains the clearly public ones, and asks about the others."""
    table = b"Title,Classification,Status\nParks,Open,Active\nKeys,Official,Final\n"
    page = access(upload(amina, "a.csv", table))
    publish(review(page, meanings(page, {"Official": "none"})))
    layout = call(site, "source-list", name="a")["sources"][0]["layout"]
    accepted = layout.pop("accepted")
    del layout["meanings"]  # Such a layout had no answers either.
    call(site, "source-set", source={"name": "a", "layout": layout})
    page = upload(amina, "a.csv", table + b"Moles,Eyes only,Active\nLocks,Official,Active\n")
    assert value(page, "text-0") == "Official" and "meaning-0" not in page.form("/columns").fields, page
    publish(review(page, meanings(page, {"Official": "none"})))
    assert sorted(titles(site).values()) == ["Keys", "Locks", "Parks"]
    layout = call(site, "source-list", name="a")["sources"][0]["layout"]
    assert sorted(layout["accepted"]["public"]) == sorted(accepted["public"]), layout


def test_first_choices(site: Site, amina: Browser) -> None:
    table = b"ID,Title,Ampel\n1,Wells,green\n2,Lakes,green\n3,Staff,red\n"
    page = decide(upload(amina, "a.csv", table), "ampel")
    publish(review(page, meanings(page, {"green": "none", "red": "private"})))
    page = review(upload(amina, "a.csv", table.replace(b"Lakes,green", b"Lakes,red")))
    assert "only to the datasets of this source" in page.all("#number-hint")[0].text, page
    publish(page, {"number": "1"})
    assert titles(site) == {"1": "Wells"}
    assert review(upload(amina, "a.csv", b"ID,Title,Ampel\n8,Roads,green\n")).all("#unrelated")

    page = columns(upload(amina, "b.csv", b"ID,Zzz,Yyy\n1,Mines,x\n"))
    assert "Select the title column" in page.text, page
    publish(review(page, {"use-1": "title", "title": "Mining"}))
    assert titles(site) == {"1": "Wells", prefix(site, "mining") + "1": "Mines"}

    north, south = ("ID,Title\n" + "".join(f"{name}{i},{name} {i}\n" for i in range(50)) for name in ("north", "south"))
    publish(review(upload(amina, "data.csv", north.encode())))
    assert value(upload(amina, "data.csv", south.encode()), "source") == "+"


def test_adoption(site: Site, amina: Browser) -> None:
    tables = {"wells": ("ID,Title,Description,Regal\n1,Wells,Deep,A7\n2,Lakes,Wide,B2\n", []),
              "farms": ("Title,Description,Regal\nFarms,Large,C1\nCrops,Green,C2\n", ["--lang", "sw"]),
              "ports": ("ID,Title,Description,Regal\n1,Ports,Busy,D1\n2,Ships,Slow,D2\n", ["--prefix", "sea/"])}
    for table, options in tables.values():
        (site.work / "old.csv").write_text(table)
        site.fedcat("publish", site.work / "old.csv", "--map", "Regal=extra", *options)
    memory = {"columns": {"keywords": "omit", "kram": "description", "absent": "identifier"}}
    (site.dir / "editor" / "upload.json").write_text(json.dumps(memory))
    before = site.fedcat("export", "--format", "native").stdout
    for name, (table, _) in tables.items():
        content = table.replace("\n", ",Keywords,Zzz\n", 1).replace("2\n", "2,gossip,gossip\n").encode()
        page = upload(amina, name + ".csv", content)
        assert "published before" in page.text and use(page, "Regal") == "extra", page
        publish(review(page))
        assert site.fedcat("export", "--format", "native").stdout == before, name
        assert value(upload(amina, "next.csv", content), "source") == name
    page = upload(amina, "new.csv", b"Title,Keywords,Kram\nMines,gossip,gossip\n")
    assert [use(page, name) for name in ("Keywords", "Kram")] == ["omit", "omit"], page


def test_known_headings(site: Site, amina: Browser) -> None:
    """A list of 0.3.0 keeps its ids and column choices, even if all of its rows are new."""
    head = b"ID,Title,Regal,Kram\n"
    (site.work / "old.csv").write_text("ID,Title,Description\n1,Wells,Deep\n")
    site.fedcat("publish", site.work / "old.csv")
    digest = hashlib.sha256(b"csv\0ID\0Title\0Regal\0Kram\0").hexdigest()[:16]
    memory = {"columns": {"regal": "keyword", "kram": "omit"}, "layouts": {digest: {}}}
    (site.dir / "editor" / "upload.json").write_text(json.dumps(memory))
    assert use(upload(amina, "roads.csv", head + b"1,Bridges,gossip,gossip\n"), "Regal") == "omit"
    page = upload(amina, "water.csv", head + b"2,Lakes,water,gossip\n")
    assert [use(page, name) for name in ("Regal", "Kram")] == ["keyword", "omit"], page
    publish(review(page))
    assert titles(site) == {"1": "Wells", "2": "Lakes"}


def test_sheets_and_open_drafts(site: Site, amina: Browser) -> None:
    pages = [review(upload(amina, "list.csv", HEALTH)), review(upload(site.sign_in("brian"), "list.csv", ROADS))]
    publish(pages[0])
    publish(pages[1])
    assert sorted(titles(site).values()) == ["Bridges", "Budget", "Budget", "Clinics"]

    book = workbook({name: [["Title", "Description"], [name + "-row", name]] for name in ("North", "South")})
    publish(review(upload(amina, "a.ods", book), {"sheet": "all"}))
    assert "South-row" in columns(upload(amina, "b.ods", book)).text
    book = workbook({name: [["Title", heading], [name + "-row", name]]
                     for name, heading in (("East", "Description"), ("West", "Keywords"))})
    assert "West-row" not in upload(amina, "c.ods", book).text

    page = upload(amina, "copy.csv", b'"ID\n[id]","Title (en)\n[title@en]","Version\n[version]"\nw,Wells,17\n')
    assert value(page, field(page, "Version [version]")) == "omit", page


if __name__ == "__main__":
    run_tests(new_site, fresh=True)
