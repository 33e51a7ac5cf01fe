#!/usr/bin/env python3
"""A hosted company's requests: replies after a decision, the search, the spreadsheet, and who reads them."""
from __future__ import annotations

import io
import json
import pathlib
import re
import subprocess
import sys
from typing import Any

import openpyxl

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, Page  # noqa: E402
from hosted.kept_member import publish  # noqa: E402
from inboxing import FIELDS  # noqa: E402
from runner import run_tests  # noqa: E402
from usual.federation import Company, Server, lone_host  # noqa: E402


def desk(ferries: Company, institution: str) -> Page:
    return ferries.get("/inbox").click(institution)


def listed(ferries: Company, **query: str) -> list[str]:
    return [name.text for rows in ferries.get("/inbox", query).all(".queue") for name in rows.all("b")]


def sheet(ferries: Company, **query: str) -> dict[str, dict[str, Any]]:
    book = openpyxl.load_workbook(io.BytesIO(ferries.get("/inbox", query).click("Download spreadsheet").body))
    assert not [cell for row in book.active.rows for cell in row if cell.data_type == "f"]
    headings, *rows = book.active.values
    return {row[6]: dict(zip(headings, row)) for row in rows}


def readers(host: Server) -> dict[str, bool]:
    return {one["name"]: one["requests"] for one in host.json("editor", "users", "--member", "ferries")["users"]}


def test_a_grant_outlasts_the_conversation(ferries: Company) -> None:
    publish(ferries.describe("sales"))
    publish(ferries.edit("sales", {"/title/en": "Ticket revenue"}))
    notice = ferries.fetch("/requests/hosted/ferries/request?id=sales").all(".privacy")[0].text
    assert "Its host, Host, stores it" in notice and "Ferries may keep its own copy" in notice and "only" not in notice
    status = ferries.receive_request("sales", "=1+1")
    desk(ferries, "=1+1").submit("Grant access", {"message": "Where shall we send the bill?"})
    for text in "To Kōwhai Quay", "Second", "Third":
        page = ferries.fetch(status.url).submit("Send the message", {"answer": text})
    assert not page.forms and "write again after" in page.text and listed(ferries, show="open") == ["=1+1"]
    desk(ferries, "=1+1").submit("Send the reply", {"message": "It is on its way."})
    before = ferries.fetch(status.url).submit("Send the message", {"answer": "Thanks"})
    assert desk(ferries, "=1+1").submit("No reply needed", {"message": "Typed"}).status == 422
    desk(ferries, "=1+1").submit("No reply needed")
    assert ferries.fetch(status.url).text == before.text and "on its way" in before.text
    assert not listed(ferries, show="open") + listed(ferries, show="asked")
    assert "Access granted" in before.submit("Send the message", {"answer": "Paid"}).all("#status")[0].text
    assert listed(ferries, show="granted") == ["=1+1"]


def test_search_and_spreadsheet(host: Server, ferries: Company) -> None:
    ferries.receive_request("sales", "Deleted").click("Withdraw").submit("Withdraw")
    for name in "珊瑚峡海事大学", "Earlier":
        ferries.receive_request("sales", name)
    for path in (host.dir / "editor/hosted/ferries/inbox").glob("*.json"):
        if (record := json.loads(path.read_text()))["institution"] == "Earlier":
            path.write_text(json.dumps({key: value for key, value in record.items() if key != "notice"}))
    desk(ferries, "Earlier").submit("Refuse the request")
    assert listed(ferries)[2:] == listed(ferries, show="refused") == ["Earlier"]
    assert listed(ferries, q="“KOWHAI” wanjiru@") == ["=1+1"]
    assert list(sheet(ferries, q="海事")) == ["珊瑚峡海事大学"]
    rows = sheet(ferries)
    assert {name: row["Decision"] for name, row in rows.items()} == {"=1+1": "Granted", "珊瑚峡海事大学": None,
                                                                     "Earlier": "Refused"}
    personal = {"Full name": "name", "Email address": "email", "Purpose": "purpose", "Period of use": "period"}
    assert all(rows["=1+1"][column] == FIELDS[key] and not rows["Earlier"][column] for column, key in personal.items())
    assert (rows["=1+1"]["Decided by"], rows["=1+1"]["Title"]) == (ferries.user, "Ticket revenue")
    assert not re.search("Quay|/status/", str(rows))
    assert "Downloaded the requests" in ferries.get("/audit").text and "海事" not in ferries.get("/audit").text


def test_an_account_without_permission_finds_no_requester(host: Server, ferries: Company) -> None:
    for name, role in ("clerk", "editor"), ("head", "approver"):
        ferries.get("/colleagues").submit("Invite", {"name": name, "role": role})
    sales = ferries.add_colleague("sales", "approver")
    assert readers(host) == {ferries.user: True, "clerk": False, "head": True, "sales": True}
    request = desk(ferries, "Earlier").path
    form = sales.get(request)
    host.fedcat("backup", host.work / "backup")
    ferries.get("/colleagues", {"name": "sales"}).submit("Change the role", {"approver-requests": None})
    assert "(2 of 4)" in ferries.get("/inbox").all("#readers")[0].text
    assert form.submit("Send the reply", {"message": "?"}).status == form.submit("Delete").status == 403
    for route in re.findall(r"(?m)^GET\s+(\S+)",
                            subprocess.check_output([BUILD / "fedcat-editor", "--routes"], text=True)):
        page = sales.get(ferries.base + re.sub(r"{\w+}", request[-16:], route), {"id": "sales", "q": "anjir"})
        assert not re.search(b'(?i)wanjiru|=1\\+1|href="[^"]*/inbox"', page.body), page
        assert page.status == 403 or not route.startswith("/inbox"), page
    ferries.post("/colleagues", verb="reset", name="clerk")
    host.restore_over(host.work / "backup")
    assert readers(host) == {ferries.user: True, "clerk": False, "head": True, "sales": False}


def test_an_erased_title_stays_erased(ferries: Company) -> None:
    ferries.sign_in()
    publish(ferries.erase("sales"))
    ferries.browser.wait(ferries.base + "/inbox", lambda page: "Ticket revenue" not in page.text)
    assert len(sheet(ferries)) == 3 and "revenue" not in str(sheet(ferries)) and not listed(ferries, q="revenue")


def test_two_people_must_agree_to_a_new_reader(host: Server, ferries: Company) -> None:
    second = ferries.add_colleague("second")
    ferries.post("/two-people")
    ferries.get("/colleagues", {"name": "sales"}).submit("Change the role", {"approver-requests": "yes"})
    own = host.enter("sales", ferries.base).get(ferries.base + "/colleagues")
    assert not readers(host)["sales"] and own.all("#pending") and 'value="approve"' not in own.html
    second.get(ferries.base + "/colleagues").submit("Approve")
    assert readers(host)["sales"]


run_tests(lone_host, in_order=True)
