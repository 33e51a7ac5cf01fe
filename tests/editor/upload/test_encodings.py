#!/usr/bin/env python3
"""The encoding of a file is a proposal, which a person confirms, and which its source saves."""
import http.server
import json
import pathlib
import sys
import threading
import unicodedata
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site  # noqa: E402
from runner import run_tests  # noqa: E402
from uploading import columns, listings, proceed, publish, review, step, upload  # noqa: E402
from upload.answering import new_site  # noqa: E402

# The encoding, its name in fedcat, and the words from which 20 titles are made.
LISTS = [
    ("gbk", "GB18030", "空气质量 人口统计 公共交通 学校名录 医院床位", "年度数据 月度报告 地区分布 历史记录"),
    ("cp950", "Big5", "空氣品質 人口統計 公共運輸 學校名錄 醫院病床", "年度資料 每月報告 地區分布 歷史紀錄"),
    ("cp932", "windows-31j", "大気汚染の 人口の バス路線の 学校の 病院の", "年次データ 月報 地域別の集計 記録"),
    ("cp1252", "windows-1252", "Qualité Écoles Hôpitaux Forêts Marchés", "d’été régionaux français côtiers"),
    ("utf-16", None, "空气质量 Écoles Мосты Σχολεία Wells", "2021 2022 2023 2024")]
BALTIC = "windows-1257"  # one word is too short to detect it


def table(titles: list[str], first: int = 0) -> str:
    return "identifier,title,landingPage\r\n" + "".join(
        f"d{i},{title},https://data.example.org/dataset/{i}\r\n" for i, title in enumerate(titles, first))


def titles_of(site: Site) -> list[str]:
    return sorted(listing["title"]["und"] for listing in listings(site).values())


def run(site: Site, content: bytes, *options: str) -> Any:
    path = site.dir.parent / "list.csv"
    path.write_bytes(content)
    return site.json("publish", path, *options)


def refusal(site: Site, content: bytes, *options: str) -> str:
    before = titles_of(site), saved(site)
    path = site.dir.parent / "list.csv"
    path.write_bytes(content)
    message = " ".join(site.fedcat("publish", path, *options, status=4).stderr.split())
    assert "nothing was published" in message and (titles_of(site), saved(site)) == before, message
    return message


def saved(site: Site) -> list[str | None]:
    return [source["layout"].get("encoding") for source in site.json("source")["sources"]]


def shown(page: Page) -> tuple[str, str]:
    return page.form("/columns").fields["encoding"], page.all("#encoding-example")[0].text


def test_20_rows(site: Site) -> None:
    for number, (codec, name, subjects, kinds) in enumerate(LISTS):
        titles = [f"{subject} {kind}" for subject in subjects.split() for kind in kinds.split()]
        heading = ["landingPage", "url", "link", "page", "website"][number]  # each list has its own source
        text = table(titles, 20 * number).replace("landingPage", heading)
        if name:
            assert f"--encoding {name}" in refusal(site, text.encode(codec))
            assert run(site, text.encode(codec), "--dry-run")["new"] == 20
        report = run(site, text.encode(codec), *["--accept-layout"] * bool(name))
        assert report["new"] == 20 and set(titles) <= set(titles_of(site)), report
        assert [note["name"] for note in report["notes"]] == [name] * bool(name), report
        for note in report["notes"]:
            assert "--encoding" in note["text"] and note["text"].split(": ")[-1] in titles, note
        assert run(site, text.encode())["unchanged"] == 20


def test_vietnamese(site: Site) -> None:
    """Windows-1258 writes most tones as separate marks."""
    titles = [f"{subject} theo {kind}" for subject in ("Dân số", "Đường bộ", "Lượng mưa", "Trường học", "Bệnh viện")
              for kind in ("năm", "tháng", "tỉnh", "khu vực")]
    tones = "\u0300\u0301\u0303\u0309\u0323"
    parts = [unicodedata.normalize("NFD", letter) for letter in table(titles)]
    text = "".join(unicodedata.normalize("NFC", "".join(c for c in part if c not in tones))
                   + "".join(c for c in part if c in tones) for part in parts)
    assert run(site, text.encode("cp1258"), "--accept-layout")["notes"][0]["name"] == "windows-1258"
    assert sorted(unicodedata.normalize("NFC", title) for title in titles_of(site)) == sorted(titles)


def test_editor_shows_and_saves(site: Site, amina: Browser) -> None:
    for number, (codec, name, subjects, kinds) in enumerate(LISTS[:4]):
        titles = [f"{subject} {kind}" for subject in subjects.split() for kind in kinds.split()]
        page = upload(amina, f"{codec}.csv", table(titles, 20 * number).encode(codec))
        for page in (page, columns(page)):
            assert shown(page)[0] == name and shown(page)[1] in titles, page
        publish(review(page))
        assert name in saved(site) and set(titles) <= set(titles_of(site))


def test_editor_takes_another(site: Site, amina: Browser) -> None:
    page = upload(amina, "list.csv", table(["Rīgas skolēni"]).encode(BALTIC))
    assert shown(page) == ("windows-1252", "Rîgas skolçni"), page
    assert shown(page := proceed(page, {"encoding": BALTIC})) == (BALTIC, "Rīgas skolēni"), page
    publish(review(page))
    assert saved(site) == [BALTIC]

    page = columns(upload(amina, "list.csv", table(["Rīgas skolēni", "Ēkas"]).encode()))
    assert page.form("/columns").fields["encoding"] == "" and not page.all("#encoding-example"), page
    publish(review(page, {"encoding": "UTF-8"}))
    assert saved(site) == [BALTIC]

    page = upload(amina, "list.csv", table(["Rīgas skolēni", "Ēkas", "Ceļi"]).encode(BALTIC))
    assert step(page) == "review", page
    publish(page)
    assert titles_of(site) == ["Ceļi", "Rīgas skolēni", "Ēkas"]


def test_editor_asks_about_a_later_file(site: Site, amina: Browser) -> None:
    publish(review(upload(amina, "list.csv", table(["Wells", "Lakes", "Rīgas skolēni"]).encode())))
    assert saved(site) == [None]
    page = upload(amina, "list.csv", table(["Wells", "Lakes", "Rīgas skolēni", "Ēkas"]).encode(BALTIC))
    assert step(page) == "review" and shown(page) == ("windows-1252", "Rîgas skolçni"), page
    publish(review(proceed(page, {"encoding": BALTIC})))
    assert saved(site) == [BALTIC] and titles_of(site) == ["Lakes", "Rīgas skolēni", "Wells", "Ēkas"]


def test_named_source_saves(site: Site) -> None:
    named = ("--source", "list", "--accept-layout")
    run(site, table(["Skolēni"]).encode(BALTIC), *named, "--dry-run")
    proposal = site.fedcat("publish", site.dir.parent / "list.csv", "--source", "list", status=4).stdout
    assert "Encoding      windows-1252\nDecoded text  Skolçni\n" in proposal, proposal
    run(site, table(["Skolēni"]).encode(BALTIC), *named, "--encoding", BALTIC)
    for codec in ("utf-8", "utf-16", BALTIC):
        assert run(site, table(["Skolēni"]).encode(codec), *named)["unchanged"] == 1
    run(site, table(["Skolēni"]).encode(), *named, "--encoding", "UTF-8")
    run(site, table(["Ceļi"], 1).encode(BALTIC), *named)
    assert saved(site) == [BALTIC] and titles_of(site) == ["Ceļi", "Skolēni"]


def test_next_file_is_saved_otherwise(site: Site) -> None:
    """A permanent --accept-layout does not answer, and a proposal that was declined is not repeated."""
    named = ("--source", "list", "--accept-layout")
    titles = [f"{subject} {kind}" for subject in LISTS[1][2].split() for kind in LISTS[1][3].split()]
    run(site, table(titles).encode("gbk"), *named)
    content = table([*titles, "橋樑"]).encode("cp950")
    for _ in range(2):
        message = refusal(site, content, *named)
        assert "the saved encoding GB18030" in message and message.split('in Big5 "')[1].split('"')[0] in titles
    assert run(site, content, *named, "--encoding", "Big5")["new"] == 1
    assert run(site, table([*titles, "橋樑", "道路"]).encode("cp950"), *named)["new"] == 1
    assert saved(site) == ["Big5"] and titles_of(site) == sorted([*titles, "橋樑", "道路"])


def test_editor_shows_a_changed_proposal(site: Site, amina: Browser) -> None:
    titles = [f"{subject} {kind}" for subject in LISTS[1][2].split() for kind in LISTS[1][3].split()]
    publish(review(upload(amina, "tw.csv", table(titles).encode("gbk"))))
    page = upload(amina, "tw.csv", table([*titles, "橋樑"]).encode("cp950"))
    assert step(page) == "review" and shown(page)[0] == "GB18030", page
    assert page.all("#encoding-other")[0].text in titles, page
    publish(review(proceed(page, {"encoding": "Big5"})))
    assert titles_of(site) == sorted(["橋樑", *titles]) and saved(site) == ["Big5"]


def test_response_declares(site: Site) -> None:
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            content = table(["Skolēni"]).encode(BALTIC)
            self.send_response(200)
            self.send_header("Content-Type", "text/csv" + f"; charset={BALTIC}" * ("declared" in self.path))
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            self.wfile.write(content)

    with http.server.HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        url, fetch = f"http://127.0.0.1:{server.server_port}", ("publish", "--private-addresses=yes")
        assert "Skolçni" in site.fedcat(*fetch, f"{url}/list.csv", status=4).stderr
        site.fedcat(*fetch, f"{url}/declared.csv")
        server.shutdown()
    assert titles_of(site) == ["Skolēni"]


def test_automatic_source_saves(site: Site) -> None:
    run(site, table(["Skolēni"]).encode(BALTIC), "--encoding", BALTIC)
    assert run(site, table(["Skolēni", "Ceļi"]).encode(BALTIC))["notes"][0]["name"] == BALTIC
    assert titles_of(site) == ["Ceļi", "Skolēni"]


def test_unchanged_file_needs_no_answer(site: Site) -> None:
    """It confirms nothing either, because its only other letters may be in a private column."""
    named = ("--source", "list")
    run(site, table(["Café", "Wells"]).encode(), *named, "--accept-layout")
    assert run(site, table(["Café", "Wells"]).encode("cp1252"), *named)["unchanged"] == 2
    assert saved(site) == [None]
    assert 'it has "Café"' in refusal(site, table(["Café", "Wells", "Lakes"]).encode("cp1252"), *named)


def test_repaired_text_waits(site: Site) -> None:
    """Release 0.10.0 published "Café" for this title."""
    site.publish([{"id": "d0", "listing": {"title": {"und": "Café"}}}])
    text = table(["CafÃ©", "ThÃ©"]).encode()
    for _ in range(2):
        assert [(one["kind"], one["subject"]) for one in run(site, text)["questions"]] == [("change", "d0")]
        assert titles_of(site) == ["Café", "ThÃ©"]
    assert run(site, text, "--answer", "change:d0=accept")["changed"] == 1


def test_invalid_bytes(site: Site) -> None:
    path = site.dir.parent / "list.csv"
    path.write_bytes(table(["Forêts d’été", "Café"]).encode().replace(b"Caf\xc3\xa9", b"Caf\xe9"))
    report = json.loads(site.fedcat("publish", path, "--json", status=None).stdout)
    assert report["rejected"] == 1 and "line 3" in json.dumps(report["rejections"]), report
    assert titles_of(site) == ["Forêts d’été"]


if __name__ == "__main__":
    run_tests(new_site, fresh=True)
