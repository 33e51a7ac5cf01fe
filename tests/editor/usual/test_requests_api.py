#!/usr/bin/env python3
"""A hosted company's sales system polls for access requests, and answers them."""
from __future__ import annotations

import json
import pathlib
import sys
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from hosted.kept_member import publish  # noqa: E402
from inboxing import FIELDS  # noqa: E402
from runner import needs, run_tests  # noqa: E402
from smtp import MailServer  # noqa: E402
from tokens import Program, Reply, make_token  # noqa: E402
from usual.federation import Company  # noqa: E402
from usual.selling import Sale, codes, sell, shop  # noqa: E402


def poll(program: Program, cursor: str = "") -> tuple[list[Any], str]:
    found = []
    while True:
        reply = program.call("GET", f"requests?cursor={cursor}")
        program.check_shape("GET /api/v1/requests", reply)
        assert reply.status == 200, reply
        found, cursor = found + reply.json["requests"], reply.json["cursor"]
        if not reply.json["more"]:
            return found, cursor


def answer(program: Program, sale: Sale, revision: int | None, **body: object) -> Reply:
    reply = program.call("POST", f"requests/{sale.file.stem}", body,
                         {"If-Match": None if revision is None else f'"{revision}"'})
    program.check_shape("POST /api/v1/requests/{id}", reply)
    return reply


def events(company: Company) -> list[Any]:
    return [json.loads(line) for line in (company.host.dir / "editor/hosted/ferries/audit.jsonl").open()]


def test_an_empty_inbox(ferries: Company) -> Program:
    program = make_token(ferries.browser, ferries.base, "Sales", ["requests"])
    assert poll(program) == ([], "") and events(ferries)[-1]["action"] == "token-create"
    for query in "cursor=1", f"cursor={'0' * 20}-{'a' * 17}", f"cursor={'0' * 20}", "since=1", "cursor=&cursor=":
        assert program.call("GET", f"requests?{query}").status == 400, query
    return program


@needs(program=test_an_empty_inbox)
def test_a_sale(ferries: Company, mail: MailServer, program: Program) -> None:
    sale = Sale(ferries, "rates")
    [request], cursor = poll(program)
    expected = {"id": sale.file.stem, "listing": "rates", "title": "Freight rates", "email": sale.email,
                "purpose": FIELDS["purpose"], "state": "new", "decision": None, "revision": 0, "messages": [],
                "email_confirmed": False, "redacted": False}
    assert expected.items() <= request.items() and request["terms"]["fee"] == "USD 900", request
    [code] = codes(mail.take(sale.email)[1])
    assert code not in json.dumps(request) and sale.url.split("/")[-1].split("?")[0] not in json.dumps(request)
    assert poll(program, cursor) == ([], cursor)
    sale.status().submit("Confirm", {"code": code})
    [request], cursor = poll(program, cursor)
    assert request["email_confirmed"]
    for revision, (action, state, subject, recorded) in enumerate((
            ("reply", "asked", "We have replied", "inbox-ask"), ("refuse", "refused", "refused", "inbox-refuse"),
            ("grant", "granted", "granted", "inbox-grant"), ("end", "ended", "has ended", "inbox-end"))):
        reply = answer(program, sale, revision, action=action, message=f"<b>{action}</b>")
        assert (reply.status, reply.json["state"], reply.headers["ETag"]) == (200, state, f'"{revision + 1}"'), reply
        assert subject in mail.take(sale.email)[0] and f"<b>{action}</b>" in sale.status().text
        event = events(ferries)[-1]
        assert (event["action"], event["user"], event["token"]) == (recorded, ferries.user, "Sales"), event
        [request], cursor = poll(program, cursor)
        assert request == reply.json == program.call("GET", f"requests/{sale.file.stem}").json
    assert "Token: Sales" in ferries.get("/audit").text


@needs(program=test_an_empty_inbox)
def test_refused_answers(ferries: Company, program: Program) -> None:
    sale = Sale(ferries, "rates")
    assert answer(program, sale, 0, action="end").status == 409
    sale.grant()
    before = sale.stored(), events(ferries)
    cases: list[tuple[int | None, dict[str, object], int]] = [
        (0, {"action": "refuse"}, 412), (2, {"action": "end"}, 412), (None, {"action": "end"}, 428),
        (1, {"action": "refuse"}, 409), (1, {"action": "grant"}, 422), (1, {"action": "reply", "message": " "}, 422),
        (1, {"action": "reply", "message": "x" * 4001}, 422), (1, {"action": "delete"}, 400), (1, {}, 400),
        (1, {"action": "end", "mesage": "Sorry"}, 400), (1, {"action": "end", "message": 1}, 400),
        (1, {"action": "reply", "message": "Before\0after"}, 400)]
    for revision, body, status in cases:
        assert answer(program, sale, revision, **body).status == status, body
    for text in "", "[]", "action=end":
        assert program.call("POST", f"requests/{sale.file.stem}", text, {"If-Match": '"1"'}).status == 400, text
    assert (sale.stored(), events(ferries)) == before


@needs(program=test_an_empty_inbox)
def test_only_access_requests(ferries: Company, program: Program) -> None:
    sale = Sale(ferries, "rates")
    sale.change(kind="problem")
    assert sale.file.stem not in [one["id"] for one in poll(program)[0]]
    assert answer(program, sale, 0, action="reply", message="Thanks").status == 404
    for name in sale.file.stem, "0" * 16, "..%2Ftokens", "a" * 300, "%ff":
        assert program.call("GET", f"requests/{name}").status == 404, name


@needs(program=test_an_empty_inbox)
def test_an_earlier_privacy_notice(ferries: Company, program: Program) -> None:
    sale = Sale(ferries, "rates")
    sale.grant()
    sale.change(notice=1)
    request = program.call("GET", f"requests/{sale.file.stem}").json
    assert request["redacted"] and request["institution"] == FIELDS["institution"], request
    assert {request["messages"][0]["text"], *(request[key] for key in ("name", "email", "purpose", "period"))} == {""}


@needs(program=test_an_empty_inbox)
def test_an_erased_dataset(ferries: Company, program: Program) -> None:
    sell(ferries, "crews", "Crew of Ana Lima", "Ask Ana Lima")
    Sale(ferries, "crews")
    cursor = poll(program)[1]
    publish(ferries.erase("crews"))
    ferries.browser.wait(f"{ferries.base}/inbox", lambda page: "Ana Lima" not in page.text)
    [request], _ = poll(program, cursor)
    assert request["title"] == "crews" and "Ana Lima" not in json.dumps(request), request


@needs(program=test_an_empty_inbox)
def test_pages_of_requests_from_an_earlier_release(ferries: Company, program: Program) -> None:
    """They all have the same time, so only their ids order them."""
    sale = Sale(ferries, "rates")
    known = [one["id"] for one in poll(program)[0]]
    record = {key: value for key, value in sale.stored().items() if key != "stored_us"}
    record["created"] -= 900
    names = [f"{number:016x}" for number in range(200)]
    for name in names:
        sale.file.with_stem(name).write_text(json.dumps({**record, "hash": name * 4}))
    first = program.call("GET", "requests").json
    assert [one["id"] for one in first["requests"]] == names[:100] and first["more"]
    assert program.call("POST", f"requests/{names[0]}", {"action": "refuse"}, {"If-Match": '"0"'}).status == 200
    assert [one["id"] for one in poll(program, first["cursor"])[0]] == [*names[100:], *known, names[0]]


run_tests(shop)
