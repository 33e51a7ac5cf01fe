#!/usr/bin/env python3
"""A hosted company adds English titles and descriptions to a Chinese list, and each reader keeps her language."""
from __future__ import annotations

import contextlib
import pathlib
import select
import socket
import socketserver
import subprocess
import sys
import threading
from collections.abc import Iterator

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Page, wait_for  # noqa: E402
from hosted.kept_member import REVIEW, publish  # noqa: E402
from inboxing import FIELDS  # noqa: E402
from node_requests import ask  # noqa: E402
from public_pages import portal  # noqa: E402
from runner import run_tests  # noqa: E402
from smtp import MailServer  # noqa: E402
from translator import Translator  # noqa: E402
from uploading import review, settle  # noqa: E402
from usual.federation import Server, admit, invite  # noqa: E402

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


def descriptions() -> Page:
    return company.browser.wait(f"{company.base}/advice/descriptions", lambda page: not page.all("#updating"))


@contextlib.contextmanager
def without_new_reports() -> Iterator[None]:
    """Relay the host's restricted socket, but hold back the exports from which a report is built."""
    path, moved, released = host.dir / "publish/sock", host.dir / "publish/moved", threading.Event()

    class Relay(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            with socket.socket(socket.AF_UNIX) as node, contextlib.suppress(ConnectionError):
                node.connect(str(moved))
                while data := (ready := select.select([self.request, node], [], [])[0][0]).recv(65536):
                    if ready is not node and b"\xa6export" in data:
                        released.wait()
                    (self.request if ready is node else node).sendall(data)

    path.rename(moved)
    relay = socketserver.ThreadingUnixStreamServer(str(path), Relay)
    relay.daemon_threads = True
    threading.Thread(target=relay.serve_forever, daemon=True).start()
    try:
        yield
    finally:
        released.set()
        (spare := path.with_name("spare")).hardlink_to(moved)  # The relay may still need the other name.
        spare.replace(path)
        relay.shutdown()
        relay.server_close()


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


def test_descriptions_are_the_second_step() -> None:
    for page in titles(), company.get("/"), company.get("/advice"):
        assert "31 datasets have no English description" in page.text, page
        assert page.link("Add English descriptions").endswith("/advice/descriptions")
    publish(company.edit("A4", {"/description/und": "每日更新\u3000API\n\n第二段"}))
    page, english = descriptions(), ["", "Arrivals.\n\nUpdated daily.", "Departures", "每日更新 API 第二段"] + [""] * 27
    wrong = page.submit(REVIEW, {"english": english})
    assert wrong.status == 422 and len(wrong.all(".error")) == 1, wrong
    assert all(text in wrong.text for text in ("description in English", "Updated daily.", "每日更新的第2类数据")), wrong
    assert "too long" in page.submit(REVIEW, {"english": ["x" * 10001] * 31}).text
    publish(company.edit("A3", {"/description/und": "每月更新的数据"}))
    english[3] = ""
    late = page.submit(REVIEW, {"english": english})
    assert "The description has changed" in late.text and "Departures" in late.text, late
    publish(late)
    assert company.listing("A2")["description"] == {"und": "每日更新的第2类数据", "en": english[1]}
    assert company.listing("A3")["description"] == {"und": "每月更新的数据"}
    assert len(values(descriptions(), "id")) == 30 and "nothing to publish" in upload(LIST).text


def test_the_form_keeps_both_titles() -> None:
    publish(company.edit("A3", {"/title/en": "Timetable"}))
    assert company.listing("A3")["title"] == {"und": CHINESE[2], "en": "Timetable"}


def test_a_fee_alone_is_no_summary_of_terms() -> None:
    page = portal(peer).get(PAGE)
    assert "500元" in page.text and "legal advice" not in page.text


def test_only_pages_for_readers_word_the_fee() -> None:
    publish(company.edit("A5", {"/terms/fee": "1.5万美元/年"}))
    form = company.fetch(f"/requests{company.base}/request?id=A5")
    assert "USD 15,000 / year, stated as 1.5万美元/年" in form.text, form
    for text in company.receive_request("A5", "Buyer").text, host.fedcat("export", "--format", "native").stdout:
        assert "1.5万美元/年" in text and "USD" not in text, text
    assert "USD" not in mail.take(FIELDS["email"])[1]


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
    version = {"op": "version", "id": "A2", "entry": host.json("show", "ports/A2")["entry"]["index"]}
    assert "Updated daily" in str(ask(host, {"op": "act-as", "member": "ports"}, version))
    publish(company.erase("A1"))
    publish(company.erase("A2"))
    words = "Court rulings|Company register|Firms|Updated daily"
    wait_for(lambda: subprocess.run(["grep", "-rlsE", words, host.dir / "editor"], check=False).returncode == 1,
             "the erasure")
    assert "Updated daily" not in str(ask(host, {"op": "act-as", "member": "ports"}, version))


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


def test_a_company_without_a_latin_name_is_asked_for_one() -> None:
    global company
    assert not titles().all("#second-name")
    company = admit(host, "tea", invite(host, "tea", "云岭茶业"))
    publish(upload("编号,数据集名称,描述\nA,茶叶产量,每年更新\nB,茶园面积,每年更新\nC,茶农名单,每年更新\n"))
    page = company.add_colleague("helper", "editor").get(f"{company.base}/advice/titles")
    assert "Ask an approver" in page.all("#second-name")[0].text and not page.all("#other_title")
    page = titles().submit("Publish the name", {"other_title": "Cloud Ridge Tea"})
    assert page.path.endswith("/advice/titles") and not page.all("#second-name"), page
    portal(host).wait("/?member=tea&like=all", lambda now: "云岭茶业 Cloud Ridge Tea" in now.text)


def test_a_withdrawn_listing_is_skipped() -> None:
    pages = titles(), descriptions()
    publish(company.withdraw("A"))
    for page in pages:
        page = page.submit(REVIEW, {"english": ["Tea harvest", "Tea gardens", ""]})
        assert "Tea harvest" not in page.text, page
        publish(page)
    assert company.listing("B")["title"]["en"] == company.listing("B")["description"]["en"] == "Tea gardens"
    assert "Tea harvest" not in host.fedcat("export", "--format", "native").stdout


def test_an_emptied_description_is_a_question() -> None:
    page = upload("编号,数据集名称,描述\nB,茶园面积,\nC,茶农名单,每年更新\n")
    assert "Tea gardens" in page.all(".question")[0].text, page
    publish(page.submit("Remove"))
    assert "description" not in company.listing("B")


def test_an_old_report_shows_no_erased_title() -> None:
    assert values(titles(), "original") == ["茶农名单"]
    publish(company.erase("C"))
    with without_new_reports():
        page = company.get("/advice/titles")
    assert page.all("#updating") and "茶农名单" not in page.html, page
    assert not values(titles(), "id")


def test_a_large_list_needs_a_service_for_its_descriptions() -> None:
    global company
    company = admit(host, "large")
    for count, is_counted in (200, True), (201, False):
        publish(upload("编号,数据集名称,描述\n" + "".join(f"N{n},第{n}号茶园,每年更新\n" for n in range(count))))
        page = descriptions()
        assert len(values(page, "id")) == (100 if is_counted else 0) and bool(page.all("#needs-service")) != is_counted
        assert ("no English description" in company.get("/advice").text) == is_counted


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
