#!/usr/bin/env python3
"""Plans and publishing (tools/editor/draft) against a real node, with races and kills.

The driver reaches the node through a relay, which acts at chosen requests.
"""
from __future__ import annotations

import collections
import contextlib
import errno
import json
import pathlib
import shutil
import socket
import struct
import subprocess
import sys
import threading
from collections.abc import Callable, Iterator
from typing import Any

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, TIMEOUT_S, Site, wait_for  # noqa: E402
from node_requests import ask  # noqa: E402
from runner import run_tests  # noqa: E402

Json = dict[str, Any]
Hook = Callable[[bytes], bool]  # receives a request; True cuts the connection


def read_frame(connection: socket.socket) -> bytes:
    head = connection.recv(4, socket.MSG_WAITALL)
    if len(head) < 4:
        raise ConnectionResetError
    return head + connection.recv(struct.unpack(">I", head)[0], socket.MSG_WAITALL)


class Engine:
    """The driver, in a directory that has only the restricted socket and the configuration."""

    def __init__(self, site: Site) -> None:
        self.site, self.dir = site, site.work / "view"
        self.before: Hook = lambda request: False
        self.after: Hook = lambda request: False
        (self.dir / "publish").mkdir(parents=True)
        self.listener = socket.create_server(str(self.dir / "publish/sock"), family=socket.AF_UNIX)
        threading.Thread(target=self.accept, daemon=True).start()
        self.start()

    def start(self) -> None:
        self.driver = subprocess.Popen([BUILD / "tests/editor/drive_drafts", self.dir, BUILD / "fedcat-reader"],
                                       stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)

    def close(self) -> None:
        self.driver.communicate(timeout=TIMEOUT_S)
        assert self.driver.returncode == 0

    def connect(self) -> socket.socket:
        node = socket.socket(socket.AF_UNIX)
        node.connect(str(self.site.dir / "publish/sock"))
        return node

    def accept(self) -> None:
        while True:
            threading.Thread(target=self.relay, args=(self.listener.accept()[0],), daemon=True).start()

    def relay(self, client: socket.socket) -> None:
        with client, contextlib.suppress(OSError), self.connect() as node:
            while not self.before(request := read_frame(client)):
                node.sendall(request)
                response = read_frame(node)
                if self.after(request):
                    break
                client.sendall(response)

    def call(self, op: str, code: int = 0, **request: Any) -> Any:
        assert self.driver.stdin and self.driver.stdout
        print(json.dumps({"op": op, **request}), file=self.driver.stdin, flush=True)
        response = json.loads(self.driver.stdout.readline())
        assert response["errno"] == code, (op, response)
        return response.get("value")

    def draft(self, items: list[Json] | None = None, **options: Any) -> str:
        draft: str = self.call("create", user="amina")
        self.call("build", draft=draft, user="amina", items=items or [], **options)
        return draft

    def upload(self, content: str, name: str = "list.csv", **options: Any) -> str:
        (self.site.work / name).write_text(content)
        return self.draft(file=str(self.site.work / name), inventory=True, **{"source": {"name": "list"}, **options})

    def stored(self, name: str) -> Any:
        """The saved settings of a source, or None."""
        return self.call("plan", draft=self.draft(source={"name": name})).get("stored")

    def choose(self, draft: str, **choices: Json) -> None:
        self.call("choose", draft=draft, user="amina", choices=choices)

    def items(self, draft: str, op: str = "plan") -> dict[str, Json]:
        return {item["id"]: item for item in self.call(op, draft=draft)["items"]}

    def outcomes(self, draft: str, op: str = "plan") -> dict[str, str]:
        return {name: item["outcome"] for name, item in self.items(draft, op).items()}

    def approve(self, draft: str, code: int = 0, **approval: Any) -> None:
        self.call("approve", code, **{"draft": draft, "user": "ben",
                                      "digest": self.call("get", draft=draft)["digest"], **approval})

    def wait(self, draft: str) -> tuple[str, str]:
        self.call("wait", draft=draft)
        meta = self.call("get", draft=draft)
        return meta["state"], meta["problem"]

    def publish(self, draft: str, **approval: Any) -> tuple[str, str]:
        self.approve(draft, **approval)
        return self.wait(draft)

    def entries(self) -> int:
        return int(self.site.json("status")["entries"])

    def entry(self, name: str) -> int:
        return int(self.site.json("show", f"nbs/{name}")["entry"]["index"])


PUBLISHED = ("published", "")


def put(name: str, title: str, **more: Any) -> Json:
    return {"id": name, "listing": {"title": {"en": title}}, **more}


def table(*rows: str) -> str:
    return "\n".join(["Identifier,Title,Description,Private", *rows]) + "\n"


def plain(*names: str) -> str:
    return table(*(f"{name},Survey {name},About {name},no" for name in names))


def once(op: bytes, action: Callable[[], object], cuts: bool = False, skip: int = 0) -> Hook:
    seen: list[bytes] = []

    def hook(request: bytes) -> bool:
        if op not in request:
            return False
        seen.append(op)
        if len(seen) != skip + 1:
            return False
        action()
        return cuts
    return hook


def test_a_file_is_classified_as_the_command_does(e: Engine) -> None:
    e.site.publish([put("other", "Of another source")], "--prefix", "x-")
    layout = {
        "version": 5, "holds": ["private"], "accepted": {"complete": True, "public": ["private=no"], "private": []},
        "columns": {"identifier": "identifier", "title": "title", "description": "description", "private": "omit"}}
    source = {"name": "list", "prefix": "", "layout": layout}
    assert e.publish(e.upload(plain(*"abcdefghij"), source=source, layout=layout)) == PUBLISHED
    content = table("a,Survey a,About a,no", "a,Survey a,About a,no", "b,New title,About b,no", "c,,,no",
                    "d,Survey d,About d,yes", "k,Survey k,About k,yes", "l,Survey l,About l,no")
    content += plain(*"fghij").partition("\n")[2]
    draft = e.upload(content, layout=layout)
    items = e.items(draft)
    assert e.outcomes(draft) == {"a": "unchanged", "b": "changed", "c": "rejected", "d": "withdraw", "e": "missing",
                                 "k": "left-out", "l": "new", **dict.fromkeys("fghij", "unchanged")}, items
    assert "Survey b" in items["b"]["old"]["title"].values() and items["e"]["title"] == "Survey e"
    report = e.site.json("publish", e.site.work / "list.csv", "--dry-run", "--withdraw-missing", "--source=list",
                         "--yes")  # despite the rejected row
    counts = e.call("get", draft=draft)["counts"]
    assert [report[key] for key in ("new", "changed", "unchanged", "rejected", "withdrawn")] == [
        counts["new"], counts["changed"], counts["unchanged"], counts["rejected"],
        counts["withdraw"] + counts["missing"]], (report, counts)
    e.approve(draft, errno.ENOTSUP, missing=True)  # a missing dataset may be in the rejected row
    draft = e.upload(content.replace("c,,,no", "c,Survey c,About c,no"), layout=layout)
    e.call("events")
    assert e.publish(draft, missing=True) == PUBLISHED
    assert e.outcomes(draft, "result") == {"b": "changed", "d": "withdraw", "e": "withdraw", "l": "new"}
    assert all(item["entry"] == e.entry(name) for name, item in e.items(draft, "result").items())
    assert e.call("result", draft=draft)["checkpoint"] == e.entries()
    assert [(v["what"], v["approver"], v.get("signed")) for v in e.call("events")] == [
        ("approved", "ben", None), ("published", "ben", 4)]
    entries = e.entries()
    e.site.fedcat("publish", e.site.work / "list.csv", "--withdraw-missing", "--source=list")
    assert e.publish(e.upload(plain("a", "l"), layout=layout)) == PUBLISHED
    assert e.entries() == entries
    assert e.outcomes(e.draft([{"id": "a", "action": "keep"}], inventory=True))["x-other"] == "missing"


def test_records_that_are_no_longer_public_are_withdrawn(e: Engine) -> None:
    def packages(*records: tuple[str, bool]) -> str:
        return json.dumps({"success": True, "result": {"count": len(records), "results": [
            {"id": name, "name": name, "title": name, "private": private, "resources": []}
            for name, private in records]}})

    assert e.publish(e.upload(packages(("a", False), ("b", False)), "ckan.json")) == PUBLISHED
    draft = e.upload(packages(("a", True), ("b", True), ("b", False), ("c", True)), "ckan.json")
    assert [(item["id"], item["outcome"], item["kind"]) for item in e.call("plan", draft=draft)["items"]] == [
        ("b", "unchanged", ""), ("a", "withdraw", "private"), ("b", "left-out", "private"),
        ("c", "left-out", "private")]
    assert e.publish(draft, number=1) == PUBLISHED
    assert e.site.json("show", "nbs/a")["reason"] == "no longer offered by its source"


def test_aliases_prefixes_and_doubts(e: Engine) -> None:
    e.site.publish([{"id": "Rice", "listing": {"title": {"und": "Rice"}, "description": {"und": "Yields of rice"}}}])
    draft = e.upload("Title,Description\nRice,Yields of rice\n", source={"name": "list", "prefix": ""})
    [name] = e.outcomes(draft)
    assert e.publish(draft) == PUBLISHED
    draft = e.upload(table("r1,Rice,Yields of rice,no", "r2,Rice,Yields of rice,no"))
    assert e.outcomes(draft) == {name: "changed", "r2": "new"}
    assert e.publish(draft) == PUBLISHED
    assert e.publish(e.upload(plain(*"abc"), source={"name": "p", "prefix": "p-"})) == PUBLISHED
    assert e.outcomes(e.upload(plain(*"ab"), source={"name": "p"})) == {
        "p-a": "unchanged", "p-b": "unchanged", "p-c": "missing"}
    assert e.outcomes(e.upload(plain(*"abc"))).items() >= dict.fromkeys("abc", "left-out").items()
    for doubt, items in (("empty", []), ("no-valid-records", [{"id": "z", "action": "reject"}]),
                         ("rejected", [put("y", "Y"), {"action": "reject"}])):
        draft = e.draft(items, inventory=True)
        assert e.call("plan", draft=draft)["doubt"] == doubt
        e.approve(draft, errno.ENOTSUP, missing=True, number=2)


def test_the_charter_rejects_listings(e: Engine) -> None:
    items = [put("a", "x" * 500), *(put(name, name) for name in "bcd")]
    earlier = e.draft(items)
    amendment = e.site.work / "amendment.txt"
    e.site.fedcat("charter", "propose", "--listings", "2", "--listing-bytes", "400", "--output", amendment)
    e.site.fedcat("charter", "submit", amendment)
    entries = e.entries()
    assert e.publish(earlier) == ("ready", "changed") and e.entries() == entries
    assert e.outcomes(earlier) == {"a": "rejected", "b": "new", "c": "new", "d": "rejected"}
    assert e.items(earlier)["d"]["found"] == "too many listings"
    assert e.publish(earlier) == PUBLISHED


def test_an_unticked_row_makes_room_below_the_limit(e: Engine) -> None:
    amendment = e.site.work / "amendment.txt"
    e.site.fedcat("charter", "propose", "--listings", "2", "--output", amendment)
    e.site.fedcat("charter", "submit", amendment)
    draft = e.upload(plain(*"abcd"))
    for publishes in False, True, False:
        e.choose(draft, a={"publish": publishes})
        assert e.outcomes(draft) == {"a": "new" if publishes else "left-out", "b": "new",
                                     "c": "rejected" if publishes else "new", "d": "rejected"}
    assert e.publish(draft) == PUBLISHED
    assert e.site.json("status")["listings"] == 2 and e.entry("b") < e.entry("c")


def test_a_restriction_that_the_charter_refuses_is_reported(e: Engine) -> None:
    header = "Identifier,Title,Rights\n"
    assert e.publish(e.upload(header + "a,Survey,\n")) == PUBLISHED
    amendment = e.site.work / "amendment.txt"
    e.site.fedcat("charter", "propose", "--listing-bytes", "400", "--output", amendment)
    e.site.fedcat("charter", "submit", amendment)
    entries, draft = e.entries(), e.upload(header + f"a,Survey,No commercial use {'whatsoever ' * 50}\n")
    e.site.fedcat("source", "set", "list", "--answer", "row:a=refuse")
    for _ in range(2):
        e.call("recompare", draft=draft)
        items = e.call("plan", draft=draft)["items"]
        assert sorted((item["outcome"], item["kind"]) for item in items) == [("left-out", "held"), ("rejected", "node")]
    assert e.entries() == entries


def test_an_invalid_id_is_rejected_in_the_words_of_the_node(e: Engine) -> None:
    (item,) = e.items(e.draft([put("two words", "Survey")])).values()
    request = {"op": "publish-begin", "items": [put("two words", "Survey")]}
    (rejected,) = ask(e.site, request)["rejected"]
    assert item["outcome"] == "rejected" and all(item[key] == rejected[key] for key in ("found", "expected"))


def retitle(e: Engine, name: str, title: str, **more: Any) -> None:
    listing = e.call("version", id=name)
    listing["title"] = dict.fromkeys(listing["title"], title)
    assert e.publish(e.draft([{"id": name, "listing": listing, **more}])) == PUBLISHED


def test_source_settings_are_saved_only_by_publishing(e: Engine) -> None:
    first, second = e.upload(plain("a")), e.upload(plain("a", "b"), source={"name": "other"})
    assert e.stored("list") is None
    assert e.publish(first) == PUBLISHED
    assert e.publish(second) == ("ready", "source-changed") and e.stored("other") is None
    outcomes = e.outcomes(second)
    assert e.publish(second) == PUBLISHED
    prefix = e.stored("other")["prefix"]
    assert prefix and outcomes == {f"{prefix}a": "left-out", f"{prefix}b": "new"}, outcomes
    assert e.items(e.upload(plain(f"{prefix}b")))[f"{prefix}b"]["kind"] == "taken"

    draft, entries = e.upload(plain("a", "c"), source={"name": "list", "title": "Surveys"}), e.entries()
    defaults = {"publisher": {"name": {"en": "Survey unit"}}}
    assert e.publish(e.draft(source={"name": "list", "defaults": defaults})) == PUBLISHED
    assert e.publish(draft) == ("ready", "source-changed")
    assert e.entries() == entries and e.stored("list")["title"] is None
    assert e.outcomes(draft) == {"a": "changed", "c": "new"} and e.publish(draft) == PUBLISHED
    assert e.stored("list")["title"] == "Surveys" and e.call("version", id="c")["publisher"] == defaults["publisher"]
    assert e.publish(e.draft(source={"name": "list"}, removes=True)) == PUBLISHED
    assert e.stored("list") is None and e.call("version", id="c")


def test_source_choices_expire_with_their_version(e: Engine) -> None:
    assert e.publish(e.upload(plain("a", "b"))) == PUBLISHED
    retitle(e, "a", "Edited")
    e.site.fedcat("withdraw", "b")
    content = plain("a", "b").replace("Survey a", "Census a")
    draft = e.upload(content)
    e.choose(draft, a={"publish": True, "paths": {"take": ["/title"]}}, b={"publish": True})
    assert e.outcomes(draft) == {"a": "changed", "b": "new"}
    retitle(e, "a", "Edited again")
    e.site.fedcat("withdraw", "b", "--erase")
    assert e.publish(draft) == ("ready", "changed")
    assert e.outcomes(draft) == {"a": "unchanged", "b": "left-out"}
    assert e.items(draft)["a"]["conflicts"][0]["listing"] == "Edited again"
    retitle(e, "a", "Edited again", reset=["/title"])
    assert e.items(e.upload(content))["a"]["outcome"] == "changed"

    holding, earlier = e.upload(plain("c")), e.upload(plain("c"))
    e.choose(holding, c={"publish": False})
    assert e.publish(holding) == PUBLISHED
    assert e.publish(earlier) == ("ready", "changed") and e.items(earlier)["c"]["hold"] == "unticked"


def test_source_bases_and_holds_survive_a_kill(e: Engine) -> None:
    content = plain(*(f"n{i}" for i in range(2100)))
    draft = e.upload(content)
    e.choose(draft, n2099={"publish": False})
    e.after = once(b"publish-put", e.driver.kill, cuts=True, skip=1)
    with contextlib.suppress(ValueError):  # the driver may be killed before it responds
        e.approve(draft)
    e.driver.wait(TIMEOUT_S)
    e.start()
    assert e.outcomes(e.upload(plain("n2099")))["n2099"] == "left-out"
    e.call("choose", errno.EBUSY, draft=draft, user="amina", choices={"n1": {"publish": False}})
    assert e.publish(draft) == PUBLISHED
    for name in ("n0", "n2098"):
        retitle(e, name, "Edited")
    assert collections.Counter(e.outcomes(e.upload(content)).values()) == {"unchanged": 2099, "left-out": 1}


def test_approvals_are_enforced(e: Engine) -> None:
    e.site.publish([put(name, name) for name in "abcde"])
    entries = e.entries()
    draft = e.draft([{"id": name, "action": "withdraw"} for name in "ab"])
    e.approve(draft, errno.EACCES, number=2, is_editor=True)
    e.approve(draft, errno.EPERM, number=2, two_people=True, user="amina")
    e.approve(draft, errno.ESTALE, number=2, digest="0" * 64)
    e.approve(draft, errno.ERANGE)
    e.approve(draft, errno.ERANGE, number=3)
    e.approve(draft, errno.EIO, number=2, failing_event="approved")
    digest = e.call("get", draft=draft)["digest"]
    e.call("build", draft=draft, user="ben", items=[{"id": "a", "action": "withdraw"}])
    e.approve(draft, errno.EPERM, two_people=True)
    e.approve(draft, errno.ESTALE, user="chen", digest=digest)
    assert e.entries() == entries
    assert e.publish(draft, user="chen", two_people=True) == PUBLISHED  # exactly 20 % needs no number
    e.approve(draft, errno.EROFS)
    e.call("discard", errno.EROFS, draft=draft)
    e.call("build", errno.ESTALE, draft=e.call("create", user="amina"), items=[put("n", "N")], meddler="ben")
    draft = e.draft([put("n", "Needle")])
    plan = e.dir / "editor/drafts" / draft / "plan"
    plan.write_bytes(plan.read_bytes().replace(b"Needle", b"Noodle"))
    assert e.publish(draft) == ("failed", "node")
    e.call("version", errno.ENOENT, id="n")


def test_a_changed_version_signs_nothing(e: Engine) -> None:
    e.site.publish([put(name, name) for name in "abc"])
    for name, outcome in (("a", "changed"), ("b", "changed"), ("c", "missing"), ("n", "changed")):
        title = e.call("version", id="b")["title"]["en"]
        draft = e.draft([put("a", "Mine"), put("b", title), put("n", "New")], inventory=True)
        digest = e.call("get", draft=draft)["digest"]
        e.call("submit", draft=draft, user="amina", digest=digest)
        entries = e.entries()
        e.before = once(b"publish-begin", lambda: e.site.publish([put(name, "Theirs")]))  # noqa: B023
        assert e.publish(draft) == ("submitted", "changed")
        assert e.entries() == entries + 2  # their entry and its state entry
        item = e.items(draft)[name]
        assert (item["outcome"], item["old"]["title"]["en"]) == (outcome, "Theirs")
        e.approve(draft, errno.ESTALE, digest=digest)
    assert e.publish(draft) == PUBLISHED


def test_two_edits_conflict_and_versions_can_be_restored(e: Engine) -> None:
    e.site.publish([put("a", "First"), put("b", "B")])
    seen = e.entry("a")
    drafts = [e.draft([put("a", title, seen=seen)]) for title in ("One", "Two")]
    for draft in drafts:
        e.approve(draft)
    assert [e.wait(draft) for draft in drafts] == [PUBLISHED, ("ready", "changed")]
    assert e.outcomes(drafts[1]) == {"a": "conflict"}
    e.approve(drafts[1], errno.EBADE)
    assert e.outcomes(e.draft([put("a", "One", seen=seen), put("b", "X", seen=-1), put("no id", "X"),
                               {"id": "z", "action": "erase"}, {"id": "bad", "listing": {"title": 1}}])) == {
        "a": "unchanged", "b": "conflict", "": "rejected", "z": "unchanged", "bad": "rejected"}
    assert e.call("version", id="a", entry=seen) == {"title": {"en": "First"}}
    e.call("version", errno.ENOENT, id="b", entry=seen)
    assert e.publish(e.draft([{"id": "a", "action": "withdraw", "reason": "Wrong"}]), number=1) == PUBLISHED
    assert e.site.json("show", "nbs/a")["reason"] == "Wrong"
    assert e.publish(e.draft([put("a", "Private", seen=e.entry("a"))])) == PUBLISHED
    assert e.publish(e.draft([{"id": "a", "action": "erase"}]), number=1) == PUBLISHED
    e.call("version", errno.ENOENT, id="a", entry=seen)
    assert not [path for path in (e.dir / "editor").rglob("*") if path.is_file() and b"Private" in path.read_bytes()]


def test_publishing_resumes_after_kills(e: Engine) -> None:
    count = 2100
    items = [put(f"n{i}", f"Survey {i}") for i in range(count)]
    draft = e.draft(items)
    e.after = once(b"publish-put", e.driver.kill, cuts=True, skip=1)
    with contextlib.suppress(ValueError):  # the driver may be killed before it responds
        e.approve(draft)
    e.driver.wait(TIMEOUT_S)
    e.start()
    assert e.wait(draft) == ("failed", "interrupted")
    assert 0 < (listed := e.site.json("status")["listings"]) < count, listed
    e.after = once(b"publish-put", lambda: e.site.stop_node(kill=True), cuts=True)
    assert e.publish(draft) == ("failed", "unreachable")
    e.after = lambda request: False
    e.site.start_node()
    e.call("recompare", draft=draft)
    assert e.publish(draft, failing_event="published") == ("failed", "node")
    entries = e.entries()
    assert e.publish(draft) == PUBLISHED
    assert e.entries() == entries < count + 10
    assert collections.Counter(e.outcomes(draft, "result").values()) == {"new": count}

    draft = e.draft(items[:1], inventory=True)
    e.after = once(b"publish-withdraw", lambda: None, cuts=True)
    assert e.publish(draft, missing=True, number=count - 1) == ("failed", "unreachable")
    assert e.publish(draft, missing=True, number=count - 1) == PUBLISHED
    assert e.site.json("status")["listings"] == 1 and e.entries() - entries < count + 10
    assert len(e.outcomes(draft, "result")) == count - 1


def test_erasing_older_versions_resumes_as_approved(e: Engine) -> None:
    names = ["changed", "same", "kept", "withdrawn"]
    e.site.publish([put(name, "First") for name in names])
    e.site.publish([put(name, "Second") for name in names] + [put("single", "Second")])
    e.site.fedcat("withdraw", "withdrawn")
    draft = e.draft([put("changed", "Third"), {"id": "kept", "action": "keep"},
                     *(put(name, "Second") for name in ("same", "withdrawn", "single", "new"))])
    e.call("recompare", draft=draft)
    assert {name for name, item in e.items(draft).items() if item["kind"] == "older"} == set(names)
    entries = e.entries()
    e.after = once(b"publish-end", lambda: None, cuts=True)
    assert e.publish(draft, erase_older=True) == ("failed", "unreachable")
    e.approve(draft, errno.ESTALE)
    assert e.publish(draft, erase_older=True) == PUBLISHED
    assert e.entries() == entries + 4 * 2 + 1 + 1
    assert {name for name, item in e.items(draft, "result").items() if item["kind"] == "older"} == set(names)
    assert e.site.json("show", "nbs/kept")["listing"]["title"] == {"en": "Second"}

    e.site.publish([put("same", "Third")])
    draft = e.draft([{"id": "same", "action": "keep"}])
    e.site.publish([put("same", "Fourth")])  # erasing must not bring back the third version
    assert e.publish(draft, erase_older=True) == ("ready", "changed")


def test_a_conflict_after_a_partial_attempt_reports_the_signed_part(e: Engine) -> None:
    draft = e.draft([put("a", "A"), put("b", "B")])
    e.after = once(b"publish-end", lambda: None, cuts=True)
    assert e.publish(draft) == ("failed", "unreachable")
    e.site.publish([put("b", "Theirs")])
    assert e.publish(draft) == ("ready", "changed")
    assert e.outcomes(draft) == {"a": "unchanged", "b": "changed"}
    assert [v["signed"] for v in e.call("events") if v["what"] == "changed"] == [1]


def test_the_signed_part_of_an_abandoned_draft_is_reported(e: Engine) -> None:
    def reported() -> list[tuple[str, int]]:
        return [(v["approver"], v["signed"]) for v in e.call("events") if v["what"] == "partial"]

    draft = e.draft([put("a", "A"), put("b", "B")])
    e.after = once(b"publish-end", lambda: None, cuts=True)
    assert e.publish(draft) == ("failed", "unreachable") and reported() == [("ben", 2)]
    e.call("discard", draft=draft)
    assert reported() == []
    for op in ("discard", "build"):
        draft = e.draft([put(op, "A")])
        e.after = once(b"publish-end", e.site.stop_node, cuts=True)
        assert e.publish(draft) == ("failed", "unreachable")
        e.call("discard", errno.EPIPE, draft=draft)  # only the node knows what was signed
        assert reported() == []
        e.site.start_node()
        e.call(op, draft=draft, user="amina", items=[put("other", "B")])
        assert reported() == [("ben", 1)]
    draft = e.draft([put("killed", "A")])
    e.after = once(b"publish-end", e.driver.kill, cuts=True)
    with contextlib.suppress(ValueError):  # the driver may be killed before it responds
        e.approve(draft)
    e.driver.wait(TIMEOUT_S)
    e.start()
    wait_for(lambda: e.call("get", draft=draft)["recorded"], "the report after a restart")
    assert reported() == [("ben", 1)]


def test_a_withdrawal_by_somebody_else_is_not_reported_as_signed(e: Engine) -> None:
    e.site.publish([put("missing", "M")])
    draft = e.draft([put("a", "A")], inventory=True)
    e.after = once(b"publish-end", lambda: None, cuts=True)
    assert e.publish(draft) == ("failed", "unreachable")
    e.site.fedcat("withdraw", "missing")
    assert e.publish(draft) == ("ready", "changed")
    assert {v["signed"] for v in e.call("events") if "signed" in v} == {1}


def test_a_kept_listing_may_change_but_not_go(e: Engine) -> None:
    e.site.publish([put("kept", "First")])
    drafts = [e.draft([{"id": "kept", "action": "keep"}, put(name, name)]) for name in "ab"]
    e.site.publish([put("kept", "Second")])
    assert e.publish(drafts[0]) == PUBLISHED
    e.site.fedcat("withdraw", "kept")
    assert e.publish(drafts[1]) == ("ready", "changed")


def test_another_run_delays_publishing_but_not_comparing(e: Engine) -> None:
    with e.connect() as other:
        request = b"\x81\xa2op\xadpublish-begin"
        other.sendall(struct.pack(">I", len(request)) + request)
        assert b"\xa2ok" in read_frame(other)
        draft = e.draft([put("a", "A")])
        refused = threading.Event()
        e.after = once(b"publish-begin", refused.set)
        e.approve(draft)
        assert refused.wait(TIMEOUT_S)
        e.approve(draft, errno.EBUSY)
        e.call("discard", errno.EBUSY, draft=draft)
    assert e.wait(draft) == PUBLISHED


def test_a_waiting_draft_needs_its_approver(e: Engine) -> None:
    with e.connect() as other:
        request = b"\x81\xa2op\xadpublish-begin"
        other.sendall(struct.pack(">I", len(request)) + request)
        assert b"\xa2ok" in read_frame(other)
        drafts = {user: e.draft([put(user, user)]) for user in ("ben", "cai", "dee")}
        for user, draft in drafts.items():
            e.approve(draft, user=user)
        e.call("role", user="cai", role="editor")
        e.call("role", user="dee")
    assert [e.wait(draft) for draft in drafts.values()] == [PUBLISHED] + [("failed", "approver-removed")] * 2
    assert e.site.json("status")["listings"] == 1
    assert e.publish(drafts["dee"]) == PUBLISHED


def test_each_batch_needs_the_approver(e: Engine) -> None:
    count, reached, removed = 2100, threading.Event(), threading.Event()
    draft = e.draft([put(f"n{i}", f"Survey {i}") for i in range(count)])
    e.after = once(b"publish-put", lambda: (reached.set(), removed.wait(TIMEOUT_S)))
    e.approve(draft)
    assert reached.wait(TIMEOUT_S)
    e.call("role", user="ben")
    removed.set()
    assert e.wait(draft) == ("failed", "approver-removed")
    assert e.site.json("status")["listings"] <= 1000
    assert e.publish(draft, user="cai") == PUBLISHED and e.site.json("status")["listings"] == count


def test_large_listings_span_several_responses(e: Engine) -> None:
    large = {"title": {"en": "Large"}, "extra": {f"k{i}": "x" * 2000 for i in range(100)}}
    assert e.publish(e.draft([{"id": f"n{i}", "listing": large} for i in range(24)])) == PUBLISHED
    draft = e.draft([put(f"n{i}", "Small") for i in range(24)] + [put("huge", "x" * 2_000_000)])
    items = e.items(draft)
    assert items.pop("huge")["kind"] == "node" and [item["old"] for item in items.values()] == [large] * 24


def test_a_draft_agrees_with_its_plan_after_a_crash(e: Engine) -> None:
    drafts = [e.draft([put("a", "A")]) for _ in range(2)]
    paths = [e.dir / "editor/drafts" / draft / "draft.json" for draft in drafts]
    for path in paths:
        shutil.copy(path, path.with_suffix(".old"))
    e.site.publish([put("a", "Theirs")])
    e.call("recompare", draft=drafts[0])
    e.call("build", draft=drafts[1], user="ben", items=[put("b", "B")])
    e.close()
    for path in paths:
        path.with_suffix(".old").rename(path)
    (e.dir / "editor/drafts/.tmp-left").touch()
    e.start()
    assert e.publish(drafts[0]) == PUBLISHED and e.call("get", draft=drafts[1])["state"] == "preparing"
    assert not list((e.dir / "editor/drafts").glob(".tmp-*"))


@contextlib.contextmanager
def new_engine() -> Iterator[dict[str, Engine]]:
    with Site(proxy=False, start=False) as site:
        site.start_node()
        engine = Engine(site)
        try:
            yield {"e": engine}
            engine.close()
        finally:
            engine.driver.kill()


if __name__ == "__main__":
    run_tests(new_engine, fresh=True)
