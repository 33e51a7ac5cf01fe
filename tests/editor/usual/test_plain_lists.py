#!/usr/bin/env python3
"""The editor says nothing false about an ordinary list, and offers only actions that work."""
from __future__ import annotations

import io
import pathlib
import sys

import openpyxl

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Page  # noqa: E402
from hosted.kept_member import publish  # noqa: E402
from public_pages import portal  # noqa: E402
from runner import run_tests  # noqa: E402
from uploading import review, settle  # noqa: E402
from usual.federation import Company, Server, admit, lone_host  # noqa: E402


def upload(company: Company, name: str, content: bytes) -> Page:
    return review(settle(company.get("/upload").submit("Upload and continue", files={"file": (name, content)})))


def test_a_price_list_with_unknown_levels(host: Server) -> None:
    company = admit(host, "ports")
    rows = ("编号,数据产品名称,产品描述,价格（万元/年）,密级\nA,港口船期,每日更新,免费,公开\nB,潮汐表,每小时更新,12,公开\n"
            "C,客户名单,每月更新,3,机密\nD,燃油消耗,每周更新,5,受限\n")
    publish(upload(company, "list.csv", rows.encode()))
    assert [(one["accessRights"].rpartition("/")[2], one["extra"]["accessFee"]) for one in map(company.listing, "AB")
            ] == [("RESTRICTED", "免费"), ("RESTRICTED", "12 万元/年")]
    exported = host.fedcat("export", "--format", "native").stdout
    assert "客户名单" not in exported and "燃油消耗" not in exported


def test_a_column_that_could_decide_is_offered(host: Server) -> None:
    company = admit(host, "quays")
    page = upload(company, "list.csv", b"Dataset,Description,Include\nTides,Hourly,TRUE\nDepths,By quay,TRUE\n"
                                       b"Rail slots,Freight,TRUE\nRates,By line,FALSE\nTug costs,By month,FALSE\n")
    [column] = page.all("#private-columns")[0].all("li")
    assert "Include TRUE (3) · FALSE (2)" in column.text, column.text
    [link] = column.all("a")
    [fold] = company.browser.get(link.attrs["href"].partition("#")[0]).all("#deciding")
    assert "open" in fold.attrs and "Include" in fold.text


def test_english_titles_and_currency_cells(host: Server, ferries: Company) -> None:
    book, content = openpyxl.Workbook(), io.BytesIO()
    for row in (("ID", "Title", "Description", "Price"),
                ("a", "Fuel use per trip", "Litres per km, e.g. per day", 4800),
                ("b", "Cost per tonne in port", "Daily", 120.5), ("c", "Calls per week", "Weekly", 9),
                ("d", "Berths", "Hourly", 9), ("e", "Tides", "Hourly", 9)):
        book.active.append(row)
        book.active.cell(book.active.max_row, 4).number_format = '"$"#,##0.00'
    book.save(content)
    page = upload(ferries, "list.xlsx", content.getvalue())
    assert "English title" not in page.text, page
    assert "Fee: $4,800.00" in page.text and "Fee: $120.50" in page.text, page
    publish(page)
    assert ferries.listing("a")["extra"]["accessFee"] == "$4800.00"
    for path in "/listing/ferries/a", "/?q=fuel":
        portal(host).wait(path, lambda now: "Fee: $4,800.00" in now.text)


def test_the_workbook_returns_on_its_own_page(host: Server) -> None:
    company = admit(host, "mills")
    publish(company.describe("flour"))
    book, content = openpyxl.load_workbook(io.BytesIO(company.get("/workbook/listings").body)), io.BytesIO()
    [cell] = (cell for row in book.worksheets[0].iter_rows(min_col=2) for cell in row if cell.value == "flour")
    cell.value = "Flour prices"
    book.save(content)
    publish(settle(company.get("/workbook").submit("Upload and continue",
                                                   files={"file": ("book.xlsx", content.getvalue())})))
    assert company.listing("flour")["title"] == {"en": "Flour prices"}


def test_a_former_member_can_only_read(host: Server) -> None:
    def actions(path: str) -> set[str]:
        [main] = company.get(path).all("main")
        return {one.text for one in main.all("button")} | {
            one.attrs["href"].removeprefix(company.base).partition("?")[0] for one in main.all("a")}

    company = admit(host, "farms")
    for title in "Wheat", "Barley":
        publish(upload(company, "list.csv", f"ID,Title,Description,Price\na,{title},Weekly,$5\n".encode()))
    paths = "/listings", "/sources", "/sources/list", "/listing/history?id=a", "/history"
    assert {"Withdraw", "/upload", "/listing/erase", "Review changes"} <= set().union(*map(actions, paths))
    host.appoint_officer()
    host.desk.press(host.desk.browser.get("/council/propose", {"verb": "end", "member": "farms"}))
    company.browser.wait(company.base + "/", lambda page: page.all("#barred"))
    offered = set().union(*map(actions, paths))
    assert offered <= {"Search", "/decisions", "/listings", "/listing/history", "/sources", "/sources/list",
                       "/history"}, offered


run_tests(lone_host)
