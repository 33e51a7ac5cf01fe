#!/usr/bin/env python3
"""A program updates a confirmed list with a token: POST /api/v1/listings."""
from __future__ import annotations

import concurrent.futures
import gzip
import io
import json
import pathlib
import sys
import time
import urllib.request
from typing import Any

import openpyxl

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Page  # noqa: E402
from hosted.enrolling import accept  # noqa: E402
from hosted.kept_member import publish  # noqa: E402
from officer import ask  # noqa: E402
from runner import run_tests  # noqa: E402
from smtp import MailServer  # noqa: E402
from tokens import Reply, make_token  # noqa: E402
from uploading import access, meanings, proceed, review, settle  # noqa: E402
from usual.federation import Server, admit  # noqa: E402
from usual.nightly import Job, confirm, hire, mailing_host, mails, table, use_browser_key  # noqa: E402

CHANGED = "Berth 1,New soundings.,On request,Yes"
PRIVATE = "Berth 2,Calls at berth 2.,On request,No"
LOOSER = "Berth 3,Calls at berth 3.,Open,Yes"
STRICTER = "Berth 7,Also a new text.,On request,Yes"
NEW = "Pilot boats,Hours of the pilots.,On request,Yes"


def counts(reply: Reply, keys: str = "new changed withdrawn") -> tuple[int, ...]:
    return reply.status, *(reply.json[key] for key in keys.split())


def asked(job: Job, reply: Reply) -> list[str]:
    return [question["name"].replace(job.prefix, "") for question in reply.json["questions"]]


def has(job: Job, name: str, text: str) -> bool:
    return text in json.dumps(job.listing(name))


def with_column(text: str) -> str:
    head, *rows = text.splitlines()
    return f"{head},Margin\n" + "".join(f"{row},secret{n}\n" for n, row in enumerate(rows))


def test_a_kept_key_publishes_as_the_creator(host: Server, mail: MailServer) -> None:
    company, job = hire(host, "kept")
    before = job.entries(), job.drafts()
    assert counts(job.send(table()), "changed unchanged") == (200, 0, 10)
    text = table(r1=CHANGED, r2=PRIVATE, r9=None, pilots=NEW)
    preview = job.send(text, "dry_run", "withdraw_missing")
    assert counts(preview) == (200, 1, 1, 2) and preview.json["changes"][0]["properties"], preview
    assert (job.entries(), job.drafts()) == before
    reply = job.send(text, "withdraw_missing")
    assert counts(reply) == (200, 1, 1, 2) and reply.json["checkpoint"]["size"] == job.entries(), reply
    assert (reply.json["draft"], reply.json["still_public"], reply.json["questions"]) == (None, [], [])
    assert has(job, "r1", "New soundings") and job.listing("pilots") and not job.listing("r2") and not job.listing("r9")
    assert [(one["action"], one["user"]) for one in job.audit() if one.get("token")][-4:] == [
        (action, company.user) for action in ("upload", "approve", "publish", "withdraw")]
    before = job.entries(), job.drafts()
    assert counts(job.send(text, "withdraw_missing", "strict")) == (200, 0, 0, 0)
    assert (job.entries(), job.drafts()) == before and not mails(host, mail)


def test_refusals(host: Server) -> None:
    company, job = hire(host, "refused")
    before = job.entries(), job.drafts()
    for parameter in ("map=Margin=description", "answer=missing:=accept", "default=a=b", "release=r1",
                      "absent_terms=remove"):
        assert job.program.call("POST", f"listings?source=berths&{parameter}", table(r1=CHANGED)).status == 403
    for query in ("source=Berths 2", "source=other", "dry_run=false"):
        reply = job.program.call("POST", "listings?" + query.replace(" ", "+"), table())
        assert (reply.status, reply.json["sources"]) == (404, ["berths"]) and "berths" in reply.json["detail"], reply
    assert job.program.call("POST", "listings?source=berths&strict=maybe", table()).status == 400
    native = json.dumps({"id": "r1", "listing": {"title": {"en": "Unchosen"}}}) + "\n"
    latin = table(r1="Quai numéro 1,Les données détaillées des marées.,On request,Yes").encode("latin-1")
    for body, status in ((b"", 400), (b"PK\3\4damaged", 400), ("Other,Columns\n1,2\n", 400), (native, 400),
                         (latin, 409)):
        reply = job.send(body)
        assert reply.status == status, reply
    viewer = make_token(company.browser, company.base, "Viewer", ["preview"])
    assert viewer.call("POST", "listings?source=berths&dry_run=true", table(r1=CHANGED)).json["changed"] == 1
    assert (job.entries(), job.drafts()) == before
    command = company.get("/sources/berths").all("#command")[0].text
    assert command.startswith("curl ") and command.endswith('/hosted/refused/api/v1/listings?source=berths"'), command


def test_questions_wait_on_home(host: Server) -> None:
    company, job = hire(host, "asking")
    text = with_column(table(r1=CHANGED, r3=LOOSER, r4="Berth 4,Calls at berth 4.,On request,Perhaps"))
    looser = job.listing("r3")
    reply = job.send(text)
    assert reply.status == 200 and asked(job, reply) == ["value:Public=Perhaps", "column:Margin", "change:r3"], reply
    assert has(job, "r1", "New soundings") and job.listing("r3") == looser and not job.listing("r4")
    assert "secret" not in host.fedcat("export", "--format", "native").stdout
    before = job.entries(), job.drafts()
    assert asked(job, job.send(text)) == asked(job, reply) and (job.entries(), job.drafts()) == before
    home = company.get("/")
    assert home.all("li.task-questions") and home.all("li.task-decision") and not job.waiting(), home
    page = settle(company.post("/sources/berths", action="review"))
    assert "Margin" in page.text, page
    publish(review(page))
    assert "column:Margin" not in asked(job, job.send(text)) and not company.get("/").all("li.task-questions")


def test_a_question_alone_reaches_home_and_ends_with_its_cause(host: Server) -> None:
    company, job = hire(host, "alone")
    before = job.entries()
    assert asked(job, job.send(with_column(table()))) == ["column:Margin"]
    assert company.get("/").all("li.task-questions")
    assert asked(job, job.send(table(r3=LOOSER))) == ["change:r3"]
    assert company.get("/").all("li.task-decision") and not company.get("/").all("li.task-questions")
    assert asked(job, job.send(table())) == [] and not company.get("/").all("li.task-decision")
    assert job.entries() == before and not job.waiting()


def test_a_missing_column_lifts_nothing(host: Server) -> None:
    _, job = hire(host, "lacking")
    before = job.listing("r3")
    text = "".join(",".join(row.split(",")[:3]) + "\n" for row in table(pilots=NEW).splitlines())
    reply = job.send(text)
    assert reply.status == 200 and {"column:Access", "column:Public"} <= set(asked(job, reply)), reply
    assert job.listing("r3") == before and not job.listing("pilots")


def test_a_broken_file_does_not_republish_a_private_row(host: Server) -> None:
    company, job = hire(host, "again")

    def rates(level: str, heading: str = "Classification", text: str = "Tariffs") -> str:
        levels = {"Maps": "Public", "Fuel": "On request", "Wages": level}
        return f"ID,Title,Description,{heading}\n" + "".join(
            f"{name.lower()},{name},{text} of {name}.,{cell}\n" for name, cell in levels.items())

    def upload(text: str) -> Page:
        return settle(company.get("/upload").form("/upload").submit(files={"file": ("rates.csv", text.encode())}))

    def send(text: str) -> Reply:
        return job.program.call("POST", "listings?source=rates&withdraw_missing=true", text)

    good, renamed = rates("On request"), rates("On request", "Sensitivity level")
    page = access(upload(good))
    publish(review(proceed(page, meanings(page, {"On request": "request"}))))
    assert counts(send(rates("Confidential"))) == (200, 0, 0, 1)
    for broken in good, renamed, renamed:
        send(broken)
        reply = send(good)
        assert counts(reply) == (200, 0, 0, 0), (broken, reply)
        assert [one["reason"] for one in reply.json["questions"]] == ["was_private"], reply
    send(renamed)
    publish(review(upload(rates("On request", text="Prices"))))
    exported = host.fedcat("export", "--format", "native").stdout
    assert "Prices of Fuel" in exported and "of Wages" not in exported


def test_a_list_may_change_its_format(host: Server) -> None:
    _, job = hire(host, "book")
    for count, name in enumerate(("March", "April"), 11):
        book, out = openpyxl.Workbook(), io.BytesIO()
        book.active.title = name
        for row in table(count).splitlines():
            book.active.append(row.split(","))
        book.save(out)
        assert counts(job.send(out.getvalue(), "strict")) == (200, 1, 0, 0)
    assert counts(job.send(gzip.compress(table(13).encode()), "strict")) == (200, 1, 0, 0)


def test_closed_links_wait(host: Server) -> None:
    company = admit(host, "links")
    head = "ID,Title,Access,Download URL\nA1,Depths,Open,https://example.org/depths.csv\n"
    confirm(company.browser, company.base, head)
    reply = make_token(company.browser, company.base).call(
        "POST", "listings?source=berths", head + "A2,Rates,On request,https://example.org/rates.csv\n")
    assert (reply.status, [one["name"] for one in reply.json["questions"]]) == (200, ["links:"]), reply
    assert "rates.csv" not in host.fedcat("export", "--format", "native").stdout
    assert company.get("/").all("li.task-questions")


def test_a_source_without_columns_takes_no_table(host: Server) -> None:
    company, job = hire(host, "portal")
    catalogue = {"dataset": [{"identifier": "tides", "title": "Tide tables", "description": "Heights."}]}
    publish(review(settle(company.get("/upload").form("/upload").submit(
        files={"file": ("tides.json", json.dumps(catalogue).encode())}))))
    before = job.entries()
    assert job.program.call("POST", "listings?source=tides", catalogue).json["unchanged"] == 1
    assert job.program.call("POST", "listings?source=tides", "ID,Title,Notes\nx,Gauges,secret\n").status == 409
    assert job.entries() == before and not job.waiting()


def test_a_program_undoes_no_erasure_or_withdrawal(host: Server) -> None:
    company, job = hire(host, "erasing")
    publish(company.erase(job.prefix + "r1"))
    publish(company.withdraw(job.prefix + "r2"))
    entries = job.entries()
    assert counts(job.send(table()), "new held") == (200, 0, 2)
    drafts = job.drafts()
    assert counts(job.send(table(), "strict"), "new held") == (200, 0, 2) and job.drafts() == drafts
    assert counts(job.send(table(r1=None, again="Berth 1,Calls at berth 1.,On request,Yes")), "new held") == (200, 0, 2)
    assert job.entries() == entries


def test_strict_only_restricts(host: Server) -> None:
    _, job = hire(host, "strict")
    rows: dict[str, Any] = {"r1": CHANGED, "r2": PRIVATE, "r7": STRICTER, "pilots": NEW, "r9": None}
    closed = job.listing("r0")["accessRights"]
    for flaw, withdrawn in (({"r3": LOOSER}, 1), ({"bad": ",No title.,Open,Yes"}, 0)):
        assert job.send(table(**rows, **flaw), "strict", "dry_run").status == 422
        reply = job.send(table(**rows, **flaw), "strict", "withdraw_missing")
        assert counts(reply, "new changed withdrawn missing") == (422, 0, withdrawn, withdrawn, 1), reply
        assert not job.listing("r2") and not job.listing("pilots") and job.listing("r9") and not job.waiting()
        assert job.listing("r7")["accessRights"] == closed
        assert not has(job, "r7", "new text") and not has(job, "r1", "New soundings")
    assert reply.json["rejections"][0]["record"].startswith("record"), reply
    assert counts(job.send(table(**rows), "strict", "withdraw_missing")) == (200, 1, 2, 1)
    assert has(job, "r7", "new text") and has(job, "r1", "New soundings") and job.listing("pilots")


def test_withdrawals_beyond_the_limit_wait(host: Server) -> None:
    company, job = hire(host, "limit", 20)
    reply = job.send(table(15, r1=CHANGED), "withdraw_missing")
    assert counts(reply, "changed withdrawn missing") == (200, 1, 0, 5) and asked(job, reply) == ["missing:"], reply
    assert company.get("/").all("li.task-missing")
    grown = table(15, **{f"n{n}": f"Crane {n * 1111},Lifts {n}.,Open,Yes" for n in range(20)})
    for _ in range(3):  # new listings do not bring the share below the limit
        assert counts(job.send(grown, "withdraw_missing"), "withdrawn missing") == (200, 0, 5)
    reply = job.send(table(20).replace("Yes", "No"))
    assert (reply.status, len(reply.json["still_public"])) == (202, 20) and job.listing("r1"), reply


def test_two_people(host: Server, mail: MailServer) -> None:
    company, job = hire(host, "pair")
    ana = company.add_colleague("ana@example.org")
    company.post("/two-people")
    mails(host, mail)
    before, text = job.entries(), table(r1=CHANGED, r2=PRIVATE, r7=STRICTER, r9=None)
    first = job.send(text, "withdraw_missing")
    public = [job.prefix + name for name in ("r2", "r7", "r9")]
    assert counts(first) == (202, 0, 2, 2) and first.json["still_public"] == public, first
    [message] = mails(host, mail)
    assert message.startswith("ana@") and first.json["draft"] in message and ", ".join(public) in message, message
    with concurrent.futures.ThreadPoolExecutor() as pool:
        again = set(pool.map(lambda _: job.send(text, "withdraw_missing").json["draft"], range(3)))
    assert again == {first.json["draft"]} and not mails(host, mail)
    assert job.send(table(), "dry_run").status == 200 and len(job.waiting()) == 1
    seen = job.open(first, ana)
    second = job.send(table(r1=CHANGED))
    assert second.status == 202 and len(job.waiting()) == len(mails(host, mail)) == 1
    assert seen.form("/publish").submit({"number": "2"} if seen.all("#number") else {}).status == 404
    page = job.open(second)
    digest = json.loads((job.dir / "drafts" / job.waiting()[0] / "draft.json").read_text())["digest"]
    assert company.post(page.path.removeprefix(company.base) + "/publish", digest=digest).status == 403
    assert job.send(table()).status == 200 and not job.waiting() and not mails(host, mail)
    reply = job.send(table(r1=CHANGED, r2=PRIVATE, r3=LOOSER), "strict")
    assert (reply.status, reply.json["still_public"], job.entries()) == (422, public[:1], before), reply
    publish(job.open(reply, ana))
    assert not job.listing("r2") and not has(job, "r1", "New soundings")
    publish(job.open(job.send(table(r1=CHANGED, r2=PRIVATE, r9=None), "withdraw_missing"), ana))
    assert has(job, "r1", "New soundings") and not job.listing("r9")
    assert [(one["user"], one.get("token")) for one in job.audit() if one["action"] == "approve"][-1] == (
        "ana@example.org", None)


def test_a_broken_file_keeps_a_waiting_withdrawal(host: Server) -> None:
    company, job = hire(host, "keeping")
    ana = company.add_colleague("ana@example.org")
    company.post("/two-people")
    first = job.send(table(r1=CHANGED, r2=PRIVATE))
    lacking = "".join(row.rpartition(",")[0] + "\n" for row in table().splitlines())
    for broken in lacking, table(2), table(r2=",No title.,On request,Yes"):
        reply = job.send(broken)
        assert (reply.status, reply.json["still_public"], reply.json["draft"]) == (
            202, [job.prefix + "r2"], first.json["draft"]), reply
    reply = job.send(lacking, "strict")
    assert reply.status == 422 and "still public until an approver publishes" in reply.json["detail"], reply
    publish(job.open(reply, ana))
    assert not job.listing("r2")


def test_a_revoked_token_leaves_no_draft(host: Server) -> None:
    company, job = hire(host, "revoking")
    company.add_colleague("ana@example.org")
    company.post("/two-people")
    other = make_token(company.browser, company.base, "Weekly <b>")
    stays = job.send(table(r1=CHANGED))
    reply = other.call("POST", "listings?source=berths", table(pilots=NEW))
    assert job.open(reply).all("#by-program")[0].text == "A program made this draft with the token “Weekly <b>”."
    page = company.get("/settings/tokens")
    [token] = [one.attrs["value"] for one in page.all("button") if "Weekly" in one.text]
    company.post("/settings/tokens/revoke", id=token)
    assert job.waiting() == [stays.json["draft"].rpartition("/")[2]]


def test_an_id_that_is_private_and_public_is_rejected(host: Server) -> None:
    _, job = hire(host, "twice")
    for text in table() + f"r2,{PRIVATE}\n", table(r2=PRIVATE) + "r2,Berth 2,Calls at berth 2.,On request,Yes\n":
        reply = job.send(text, "strict")
        assert (reply.status, [one["id"] for one in reply.json["rejections"]]) == (422, [job.prefix + "r2"]), reply


def test_no_advice_needs_a_command_line(host: Server) -> None:
    _, job = hire(host, "advice")
    assert job.send("total,tip\n16.99,1.01\n").json["detail"] == (
        "no title column found; send a list with the confirmed columns, or upload this file in the editor; "
        "nothing was changed")
    notes = json.dumps(job.send(table().replace(",Public\n", ",Sensitivity level\n")).json["notes"])
    assert "still listed" in notes and "--map" not in notes and "fedcat" not in notes, notes


def test_a_browser_key(host: Server, mail: MailServer) -> None:
    company, job = hire(host, "browser")
    key = use_browser_key(company)
    key.publish(job.open(job.send(table())))  # after a new key, all listings are signed again
    mails(host, mail)
    before = job.entries()
    for text in table(), with_column(table()):
        reply = job.send(text)
        assert reply.status == 200 and not job.waiting(), reply
    reply = job.send(table(r1=CHANGED))
    assert counts(reply) == (202, 0, 1, 0) and job.entries() == before, reply
    assert [message.partition(":")[0] for message in mails(host, mail)] == [company.user]
    key.publish(job.open(reply))
    assert has(job, "r1", "New soundings") and job.send(table(r1=CHANGED)).status == 200


def test_the_daily_limit_delays_no_withdrawal(host: Server) -> None:
    _, job = hire(host, "busy")
    day = time.time() // 86400
    [used] = (one["batches_today"] for one in host.json("host")["members"] if one["name"] == "busy")
    ask(host.dir, {"op": "act-as", "member": "busy", "token": (host.dir / "editor/custody-token").read_text()},
        *[{"op": "custody-sign"}] * (60 - used))
    replies = [job.send(table(r1=CHANGED, r2=PRIVATE)) for _ in range(2)]
    if time.time() // 86400 == day:
        assert [counts(reply) for reply in replies] == [(429, 0, 0, 1), (429, 0, 0, 0)], replies
        assert not job.listing("r2") and not has(job, "r1", "New soundings") and not job.waiting()


def test_an_own_node_gives_the_report_of_its_post(host: Server) -> None:
    link = host.json("editor", "invite", "own@example.org", "--role=admin")["link"]
    job = Job(host, "host", accept(host.visitor(), link).browser, "")
    text = with_column(table(r1=CHANGED, r2=PRIVATE, r9=None, pilots=NEW, r4="Berth 4,Calls.,On request,Perhaps"))
    token = host.json("token", "make", "script", "--may=preview")["token"]
    with urllib.request.urlopen(urllib.request.Request(
            f"http://{host.listener('http')}/api/v1/listings?source=berths&dry_run=true&withdraw_missing=true",
            text.encode(), {"Authorization": f"Bearer {token}"})) as response:
        expected = json.load(response)
    report = job.send(text, "dry_run", "withdraw_missing").json
    assert report.keys() - expected.keys() == {"draft", "still_public"}
    different = {key: (value, report.get(key)) for key, value in expected.items()
                 if value != report.get(key) and key not in ("checkpoint", "findings")}
    assert not different, different
    assert sorted((one["what"], one["kind"], one["count"]) for one in report["findings"]) == sorted(
        (one["what"], one["kind"], one["count"]) for one in expected["findings"])
    assert counts(job.send(text, "withdraw_missing")) == (200, 1, 1, 3) and has(job, "r1", "New soundings")


run_tests(mailing_host)
