#!/usr/bin/env python3
"""A hosted company's review reports where its price list and its datasets differ, after an edit or an Undo."""
from __future__ import annotations

import pathlib
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Page  # noqa: E402
from hosted.kept_member import REVIEW, publish  # noqa: E402
from runner import run_tests  # noqa: E402
from uploading import review, settle, step  # noqa: E402
from usual.federation import Company, lone_host  # noqa: E402


def send(ferries: Company, content: str) -> Page:
    return settle(ferries.get("/upload").submit("Upload and continue", files={"file": ("a.csv", content.encode())}))


def upload(ferries: Company, calls: int, loads: int, about: str = "By day.") -> Page:
    return review(send(ferries, f"ID,Title,Description,Access,Price\ncalls,Port calls,{about},On request,EUR {calls}\n"
                       f"loads,Quay loads,Ask Kofi Mensah.,On request,EUR {loads}\n"))


def fees(ferries: Company) -> list[str]:
    return [ferries.listing(name)["extra"]["accessFee"] for name in ("calls", "loads")]


def undo(ferries: Company) -> None:
    publish(ferries.get("/history").submit("Undo"))


def line(page: Page) -> str:
    return "".join(one.text for one in page.all("#differences"))


def test_a_price_list_with_telephones_lists_datasets(ferries: Company) -> None:
    def kind(content: str) -> str:
        page = send(ferries, content)
        return page.form("/columns").fields.get("rows", "") if step(page) == "rows" else "dataset"

    for phone in "021-5555010", "1380013800":
        rows = "".join(f"D{n},{name},每日{name}的统计数据,{n + 5},{phone}{n}\n"
                       for n, name in enumerate(("港口吞吐量", "企业用电", "气象预报")))
        assert kind("产品编号,产品名称,产品描述,价格（万元/年）,联系电话\n" + rows) == "dataset", phone
    assert kind("名称,地址,描述,价格,联系电话\n示例一店,示例路1号,临街,200,021-55550101\n"
                "示例二店,示例路2号,商场内,300,021-55550102\n") != "dataset"


def test_the_next_upload_asks_about_undone_values(ferries: Company) -> None:
    publish(upload(ferries, 100, 200))
    publish(upload(ferries, 150, 25000))
    undo(ferries)
    page = upload(ferries, 150, 250)
    assert [one.attrs["data-id"] for one in page.all("li.question")] == ["calls", "loads"] and not line(page), page
    publish(page.submit("take edited"))
    assert fees(ferries) == ["EUR 150", "EUR 250"]


def test_an_undone_undo_leaves_no_question(ferries: Company) -> None:
    undo(ferries)
    undo(ferries)
    page = upload(ferries, 160, 250)
    assert not page.all("li.question") and not line(page), page
    publish(page)
    assert fees(ferries) == ["EUR 160", "EUR 250"]


def test_edits_stay_and_are_counted(ferries: Company) -> None:
    publish(ferries.edit("calls", {"/terms/fee": "EUR 170", "/version": "2"}))
    publish(ferries.edit("loads", {"/terms/fee": "EUR 270"}))
    page = upload(ferries, 160, 250, "By hour.")
    assert line(page) == "2 values in your file differ from what stays published", page
    assert not page.all("li.question") and "waiting" not in page.text, page
    rows = sorted(page.click(line(page)).all("li.question"), key=lambda one: one.attrs["data-id"])
    assert "EUR 160" in rows[0].text and "EUR 250" in rows[1].text, [one.text for one in rows]
    assert [one.text for one in rows[0].all("button") if one.attrs["aria-pressed"] == "true"] == [
        "Keep the published value"]
    publish(page)
    assert fees(ferries) == ["EUR 170", "EUR 270"]


def test_the_value_of_an_unchanged_file_can_be_chosen(ferries: Company) -> None:
    page = upload(ferries, 160, 250, "By hour.")
    page = page.click(line(page))
    [choice] = [one.attrs["value"] for one in page.all("button")
                if one.attrs.get("value", "").startswith("take") and one.attrs["value"].endswith("loads")]
    page = page.browser.get(page.submit(choice).path)
    assert line(page) == "1 value in your file differs from what stays published", page
    publish(page)
    assert fees(ferries) == ["EUR 170", "EUR 250"] and ferries.listing("calls")["version"] == "2"


def test_erased_text_is_not_offered(ferries: Company) -> None:
    publish(ferries.get("/personal-data").submit("Search", {"text": "Kofi Mensah"}).submit(REVIEW))
    assert "Kofi" not in str(ferries.listing("loads"))
    page = upload(ferries, 160, 250, "By hour.")
    assert line(page).startswith("1 value") and "Kofi" not in page.click(line(page)).text, page


if __name__ == "__main__":
    run_tests(lone_host, in_order=True)
