#!/usr/bin/env python3
"""A company's list of products: its headings, the default "On request", its language and a filter left on."""
import http.client
import io
import pathlib
import shlex
import subprocess
import sys
from typing import Any

import openpyxl

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, Browser, Page, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from upload.answering import new_site, titles  # noqa: E402
from uploading import access, listings, meanings, proceed, publish, review, settle, step, upload  # noqa: E402

RESTRICTED = "http://publications.europa.eu/resource/authority/access-right/RESTRICTED"
PRODUCTS = b"""SKU,Product,Summary,History from,Fields,Price (EUR)
FR-1,Truck rates,Spot rates by lane,2015,"date, origin, rate (EUR, net)",8000
FR-2,Port calls,Arrivals of ships,2019,port; ship,
"""
OPEN_DATA = b"ID,Title,Open Data,Price\n1,Tides,Yes,\n2,Berths,No,$5\n3,Cranes,,$9\n"
MIXED = b"""ID,Title,Licence,Download URL,Classification
1,Tides,CC BY 4.0,https://example.org/1.csv,Public
2,Berths,CC BY 4.0,,Standard
3,Cranes,,https://example.org/3.csv,Standard
4,Debts,,,Confidential
5,Gates,,,Partners
"""


def levels(site: Site) -> dict[str, str]:
    return {name: one.get("accessRights", "").rpartition("/")[2].lower() for name, one in listings(site).items()}


def names(listing: dict[str, Any]) -> list[str]:
    return [column["name"] for column in listing["extra"]["tables"][0]["columns"]]


def accept_proposals(page: Page) -> None:
    assert step(page) == "review", page
    publish(page)


def save(site: Site, content: bytes) -> pathlib.Path:
    (path := site.dir.parent / "list.csv").write_bytes(content)
    return path


def test_comment_lines_precede_the_header(site: Site, amina: Browser) -> None:
    accept_proposals(upload(amina, "products.csv", b"# Exported: 2026-06-05\n# Source: products\n" + PRODUCTS))
    assert titles(site) == {"FR-1": "Truck rates", "FR-2": "Port calls"}


def test_proposals_suffice(site: Site, amina: Browser) -> None:
    accept_proposals(upload(amina, "products.csv", PRODUCTS))
    found = listings(site)
    assert titles(site) == {"FR-1": "Truck rates", "FR-2": "Port calls"}, found
    assert set(levels(site).values()) == {"restricted"} and found["FR-1"]["extra"]["accessFee"] == "8000 EUR", found
    assert names(found["FR-1"]) == ["date", "origin", "rate (EUR, net)"] and names(found["FR-2"]) == ["port", "ship"]
    assert found["FR-1"]["temporal"] == [{"start": "2015"}], found
    page = upload(amina, "new.csv", PRODUCTS + b"FR-3,Rail slots,Free paths,2020,,50\n")
    assert "Publish 1 change" in page.text, page
    publish(page)
    assert levels(site)["FR-3"] == "restricted"


def test_the_export_of_a_shop(site: Site, amina: Browser) -> None:
    accept_proposals(upload(amina, "shop.csv", b"ID,Title,Description,Published,Variant Price\n"
                            b"rates,Truck rates,Spot rates for each lane and week,true,50\n"
                            b"calls,Port calls,Arrivals of ships at 14 ports,false,60\n"
                            b"slots,Rail slots,Free paths on the main lines,,70\n"))
    assert levels(site) == {"rates": "restricted"} and listings(site)["rates"]["extra"]["accessFee"] == "50"


def fees(site: Site) -> list[str]:
    return [one.get("extra", {}).get("accessFee", "") for _, one in sorted(listings(site).items())]


def test_several_prices(site: Site, amina: Browser) -> None:
    table = b"ID,Title,Description,Cost,Monthly price,Annual price,Currency\na,Ticks,All trades,$377,120,1200,GBP\n"
    accept_proposals(upload(amina, "a.csv", table))
    assert fees(site) == ["Monthly price: 120 GBP; Annual price: 1200 GBP"] and "377" not in str(listings(site))
    assert site.json("publish", save(site, table), "--source=a")["unchanged"] == 1


def test_questions_about_prices(site: Site, amina: Browser) -> None:
    table = (b"ID,Title,Description,Purchase price,Our price,Lifecycle\n"
             b"a,Ticks,All trades,377,500,Active\nb,Bars,By minute,377,Free,Active\nc,Books,Depth,377,90,Planned\n")
    page = review(upload(amina, "a.csv", table))
    assert len(page.all(".price-question")) == 2 and not page.all("#no-currency"), page
    page = proceed(page, {"use-4": "fee"})
    assert "Purchase price 377 It may be an internal amount" in page.all("#private-columns")[0].text, page
    assert not page.all(".price-question"), page
    assert page.submit("Apply the answers", {"currency": "5"}).status == 400
    page = settle(page.submit("Apply the answers", {"currency": "EUR"}))
    assert not page.all("#no-currency"), page
    publish(page)
    assert fees(site) == ["Our price: 500 EUR", "Free"] and "377" not in str(listings(site)), listings(site)
    publish(upload(amina, "a.csv", table.replace(b"Planned", b"Active")))
    assert fees(site)[2] == "Our price: 90 EUR"
    site.fedcat("publish", save(site, table + b"d,News,All,377,Free,Active\n"), "--source=a", "--default=accessRights=")
    assert "accessFee" not in str(listings(site)["d"])


def test_the_first_bare_price_of_an_update(site: Site, amina: Browser) -> None:
    table = b"ID,Title,Description,Price\na,Ticks,All trades,9 EUR\nb,Bars,By minute,Free\n"
    accept_proposals(upload(amina, "a.csv", table))
    priced = table.replace(b"Free", b"3000")
    page = review(upload(amina, "a.csv", priced))
    assert page.all("#no-currency"), page
    publish(page)
    assert not (page := review(upload(amina, "a.csv", priced))).all("#no-currency"), page
    page = review(upload(amina, "a.csv", priced.replace(b"3000", b"4000")))
    publish(settle(page.submit("Apply the answers", {"currency": "EUR"})))
    assert fees(site) == ["9 EUR", "4000 EUR"], listings(site)


def test_a_column_of_units(site: Site, amina: Browser) -> None:
    page = review(upload(amina, "a.csv", "产品名称,描述,价格,单位\n潮汐,每小时的潮位,3,万元/年\n风速,每天的风速,0.5,元/次\n".encode()))
    assert not page.all("#no-currency"), page
    publish(page)
    assert sorted(fees(site)) == ["0.5 元/次", "3 万元/年"] and "publisher" not in str(listings(site)), listings(site)


def test_two_drafts_whose_titles_give_one_name(site: Site, amina: Browser) -> None:
    tides, winds = "产品名称,描述,价格\n潮汐,每小时的潮位,3元\n".encode(), "数据名称,简介,售价\n风速,每天的风速,4元\n".encode()
    review(upload(amina, "甲单.csv", tides))  # an earlier attempt reserves nothing
    first, second = review(upload(amina, "甲单.csv", tides)), review(upload(amina, "乙单.csv", winds))
    publish(first)
    page = settle(second.submit("Publish"))  # the second source needs a prefix by now
    assert "潮汐" not in page.text, page
    publish(page)
    sources = site.json("source")["sources"]
    assert {one["name"]: one["title"] for one in sources} == {"list": "甲单", "list-2": "乙单"}, sources


def test_names_of_staff(amina: Browser) -> None:
    table = b"Name,Description,Licence\nAmina,Wells,CC0\nAmina,Rain,CC0\nJuma,Soil,CC0\n"
    page = proceed(proceed(upload(amina, "a.csv", table), {"rows": "dataset"}))
    assert "Select the title column" in page.text, page
    assert "Publish 3" in review(page, {"use-0": "title"}).text


def test_review_names_columns_as_their_menus_do(amina: Browser) -> None:
    page = review(upload(amina, "a.csv", b"ID,Title,Price,Currency,Billing period,Fields\n1,Tides,5,EUR,month,a; b\n"))
    shown = {row.all("th")[0].text: row.all("td")[-1].text for row in page.all("tr") if row.all("th") and row.all("td")}
    assert [shown[f"Column “{name}”"] for name in ("Currency", "Billing period", "Fields")] == [
        "Fee: currency", "Fee: billing period", "List of column names"], shown


def test_currency_cells(site: Site, amina: Browser) -> None:
    book = openpyxl.Workbook()
    book.active.append(["ID", "Title", "Price", "Version", "Description", "Billing period"])
    for n, price in enumerate((1200.5, 0), 2):
        book.active.append([f"p{n}", f"Lane {n}", price, 7, "Spot rates", "month"])
        book.active.cell(n, 3).number_format = book.active.cell(n, 4).number_format = '"£"#,##0.00'
    book.save(content := io.BytesIO())
    accept_proposals(upload(amina, "a.xlsx", content.getvalue()))
    assert fees(site) == ["£1200.50 / month", "£0.00 / month"]
    assert listings(site)["p2"]["version"] == "7.00", listings(site)


def test_list_without_descriptions(site: Site, amina: Browser) -> None:
    page = upload(amina, "a.csv", b"Title,Volume,Data Quality,Available Formats,Coverage,History,Pricing\n"
                  b"Truck rates,2M,99%,.csv and .xml,240,4,$5 / month\n")
    assert page.all("#confirm-title"), page
    accept_proposals(proceed(page))
    assert fees(site) == ["$5 / month"]
    addresses = dict(line.split()[:2] for line in (site.dir / "addresses").read_text().splitlines())
    portal = http.client.HTTPConnection(addresses["http"])
    portal.request("GET", f"/listing/nbs/{min(listings(site))}")
    assert b"<bdi>CSV</bdi></span> <span><bdi>XML</bdi>" in portal.getresponse().read()


def test_chinese_headings(site: Site, amina: Browser) -> None:
    book = openpyxl.Workbook()
    for row in "产品目录", "产品编号,英文名称,产品名称,产品简介,价格", "P1,Orders,充电订单,按小时汇总,8万元", "P2,,电池健康度,曲线,面议":
        book.active.append(row.split(","))
    book.save(content := io.BytesIO())
    accept_proposals(upload(amina, "产品.xlsx", content.getvalue()))
    found = listings(site)["P1"]
    assert found["title"] == {"und": "充电订单", "en": "Orders"} and found["description"] == {"und": "按小时汇总"}, found


def test_likeliest_title(site: Site, amina: Browser) -> None:
    table = b"Our key,What we sell,Description,Price\nA-1,Truck rates,By lane,EUR 5\nA-2,Port calls,By ship,EUR 9\n"
    assert site.fedcat("publish", save(site, table), "--source=s", "--accept-layout", status=None).returncode != 0
    publish(review(upload(amina, "a.csv", table)))
    assert sorted(titles(site).values()) == ["Port calls", "Truck rates"]
    assert upload(amina, "b.csv", b"Product,Quantity,Price\nJar,4,5\nTin,7,9\n").all("#is-data")


def test_declined_proposal(site: Site, amina: Browser) -> None:
    page = upload(amina, "products.csv", PRODUCTS)
    assert page.all("#proposed-request") and access(page).form("/columns").fields["access"] == RESTRICTED, page
    page = proceed(access(page), {"access": ""})
    assert access(page).form("/columns").fields["access"] == "" and not page.all("#proposed-request"), page
    publish(page)
    assert set(levels(site).values()) == {""}


def test_columns_still_decide(site: Site, amina: Browser) -> None:
    page = access(upload(amina, "mixed.csv", MIXED))
    assert page.form("/columns").fields["access"] == "", page
    page = review(page, {**meanings(page, {"Public": "open", "Standard": "none"}), "access": RESTRICTED})
    assert [[item.text for item in page.all(name)[0].all("li")] for name in ("#licensed-closed", "#closed-links")] == [
        ["Berths"], ["Cranes · https://example.org/3.csv"]], page
    publish(page)
    assert levels(site) == {"1": "public", "2": "restricted", "3": "restricted"}
    assert not access(upload(amina, "b.csv", b"Title,Access,Price\nWells,Public,5\n")).all("#default-access")


def test_links_of_sold_data(site: Site, amina: Browser) -> None:
    table = (b"ID,Title,Description,Access,Price,Download link\n"
             b"1,Tugs,Moves,On request,EUR 900,https://example.org/t.csv\n")
    page = review(upload(amina, "a.csv", table))
    assert "New links stay private" in page.all("#closed-links")[0].text, page
    assert [cell.text for cell in page.all("#input")[0].all("tr")[-1].all("td")] == list("100100"), page
    publish(page)
    assert "t.csv" not in str(listings(site))
    page = settle(review(upload(amina, "a.csv", table)).submit("Yes, show them"))
    assert "Everyone will see" in page.all("#closed-links")[0].text, page
    publish(page)
    assert "t.csv" in str(listings(site))
    publish(settle(review(upload(amina, "a.csv", table)).submit("No, keep them private")))
    assert "t.csv" not in str(listings(site))


def test_bans_and_markers(site: Site, amina: Browser) -> None:
    rows = ("ID,Title,Description,Licence,Classification,Usage limits\n"
            "1,Tugs,Moves,CC0,{},{}\n2,Tides,Levels,CC0,Public,{}\n")
    page = review(upload(amina, "a.csv", rows.format("Public", "", "No resale").encode()))
    assert "readers would not see this restriction" in page.all(".row-held")[0].text, page
    publish(page)
    assert list(listings(site)) == ["1"]
    page = review(upload(amina, "a.csv", rows.format("Public", "No AI training", "").encode()))
    assert "readers would not see this restriction" in page.all(".row-waiting")[0].text, page
    page = review(upload(amina, "a.csv", rows.format("Public", "Do not publish", "").encode()))
    assert "To withdraw" in page.text and "To withdraw" not in settle(page.submit("Publish this row")).text, page
    page = access(upload(amina, "a.csv", rows.format("Confidential", "", "").encode()))
    assert "Withdrawn until you answer" in page.text, page
    publish(review(page), {"number": "1"})
    assert list(listings(site)) == ["2"]


def test_open_data_column(site: Site, amina: Browser) -> None:
    """The pages say that this column takes precedence over the default."""
    page = access(upload(amina, "a.csv", OPEN_DATA))
    assert "If no column decides" in page.text and "Its values decide who can get the data" in page.text, page
    publish(proceed(page))
    assert levels(site) == {"1": "public", "2": "restricted", "3": "restricted"}
    page = access(upload(amina, "b.csv", PRODUCTS))
    assert "All datasets in this list" in page.text and "Its values decide" not in page.text, page


def test_other_column_in_place_of_the_price(site: Site, amina: Browser) -> None:
    def with_column(heading: str, amount: int) -> Page:
        return upload(amina, "a.csv", f"ID,Title,{heading},license_prefix\n1,Tides,{amount},TD-\n".encode())

    publish(review(with_column("price_usd", 90)))
    assert listings(site)["1"]["extra"]["accessFee"] == "90 USD" and "TD-" not in str(listings(site))
    assert with_column("List price", 95).form("/columns").fields["use-2"] == "fee"
    for heading in "margin", "Cost", "Cost price":
        page = proceed(with_column(heading, 40))
        assert f"Does “{heading}” replace" in page.text and "use-2" not in page.form("/columns").fields, page
    publish(review(page, {"use-2": "fee"}))
    assert listings(site)["1"]["extra"]["accessFee"] == "Cost price: 40"


def test_every_open_row_is_named(amina: Browser) -> None:
    rows = "".join(f"{n},Lane {n},CC BY 4.0,https://example.org/{n}.csv\n" for n in range(53))
    page = review(upload(amina, "a.csv", f"ID,Title,Licence,Download URL\n{rows}".encode()), {"access": RESTRICTED})
    name = "#licensed-closed"
    first = amina.get(page.all(name)[0].all("a")[0].attrs["href"])
    named = [item.text for part in (first, first.click("Next")) for item in part.all(name)[0].all("li")]
    assert "contain a key: 53" in page.all("#closed-links")[0].text, page
    assert sorted(named) == sorted(f"Lane {n}" for n in range(53)), named


def in_terminal(site: Site, command: list[str], keys: tuple[str, ...]) -> str:
    line = shlex.join([f"{BUILD}/fedcat", *command, f"--dir={site.dir}"])
    return subprocess.run(["script", "-qec", line, "/dev/null"],
                          input="\n".join(keys) + "\n", text=True, capture_output=True, timeout=120).stdout


def test_terminal(site: Site) -> None:
    command = ["publish", str(save(site, MIXED)), "--source=s"]
    # The keys answer: rows, columns, deciding columns, four values, default, publish, links.
    keys = "", "", "", "o", "n", "", "", "y", "y", "no"
    screen = in_terminal(site, command, keys)
    assert levels(site) == {"1": "public", "2": "restricted", "3": "restricted"}, screen
    before = screen.partition("Publish now?")[0]
    assert "Expected result: read 5 new 3 " in " ".join(before.split()), screen
    assert "licence: Berths" in before and ": Tides" not in before and "3.csv" not in str(listings(site)), screen
    assert site.json(*command)["unchanged"] == 3


def test_open_data_column_in_the_terminal(site: Site) -> None:
    keys = "", "", "", "y", "y"  # rows, columns, deciding columns, default, publish
    screen = in_terminal(site, ["publish", str(save(site, OPEN_DATA)), "--source=s"], keys)
    assert "available on request, unless a column decides?" in screen, screen
    assert levels(site) == {"1": "public", "2": "restricted", "3": "restricted"}, screen


def test_language_and_mapped_names(site: Site) -> None:
    path = save(site, b'ID,Title,Language,Inside\n1,Calls,German,"speaker, text"\n')
    for _ in range(2):
        site.fedcat("publish", path, "--source=s", "--accept-layout", "--lang=en", "--map=Inside=column.name")
        found = listings(site)["1"]
        assert (found["title"], found["language"], names(found)) == ({"en": "Calls"}, ["de"], ["speaker", "text"])


def test_filter_left_on(site: Site, amina: Browser) -> None:
    for text, hidden in ("Weekly", ()), ("Daily", (3, 4)), ("Hourly", ()):
        book = openpyxl.Workbook()
        for row in "ID,Title,Description", f"a,Tides,{text}", "b,Berths,Depths", "c,Cranes,Moves":
            book.active.append(row.split(","))
        for number in hidden:
            book.active.row_dimensions[number].hidden = True
        book.save(content := io.BytesIO())
        page = review(upload(amina, "port.xlsx", content.getvalue()))
        assert not page.all(".question") and not page.all("#staying"), page
        assert ("rows are hidden: 2" in page.text) == bool(hidden), page
        publish(page)
        assert len(found := listings(site)) == 3 and found["a"]["description"] == {"und": text}, found
        assert not site.json("source", "show", "port").get("questions")


def test_reasons_of_hidden_and_struck_rows(site: Site, amina: Browser) -> None:
    def prepare(cranes: str, is_marked: bool) -> Page:
        book = openpyxl.Workbook()
        for row in "ID,Product,Description,Price", "a,Tides,Levels,$9", f"b,Cranes,{cranes},$5", "c,Pilots,Trips,$7":
            book.active.append(row.split(","))
        book.active.row_dimensions[3].hidden = is_marked
        book.active["B4"].font = openpyxl.styles.Font(strike=is_marked)
        book.save(content := io.BytesIO())
        return review(upload(amina, "port.xlsx", content.getvalue()))

    page = prepare("Not yet launched.", True)
    assert "Cranes Hidden in the source" in page.text and "Pilots Deleted or struck through" in page.text, page
    assert "“Pilots”" not in page.text and "Choose the public values" not in page.text, page
    publish(page)
    assert list(listings(site)) == ["a"]
    publish(prepare("Moves", False))
    # A filter does not hide that a published row is now in doubt.
    assert "Cranes" in prepare("Not yet launched.", True).all("#staying")[0].text


if __name__ == "__main__":
    run_tests(new_site, fresh=True)
