#!/usr/bin/env python3
"""Officers at the restricted socket: links, assertions, the policy, and voting again after renumbering."""
from __future__ import annotations

import base64
import contextlib
import hashlib
import io
import pathlib
import shutil
import subprocess
import sys
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, wait_for  # noqa: E402
from officer import EDDSA, ES256, RS256, URL, Node, Passkey, appoint, ask, encode, pack, register, unpack  # noqa: E402
from runner import run_tests  # noqa: E402


def refused(answer: Any, code: str) -> None:
    assert isinstance(answer, str) and code in answer, (code, answer)


def settle(number: int) -> None:
    wait_for(lambda: all(n.json("charter", "show")["amendment"] == number for n in nodes if n.node), "the amendment")


def amend(*options: str) -> None:
    path = two.work / "amendment"
    two.fedcat("charter", "propose", "--output", path, *options)
    for key in (one.work / "one.key", three.dir / "member.key"):
        two.fedcat("charter", "sign", path, "--key", key)
    settle(two.json("charter", "submit", path)["number"])


def publish(name: str) -> None:
    four.publish([{"id": name, "listing": {"title": {"en": name}}}])
    wait_for(lambda: all(n.fedcat("show", f"four/{name}", status=None).returncode == 0 for n in nodes), "the listing")


def body_of(draft: Any) -> Any:
    return unpack(io.BytesIO(base64.b64decode(draft["amendment"])))


def altered(draft: Any, **fields: Any) -> Any:
    body = pack({**body_of(draft), **fields})
    return {"id": hashlib.sha256(body).hexdigest(), "amendment": base64.b64encode(body).decode()}


def test_links() -> None:
    for url in ("http://edit.example.org", "https://192.0.2.1"):
        one.fedcat("charter", "officer", "add", "ben", "--url", url, status=2)
    first, second = (one.json("charter", "officer", "add", name, "--url", URL + "/edit") for name in ("ben", "Ben"))
    assert first["invitation"] and not second["invitation"] and second["replaced"] and second["origin"] == URL
    refused(one.ask("invitation", token=first["link"][-64:]), "link-invalid")
    refused(one.ask("challenge", officer="ben", action="host", subject="x"), "not-registered")
    passkey, token = Passkey(), second["link"][-64:]
    challenge = one.ask("invitation", token=token)["challenge"]
    for wrong in ({"key": encode(bytes(64))}, {"algorithm": RS256}, passkey.create("abc", URL, True),
                  passkey.create(challenge, URL + ":8443", True)):
        refused(register(one.dir, token, passkey, **wrong), "assertion-invalid")
    assert register(one.dir, token, passkey)["fingerprint"] in one.fedcat("charter", "officer", "list").stdout
    refused(one.ask("register", token=token, algorithm=ES256, **passkey.create(challenge, URL, True)), "link-invalid")
    refused(one.ask("add", name="eve", origin=URL, rp_id="edit.example.org"), "not allowed")
    refused(one.ask("remove", name="ben"), "not allowed")
    assert token not in (one.work / "fedcatd.log").read_text()


def test_assertions() -> None:
    draft, other = (one.draft("delist", member=name, reason="legal") for name in ("five", "six"))
    subject = draft["id"]

    def act(fields: dict[str, str], **changed: str) -> Any:
        return one.ask("act", **{"amendment": draft["amendment"], **fields, **changed})

    refused(act({"officer": "amina", "action": "propose", "subject": subject}), "nonce")
    refused(act(one.signed("propose", subject), nonce=""), "nonce-invalid")
    refused(one.ask("act", days=365, **one.signed("propose", subject)), "days")
    refused(act(two.signed("propose", subject, one.passkey)), "nonce-invalid")
    link = one.json("charter", "officer", "add", "ben", "--url", URL)["link"]
    assert register(one.dir, link, one.passkey)["registered"]  # the same key, so that only the name differs
    for changed in ({"signature": ""}, {"client_data": ""}, {"officer": "ben"}, {"action": "vote"},
                    {"amendment": other["amendment"]}, {"subject": other["id"], "amendment": other["amendment"]},
                    {"nonce": one.signed("propose", subject)["nonce"]}):
        refused(act(one.signed("propose", subject), **changed), "assertion-invalid")
    refused(act(one.signed("propose", subject, Passkey())), "assertion-invalid")
    for origin in (URL + ":8443", URL + ".example.com", "http://edit.example.org"):
        refused(act(one.signed("propose", subject, origin=origin)), "assertion-invalid")
    for one.passkey.flags in (0x01, 0x04):
        refused(act(one.signed("propose", subject)), "assertion-invalid")
    one.passkey.flags = 0x05
    assert not one.json("charter", "list")["motions"]

    def in_federation(federation: bytes) -> dict[str, str]:
        fields = one.signed("host", "ngo")
        text = f"fedcat-officer-v1\0host\0ngo\0amina\0{fields['nonce']}\0".encode()
        return {**fields, **one.passkey.get(encode(hashlib.sha256(federation + text).digest()), URL, True)}

    refused(act(in_federation(bytes(32))), "assertion-invalid")
    good = in_federation(bytes.fromhex(one.json("charter", "show")["id"]))
    one.fedcat("editor", "invite", "amina")
    assert act(good)["changed"]
    refused(act(good), "nonce-invalid")
    refused(ask(one.dir, {"op": "act-as", "member": "ngo"}, {"op": "officer-list"}), "not allowed")
    one.passkey.counter = 7
    assert not act(one.signed("host", "ngo"))["changed"]
    refused(act(one.signed("host", "ngo")), "assertion-invalid")
    one.passkey.counter = 8
    pending = one.signed("host", "ngo")
    one.fedcat("charter", "officer", "remove", "amina")
    refused(act(pending), "not-officer")
    one.passkey = appoint(one.dir, "amina", URL)
    refused(act(pending), "assertion-invalid")
    for event in ("event=officer-add", "event=officer-register", "event=officer-remove", "method=officer",
                  "officer=amina action=host subject=ngo"):
        wait_for(lambda: event in (one.work / "fedcatd.log").read_text(), event)


def test_concurrent() -> None:
    request = subprocess.check_output([BUILD / "fedcat", "join", f"http://{one.listener('http')}", "--wait", "no",
                                       "--as", "new=New,country=UG", "--dir", one.work / "new"], text=True)
    stale = one.draft("suspend", member="six")
    first = one.propose(one.draft("admit", request=request))
    second = two.propose(two.ask("draft", changes=[
        {"verb": "rename", "member": "five", "title": "Fifth"}, {"verb": "suspend", "member": "five"},
        {"verb": "delist", "member": "five", "id": "a", "reason": "legal"}]))
    refused(one.vote(first), "already-voted")
    assert two.vote(first)["signed"] == one.vote(second)["signed"] == 2
    three.await_voters(first, "one", "two")
    assert three.vote(first)["approved"] and "three" in three.vote(second)["voters"]
    settle(first["number"] + 1)
    assert not any(node.json("status")["federation"]["conflicts"] for node in nodes)
    refused(one.propose(stale), "stale-draft")
    refused(one.vote(first), "motion-closed")
    refused(one.draft("admit", request=request), "name-taken")
    refused(one.draft("admit", request="x"), "invalid-request")
    refused(one.draft("suspend", member="nobody"), "unknown-member")
    refused(one.draft("relist", member="six"), "no-effect")
    refused(one.draft("rename", member="six", title="x" * 201), "invalid-change")
    assert one.propose(one.draft("relist", member="five", id="a"))["signed"] == 1


def test_policy() -> None:
    publish("old")
    restart(three, -1)  # a backdated motion claims that the listing is newer
    reserved = [(three.move("--suspend", "four", "--after", "0", "--rename", "four=Fourth"), "cut-off")]
    restart(three, 0)
    for code, options in (
            ("change", "--expel six"), ("change", "--retention 9"), ("change", "--threshold 2"),
            ("change", "--base https://example.org"), ("change", "--suspend six --council one,two"),
            ("council", "--suspend three"), ("council", f"--rotate three={FRESH}"),
            ("council", f"--rotate six={SPARE}"), ("council", f"--admit x=X,key={SPARE},country=KE"),
            ("cut-off", "--suspend four --after 0"), ("cut-off", f"--rotate four={FRESH} --after 0")):
        motion = three.move(*options.split())
        draft = altered(motion, time=body_of(motion)["time"] - 1)  # not yet a motion
        refused(one.propose(draft), "stale-draft" if code == "cut-off" else f"reserved-{code}")
        one.motion(motion)
        refused(one.propose(motion), f"reserved-{code}")
        reserved.append((motion, code))
    for motion, code in reserved:
        refused(one.vote(motion), f"reserved-{code}")
    draft = one.draft("suspend", member="four")
    admission = body_of(reserved[9][0])["changes"][0][1]
    for change in (["future", {}], ["rename", {}], ["edition", {"number": 9}],
                   ["admit", {**admission, "key": bytes.fromhex(FRESH), "index": 2**32 - 2}]):
        refused(one.propose(altered(draft, changes=body_of(draft)["changes"] + [change])), "reserved-change")
    refused(one.propose(altered(draft, time=1)), "stale-draft")
    refused(one.draft("expel", member="six"), "reserved-change")
    refused(one.draft("readmit", member="two"), "reserved-council")
    assert one.vote(four.json("key", "rotate", "--online"))["signed"] == 1
    wait_for(lambda: two.json("status")["vector"] == four.json("status")["vector"], "the same logs")
    suspension = one.motion(two.move("--suspend", "four"))
    three.motion(suspension)
    publish("new")
    refused(one.propose(draft), "stale-draft")
    assert one.vote(suspension)["signed"] == 2 and "three" in three.vote(suspension)["voters"]
    settle(suspension["number"])
    assert one.propose(one.draft("readmit", member="four"))["signed"] == 1
    four.stop_node()


def test_renumbering() -> None:
    one.fedcat("backup", one.work / "backup")
    suspension = two.move("--suspend", "six")
    assert one.vote(suspension)["signed"] == 2
    amend("--name", "Second")  # the repeated vote must count as an officer's, too
    later = three.move("--rename", "six=Sixth")  # nodes reach this motion after the suspension
    assert one.vote(later)["signed"] == 2
    for node in (two, three):
        node.await_voters(suspension, "one")
        node.await_voters(later, "one")
    pending = one.signed("host", "ngo")
    one.stop_node()
    shutil.rmtree(one.dir)
    amend("--council", "one,two,three,six", "--threshold", "3")
    one.fedcat("restore", one.work / "backup")
    one.start(nodes)
    settle(later["number"])
    one.fedcat("confirm", "four=0", "five=0", "six=0", "new=0")
    one.await_voters(later, "one")
    one.await_voters(suspension, "two")
    assert one.motion(suspension)["voters"] == ["two"]
    refused(one.ask("act", **pending), "nonce-invalid")
    refused(one.vote(suspension), "reserved-council")
    one.fedcat("charter", "vote", suspension["id"])
    amend("--name", "Third")
    one.await_voters(suspension, "one", "two")


def restart(node: Node, days: int) -> None:
    node.stop_node()
    node.environment.update(LD_PRELOAD=str(BUILD / "tests/cli/clock_ahead.so"), CLOCK_AHEAD_DAYS=str(days),
                            ASAN_OPTIONS="verify_asan_link_order=0:" + node.environment.get("ASAN_OPTIONS", ""))
    node.start(nodes)


def test_expiry() -> None:
    one.stop_node()
    token = one.json("charter", "officer", "add", "ben", "--url", URL)["link"][-64:]
    restart(one, 2)
    assert one.ask("invitation", token=token)["name"] == "ben"
    restart(one, 4)
    refused(one.ask("invitation", token=token), "link-invalid")


def test_copied_store() -> None:
    one.stop_node()
    shutil.rmtree(four.dir / "store")
    shutil.copytree(one.dir / "store", four.dir / "store")
    assert [len(node.json("charter", "officer", "list")["officers"]) for node in (one, four)] == [2, 0]


SPARE, FRESH = "11" * 32, "22" * 32
with contextlib.ExitStack() as stack:
    one, two, three, four = nodes = [Node() for _ in range(4)]
    names = "one two three four five six".split()
    for node, name in zip(nodes, names):
        stack.push(node)
        node.dir = one.work / "federation" / name
    subprocess.check_output([BUILD / "fedcat", "federation", "create", "Test", "--out", one.dir.parent,
                             "--council=one,two,three", *(f"--member={name}={name},country=KE" for name in names)])
    shutil.copy(one.dir / "member.key", one.work / "one.key")
    for node in nodes:
        node.start(nodes)
    amend("--checkpoint-seconds", "1", "--council", f"one,two,three,{SPARE}", "--threshold", "3")
    for node, algorithm in zip(nodes, (ES256, EDDSA, RS256)):
        node.passkey = appoint(node.dir, "amina", URL, algorithm)
        node.await_confirmation()
    run_tests(in_order=True)
