#!/usr/bin/env python3
"""A hosted company shows columns of its own list, and its staff see requests under the list's titles."""
from __future__ import annotations

import csv
import io
import json
import pathlib
import sys
import urllib.parse
import urllib.request

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Page, wait_for  # noqa: E402
from hosted.kept_member import REVIEW, publish  # noqa: E402
from runner import run_tests  # noqa: E402
from smtp import MailServer  # noqa: E402
from upload.answering import field  # noqa: E402
from uploading import columns, listings, review, settle  # noqa: E402
from usual.federation import Company, Server  # noqa: E402
from usual.selling import Sale, shop  # noqa: E402

KEY, MARKUP, FORMULA = "fedcat:shown", "<img src=x> Mara Quill", '=HYPERLINK("https://example.org/a","Tove Lund")'
KEPT = ["语音时长", "录音设备", MARKUP]
table = [["编号", "产品名称", "英文名称", "价格", "语音时长", "货架", "录音设备", MARKUP, "批次"],
         ["calls", "粤语通话", "Cantonese calls", "0.2 CNY/次", "1200", "Northshelf", "固定电话 landline", FORMULA, "Lot77"],
         ["cars", "=车载指令 Ines Roth", "Car commands", "每年8000人民币", "340", "Southshelf", "", "<b>Bold</b>", "Lot78"],
         ["songs", "民歌", "Folk songs", "5 CNY", "12", "Eastshelf", "Studio", "", "Lot79"]]


def upload(ferries: Company, rows: list[list[str]]) -> Page:
    text = io.StringIO()
    csv.writer(text).writerows(rows)
    return settle(ferries.get("/upload").submit("Upload and continue",
                                                files={"file": ("list.csv", text.getvalue().encode())}))


def get(host: Server, path: str) -> str:
    with urllib.request.urlopen(f"http://{host.listener('http')}{path}") as response:
        text: str = response.read().decode()
    return text


def found(host: Server, words: str) -> list[str]:
    return [hit["id"] for hit in json.loads(get(host, "/api/v1/search?q=" + urllib.parse.quote(words)))["hits"]]


def id_of(ferries: Company, name: str) -> str:
    """The id with the random prefix of its source."""
    return next(one for one in listings(ferries.host) if one.endswith(name))


def shown(ferries: Company, name: str) -> list[str]:
    headings: list[str] = ferries.listing(id_of(ferries, name)).get("extra", {}).get(KEY, [])
    return headings


def remove(ferries: Company, text: str) -> None:
    page = ferries.get("/personal-data").submit("Search", {"text": text})
    publish(page.submit(REVIEW))


def test_chosen_columns_are_shown(host: Server, ferries: Company) -> None:
    page = columns(upload(ferries, table))
    assert "Show on the page" in page.text and "Show kept columns" not in page.text, page
    page = review(page, {field(page, heading): "extra" for heading in KEPT})
    [kept] = page.all("#public-columns")
    assert {one.all("b")[0].text for one in kept.all("li") if "Shown on the page" in one.text} == set(KEPT), page
    assert "1200" in kept.text and KEY not in page.html and "<img src=x" not in page.html
    publish(page)
    assert [shown(ferries, name) for name in ("calls", "cars", "songs")] == [KEPT, KEPT[::2], KEPT[:2]]
    body = get(host, "/listing/ferries/" + id_of(ferries, "calls"))
    section = body[body.index('id="kept"'):].partition("</section>")[0]
    assert 0 < section.index("语音时长") < section.index("录音设备") < section.index("&lt;img src=x&gt;"), section
    assert "<img src=x" not in body and KEY not in body and "CNY 0.2 per use" in body.replace("</bdi>", "")
    assert wait_for(lambda: found(host, "landline"), "the index") == [id_of(ferries, "calls")]
    assert found(host, "固定电话") == found(host, "landline") and found(host, "Northshelf") == []


def test_exports(host: Server) -> None:
    packages = json.loads(get(host, "/api/3/action/package_search?q=landline"))["result"]["results"]
    assert [(one["key"], one["value"]) for one in packages[0]["extras"] if one["key"] in KEPT] == [
        ("语音时长", "1200"), ("录音设备", "固定电话 landline"), (MARKUP, FORMULA)]
    for name in ("native", "ckan", "datajson"):
        text = host.fedcat("export", "--format", name).stdout
        assert "landline" in text and "shelf" not in text and "Lot7" not in text, name


def test_moved_columns_sign_nothing(ferries: Company) -> None:
    assert "nothing to publish" in review(upload(ferries, [row[::-1] for row in table])).text


def test_a_deleted_value_causes_no_question(ferries: Company) -> None:
    form = ferries.get("/listing", {"id": id_of(ferries, "cars")})
    assert KEY not in form.html
    [member] = (one for one in form.all(".member") if one.text.startswith("语音时长"))
    page = form.submit(member.all("button")[0].attrs["value"]).submit(REVIEW)
    assert KEY not in page.html
    publish(page)
    assert shown(ferries, "cars") == [MARKUP]
    table[2][6], table[3][6] = "Car microphone", ""
    page = review(upload(ferries, table))
    assert "Which value is right?" not in page.text and "1 value in your file differs" in page.text, page
    assert KEY not in page.html
    publish(page)
    assert [shown(ferries, name) for name in ("cars", "songs")] == [KEPT[1:], KEPT[:1]]
    assert "nothing to publish" in review(upload(ferries, table)).text


def test_staff_see_their_own_title(ferries: Company, mail: MailServer) -> None:
    sale, own = Sale(ferries, id_of(ferries, "cars")), table[2][1]
    assert own in mail.take(ferries.user)[1] and "Car commands" in mail.take(sale.email)[1]
    assert own in sale.desk().text and own in sale.row().values()
    assert "Car commands" in sale.status().text and own not in sale.status().text
    for words in ("车载指令", "commands"):
        assert own in ferries.get("/inbox", {"q": words}).text
    remove(ferries, "Ines Roth")
    assert sale.stored()["own_title"] == "=车载指令" and sale.stored()["title"] == "Car commands"
    publish(ferries.erase(id_of(ferries, "cars")))
    wait_for(lambda: sale.stored()["erased"], "the erasure")
    assert "车载" not in json.dumps(sale.stored(), ensure_ascii=False)


def test_an_erased_row_does_not_take_its_headings_along(ferries: Company) -> None:
    table[3][6] = "Field recorder"
    publish(review(upload(ferries, table)))
    assert shown(ferries, "songs") == KEPT[:2]


def test_personal_data_leaves_cells_and_headings(host: Server, ferries: Company) -> None:
    remove(ferries, "Tove Lund")
    assert shown(ferries, "calls") == KEPT
    assert "Tove" not in get(host, "/listing/ferries/" + id_of(ferries, "calls"))
    wait_for(lambda: not found(host, "Tove"), "the index")
    remove(ferries, "Mara Quill")
    assert shown(ferries, "calls") == [*KEPT[:2], "<img src=x>"]
    assert "Mara" not in str(ferries.listing(id_of(ferries, "calls")))
    assert "nothing to publish" in review(upload(ferries, table)).text


def test_a_renamed_column_takes_its_old_heading_along(ferries: Company) -> None:
    def search() -> str:
        return ferries.get("/personal-data").submit("Search", {"text": "Mara Quill"}).html

    assert 'href="/hosted/ferries/source' in search().partition("<main")[2]
    table[0][7], table[1][7] = "<img src=x>", "A"
    page = columns(upload(ferries, table))
    assert "Yes, it was renamed" in page.text, page
    publish(review(page))
    assert shown(ferries, "calls") == [*KEPT[:2], "<img src=x>"]
    assert ferries.listing(id_of(ferries, "calls"))["extra"]["<img src=x>"] == "A"
    assert 'href="/hosted/ferries/source' not in search().partition("<main")[2]


def test_a_heading_takes_the_replacement(ferries: Company) -> None:
    page = ferries.get("/personal-data").submit("Search", {"text": "录音设备"})
    publish(page.submit(REVIEW, {"replacement": "语音时长"}))
    assert shown(ferries, "calls") == ["语音时长", "语音时长 2", "<img src=x>"]
    extra = ferries.listing(id_of(ferries, "calls"))["extra"]
    assert (extra["语音时长"], extra["语音时长 2"]) == ("1200", "固定电话 landline")
    remove(ferries, "语音时长")
    assert shown(ferries, "calls") == ["2", "<img src=x>"]


run_tests(shop, in_order=True)
