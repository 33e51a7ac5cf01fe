#!/usr/bin/env python3
"""A hosted company adds English titles to a Chinese list, and each reader keeps her language."""
from __future__ import annotations

import pathlib
import subprocess
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Page, wait_for  # noqa: E402
from hosted.kept_member import REVIEW, publish  # noqa: E402
from inboxing import FIELDS  # noqa: E402
from public_pages import portal  # noqa: E402
from runner import run_tests  # noqa: E402
from smtp import MailServer  # noqa: E402
from translator import Translator  # noqa: E402
from uploading import review, settle  # noqa: E402
from usual.federation import Server, admit  # noqa: E402

CHINESE = ["企业名录"] + [f"第{n}号港口船期" for n in range(2, 31)]
ENGLISH = ["Company register", '=<b>"Port" & 2</b>'] + [f"Sailings of port {n}" for n in range(3, 31)]
LIST = "编号,数据集名称,描述,价格\n" + "".join(
    f"A{n},{title},每日更新的第{n}类数据,500元\n" for n, title in enumerate(CHINESE + ["AIS tracks"], 1))
CHANGED = LIST.replace("企业名录", "法院判决文书")
PAGE, ADVICE = "/listing/ports/A1", "30 datasets have no English title"


def upload(text: str) -> Page:
    page = company.get("/upload").submit("Upload and continue", files={"file": ("list.csv", text.encode())})
    return review(settle(page))


def titles(query: str = "") -> Page:
    return company.browser.wait(f"{company.base}/advice/titles{query}", lambda page: not page.all("#updating"))


def values(page: Page, name: str) -> list[str]:
    return [field.attrs["value"] for field in page.all("input") if field.attrs.get("name") == name]


def test_the_review_advises_and_does_not_block() -> None:
    page = upload(LIST)
    assert ADVICE in page.text, page
    result = publish(page)
    assert values(titles(), "original") == CHINESE
    for page in company.browser.get(result.path), company.get("/"), company.get("/advice"):
        assert ADVICE in page.text and page.link("Add English titles").endswith("/advice/titles"), page


def test_a_mistake_loses_nothing() -> None:
    for first, message in (CHINESE[0], "in English"), ("x" * 5000, "too long"):
        page = titles().submit(REVIEW, {"english": [first] + ENGLISH[1:]})
        assert page.status == 422 and message in page.text and values(page, "english") == [first] + ENGLISH[1:], page
    assert "at least one" in titles().submit(REVIEW).text
    assert titles().submit(REVIEW, {"english": "One"}).status == 400
    assert titles().submit(REVIEW, dict.fromkeys(("id", "original", "english"), ["A1"] * 101)).status == 400


def test_each_reader_gets_her_language() -> None:
    page = titles()
    publish(page.submit(REVIEW, {"english": ENGLISH}))
    late = page.submit(REVIEW, {"english": ["Firms"] + ENGLISH[1:]})
    assert all(text in late.text for text in ("The title has changed", "Firms", "nothing to publish")), late
    assert company.listing("A2")["title"] == {"und": CHINESE[1], "en": ENGLISH[1]} and not values(titles(), "id")
    for lang, expected in ("zh", CHINESE), ("en", ENGLISH):
        portal(peer).wait(f"/members/ports?like=all&limit=50&lang={lang}",
                          lambda now: set(expected) <= {link.text for link in now.all("a.title")})
        assert f'"og:title" content="{expected[0]}"' in portal(peer).get(PAGE, {"lang": lang}).html
        assert expected[0] in company.fetch(f"/requests{company.base}/request?id=A1&lang={lang}").text
        assert expected[0] in company.get("/listings", {"q": "register", "lang": lang}).text
    assert "nothing to publish" in upload(LIST).text


def test_the_form_keeps_both_titles() -> None:
    publish(company.edit("A3", {"/title/en": "Timetable"}))
    assert company.listing("A3")["title"] == {"und": CHINESE[2], "en": "Timetable"}


def test_a_fee_alone_is_no_summary_of_terms() -> None:
    page = portal(peer).get(PAGE)
    assert "500元" in page.text and "legal advice" not in page.text


def test_search_engines_get_both_languages() -> None:
    home = "https://host.invalid/members/ports" + PAGE
    for asked, query in ("", ""), ("?lang=zh-Hant", "?lang=zh"), ("?lang=en", "?lang=en"), ("?lang=fr", ""):
        links = [link.attrs for link in portal(peer).get(PAGE + asked).all("link")]
        assert [link["href"] for link in links if link["rel"] == "canonical"] == [home + query]
        assert {link["hreflang"]: link["href"] for link in links if "hreflang" in link} == {
            "zh": home + "?lang=zh", "en": home + "?lang=en", "x-default": home}


def test_show_accepts_the_address_of_a_page() -> None:
    url = f"http://{peer.listener('http')}/members/ports{PAGE}?lang=zh"
    assert host.json("show", url)["member"]["state"] == host.json("show", "ports/A1")["member"]["state"]
    assert ENGLISH[0] in peer.shell(f"FEDCAT_DIR=none XDG_STATE_HOME=$PWD/state fedcat show '{url}'")


def test_a_changed_original_is_a_question() -> None:
    publish(upload(CHANGED))
    page = upload(CHANGED)
    [question] = page.all(".question")
    assert "法院判决文书”. Is its English title still right?" in question.text, page
    assert question.all(".values")[0].text.endswith("Company register"), page
    publish(page.submit("Remove"))
    assert values(titles(), "original") == ["法院判决文书"] and "nothing to publish" in upload(CHANGED).text


def test_a_buyer_keeps_a_machine_translation() -> None:
    service = Translator(lambda text, *_: "Court rulings" if text == "法院判决文书" else "Daily data")
    host.set_up(f"--translator={service.url}")
    host.fedcat("translate", "--watch=0", "--rate=60000", "--to=en")
    wait_for(lambda: not list(host.dir.glob("spool/run.*")), "the editor")
    publish(company.get("/").click("Machine translation"))
    assert not values(titles(), "id") and '<link rel="alternate" hreflang="en"' not in portal(host).get(PAGE).html
    for page in company.fetch(f"/requests{company.base}/request?id=A1"), company.receive_request("A1", "Buyer"):
        assert "Court rulings" in page.text and "Machine translation · Original title: 法院判决文书" in page.text, page
    assert "Court rulings (Machine translation)" in mail.take(FIELDS["email"])[1]
    while "法院判决文书" not in mail.take(company.user)[1]:
        pass


def test_erasure_removes_the_english_titles() -> None:
    publish(company.erase("A1"))
    wait_for(lambda: subprocess.run(["grep", "-rlsE", "Court rulings|Company register|Firms", host.dir / "editor"],
                                    check=False).returncode == 1, "the erasure")


def test_a_long_spanish_list_under_the_two_people_rule() -> None:
    global company
    company = admit(host, "mills")
    page = upload("id,title\nz,Vientos\n" + "".join(f"p{n},Precios de los billetes {n}\n" for n in range(100)))
    assert "101 datasets have no English title" in page.text, page
    publish(page)
    second = company.add_colleague("second")
    company.post("/two-people")
    assert len(values(titles(), "id")) == 100
    page = titles("?page=2").submit(REVIEW, {"english": "Winds"})
    assert "another approver must publish" in page.text, page
    publish(second.get(page.submit("Submit for approval").path))
    assert company.listing("z")["title"] == {"und": "Vientos", "en": "Winds"}
    for lang, title in ("es", "Vientos"), ("en", "Winds"):
        assert company.get("/listing", {"id": "z", "lang": lang}).all("h1")[0].text == title
        assert title in company.get("/listings", {"q": "winds", "lang": lang}).text


def test_the_command_judges_each_source_and_asks_unattended() -> None:
    def run(name: str, rows: str) -> str:
        (host.work / "list.csv").write_text("id,title,description\n" + rows)
        done = host.fedcat("publish", host.work / "list.csv", "--source", name, "--accept-layout", status=None)
        return " ".join((done.stdout + done.stderr).split())

    spanish = "a,Precios de los billetes,Por ruta\nb,La edad de los barcos,\nc,Vientos,\n"
    run("es", spanish)
    run("en", "d,The state of the forests,\ne,Rainfall,\n")
    assert "No English title: 3 listings" in host.fedcat("quality").stdout
    listing = host.json("show", "host/a")["listing"]
    host.publish([{"id": "a", "listing": {**listing, "title": {**listing["title"], "en": "Fares"}}}])
    said = run("es", spanish.replace("billetes", "fletes"))
    assert 'edited to "Fares", and the input now has "Precios de los fletes"' in said, said


with Server("host") as host, Server("peer") as peer:
    mail = MailServer(host.work, "plain")
    host.environment["FEDCAT_EDITOR_MAIL_RATE"] = "360000"
    host.set_up("--create=Trade", "--custody=on", f"--mail-server={mail.url}", "--mail-from=data@example.org")
    host.run()
    company = admit(host, "ports")
    peer.join(host)
    peer.start_node("--address=", f"--peers=host@{host.listener('gossip')}")
    run_tests(in_order=True)
