#!/usr/bin/env python3
"""Uploading a file, and correcting how it is read."""
import contextlib
import gzip
import json
import os
import pathlib
import signal
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site, wait_for  # noqa: E402
from runner import run_tests  # noqa: E402
from uploading import access, columns, listings, proceed, publish, review, settle, upload  # noqa: E402
from upload.answering import change, doubtful, field, use, value, workbook  # noqa: E402

TABLE = ("Identifier;Title;Issued;Regal;Bemerkung X;Publish\n"
         "wells;Wells <b>;03/04/2019;Kisumu;ask Omar;yes\n"
         "lakes;Lakes;05/06/2019;Nakuru;old;yes\n"
         "staff;Staff;05/06/2019;Nairobi;secret;no\n").encode()


def rows(page: Page) -> Page:
    """Open the page that shows the first rows, and asks what one row is."""
    return columns(page).click("What is one row")


def cells(page: Page) -> list[list[str]]:
    return [[cell.text for cell in row.all("td")] for row in page.all(".cells")[0].all("tbody")[0].all("tr")]


def test_form(site: Site, amina: Browser) -> None:
    page = amina.get("/upload")
    assert "50 MB" in page.text.replace("\xa0", " "), page
    assert (refused := page.submit("Upload")).status == 422 and "Select a file" in refused.text, refused
    assert (refused := page.submit("Upload", files={"file": ("a.csv", b"")})).status == 422, refused
    assert site.visitor().get("/upload").path != "/upload"
    assert amina.get(f"/drafts/{'0' * 32}/columns").status == 404


def test_columns(site: Site, amina: Browser) -> None:
    page = upload(amina, "<i>list.csv.gz", gzip.compress(TABLE))
    assert "<i>list.csv.gz" in page.text and "Wells <b>" in page.text, page
    page = columns(page)
    assert [use(page, name) for name in ("Title", "Issued", "Regal")] == ["title", "issued", "omit"]
    assert doubtful(page) == [] and use(page, "Bemerkung X") == "omit", page
    assert "month is unclear: 3" in page.text and "decide who can get the data" in page.text, page
    for values in ({field(page, "Regal"): "nothing"}, {"encoding": "x"}, {"date_order": "x"},
                   {field(page, "Regal"): "more", field(page, "Regal", "more"): "nothing"}):
        assert page.submit("Continue", values).status == 400, values
    assert amina.post(page.path, [*page.form("/columns").pairs, ("prefix", "a b")]).status == 400

    page = change(page, {
        field(page, "Regal"): "more", field(page, "Regal", "more"): "spatial",
        field(page, "Title", "language"): "fr", "date_order": "day-first", "language": "en"})
    assert "month is unclear" not in page.text and "day first" in page.text, page
    publish(review(page))
    found = listings(site)
    assert sorted(found) == ["lakes", "wells"], found  # the marker works although it is not published
    assert found["wells"]["issued"] == "2019-04-03" and list(found["wells"]["title"]) == ["fr"], found
    assert "Kisumu" in json.dumps(found["wells"]["spatial"]) and "Omar" not in json.dumps(found), found

    page = columns(upload(amina, "next year.csv", TABLE))
    assert use(page, "Regal") == "spatial" and page.form("/columns").fields["date_order"] == "day-first", page
    assert doubtful(page) == [], page
    page = change(page, {field(page, "Regal"): "extra"})
    assert use(page, "Regal") == "extra" and use(upload(amina, "again.csv", TABLE), "Regal") == "spatial"
    assert use(change(page, {field(page, "Regal"): "auto"}), "Regal") == "spatial"


def test_looking_changes_nothing(site: Site, amina: Browser) -> None:
    page = columns(upload(amina, "list.csv", TABLE))
    meta = site.dir / "editor" / review(page).path.lstrip("/") / "draft.json"
    before = meta.read_bytes()
    review(site.sign_in("brian").get(page.url))
    assert meta.read_bytes() == before


def test_saved_mapping(site: Site, amina: Browser) -> None:
    path = site.work / "mapped.csv"
    path.write_text("Title,Kram\nRoads,asphalt\n")
    site.fedcat("publish", path, "--map", "Kram=keyword")
    page = upload(amina, path.name, path.read_bytes())
    assert use(page, "Kram") == "keyword", page
    assert use(change(page, {field(page, "Kram"): "description"}), "Kram") == "description"


def test_saved_omission(site: Site, amina: Browser) -> None:
    """A column that a plain run omits is not proposed, for its own list or for a similar one."""
    path = site.work / "omitted.csv"
    path.write_text("ID,Title,Description,Keywords\nq1,Quarries,Sold to Nordbank,stone\n")
    site.fedcat("publish", path, "--map", "Description=omit")
    for content in (path.read_bytes(), b"ID,Title,Description,Keywords\nm1,Mines,Sold to Sudbank,ore\n"):
        page = upload(amina, "list.csv", content)
        assert [use(page, name) for name in ("Description", "Keywords")] == ["omit", "keyword"], page


def test_no_title(amina: Browser) -> None:
    rows = [["Foo", "Bar"], ["Pumps", "deep"]]
    for name, content in (("a.csv", b"Our stock\nFoo;Bar\nPumps;deep\n"), ("a.ods", workbook({"One": rows}))):
        page = columns(upload(amina, name, content))
        assert "Select the title column" in page.text and "Pumps" in page.text, page
        page = change(page, {field(page, "Foo"): "title"})
        assert not page.all(".error-summary"), page
        change(page, {field(page, "Foo"): "auto"})
    # A list of people is refused until the user says that its rows are datasets.
    page = upload(amina, "people.csv", b"Name,Phone,Address,Age\nAda,123,Road 1,30\n")
    assert page.form("/columns").fields["rows"] == "data", page
    assert amina.get(page.path.removesuffix("/columns")).path == page.path
    page = columns(page)
    review(page, {field(page, "Name"): "title"})


def test_sheets(amina: Browser) -> None:
    first, second = [["Title", "Description"], ["Old", "x"]], [["Title", "Description"], ["Current", "y"]]
    page = upload(amina, "a.ods", workbook({"2019": first, "Now": second}))
    assert page.all("#unread-sheets")[0].text.startswith("Sheets that are not read: Now "), page
    page = page.click("Choose the sheets")
    assert [value for name, value in page.form("/columns").pairs if name == "sheet"] == ["2019"], page
    assert "encoding" not in page.form("/columns").fields, page
    assert "Current" in (page := proceed(page, {"sheet": "Now"})).text
    publish(review(page))
    assert "Current" in columns(upload(amina, "b.ods", workbook({"2019": first, "Now": second}))).text
    assert "Old" in columns(upload(amina, "c.ods", workbook({"2019": first}))).text


def test_values_of_all_sheets(amina: Browser) -> None:
    header = ["Title", "Description", "Publish"]
    page = upload(amina, "yards.ods", workbook({"East": [header, ["Yard 1", "x", "yes"]], "West": [
        header, ["Yard 2", "x", "yes"], ["Yard 3", "x", "ask the manager"]]}))
    page = proceed(columns(page), {"sheet": "all"})
    assert "yes Rows: 2" in (page := access(page)).text and "ask the manager Rows: 1" in page.text, page


def test_grouping(site: Site, amina: Browser) -> None:
    def table(date: str) -> bytes:
        return ("Title,Download URL,Issued\n" + "".join(
            f"{name},https://example.org/{name}{number}.csv,{date}\n"
            for number in (1, 2) for name in ("Kilns", "Looms"))).encode()

    def files() -> dict[str, int]:
        return {key: len(listing["distribution"]) for key, listing in listings(site).items()
                if listing["title"].get("und") in ("Kilns", "Looms")}

    page = upload(amina, "crafts.csv", table("2021-06-25"))
    assert "Rows with the same title become one dataset" in page.text and value(page, "group") == "title", page
    publish(review(page))
    grouped = files()
    assert list(grouped.values()) == [2, 2]

    # Another notation signs nothing, unless older versions are erased.
    page = review(upload(amina, "crafts.csv", table("25/6/2021")))
    size = site.fedcat("log", "--json").stdout
    publish(page)
    assert site.fedcat("log", "--json").stdout == size
    publish(review(upload(amina, "crafts.csv", table("25.6.2021"))), {"erase_older": "yes"})
    assert all(listings(site)[key]["original"] == {"/issued": "25.6.2021"} for key in grouped)

    page = upload(amina, "crafts.csv", table("2021-06-25"))
    publish(review(page.browser.get(page.path.removesuffix("/columns") + "/columns"), {"group": "none"}))
    assert list(files().values()) == [1] * 4 and grouped.keys() < files().keys()


def test_heading_row(site: Site, amina: Browser) -> None:
    page = rows(upload(amina, "bare.csv", b"Anvils,https://example.org/anvils\nForges,https://example.org/forges\n"))
    assert page.form("/columns").submit({"heading_row": "0"}).status == 400
    assert [row[0] for row in cells(page)] == ["Anvils", "Forges"], page
    assert page.form("/columns").fields["headings"] == "none", page
    released = {**page.form("/columns").fields, "headings": "", "no_heading_row": "yes"}
    page = columns(settle(amina.post(page.path, released)))
    assert page.form("/columns").fields["headings"] == "none", page
    assert use(page, "Column 1") == "title", page
    publish(review(page))
    assert {"Anvils", "Forges"} <= {listing["title"].get("und") for listing in listings(site).values()}

    # A row without a link is not a heading row, and choosing it does not drop the others silently.
    table = b"Kilns,https://example.org/kilns\nLooms,https://example.org/looms\nVats,none yet\nOvens,soon\n"
    page = columns(upload(amina, "late.csv", table))
    assert page.form("/columns").fields["headings"] == "none", page
    page = review(proceed(page, {"headings": "3"}), {"use-0": "title"})
    assert "Occurrences: 2 Line 1 Example: Kilns" in page.all("#notes")[0].text, page
    publish(review(upload(amina, "late.csv", table)))
    assert {"Kilns", "Looms", "Vats", "Ovens"} <= {one["title"].get("und") for one in listings(site).values()}


def test_first_rows(site: Site, amina: Browser) -> None:
    page = columns(upload(amina, "mills.csv", b"Name,Summary\nTitle,Description\nMills,By the river\n"))
    assert [option.text for option in page.all("#headings")[0].all("option")][1:] == [
        "1: Name · Summary · …", "2: Title · Description · …", "3: Mills · By the river · …"], page
    page = change(page, {"headings": "1"})
    assert page.form("/columns").fields["headings"] == "1" and use(page, "Summary") == "description", page
    page = change(page, {"headings": "2"})
    assert page.form("/columns").fields["headings"] == "2" and use(page, "Description") == "description", page
    publish(review(page))
    found = [listing["title"].get("und") for listing in listings(site).values()]
    assert "Mills" in found and "Title" not in found, found

    wide = ",".join(f"Zz{i}" for i in range(45)) + ",Title\n" + "x," * 45 + "Sluices\n"
    assert cells(rows(upload(amina, "wide.csv", wide.encode()))) == [["x"] * 4 + ["Sluices"]]


def test_encoding(amina: Browser) -> None:
    text = "Title,Description\nCafé,Les données sur les cafés\n"
    page = upload(amina, "a.csv", text.encode("cp1252"))
    assert "Café" in page.text, page
    assert "Cafй" in (page := proceed(page, {"encoding": "windows-1251"})).text
    publish(review(page))
    assert "Cafй" in columns(upload(amina, "b.csv", text.encode("cp1252"))).text
    assert "Café" in columns(upload(amina, "c.csv", text.encode())).text


def test_without_columns(amina: Browser) -> None:
    dataset = {"identifier": "rice", "title": "Rice"}
    page = upload(amina, "data.json", json.dumps({"dataset": [dataset]}).encode())
    assert page.path.count("/") == 2, page
    review(page, {"language": "en"})
    page = upload(amina, "data.json", json.dumps({"dataset": [{**dataset, "issued": "03/04/2019"}]}).encode())
    assert "month is unclear: 1" in page.text, page


def test_own_workbook(site: Site, amina: Browser) -> None:
    page = upload(amina, "listings.xlsx", amina.get(amina.get("/workbook").link("Download")).body)
    meta = json.loads((site.dir / "editor" / page.path.lstrip("/") / "draft.json").read_bytes())
    assert meta["kind"] == "workbook" and amina.get(page.path + "/columns").status == 404, meta


def test_bad_files(amina: Browser) -> None:
    form = b"Title,Pipes,Meters\nDescription,A map,Readings\nLicence,CC0,CC0\n"
    for content, sentence in ((b"%PDF-1.7\n\xff\xfe", "No list of datasets"), (b"PK\3\4\xff", "No list of datasets"),
                              (form + b'Access,"Closed,Closed\nKeywords,"a, b",c\n', "damaged or incomplete"),
                              (form + b"Keywords,a,b\n" * 500, "too large"),
                              (b'{"dataset": [{"identifier": "a", "title": "A"}, {"ti', "damaged or incomplete")):
        page = upload(amina, "bad", content)
        assert sentence in page.text, page
        assert amina.get(page.path.removesuffix("/columns")).path == page.path
        assert page.submit("Discard").status == 200 and amina.get(page.url).status == 404


def test_later_sheet_without_titles(amina: Browser) -> None:
    sheets = {"kelp": [["Title", "Description"], ["Kelp beds", "By bay"]], "reefs": [["Zzz", "Qqq"], ["1", "2"]]}
    form = columns(upload(amina, "coast.ods", workbook(sheets))).form("/columns")
    page = settle(amina.post(form.action, [*form.pairs, ("sheet", "reefs"), ("next", "review")]))
    problem = columns(page).all(".error-summary")[0].text
    assert "Select the title column" in problem and "prefix" not in problem, page
    page.submit("Discard")


def test_trivial_corrections(amina: Browser) -> None:
    rows = b"Title,Contact,Modified,Issued\nTides,tides@example.org,2024-12-31 10:00:00,31 December 2023\n"
    page = review(upload(amina, "tides.csv", rows))
    assert page.text.count("corrected automatically") == 1 and "Notes and corrections (1)" in page.text, page
    page.submit("Discard the draft")


def test_node_down(site: Site, amina: Browser) -> None:
    form = amina.get("/upload")
    site.stop_node()
    page = settle(form.submit("Upload", files={"file": ("list.csv", TABLE)}))
    assert "catalogue is not available" in page.text, page
    site.start_node()
    review(settle(page.submit("Try again")))


def readers(site: Site) -> list[int]:
    assert site.editor is not None
    tasks = pathlib.Path(f"/proc/{site.editor.pid}/task")
    children = []
    for path in tasks.glob("*/children"):
        try:
            children += path.read_text().split()
        except OSError:  # the thread has ended
            pass
    return [int(pid) for pid in children]


def test_a_large_file_cannot_exhaust_the_memory(site: Site, amina: Browser) -> None:
    """It is unpacked on the volume, and at a memory limit the kernel kills only its reader."""
    def unpacking() -> list[int]:
        with contextlib.suppress(FileNotFoundError):  # a descriptor was closed
            return [pid for pid in readers(site) for file in pathlib.Path(f"/proc/{pid}/fd").iterdir()
                    if os.readlink(file).startswith(f"{site.dir}/editor/tmp/fedcat-")]
        return []

    content = gzip.compress(b"Title,Description\n" + b"".join(b"Set %d,x\n" % i for i in range(500000)), 1)
    sent = amina.get("/upload").submit("Upload", files={"file": ("big.csv", content)}, follow=False)
    reader = wait_for(unpacking, "the unpacked file")[0]
    assert pathlib.Path(f"/proc/{reader}/oom_score_adj").read_text() == "1000\n"
    os.kill(reader, signal.SIGKILL)
    page = amina.wait(sent.headers["Location"], lambda now: "Refresh" not in now.headers)
    assert "lack of memory" in page.text, page


def test_slow_files(site: Site, amina: Browser) -> None:
    """Two suspended readers stand in for slow files."""
    content = gzip.compress(b"Title,Description\n" + b"".join(b"Set %d,x\n" % i for i in range(100000)))
    stopped: list[int] = []
    for _ in range(2):
        amina.get("/upload").submit("Upload", files={"file": ("big.csv", content)}, follow=False)
        stopped += wait_for(lambda: [pid for pid in readers(site) if pid not in stopped], "a reader")
        wait_for(lambda: "fedcat-reader" in os.readlink(f"/proc/{stopped[-1]}/exe"), "the program of the reader")
        os.kill(stopped[-1], signal.SIGSTOP)
    page = amina.get("/upload").submit("Upload", files={"file": ("list.csv", TABLE)})
    assert "Waiting for other files" in page.text and page.headers["Refresh"], page
    assert sorted(readers(site)) == sorted(stopped)
    site.stop_editor(kill=True)
    for pid in stopped:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)  # a suspended reader does not notice that its parent has ended
    site.start_editor()
    page = amina.get(page.url)
    assert "interrupted" in page.text, page
    assert use(settle(page.submit("Read the file again")), "Title") == "title"


def test_placeholder_ids_of_earlier_releases(site: Site, amina: Browser) -> None:
    """A listing keeps the placeholder that is its id, until its own record is no longer public."""
    site.publish([{"id": "In-Progress", "listing": {"title": {"und": "Stroke"}, "identifier": ["In Progress"]}}]
                 + [{"id": f"other-{i}", "listing": {"title": {"und": "Other"}}} for i in range(10)])
    for asthma, stroke, titles in (("yes", "yes", {"Asthma": False, "Stroke": True}),
                                   ("no", "yes", {"Stroke": True}),
                                   ("yes", "no", {"Asthma": False})):
        table = f"Title,DOI,Released\nAsthma,In Progress,{asthma}\nStroke,In Progress,{stroke}\nFlu,,no\n"
        page = review(upload(amina, "audits.csv", table.encode()))
        if stroke == "no":  # the other row was private in the last file
            page = page.submit("Publish this row")
        publish(page, {"number": "1"} if "no" in (asthma, stroke) else None)
        assert {title: name == "In-Progress" for name, listing in listings(site).items()
                if (title := listing["title"].get("und")) in ("Asthma", "Stroke")} == titles


def main() -> None:
    with Site() as site:
        run_tests(in_order=True, site=site, amina=site.sign_in("amina"))


if __name__ == "__main__":
    main()
