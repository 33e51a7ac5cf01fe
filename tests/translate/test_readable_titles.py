#!/usr/bin/env python3
"""A hosted company's untagged lists get machine translations, which another node shows and finds.

The nodes have the settings of `fedcat setup`. Apertium translates Spanish, and a table translates Chinese.
"""
from __future__ import annotations

import json
import pathlib
import re
import subprocess
import sys
import time

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.dont_write_bytecode = True
sys.path.insert(0, str(TESTS / "editor"))
from ckan_mock import Ckan  # noqa: E402
from client import Page, wait_for  # noqa: E402
from hosted.kept_member import publish  # noqa: E402
from portals.connecting import ALLOW, connect, fetched  # noqa: E402
from public_pages import portal  # noqa: E402
from runner import run_tests  # noqa: E402
from smtp import MailServer  # noqa: E402
from translator import Response, Translator, apertium, require_apertium, translations  # noqa: E402
from uploading import review, settle  # noqa: E402
from usual.federation import Server, admit  # noqa: E402

SPANISH = ("id,title,description,Publish on portal?,Internal notes\n"
           "prices,Precios de los billetes en las islas,,yes,secreto uno\n"
           "ships,Barcos,La edad de los barcos y de las velas.,yes,secreto dos\n"
           "winds,Vientos,,yes,\nhidden,El secreto de los puertos,,yes,\npay,El secreto de los sueldos,,no,\n")
CHINESE = {"道路事故": "Road accidents", "空气质量": "Air quality", "河流水位": "River levels", "公园名单": "⁇ ⁇ ⁇"}


def engine(text: str, source: str, target: str) -> str | Response:
    return CHINESE.get(text, text) if source == "zh" else apertium(text, source, target)


def upload(text: str) -> Page:
    page = company.get("/upload").submit("Upload and continue", files={"file": ("list.csv", text.encode())})
    return review(settle(page))


def entries() -> int:
    return int(portal(host).get(f"/log/{company.name}").body.split(b"\n")[1])


def cite(name: str) -> bytes:
    """The BibTeX citation without the pin of its entry, which each publication changes."""
    return re.sub(rb"(entry=)\d+-\w+", rb"\1", portal(host).get(f"/listing/ferries/{name}.bib").body)


def translate() -> list[Page]:
    """Do what the harvester does, and return the drafts on Home."""
    before = entries()
    print(host.fedcat("translate", "--watch=0", "--rate=60000", "--tries=1", status=None))
    wait_for(lambda: not list(host.dir.glob("spool/run.*")), "the editor")
    assert entries() == before, "nothing is signed without approval"
    return [company.browser.get(link.attrs["href"]) for link in company.get("/").all("ul.tasks")[0].all("a.title")
            if link.text == "Machine translation"]


def expect_everywhere(query: str, original: str) -> None:
    for node in host, peer:
        page = portal(node).wait(f"/?q={query}&translate=no&lang=en", lambda now: "Original title" in now.text)
        assert query in page.all("a.title")[0].text.lower(), page
        assert f"Machine translation · Original title: {original}" in page.text, page


def take_notice() -> str:
    while (message := mail.take(company.user))[0] != "Machine translations are waiting for approval":
        pass
    return message[1]


def test_without_a_translator() -> None:
    publish(upload(SPANISH))
    peer.join(host)
    peer.start_node("--address=", f"--peers=host@{host.listener('gossip')}")
    host.await_confirmation()
    assert "nothing to publish" in upload(SPANISH).text and not company.describe("secreto").all("#translator")


def test_one_draft_translates_a_spanish_list() -> None:
    host.set_up(f"--translator={service.url}")
    host.fedcat("hide", "ferries/hidden", "--reason", "other")
    before, citation = company.listing("ships"), cite("ships")
    [draft] = translate()
    assert company.base + "/drafts" in take_notice() and not publish(draft).all("#translator")
    expect_everywhere("winds", "Vientos")
    after = company.listing("ships")
    assert after.pop("extra")["fedcat:translations"]["title"]["from"] == "es" and after == before
    assert cite("ships") == citation and b"title = {Barcos}" in citation
    for lang, title in ("fr", "Winds"), ("ar", "Winds"), ("ja", "Winds"), ("es", "Vientos"):
        assert portal(peer).get("/listing/ferries/winds", {"lang": lang}).all("h1")[0].text == title
        assert portal(peer).get("/", {"q": "Vientos", "lang": lang}).all("a.title")[0].text == title
        for command in ("search", "Vientos"), ("show", "ferries/winds"):
            text = " ".join(peer.fedcat(*command, "--lang", lang).stdout.split())
            assert ("Winds Machine translation of: Vientos" in text) == (lang != "es"), text
    assert "nothing to publish" in upload(SPANISH).text and not translate()
    assert not [text for text in service.texts if "secreto" in text]


def test_tabs_feeds_and_assistants_get_marked_titles() -> None:
    reader = portal(peer)
    for query, title in (({"lang": "en"}, "Winds (Machine translation)"), ({"lang": "es"}, "Vientos"), ({}, "Vientos"),
                         ({"lang": "fr"}, "Winds (Traduction automatique)")):
        page = reader.get("/listing/ferries/winds", query)
        assert f"<title>{title} – Trade</title>" in page.html, query
        assert f'"og:title" content="{title if query else "Winds (Machine translation)"}"' in page.html, query
        assert f">{title}</title>" in reader.get("/feed.atom", query).body.decode(), query
        assert title in [item["title"] for item in json.loads(reader.get("/feed.json", query).body)["items"]], query
    call = {"name": "get_dataset", "arguments": {"member": "ferries", "id": "ships"}}
    (peer.work / "call").write_text(json.dumps({"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": call}))
    found = json.loads(peer.shell("(cat call; echo) | fedcat mcp --dir node"))["result"]["structuredContent"]
    assert found["listing"]["title"] == "Barcos"
    for name in "title", "description":
        text = translations(company.listing("ships"), name)["en"]
        assert found[f"{name}_translation"] == {"text": text, "lang": "en", "from": "es"}


def test_a_changed_title_while_the_service_is_down() -> None:
    service.engine = lambda *_: (503, {})
    page = upload(SPANISH.replace("Vientos", "Ballenas"))
    assert "may keep them" in page.all("#translator")[0].text
    assert "only after approval" in publish(page).all("#translator")[0].text
    assert not translate() and not translations(company.listing("winds"))
    service.engine = engine


def test_the_next_email_waits_for_a_week() -> None:
    record = host.dir / "editor/hosted/ferries/mailed-translations"
    record.write_text(recent := json.dumps({"time": int(time.time()) - 6 * 86400}))
    assert "Whales" in translate()[0].text and record.read_text() == recent
    host.stop_editor()
    record.write_text(json.dumps({"time": int(time.time()) - 8 * 86400}))
    host.start_editor()
    assert "Whales" not in take_notice()


def test_erasure_removes_signed_and_waiting_translations() -> None:
    def find_traces() -> bytes:
        return subprocess.run(["grep", "-rlsE", "Whales|Winds", host.dir], capture_output=True, check=False).stdout

    assert find_traces()
    publish(company.erase("winds"))
    wait_for(lambda: not find_traces(), "the erasure")
    assert not translate()


def test_a_chinese_list_with_english_titles() -> None:
    global company
    company = admit(host, "mills")
    publish(upload("id,标题,Title (EN)\nroads,道路事故,\nair,空气质量,Clean air\nparks,公园名单,\nbus,公交线路,\n"))
    publish(translate()[0])
    expect_everywhere("accidents", "道路事故")
    assert not any(translations(company.listing(name)) for name in ("air", "parks", "bus"))
    assert "Clean air" not in service.texts
    for lang, title in ("zh", "空气质量"), ("fr", "Clean air"):
        assert portal(peer).get("/listing/mills/air", {"lang": lang}).all("h1")[0].text == title
        assert portal(peer).get("/", {"q": "clean", "lang": lang}).all("a.title")[0].text == title


def test_a_harvest_under_the_two_people_rule() -> None:
    ckan, second = Ckan(), company.add_colleague("second")
    ckan.act("organization_create", name="city", title="City")
    ckan.act("package_create", name="rivers", title="河流水位", owner_org="city")
    company.post("/two-people")
    page = connect(company.browser, ckan.url, company.base)
    host.fedcat("harvest", "--once", *ALLOW)
    page = review(fetched(page))
    page.submit("Submit for approval")
    assert not translate() and "河流水位" not in service.texts
    publish(second.get(page.path))
    publish(translate()[0])
    expect_everywhere("river", "河流水位")


require_apertium()
with Server("host") as host, Server("peer") as peer:
    service, mail = Translator(engine), MailServer(host.work, "plain")
    host.environment["FEDCAT_EDITOR_MAIL_RATE"] = "360000"
    host.set_up("--create=Trade", "--custody=on", f"--mail-server={mail.url}", "--mail-from=data@example.org")
    host.run()
    company = admit(host, "ferries")
    run_tests(in_order=True)
