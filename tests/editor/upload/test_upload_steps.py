#!/usr/bin/env python3
"""The page of a first upload, and those that change it: what one row is, the columns, and the meanings of values."""
import json
import pathlib
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site  # noqa: E402
from runner import run_tests, using  # noqa: E402
from review.reviewing import two_people  # noqa: E402
from upload.answering import decide, field, new_site, titles, use, workbook  # noqa: E402
from uploading import access, columns, listings, meanings, proceed, publish, review, settle, step, upload  # noqa: E402

PRICE_LIST = pathlib.Path(__file__).resolve().parents[3] / "tools/demo-data/price-list.csv"
INVENTORY = b"""ID,Title,Last updated,Officer,Description,Terms,Link,Status
clinic-visits,Clinic visits by month,05/06/2025,Wanjiru,Outpatient visits.,CC BY 4.0,https://example.org/visits.csv,
blood-stocks,Blood bank stocks,03/04/2025,Otieno,Write to blood@example.org.,CC BY 4.0,https://example.org/blood.csv,
clinic-hours,Clinic opening hours,12/01/2024,Wanjiru,Opening hours of public clinics.,CC0,https://example.org/hours.csv,
ambulances,,,Otieno,Ambulances by station.,CC0,https://example.org/ambulances.csv,
staff-survey,Staff survey,,Wanjiru,Results are not final.,,,draft
"""
CC_BY = "https://creativecommons.org/licenses/by/4.0/"
REGISTER = b"""ID,Dataset name,Description,Data owner,Classification,Price,AI training,Contains personal data,URL
1,Substations,Places,Ann Lee,Public,,Yes,No,https://example.org/1.csv
2,Meters,Readings,Bo Chan,Restricted,GBP 5000,No,Yes,
3,Charging,Sessions,Bo Chan,Commercial,GBP 900,No,No,https://intranet.example.org/charging
4,Debts,Arrears,Ann Lee,Confidential,,No,Yes,
5,Shifts,Rota,Ann Lee,Internal,,No,Yes,
6,Pylons,Towers,Ann Lee,,,No,No,
"""
PARTS = ["table-questions", "sample", "public-columns", "private", "changing"]
SURVEY = b"name,village,phone\nAda Obi,Kisii,0712345678\nBen Oru,Kisii,0723456789\n"


def answers(page: Page, key: str = "classification") -> dict[str, str]:
    """The selected meaning of each value of a column that the page shows."""
    fields = page.form("/columns").fields
    return {fields[name.replace("column", "text")]: fields.get(name.replace("column", "meaning"), "")
            for name, value in fields.items() if name.startswith("column-") and value == key}


def result(page: Page) -> dict[str, str]:
    """The titles on the review, by their level of access, or "waiting" or "unpublished"."""
    found: dict[str, list[str]] = {}
    page = review(page)
    for row in page.all("tr.row-new"):
        found.setdefault(row.all(".badge")[0].text, []).append(row.all("a")[0].text)
    for row in page.all("tr.row-left-out"):
        found.setdefault("waiting" if row.all(".badge") else "unpublished", []).append(row.all("th")[0].text)
    return {group: " · ".join(titles) for group, titles in found.items()}


def named(page: Page, part: str) -> list[str]:
    return [item.text for item in page.all(part)[0].all("li")]


def level(site: Site, name: str) -> str:
    found: str = listings(site)[name].get("accessRights", "")
    return found.rpartition("/")[2]


def can_publish(page: Page) -> bool:
    return any(button.text.startswith("Publish") for button in page.all("button"))


def test_one_page_shows_everything(site: Site, amina: Browser) -> None:
    page = upload(amina, "inventory.csv", INVENTORY)
    assert [part.attrs["id"] for part in page.all("section") if part.attrs.get("id") in PARTS] == PARTS, page
    assert len(page.all("button.primary")) == 2 and "1 question is waiting" in page.text, page
    assert "Clinic visits by month" in page.all("#sample")[0].text, page
    assert [item.split(" changes to ")[0] for item in named(page, "#public-columns")] == [
        "ID", "Title", "Last updated", "Description", "Terms", "Link"], page
    assert named(page, "#public-columns")[4] == "Terms changes to Licence CC BY 4.0", page
    assert named(page, "#private-columns") == [
        "Officer Wanjiru It may contain names of people.",
        "Status draft It is not shown. Its values can keep rows private or set their terms, as under "
        "“Change who can get the data”."], page
    for name in "rejected", "left-out":
        assert "open" in page.all("#private")[0].all(f"#list-{name}")[0].attrs, page
    publish(page)
    found = listings(site)
    assert {name: one["license"] for name, one in found.items()} == {
        "clinic-visits": "CC BY 4.0", "blood-stocks": "CC BY 4.0", "clinic-hours": "CC0"}, found
    assert "Wanjiru" not in str(found) and "Otieno" not in str(found), found
    assert (rows := named(amina.get(page.url), "#unpublished-rows")) == [
        "ambulances Line 5 Title: Enter a title, or select the title column in “Columns and settings”.",
        "Staff survey Line 6 The column “Status” has the value “draft”."], rows
    assert amina.get("/").all(".unpublished")[0].text == "Rows that were not published · ambulances · Staff survey"


def test_a_row_that_is_called_waiting_is_not_published(site: Site, amina: Browser) -> None:
    for number, (yes, doubt) in enumerate((("1", "-1"), ("yes", "yes?"))):
        table = f"ID,Title,Description,Published\na,Wells {number},Deep,{yes}\nb,Drafts {number},New,{doubt}\n"
        page = review(upload(amina, f"{number}.csv", table.encode()), {"source": "+"} if number else {})
        assert result(page)["waiting"] == f"Drafts {number}", page
        publish(page)
    assert sorted(titles(site).values()) == ["Wells 0", "Wells 1"]


def test_the_result_names_withdrawn_rows_and_waiting_values(site: Site, amina: Browser) -> None:
    table = b"ID,Title,Description,Classification\n" + b"".join(b"%d,Set %d,Text,Public\n" % (n, n) for n in range(6))
    publish(upload(amina, "a.csv", table))
    publish(amina.get("/listing", {"id": "2"}).submit("Review changes", {"/description/und": "Edited"}))
    publish(page := upload(amina, "a.csv", table.replace(b"1,Text,Public", b"1,Text,Confidential")
                           .replace(b"2,Text", b"2,Other")))
    page = amina.get(page.url)
    assert named(page, "#unpublished-rows") == [
        "Set 1 Line 3 The column “Classification” has the value “Confidential”. Withdrawn"], page
    assert page.all("#undecided")[0].text == "1 dataset needs your decision", page
    assert "Set 1" in amina.get("/").all(".unpublished")[0].text
    page = upload(amina, "a.csv", table.replace(b"2,Text", b"2,Other").replace(b"3,Text", b"3,New"))
    publish(page := page.submit("Keep the published value"))
    assert not amina.get(page.path).all("#undecided")


def test_other_sheets_are_named(amina: Browser) -> None:
    page = upload(amina, "a.ods", workbook({
        "Datasets": [["ID", "Title", "Description"], ["a", "Wells", "Deep"]], "Memo": [["Ask Omar"]],
        "Distribution": [["Dataset ID", "Download URL"], ["a", "https://example.org/a.csv"]]}))
    assert page.all("#unread-sheets")[0].text.startswith("Sheets that are not read: Memo Choose"), page
    assert page.all(".joined")[0].text.startswith("Distribution ·") and "{count}" not in page.text, page


def test_an_answer_needs_a_new_approval(site: Site, amina: Browser) -> None:
    page = upload(amina, "inventory.csv", INVENTORY)
    answered = settle(page.submit("Day first"))
    assert not answered.all("#table-questions") and "has changed since you opened it" in page.submit("Publish").text
    assert not listings(site)
    publish(answered)
    assert listings(site)["clinic-visits"]["modified"] == "2025-06-05"


def test_long_lists_have_pages(amina: Browser) -> None:
    rows = "".join(f"{n},Set {n},About set {n},{'Draft' if n < 60 else 'Released'}\n" for n in range(105))
    page = upload(amina, "long.csv", f"ID,Title,Description,Status\n{rows}".encode())
    pages = [page, page.click("Next"), page.click("Next").click("Next")]
    assert [row.attrs["data-id"] for one in pages for row in one.all("tr.row-new")] == list(map(str, range(60, 105)))
    publish(page)
    first = amina.get("/").click("Rows that were not published")
    assert [item.split(" Line ")[0] for one in (first, first.click("Next")) for item in named(one, "#unpublished-rows")
            ] == [f"Set {n}" for n in range(60)]


def test_an_erasure_removes_the_names_of_unpublished_rows(site: Site, amina: Browser) -> None:
    publish(page := upload(amina, "inventory.csv", INVENTORY))
    publish(amina.get("/listing/erase", {"id": "blood-stocks"}).submit("Review changes", {"confirm": "on"}),
            {"number": "1"})
    for path in "/", page.path, page.path + "/unpublished":
        assert "Staff survey" not in (shown := amina.get(path)).text and shown.status == 200, shown


def test_the_price_list_of_the_demo_needs_no_answer(site: Site, amina: Browser) -> None:
    publish(upload(amina, PRICE_LIST.name, PRICE_LIST.read_bytes()))
    found = listings(site)
    assert {name: one["extra"]["accessFee"] for name, one in found.items()} == {
        "pier-queues": "600 USD / year", "onboard-sales": "450 USD / year", "passenger-survey": "300 USD"}, found
    assert all(one["accessRights"].endswith("/RESTRICTED") for one in found.values()), found
    assert "Tomasi" not in str(found), found


def test_target_keeps_the_row_filter(site: Site, amina: Browser) -> None:
    page = columns(upload(amina, "register.csv", REGISTER))
    before = answers(access(page))
    assert before == {"Public": "none", "Restricted": "private", "Commercial": "", "Confidential": "private",
                      "Internal": "private", "": ""}, before
    for target in ("accessRights", "keyword", "omit", "accessRights"):
        page = proceed(columns(page), {field(page, "Classification"): target})
        assert answers(access(page)) == before, (target, page)
    publish(review(page))
    assert titles(site) == {"1": "Substations"}

    # The same holds for a column that is new in an update.
    table = b"Title,Description\nWells,Deep\n"
    publish(review(upload(amina, "wells.csv", table)))
    page = upload(amina, "wells.csv", b"Title,Description,Classification\nWells,Deep,Public\nPay,All,Confidential\n")
    publish(review(page, {field(page, "Classification"): "keyword"}))
    assert sorted(titles(site).values()) == ["Substations", "Wells"]


def targets(page: Page) -> dict[str, str]:
    """The selected target of each column that the page shows, by key."""
    fields = page.form("/columns").fields
    return {fields[name.replace("use", "key")]: target for name, target in fields.items() if name.startswith("use-")}


def test_one_answer_changes_no_other_column(site: Site, amina: Browser) -> None:
    table = (b"ID,Added,Description,Notes,Link,Mirror\n"
             b"1,2016-02-29,Boats,Ask Bob,https://example.org/a,see the wiki\n"
             b"2,2016-03-30,Dues,Disputed,https://example.org/b,none\n")
    for heading, target in (("Description", "omit"), ("Added", "omit"), ("Link", "extra"), ("Mirror", "title"),
                            ("Description", "title")):
        page = columns(proceed(columns(upload(amina, "boats.csv", table)), {"use-3": "none"}))
        before = targets(page)
        assert before["notes"] == "omit", page
        page = proceed(page, {field(page, heading): "more", field(page, heading, "more"): target})
        assert targets(columns(page)) == {**before, heading.lower(): target}, (heading, target, before, page)
    publish(review(page))
    assert titles(site) == {"1": "Boats", "2": "Dues"} and "Bob" not in str(listings(site))


def test_an_answer_takes_a_guessed_target(site: Site, amina: Browser) -> None:
    page = columns(upload(amina, "a.csv", b"Title,Description,Foo,Bar\nWells,Deep,https://example.org/foo,"
                                          b"example.org/bar\n"))
    assert [use(page, name) for name in ("Foo", "Bar")] == ["landingPage", "omit"], page
    publish(review(page, {field(page, "Bar"): "more", field(page, "Bar", "more"): "landingPage"}))
    assert "example.org/bar" in str(found := listings(site)) and "example.org/foo" not in str(found), found


def test_an_unseen_target_is_shown(amina: Browser) -> None:
    page = columns(upload(amina, "a.csv", b"Title,Description\nWells,Deep\n"))
    page = columns(proceed(page, {field(page, "Description"): "omit"}))
    page = proceed(page, {field(page, "Description"): "more", field(page, "Description", "more"): "auto"})
    assert named(page, "#public-columns")[1] == "Description changes to Description Deep", page


def test_one_answer_changes_no_other_value(amina: Browser) -> None:
    values = ("Yes", "Y", "No", "N", "Internal")
    table = "Title,Description,Publish\n" + "".join(f"Set {i},Text {i},{one}\n" for i, one in enumerate(values))
    for value in values:
        page = access(upload(amina, "a.csv", table.encode()))
        before = answers(page, "publish")
        page = access(proceed(page, meanings(page, {value: "open"})))
        assert answers(page, "publish") == {**before, value: "open"}, (value, before, page)


def test_access_rights_in_words(site: Site, amina: Browser) -> None:
    table = "标题,描述,开放属性\n甲,水,无条件开放\n乙,电,有条件开放\n丙,气,Public\n"
    page = access(upload(amina, "open.csv", table.encode()))
    assert result(page) == {"Terms not specified": "甲 · 丙", "On request": "乙"}, page  # without a licence


def test_meanings(site: Site, amina: Browser) -> None:
    page = access(upload(amina, "register.csv", REGISTER))
    assert result(page)["waiting"] == "Charging · Pylons" and not review(page).all("#links"), page
    for name, value in (("meaning-0", "free"), ("meaning-0", "terms"), ("meaning-0", "permitted")):
        assert page.submit("Continue", {name: value}).status == 400, value
    chosen = {"Public": "open", "Restricted": "listed", "Commercial": "request"}
    page = proceed(page, {**meanings(page, chosen), "open-licence": CC_BY})
    assert "have a link: Charging Everyone" in page.all("#links")[0].text, page
    assert answers(page) == {"": ""} and answers(access(page)).items() >= chosen.items(), page
    assert access(page).form("/columns").fields["open-licence"] == CC_BY, page
    assert result(page) == {"Open": "Substations", "On request": "Charging", "Not available": "Meters",
                            "waiting": "Pylons", "unpublished": "Debts · Shifts"}, page
    publish(page)
    assert {name: one.get("license") for name, one in listings(site).items()} == {"1": CC_BY, "2": None, "3": None}
    assert [level(site, name) for name in "23"] == ["NON_PUBLIC", "RESTRICTED"]

    # An update asks only about values without an answer, and only their rows wait.
    table = REGISTER.replace(b"Internal", b"Partners").replace(b"Places", b"Sites")
    page = upload(amina, "register.csv", table)
    assert answers(page) == {"Partners": "", "": ""}, page
    publish(proceed(page))
    assert sorted(found := listings(site)) == ["1", "2", "3"] and "Sites" in str(found), found
    page = upload(amina, "register.csv", table)
    publish(proceed(page, meanings(page, {"Partners": "private", "classification=": "open"})))
    assert sorted(found := listings(site)) == ["1", "2", "3", "6"] and found["6"]["license"] == CC_BY, found
    assert step(upload(amina, "register.csv", table)) == "review"


def test_fee_purposes_and_saved_terms(site: Site, amina: Browser) -> None:
    restricted = "http://publications.europa.eu/resource/authority/access-right/RESTRICTED"
    (site.dir / "editor" / "terms.json").write_text(json.dumps({
        "Partners": {"accessRights": restricted, "extra": {"contractRequired": True}},
        "Customers": {"accessRights": restricted, "rights": {"und": "Customers only"}}}))
    page = columns(upload(amina, "register.csv", REGISTER))
    assert [use(page, name) for name in ("Price", "AI training", "Contains personal data")] == [
        "fee", "purpose.ai-training", "personal_data"], page
    page = access(page)
    chosen = meanings(page, {"Restricted": "terms", "aitraining=Yes": "prohibited",
                             "containspersonaldata=No": "personal"})
    menu = next(iter(chosen)).replace("meaning", "terms")
    for name in ("Partners", "Customers"):  # the second answer replaces all of the first
        page = access(proceed(page, {**chosen, menu: name}))
        assert page.form("/columns").fields.items() >= {**chosen, menu: name}.items(), page
    publish(review(page))
    found = listings(site)
    assert found["2"]["extra"] == {"accessFee": "GBP 5000", "personalData": True}, found
    assert "Customers only" in str(found["2"]["rights"]) and level(site, "2") == "RESTRICTED", found
    assert found["1"]["extra"]["personalData"] and "prohibition" in str(found["1"]["policy"]), found
    assert "GBP 6000" in review(upload(amina, "register.csv", REGISTER.replace(b"5000", b"6000"))).text


def test_deciding_columns(amina: Browser) -> None:
    table = b"Title,Description,Ampel\nWells,Deep,green\nStaff,Names,red\n"
    page = access(upload(amina, "a.csv", table))
    assert "Tick a column only if" in page.text and result(page) == {"Terms not specified": "Wells · Staff"}, page
    page = decide(page, "ampel")
    assert answers(page, "ampel") == {"green": "", "red": ""} and result(page) == {"waiting": "Wells · Staff"}, page
    assert result(proceed(page, {"hold-2": None})) == {"Terms not specified": "Wells · Staff"}


def test_an_empty_cell_is_not_a_yes(amina: Browser) -> None:
    """In a column that an update adds, only a clear yes starts as "Publish"."""
    rows = ["ID,Title,Description", "1,Wells,Depths", "2,Lakes,Levels", "3,Rain,Totals"]
    publish(review(upload(amina, "ticks.csv", "\n".join(rows).encode())))
    for cells in (["Public", "x", "", ""], ["Public", "yes", "", "no"], ["Publish", "yes", "", "no"]):
        page = access(upload(amina, "ticks.csv", "\n".join(map(",".join, zip(rows, cells))).encode()))
        fields = page.form("/columns").fields
        chosen = {cell: fields.get(name) for name, cell in meanings(page, {one: one for one in cells[1:]}).items()}
        assert [cell for cell, meaning in chosen.items() if meaning == "none"] == [cells[1]], chosen


def test_data(site: Site, amina: Browser) -> None:
    page = upload(amina, "survey.csv", SURVEY)
    assert page.form("/columns").fields["rows"] == "data", page
    assert site.sign_in("eli", "editor").get(page.url).submit("Continue").status == 403
    assert step(proceed(page, {"encoding": "windows-1252"})) == "rows"  # a changed setting deletes nothing
    form = proceed(amina.get(page.url))
    assert form.path.endswith("/form") and amina.get(page.url).status == 404, form
    assert not [path for path in (site.dir / "editor").rglob("*") if path.is_file() and b"Obi" in path.read_bytes()]
    publish(form.submit("Review"))
    [listing] = listings(site).values()
    assert listing["extra"]["tables"] == [{"columns": [{"name": name, "type": "string"}
                                                       for name in ("name", "village", "phone")]}]


def test_doubtful_rows(site: Site, amina: Browser) -> None:
    page = upload(amina, "a.csv", b"Title,Description\n" + b"".join(b"Survey,Part %d\n" % i for i in range(6)))
    assert "rows" not in page.form("/columns").fields and page.all("#doubt") and "Suggested" not in page.text, page
    assert step(amina.get(page.path.removesuffix("/columns"))) == "rows"
    assert step(amina.get(page.path, {"step": "access"})) == "rows"
    assert step(page := proceed(page)) == "rows", page
    meta = site.dir / "editor" / page.path.lstrip("/").removesuffix("/columns") / "draft.json"
    assert json.loads(meta.read_bytes())["state"] == "preparing"
    publish(review(proceed(page, {"rows": "dataset"})))
    assert set(titles(site).values()) == {"Survey"}

    # The answer does not stop the draft from updating a saved source instead.
    page = columns(upload(amina, "b.csv", b"Title,Description\nMills,Old\n")).click("What is one row")
    publish(review(proceed(page, {"rows": "file"}), {"source": "a"}))
    assert "Mills" in titles(site).values()


def test_a_displaced_column_is_named(amina: Browser) -> None:
    page = columns(upload(amina, "a.csv", b"Resource,Data,Description\nPPMI,Scans,Old\nPDBP,Samples,New\n"))
    assert not page.all(".displaced") and "Published columns: 2" in page.text, page
    page = proceed(page, {(name := field(page, "Resource")): "more", name.replace("use", "more"): "title"})
    [notice] = page.all(".displaced")
    assert notice.text.startswith("“Data” will not be published, because"), notice.text
    page = columns(upload(amina, "b.csv", b"Title,Description\nScans,Old\n"))
    assert "Published columns: 2" in page.text and not page.all(".displaced"), page


def test_the_review_shows_every_link(amina: Browser) -> None:
    def table(count: int) -> bytes:
        links = "|".join(f"https://example.org/{number}.zip" for number in range(count))
        return f"Title,Description,Landing page,Download URL\nRain,Daily,https://example.org/rain,{links}\n".encode()

    [row] = review(upload(amina, "a.csv", table(2))).all("tr.row-new")
    assert all(f"https://example.org/{name}" in row.text for name in ("rain", "0.zip", "1.zip")), row.text
    assert "+" not in row.text, row.text
    [row] = review(upload(amina, "b.csv", table(10))).all("tr.row-new")
    assert "6.zip +3" in row.text, row.text


@using(two_people)
def test_two_people(site: Site, ann: Browser, ben: Browser) -> None:
    """Looking at the settings is no change, but an answer is."""
    first = upload(ann, "register.csv", REGISTER)
    assert can_publish(review(columns(ben.get(first.url)))) and not can_publish(review(first))
    page = access(ben.get(first.url))
    page = review(page, meanings(page, {"Public": "open"}))
    assert not can_publish(page), page
    page.submit("Submit for approval")
    publish(ann.get(page.path))
    assert level(site, "1") == "PUBLIC"


if __name__ == "__main__":
    run_tests(new_site, fresh=True)
