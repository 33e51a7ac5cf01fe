#!/usr/bin/env python3
"""A program attaches and replaces data files with a token: PUT /api/v1/listings/ID/files/NAME."""
from __future__ import annotations

import gzip
import hashlib
import io
import pathlib
import sys
import urllib.parse
import zipfile
from typing import Any

import openpyxl

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page  # noqa: E402
from hosted.enrolling import accept  # noqa: E402
from hosted.kept_member import REVIEW, publish  # noqa: E402
from runner import run_tests  # noqa: E402
from smtp import MailServer  # noqa: E402
from tokens import Reply  # noqa: E402
from usual.federation import OPEN, Server  # noqa: E402
from usual.nightly import Job, hire, mailing_host, mails, table, use_browser_key  # noqa: E402


def sales(tonnes: int, note: str = "calm", buyer: str | None = "Secret") -> bytes:
    rows = [["region", "buyer", "tonnes", "note"], *([place, f"{buyer} {place}", str(tonnes + n), note]
                                                     for n, place in enumerate(("North", "South", "East")))]
    return "".join(",".join(row if buyer else [row[0], *row[2:]]) + "\n" for row in rows).encode()


def workbook(*, hidden: bool = False, **sheets: list[list[Any]]) -> bytes:
    book, out = openpyxl.Workbook(), io.BytesIO()
    book.remove(book.active)
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append(row)
    book.worksheets[-1].sheet_state = "hidden" if hidden else "visible"
    book.save(out)
    return out.getvalue()


def archive(members: dict[str, bytes]) -> bytes:
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as file:
        for name, content in members.items():
            file.writestr(name, content)
    return out.getvalue()


def put(job: Job, name: str, content: bytes, query: str = "", dataset: str = "sales") -> Reply:
    return job.program.call("PUT", f"listings/{dataset}/files/{urllib.parse.quote(name, safe='')}{query}", content)


def result(reply: Reply) -> tuple[Any, ...]:
    return reply.status, reply.json.get("outcome"), *(one["reason"] for one in reply.json.get("questions", []))


def served(job: Job) -> list[bytes]:
    files = job.host.json("show", f"{job.name}/sales")["listing"]["distribution"]
    return [job.host.requester().get(one["downloadURL"]).body for one in files]


def review(form: Page, values: dict[str, str]) -> Page:
    """Confirm any headings that the form asks about."""
    return form.submit(REVIEW, values | {name: "yes" for one in form.all("input")
                                         if (name := one.attrs.get("name", "")).endswith("/headings")})


def without_buyers(job: Job, content: bytes) -> Page:
    page = job.browser.get(f"{job.base}/listing/file").submit("Upload", files={"file": ("sales.csv", content)})
    [action] = [value for one in page.all("button")
                if (value := one.attrs.get("value", "")).startswith("omit:") and value.endswith("/1")]
    form = page.form(REVIEW)
    page = job.browser.post(form.action, {**form.fields, "action": action})
    return review(page, {"id": "sales", **OPEN})


def share(job: Job) -> None:
    """A person publishes sales.csv without its buyers."""
    publish(without_buyers(job, sales(100)))


def approve(job: Job, reply: Reply, browser: Browser | None = None) -> None:
    page = job.open(reply, browser)
    publish(review(page, {}) if page.path.endswith("/form") else page)


def test_a_replacement_loses_the_same_columns(host: Server, mail: MailServer) -> None:
    company, job = hire(host, "kept")
    share(job)
    before = job.entries(), job.drafts()
    for same in sales(100), sales(100, buyer="Other"), sales(100, buyer=None):
        assert result(put(job, "sales.csv", same)) == (200, "unchanged")
    assert result(put(job, "sales.csv", sales(200), "?dry_run=true")) == (200, "changed")
    assert (job.entries(), job.drafts()) == before
    reply, cut = put(job, "sales.csv", sales(200, buyer="buyer@example.org")), sales(200, buyer=None)
    assert result(reply) == (200, "changed") and served(job) == [cut], reply
    assert [reply.json[key] for key in ("sha256", "size", "left_out_columns", "draft")] == [
        hashlib.sha256(cut).hexdigest(), len(cut), 1, None]
    assert [(one["action"], one["user"]) for one in job.audit() if one.get("token")][-3:] == [
        (action, company.user) for action in ("edit", "approve", "publish")]
    assert not mails(host, mail) and not job.waiting()
    assert not any(b"buyer@" in path.read_bytes() for path in job.dir.rglob("*") if path.is_file())


def test_a_first_file_waits(host: Server, mail: MailServer) -> None:
    company, job = hire(host, "first")
    share(job)
    name, before = "港口 calls (2026).csv", job.entries()
    assert result(put(job, name, sales(1), "?strict=true")) == (422, "new", "first") and not job.waiting()
    first = put(job, name, sales(1))
    assert result(first) == (202, "new", "first") and job.entries() == before
    [message] = mails(host, mail)
    assert message.startswith(company.user) and first.json["draft"] in message
    assert put(job, name, sales(1)).json["draft"] == first.json["draft"] and not mails(host, mail)
    second = put(job, name, sales(2))
    assert len(job.waiting()) == len(mails(host, mail)) == 1
    approve(job, second)
    assert result(put(job, name, sales(3))) == result(put(job, second.json["name"], sales(4))) == (200, "changed")
    assert served(job)[1:] == [sales(4)]


def test_a_new_column_or_warning_waits(host: Server) -> None:
    _, job = hire(host, "wider")
    share(job)
    head, *rows = sales(200).splitlines()
    wider = b"\n".join([head + b",margin", *(row + b",77" for row in rows)]) + b"\n"
    for content in wider, sales(200).replace(b"note", b"remark"), b"a,b\nx,1\ny,2\n":
        assert result(put(job, "sales.csv", content)) == (202, "changed", "column")
    assert put(job, "sales.csv", wider, "?dry_run=true").json["questions"][0]["columns"] == ["buyer", "margin"]
    assert served(job) == [sales(100, buyer=None)] and len(job.waiting()) == 1
    assert result(put(job, "sales.csv", sales(100))) == (200, "unchanged") and not job.waiting()
    reply = put(job, "sales.csv", sales(200, "ask mara@example.org"))
    assert result(reply) == (202, "changed", "personal")
    approve(job, reply)
    assert result(put(job, "sales.csv", sales(300, "ask tove@example.org"))) == (200, "changed")
    assert result(put(job, "sales.csv", sales(300, "call +44 20 7946 0958"))) == (202, "changed", "personal")
    approve(job, put(job, "sales.csv", wider))
    assert result(put(job, "sales.csv", wider.replace(b"200", b"400"))) == (200, "changed")
    assert b"margin" not in served(job)[0] and b"400" in served(job)[0]


MOVED = b"buyer,region,tonnes,note\nSecret West,West,7,calm\n"
WAGES = b"\ndriver,wage\nSecret Bob,100\n"


def test_another_shape_is_not_published(host: Server) -> None:
    _, job = hire(host, "shapes")
    share(job)
    approve(job, put(job, "whole.csv", sales(100)))
    before, new = served(job), sales(200) + b"West,Secret West,7,calm\n" * 30
    for content in new + b"\n" + MOVED, new + WAGES, new + WAGES[1:], new + b"Secret remark\n":
        assert put(job, "sales.csv", content).status == 422, content
        reply = put(job, "whole.csv", content)
        assert result(reply) == (202, "changed", "shape"), (content, reply)
    for content in new + MOVED, b"Secret export\n\n" + new:
        assert put(job, "sales.csv", content).status == 422, content
    for content in new[:-10], new[:-2], new.splitlines(keepends=True)[0]:
        for name in "sales.csv", "whole.csv":
            assert result(put(job, name, content)) == (202, "changed", "incomplete"), (name, content)
    assert served(job) == before
    for content in new + b"\n\n", sales(300, ""), sales(400, '"two\nlines"'), sales(500).replace(b"\n", b"\r\n"):
        assert result(put(job, "sales.csv", content)) == (200, "changed"), content
    approve(job, put(job, "titled.csv", b"Weekly sales\n\n" + new))
    assert result(put(job, "titled.csv", b"Secret export\n\n" + new)) == (202, "changed", "shape")
    assert result(put(job, "titled.csv", b"Weekly sales\n\n" + new.replace(b"200", b"300"))) == (200, "changed")


def test_the_form_leaves_no_column_in_a_second_table(host: Server) -> None:
    _, job = hire(host, "tables")
    for content in sales(1) + b"\n" + MOVED, sales(1) + MOVED, sales(1) + WAGES:
        page = without_buyers(job, content)
        assert "do not match the headings, so no column can be removed" in page.text, (content, page)


def test_a_new_sheet_or_member_waits(host: Server) -> None:
    _, job = hire(host, "parts")
    share(job)
    old, new = ([["region", "tonnes"], ["North", n], ["South", n + 1]] for n in (1, 5))
    wider = [[*row, cell] for row, cell in zip(new, ("margin", 7, 8))]
    note, quiet = b"Weekly figures\n", [sales(n, buyer=None) for n in (1, 2)]
    cases = {
        "book.xlsx": (workbook(a=old, b=old), workbook(a=new, b=new), {
            workbook(a=new, b=new, c=new): "part", workbook(a=new, b=wider): "part",
            workbook(a=wider, b=new): "column"}),
        "all.zip": (archive({"a.csv": quiet[0], "README": note}), archive({"a.csv": quiet[1], "README": note}), {
            archive({"a.csv": quiet[1], "README": note, "b.csv": quiet[1]}): "part",
            archive({"a.csv": sales(2), "README": note}): "part", archive({"README": b"Other text\n"}): "part"}),
        "one.csv.gz": (gzip.compress(quiet[0]), gzip.compress(quiet[1]), {gzip.compress(sales(2)): "part"}),
        "any.json": (b'[{"a": 1}]', None, {b'[{"a": 1, "secret": 2}]': "unread"}),
    }
    for name, (first, plain, others) in cases.items():
        approve(job, put(job, name, first))
        assert not plain or result(put(job, name, plain)) == (200, "changed"), name
        for content, reason in others.items():
            assert result(put(job, name, content)) == (202, "changed", reason), (name, reason)
        assert served(job)[-1] == (plain or first)
    assert put(job, "book.xlsx", workbook(a=old, b=new, hidden=True)).status == 422


def test_refusals_leave_nothing(host: Server) -> None:
    _, job = hire(host, "refused")
    share(job)
    before = job.entries(), job.drafts()
    for name, content, dataset, status in (
            ("sales.csv", sales(1), "other", 404), ("sales.csv", b"", "sales", 400),
            ("../a.csv", sales(1), "sales", 400),
            ("page.html", b"<html>", "sales", 422), ("page.csv", b"<html><script>", "sales", 422),
            ("closed.csv", sales(1), job.prefix + "r1", 422)):
        reply = put(job, name, content, dataset=dataset)
        assert reply.status == status and reply.json["detail"], (name, reply)
    assert (job.entries(), job.drafts()) == before


def test_a_file_outlasts_the_next_list(host: Server) -> None:
    company, job = hire(host, "both")
    reply = put(job, "calls.csv", sales(1), dataset=job.prefix + "r7")  # it has no licence yet
    assert (*result(reply), reply.json["sha256"]) == (202, "new", "first", None)
    publish(review(job.open(reply), OPEN))
    assert job.send(table(r7="Berth 7,New text.,Open,Yes")).json["changed"] == 1
    assert result(put(job, "calls.csv", sales(2), dataset=job.prefix + "r7")) == (200, "changed")
    assert company.fetch(job.listing("r7")["distribution"][0]["downloadURL"]).body == sales(2)


def test_two_people(host: Server, mail: MailServer) -> None:
    company, job = hire(host, "pair")
    share(job)
    ana = company.add_colleague("ana@example.org")
    company.post("/two-people")
    mails(host, mail)
    reply = put(job, "sales.csv", sales(200))
    assert result(reply) == (202, "changed") and served(job) == [sales(100, buyer=None)]
    assert [message[:4] for message in mails(host, mail)] == ["ana@"]
    assert not [form for form in job.open(reply).forms if form.action.endswith("/publish")]
    approve(job, reply, ana)
    assert served(job) == [sales(200, buyer=None)]


def test_a_browser_key(host: Server) -> None:
    company, job = hire(host, "browser")
    share(job)
    key = use_browser_key(company)
    reply = put(job, "sales.csv", sales(200))
    assert result(reply) == (202, "changed") and served(job) == [sales(100, buyer=None)]
    key.publish(job.open(reply))
    assert served(job) == [sales(200, buyer=None)]


def test_an_own_node(host: Server) -> None:
    host.stop_editor()
    host.start_editor("--files-quota=10M")
    host.fedcat("member", "set", "--inbox", host.ready["inbox"])
    link = host.json("editor", "invite", "own@example.org", "--role=admin")["link"]
    job = Job(host, "host", accept(host.visitor(), link).browser, "")
    share(job)
    assert result(put(job, "sales.csv", sales(200))) == (200, "changed") and served(job) == [sales(200, buyer=None)]


run_tests(mailing_host)
