#!/usr/bin/env python3
"""Every route of the editor's API gets every kind of token.

Each request in the table would succeed with a good token, as test_each_right() shows.  With any other, it must
be refused before its body is read, and change nothing.
"""
from __future__ import annotations

import contextlib
import dataclasses
import http.client
import itertools
import json
import pathlib
import subprocess
import sys
from collections.abc import Callable, Iterator
from typing import Any

import openapi_spec_validator

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, TIMEOUT_S, Browser, Headers, wait_for  # noqa: E402
from hosted.enrolling import Key  # noqa: E402
from hosted.kept_member import REVIEW, publish  # noqa: E402
from runner import run_tests  # noqa: E402
from tokens import RIGHTS, Program, Reply, make_token, read_openapi  # noqa: E402
from uploading import review, settle  # noqa: E402
from usual.federation import OPEN, URL, Server, admit  # noqa: E402
from usual.selling import Sale, sell  # noqa: E402

ROUTES = {f"{method} {path}": (right, int(size)) for method, path, right, size in map(
    str.split, subprocess.check_output([BUILD / "fedcat-editor", "--routes", "api"], text=True).splitlines())}
PUBLIC = "GET /api/openapi.json"
numbers = itertools.count(1)


def prices(price: int, column: str = "") -> str:
    more = ("," + column, ",hidden value") if column else ("", "")
    return f"ID,Title,Description,Access,Price{more[0]}\nA1,Depths,Soundings.,On request,EUR {price}{more[1]}\n"


def calls(count: int, column: str = "") -> str:
    more = ("," + column, ",hidden value") if column else ("", "")
    return f"port,calls{more[0]}\nMombasa,{count}{more[1]}\nLamu,2{more[1]}\n"


@dataclasses.dataclass
class Call:
    route: str
    rights: str  # any one of them is enough
    path: str
    body: str | None = None
    headers: Headers = dataclasses.field(default_factory=dict)

    def send(self, program: Program, headers: Headers | None = None) -> Reply:
        return program.call(self.route.split()[0], self.path, self.body, {**self.headers, **(headers or {})})

    def begin(self, program: Program, size: int) -> http.client.HTTPConnection:
        """Send only the headers."""
        connection = http.client.HTTPConnection(program.site.address, timeout=TIMEOUT_S)
        connection.putrequest(self.route.split()[0], f"{program.base}/api/v1/{self.path}")
        for name, value in {"Authorization": f"Bearer {program.token}", "Content-Length": size, **self.headers}.items():
            connection.putheader(name, str(value))
        connection.endheaders()
        return connection

    def status_without_body(self, program: Program, size: int) -> int:
        with contextlib.closing(self.begin(program, size)) as connection:
            return connection.getresponse().status


class Shop:
    """A company with a confirmed list, a data file and an access request."""

    def __init__(self, host: Server) -> None:
        self.host, self.company = host, admit(host, "ferries")
        self.dir = host.dir / "editor/hosted/ferries"
        page = self.company.get("/upload").submit("Upload and continue",
                                                  files={"file": ("prices.csv", prices(1000).encode())})
        publish(review(settle(page)))
        page = self.company.get("/listing/file").submit("Upload", files={"file": ("calls.csv", calls(1000).encode())})
        headings = {one.attrs["name"]: "yes" for one in page.all("input") if one.attrs["name"].endswith("/headings")}
        publish(page.submit(REVIEW, {"id": "calls", **OPEN, **headings}))
        sell(self.company, "rates", "Freight rates")
        self.sale = Sale(self.company, "rates")

    def table(self, column: str = "") -> list[Call]:
        """One request for each route and right.  The contents are new each time."""
        number, request = next(numbers), f"requests/{self.sale.file.stem}"
        revision = len(self.sale.stored()["messages"])
        return [
            Call("GET /api/v1/token", "preview publish requests", "token"),
            Call("POST /api/v1/listings", "preview publish", "listings?source=prices&dry_run=true", prices(number)),
            Call("POST /api/v1/listings", "publish", "listings?source=prices", prices(number, column)),
            Call("PUT /api/v1/listings/{id}/files/{name}", "preview publish",
                 "listings/calls/files/calls.csv?dry_run=true", calls(number)),
            Call("PUT /api/v1/listings/{id}/files/{name}", "publish", "listings/calls/files/calls.csv",
                 calls(number, column)),
            Call("GET /api/v1/requests", "requests", "requests"),
            Call("GET /api/v1/requests/{id}", "requests", request),
            Call("POST /api/v1/requests/{id}", "requests", request, '{"action": "reply", "message": "Hello"}',
                 {"If-Match": f'"{revision}"'})]

    def signing(self, column: str = "") -> list[Call]:
        return [call for call in self.table(column) if call.rights == "publish"]

    def entries(self) -> int:
        return int(next(one["entries"] for one in self.host.json("members")["members"] if one["name"] == "ferries"))

    def state(self) -> Any:
        return (self.entries(), sorted(self.dir.glob("drafts/*")), sorted(self.dir.glob("files/*/*")),
                self.sale.stored(), (self.dir / "audit.jsonl").read_text())

    def token(self, browser: Browser | None = None, rights: tuple[str, ...] = RIGHTS) -> Program:
        program = make_token(browser or self.company.browser, self.company.base, f"Job {next(numbers)}", rights)
        assert program.call("GET", "token").status == 200
        return program

    def colleague_with_token(self, rights: tuple[str, ...] = RIGHTS) -> tuple[str, Program]:
        name = f"colleague{next(numbers)}"
        return name, self.token(self.company.add_colleague(name, "approver"), rights)

    def operate(self, *arguments: str) -> None:
        self.host.fedcat("editor", *arguments, "--member", "ferries")

    def revoke(self, program: Program) -> None:
        self.company.get("/settings/tokens").submit("Revoke " + program.call("GET", "token").json["name"])

    def back_up(self) -> pathlib.Path:
        self.host.fedcat("backup", backup := self.host.work / f"backup{next(numbers)}")
        return backup


# --- kinds of tokens that no longer work ---

def wrong(shop: Shop) -> Program:
    program = shop.token()
    return dataclasses.replace(program, token=program.token[:-1])


def stored_hash(shop: Shop) -> Program:
    program = shop.token()
    return dataclasses.replace(program, token=json.loads((shop.dir / "tokens.json").read_text()).popitem()[1]["hash"])


def expired(shop: Shop) -> Program:
    program, path = shop.token(), shop.dir / "tokens.json"
    name, records = program.call("GET", "token").json["name"], json.loads(path.read_text())
    record = next(one for one in records.values() if one["name"] == name)
    record["expires"] = record["created"]
    path.write_text(json.dumps(records))
    return program


def revoked(shop: Shop) -> Program:
    shop.revoke(program := shop.token())
    return program


def of_another_company(shop: Shop) -> Program:
    mills = admit(shop.host, "mills")
    return dataclasses.replace(make_token(mills.browser, mills.base), base=shop.company.base)


def of_the_host(shop: Shop) -> Program:
    shop.host.appoint_officer()
    program = make_token(shop.host.desk.browser)
    assert program.call("GET", "token").json["member"] == "host"
    assert dataclasses.replace(shop.token(), base="").call("GET", "token").status == 401
    return dataclasses.replace(program, base=shop.company.base)


def creator_removed(shop: Shop) -> Program:
    name, program = shop.colleague_with_token()
    shop.operate("remove", name)
    return program


def creator_removed_and_name_reused(shop: Shop) -> Program:
    name, program = shop.colleague_with_token()
    shop.operate("remove", name)
    shop.company.add_colleague(name)
    return program


def creator_reset(shop: Shop) -> Program:
    name, program = shop.colleague_with_token()
    shop.company.add_colleague(name, "approver")
    return program


def creator_demoted_for_a_moment(shop: Shop) -> Program:
    name, program = shop.colleague_with_token()
    for role in "editor", "approver":
        shop.operate("role", name, role)
    return program


def creator_without_requests_for_a_moment(shop: Shop) -> Program:
    name, program = shop.colleague_with_token()
    other = shop.token(shop.host.enter(name, shop.company.base), ("publish",))
    for requests in None, "yes":
        shop.company.get("/colleagues", {"name": name}).submit("Change the role", {"approver-requests": requests})
        page = shop.company.post("/settings/tokens", shop.host.enter(name, shop.company.base), name=f"Job {name}",
                                 rights="requests", expires="2999-01-01")
        assert page.status == (200 if requests else 403), page
    assert other.call("GET", "token").status == 200
    return program


def revoked_after_the_backup(shop: Shop) -> Program:
    program, other, backup = shop.token(), shop.token(), shop.back_up()
    shop.revoke(program)
    shop.host.restore_over(backup)
    assert other.call("GET", "token").status == 200
    return program


def creator_reset_after_the_backup(shop: Shop) -> Program:
    (name, program), backup = shop.colleague_with_token(), shop.back_up()
    shop.company.add_colleague(name, "approver")
    shop.host.restore_over(backup)
    return program


def creator_restored(shop: Shop) -> Program:
    program = shop.token()
    shop.host.lose_disk(shop.back_up(), "--exact")
    assert program.call("GET", "token").status == 200
    shop.host.lose_disk(shop.back_up())
    shop.operate("confirm")
    shop.company.sign_in()
    return program


KINDS: list[Callable[[Shop], Program]] = [
    wrong, stored_hash, expired, revoked, of_another_company, of_the_host, creator_removed,
    creator_removed_and_name_reused, creator_reset, creator_demoted_for_a_moment,
    creator_without_requests_for_a_moment, revoked_after_the_backup, creator_reset_after_the_backup, creator_restored]


def check_refusal(call: Call, program: Program, status: int) -> None:
    reply = call.send(program)
    assert (reply.status, reply.json["status"]) == (status, status), (call, reply)
    assert reply.headers["WWW-Authenticate"] == ("Bearer" if status == 401 else None)
    assert program.token not in reply.json["detail"]
    assert call.body is None or call.status_without_body(program, 1000) == status


def test_the_table_and_the_document_have_every_route(shop: Shop) -> None:
    document = read_openapi(shop.host, shop.company.base)
    openapi_spec_validator.validate(document)
    assert document["servers"] == [{"url": URL + shop.company.base}]
    assert {f"{method.upper()} {path}" for path, item in document["paths"].items() for method in item} == ROUTES.keys()
    assert {call.route for call in shop.table()} == ROUTES.keys() - {PUBLIC}
    assert [route for route, (right, _) in ROUTES.items() if right == "none"] == [PUBLIC]


def test_tokens_that_do_not_work(shop: Shop) -> None:
    for kind in KINDS:
        print(" ", kind.__name__, flush=True)
        program, before = kind(shop), shop.state()
        for call in shop.table():
            check_refusal(call, program, 401)
        assert shop.state() == before


def test_each_right(shop: Shop) -> None:
    for right in RIGHTS:
        program, table = shop.token(rights=(right,)), shop.table()
        before = shop.state()
        for call in table:
            if right not in call.rights.split():
                check_refusal(call, program, 403)
        assert shop.state() == before
        for call in table:
            if right in call.rights.split():
                entries, reply = shop.entries(), call.send(program)
                assert reply.status == 200 and (shop.entries() > entries) == (call.rights == "publish"), (call, reply)
                program.check_shape(call.route, reply)


def test_a_promotion_keeps_a_token(shop: Shop) -> None:
    name, program = shop.colleague_with_token()
    for role in "admin", "approver":
        shop.operate("role", name, role)
        assert program.call("GET", "requests").status == 200


def test_cookies_and_tokens_stay_apart(shop: Shop) -> None:
    program, browser = shop.token(), shop.company.browser
    cookie = "; ".join(map("=".join, browser.cookies.items()))
    before = shop.state()
    for call in shop.table():
        assert call.send(program, {"Authorization": None, "Cookie": cookie, "Origin": URL}).status == 401, call
    stranger = Browser(shop.host, {"Authorization": f"Bearer {program.token}"})
    for path in "/", "/settings/tokens", "/inbox.xlsx", "/key/download":
        assert stranger.get(program.base + path).path.endswith("/sign-in"), path
    form = browser.get(f"{program.base}/settings/tokens").form("Create a token")
    assert stranger.post(form.action, {**form.fields, "name": "Mine"}).status == 403
    assert shop.state() == before


def test_bodies(shop: Shop) -> None:
    program = shop.token()
    before = shop.state()
    for call in shop.table():
        size = ROUTES[call.route][1]
        assert call.status_without_body(program, size + 1) == 413, call
        if call.body is not None:
            assert call.send(program, {"Content-Type": "multipart/form-data; boundary=x"}).status == 415, call
            chunks = (b"x" * part for part in (size // 2, size // 2, 2))  # without a Content-Length
            assert program.call(call.route.split()[0], call.path, chunks).json["code"] == "too-large", call
    assert program.call("DELETE", "requests/1").headers["Allow"] == "GET, HEAD, POST"
    assert program.call("POST", "accounts", "").status == 404 and shop.state() == before


def test_a_token_is_revoked_during_the_body(shop: Shop) -> None:
    for call in shop.table():
        if call.body is not None:
            call.headers = {**call.headers, "Expect": "100-continue"}
            with contextlib.closing(call.begin(program := shop.token(), len(call.body))) as connection:
                assert connection.sock.recv(100).startswith(b"HTTP/1.1 100"), call
                shop.revoke(program)
                before = shop.state()
                connection.send(call.body.encode())
                assert connection.getresponse().status == 401 and shop.state() == before, call


def test_no_token_publishes_a_new_column(shop: Shop) -> None:
    program = shop.token()
    for call in shop.signing("Margin"):
        reply = call.send(program)
        assert reply.status in (200, 202) and reply.json["questions"], reply
        program.check_shape(call.route, reply)
    published = shop.host.fedcat("export", "--format", "native").stdout
    assert "Margin" not in published and "hidden value" not in published
    assert not [path for path in shop.dir.glob("files/*/*") if b"hidden value" in path.read_bytes()]


def check_waiting(shop: Shop, program: Program) -> Iterator[str]:
    """Nothing is signed.  Yields the address of each review."""
    for call in shop.table():
        entries, reply = shop.entries(), call.send(program)
        assert (reply.status, shop.entries()) == (202 if call.rights == "publish" else 200, entries), (call, reply)
        program.check_shape(call.route, reply)
        if reply.status == 202:
            yield reply.json["draft"]


def test_the_two_people_rule(shop: Shop) -> None:
    program, second = shop.token(), shop.company.add_colleague("second")
    shop.company.post("/two-people")
    for draft in check_waiting(shop, program):
        entries, form = shop.entries(), second.get(draft).form("/publish")
        fields = {name: value for name, value in form.fields.items() if name != "_token"}
        assert shop.company.post(form.action.removeprefix(program.base), **fields).status == 403
        assert shop.entries() == entries
        publish(second.get(draft))
        assert shop.entries() > entries


def test_a_browser_key(shop: Shop) -> None:
    shop.host.stop_editor()
    (shop.dir / "config").write_text("")
    (shop.dir / "two-people").unlink(missing_ok=True)
    shop.host.start_editor()
    assert "The rule is on" not in shop.company.get("/colleagues").text
    program, key = shop.token(), Key(shop.host, "browser").public.hex()
    shop.company.get("/key/new", {"keeper": "browser"}).form("/key/next").submit({"key": key})
    shop.host.fedcat("charter", "propose", "--rotate", f"ferries={key}", "--after", str(shop.entries()), "--yes")
    wait_for(lambda: key in shop.host.fedcat("members", "--json").stdout, "the new key")
    for draft in check_waiting(shop, program):
        assert shop.company.browser.get(draft).form("/publish")


@contextlib.contextmanager
def opened() -> Iterator[dict[str, object]]:
    with Server("host") as host:
        host.set_up("--create=Trade", "--custody=on")
        host.run()
        yield {"shop": Shop(host)}


run_tests(opened, in_order=True)
