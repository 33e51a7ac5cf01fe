#!/usr/bin/env python3
"""Reasons, objections and fingerprint marks, and the pages and emails of the member concerned."""
from __future__ import annotations

import json
import pathlib
import shutil
import socket
import sys
import tarfile
import urllib.error
import urllib.request
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Site, wait_for  # noqa: E402
from officer import Node, Passkey, appoint, ask  # noqa: E402
from runner import needs, run_tests  # noqa: E402
from officers.voting import COUNCIL, MARKUP, PREFIX, URL, found, press, problem, run, sign_in, start  # noqa: E402
from operate.proxied import ORIGIN, Proxied  # noqa: E402

sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "cli"))
from signing import MEMBER, Log  # noqa: E402

REASON, OBJECTION = f"Two letters went unanswered.\n{MARKUP}", "The letters went to an old address."


def other(name: str, *arguments: str) -> Any:
    """Run a command as another member, with a bundle in each direction before and after it."""
    def carry(source: pathlib.Path, target: pathlib.Path) -> None:
        bundle = site.work / "bundle"
        bundle.unlink(missing_ok=True)
        run("bundle", "export", bundle, "--dir", source)
        run("bundle", "import", bundle, "--dir", target)

    directory = site.dir.with_name(name)
    carry(site.dir, directory)
    answer = json.loads(run(*arguments, "--json", "--dir", directory))
    carry(directory, site.dir)
    return answer


def listed(motion: str) -> Any:
    return [one for one in site.json("charter", "list")["motions"] if one["id"] == motion][0]


def public(path: str) -> str:
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        return str(opener.open(f"http://{site.listener('http')}{path}").read().decode(errors="replace"))
    except urllib.error.HTTPError as error:
        return error.read().decode()


def entries(member: str) -> str:
    size = public(f"/log/{member}/checkpoint").splitlines()[1]
    return public(f"/log/{member}/tile/entries/000.p/{size}")


def refusal(*arguments: str) -> str:
    result = site.fedcat("charter", *arguments, status=None)
    assert result.returncode != 0, result
    return result.stderr


def signed(action: str, subject: str, **covered: str) -> dict[str, str]:
    fields = {"officer": "amina", "action": action, "subject": subject}
    issued = site.ask("challenge", **fields, **covered)
    return {**fields, "nonce": issued["nonce"], **passkey.get(issued["challenge"], ORIGIN, True)}


def mail() -> list[tuple[str, str, list[str]]]:
    """Restart the editor, and take the queued messages to the member concerned. No server accepts them."""
    state = site.dir / "editor/mailed-concerns"
    site.stop_editor()
    if state.exists():
        state.write_text(state.read_text() + "restart\n")
    site.start_editor()
    wait_for(lambda: state.exists() and "restart" not in state.read_text(), "the check for motions")
    messages = []
    for path in sorted(site.dir.glob("editor/mail/*.json")):
        text = path.read_text()
        path.unlink()
        assert "letters" not in text, text
        if (one := json.loads(text))["link"].endswith("/decisions"):
            messages.append((one["kind"], one["to"], [change["verb"] for change in one["motion"]["changes"]]))
    return messages


def test_reason() -> str:
    preview = start(amina, "Suspend").click("Health")
    assert "This text is public" in preview.text, preview
    page = press(preview, passkey, note="\u6c34" * 667)
    assert problem(page) == "invalid-note" and page.forms[0].fields["note"] == "\u6c34" * 667
    page = press(page, passkey, note=REASON.replace("\n", "\r\n"))
    motion = page.path.rpartition("/")[2]
    assert page.all("h1")[0].text == "Suspension of Health" and MARKUP in page.all("#reason")[0].text, page
    assert not page.all("#injected") and 'id="injected"' not in public("/federation")
    assert listed(motion)["note"]["text"] == REASON and "went unanswered" in public("/federation")
    assert "after voting" in refusal("object", motion[:8], "--note", "No.")
    assert "fixed reasons" in refusal("propose", "--online", "--delist", "moh", "--note", "Names.")
    assert "needs --online" in refusal("propose", "--suspend", "moh", "--note", "Why.")
    assert not start(amina, "Delist").click("Health").submit(
        "Check the motion", {"scope": "all", "reason": "legal"}).all("#note")
    return motion


@needs(motion=test_reason)
def test_objection_and_hiding(motion: str) -> None:
    other("uni", "charter", "object", motion[:8], "--note", f"\ufeff{OBJECTION}\r\nAsk again.\r")
    assert listed(motion)["objections"][0]["text"] == OBJECTION + "\nAsk again."
    page = amina.get(f"{COUNCIL}/motions/{motion}")
    assert OBJECTION in page.all("#objections")[0].text and "University" in page.all("#objected")[0].text, page
    assert listed(motion)["signed"] == 1 and OBJECTION in site.fedcat("charter", "list").stdout
    assert OBJECTION in entries("uni")
    assert "text on that motion" in site.fedcat("hide", f"uni/{motion}", "--reason", "legal").stdout
    assert listed(motion)["objections"][0]["hidden"] and "contains a hidden entry" in entries("uni")
    for text in (public("/federation"), amina.get(page.url).text, tenant.get(HOSTED + "/decisions").text):
        assert OBJECTION not in text and "hidden on this node" in text, text
    for entry in range(3):
        result = site.fedcat("prove", f"uni/{motion}", "--entry", str(entry), "--output", site.work / "receipt",
                             status=None)
        assert result.returncode != 0 and not (site.work / "receipt").exists(), result
    site.fedcat("unhide", f"uni/{motion}")
    assert OBJECTION in public("/federation")


@needs(motion=test_reason)
def test_notice_of_objection(motion: str) -> None:
    site.fedcat("editor", "invite", "ben@example.org", "--proxy")
    site.fedcat("charter", "officer", "add", "ben@example.org", "--url", URL)
    record = site.dir / "editor/mailed-motions"
    site.stop_editor()
    site.start_editor()
    wait_for(lambda: record.exists() and f"{motion} objection uni" in record.read_text(), "the notice")
    queued = site.queued_mail()
    assert [(one["kind"], one.get("named")) for one in queued if one["to"] == "ben@example.org"] == [
        ("officer", None), ("proposed", None), ("objection", "uni")], queued
    assert OBJECTION not in str(queued)


@needs(motion=test_reason)
def test_member_concerned(motion: str) -> None:
    page = tenant.get(HOSTED + "/").click("Motions about your institution")
    assert all(text in page.text for text in ("Suspension of Health", MARKUP, OBJECTION, "sec@example.org")), page
    assert not amina.get(PREFIX + "/").all("#concerns")
    assert "sec@example.org" in amina.get(f"{COUNCIL}/motions/{motion}").all("#in-favour")[0].text
    assert mail() == [("concerned", "head@example.org", ["suspend"])] and not mail()
    other("moh", "member", "set", "--contact", "late@example.org", "--force-new-log")  # it moves the cut-off
    other("uni", "charter", "vote", motion)
    wait_for(lambda: other("uni", "status") and listed(motion)["state"] == "adopted", "the adoption")
    assert listed(motion)["objections"][0]["voted"]
    site.move("--rename", "met=Climate")  # it takes the place of the adopted motion
    assert mail() == [("adopted", "head@example.org", ["suspend"])]
    page, size = amina.get(f"{COUNCIL}/motions/{motion}"), public("/log/moh/checkpoint").splitlines()[1]
    assert all(text in page.text for text in ("Adopted", OBJECTION, f"stay valid {size}", "Clear your")), page
    page = amina.get(f"{COUNCIL}/members/moh")
    assert "late@example.org" in page.all("#contacts")[0].text and "votes to readmit" in page.text, page
    assert "votes to readmit" in public("/members/moh")
    page = tenant.get(HOSTED + "/")
    assert "has suspended your institution" in page.all("#barred")[0].text and "votes to readmit" in page.text, page
    assert "went unanswered" in page.click("See the decision").text
    assert "went unanswered" in entries(site.member)
    site.fedcat("charter", "clear", motion)
    assert "has withdrawn a text" in entries(site.member)
    assert "went unanswered" not in page.click("See the decision").text
    assert "nothing to clear" in refusal("clear", motion)


def test_not_adopted() -> None:
    site.move("--rename", "moh=Clinics")
    assert mail() == [("concerned", "head@example.org", ["rename"])]
    site.fedcat("charter", "propose", "--rename", "moh=Health Office", "--rename", "uni=Campus", "--key",
                site.dir.with_name("uni") / "member.key")
    assert mail() == [(kind, "head@example.org", ["rename"]) for kind in ("not_adopted", "adopted")]
    assert "Overtaken" in tenant.get(HOSTED + "/").all("#concerns")[0].text


def test_officer_objects() -> None:
    motion = other("uni", "charter", "propose", "--online", "--name", "Other", "--note", "Shorter.")["id"]
    for action, assertion in (("object", signed("object", motion, note="Yes.")), ("object", signed("vote", motion)),
                              ("clear", signed("object", motion, note="No."))):
        assert site.ask("act", **{**assertion, "action": action, "note": "No."}).startswith("assertion-invalid")
    assert not listed(motion)["objections"]
    form = amina.get(f"{COUNCIL}/motions/{motion}").click("Object")
    assert problem(press(form, passkey, note=" ")) == "invalid-note"
    page = press(form, passkey, note="No.")
    assert "Statistics" in page.all("#objected")[0].text, page
    assert f"{motion[:16]} Objection recorded" in amina.get(COUNCIL).text
    page = press(page.click("Clear your statement"), passkey)
    assert not page.all("#objections") and "Statistics" in page.all("#not-voted")[0].text, page
    press(form, passkey, note="Still no.")
    site.fedcat("charter", "propose", "--rename", "uni=College", "--key", site.dir.with_name("uni") / "member.key")
    assert listed(motion)["number"] == 4 and listed(motion)["objections"][0]["text"] == "Still no."
    site.fedcat("charter", "vote", motion)
    page = amina.get(page.url)
    assert "Statistics" in page.all("#in-favour")[0].text and not page.all("#objected"), page


def test_marks() -> None:
    changes: list[dict[str, Any]] = [
        {"verb": "admit", "request": run("join", site.dir / "charter", "--as", f"new{n}=New {n},country=MW", "--dir",
                                         site.work / f"new{n}"), **({"confirmed": n < 2} if n < 9 else {})}
        for n in range(10)]
    draft = ask(site.dir, {"op": "officer-draft", "changes": changes})
    assert draft["marks"] == "cciiiiiii", draft
    fields = {"amendment": draft["amendment"], "marks": draft["marks"]}
    for changed in ({"marks": "c" * 9}, {"note": "Added."}):
        assert site.ask("act", **{**signed("propose", draft["id"], marks=draft["marks"]), **fields,
                                  **changed}).startswith("assertion-invalid")
    # A refused proposal shows its preview again.
    token = start(amina, "Rename").click("Health").forms[0].fields["_token"]
    preview = amina.post(COUNCIL + "/motions", {"_token": token, "motion": draft["id"], "changes": json.dumps(changes)})
    page = press(preview, passkey)
    assert page.all("h1")[0].text == "Admission of 10 members", page
    assert [one.text for one in page.all(".mark")] == (
        ["Fingerprint confirmed"] * 2 + ["Only received through the invited address"] * 7 + ["Confirmation not stated"])
    assert site.fedcat("charter", "list").stdout.count("invited address") == 7


def test_kept_key() -> None:
    """The page names the host that keeps a key, and offers no vote for that member's seat."""
    with Node("--url", URL, start=False) as host:
        found(host, "--council=nbs,uni")
        with open(host.dir / "config", "a") as config:
            config.write("operator-contact = desk@example.org\n")
        host.start_node()
        host.start_editor()
        status = host.json("status")
        seed = bytes.fromhex((host.dir.with_name("moh") / "member.key").read_text().split()[-1])
        log = Log(status["federation"]["id"], "moh", [one["name"] for one in status["members"]].index("moh"), seed)
        custody = {"host": "nbs", "fingerprint": log.public_key().hex()[:16]}
        officer, bundle, uni = sign_in(host, "amina"), host.work / "bundle", host.dir.with_name("uni")
        appoint(host.dir, "amina", URL)
        motions = [json.loads(run("charter", "propose", "--online", *change, "--json", "--dir", uni))["id"]
                   for change in (("--council", "nbs,uni,moh"), ("--suspend", "moh"))]
        run("bundle", "export", bundle, "--dir", uni)
        host.fedcat("bundle", "import", bundle)
        assert "keeps this key" not in officer.get(f"{COUNCIL}/motions/{motions[0]}").text
        bundle.write_bytes(log.add(MEMBER, "details", {"host": "nbs", "custody": custody}).batch())
        host.fedcat("bundle", "import", bundle)
        seat, suspension = (officer.get(f"{COUNCIL}/motions/{motion}") for motion in motions)
        assert "Statistics keeps this key" in seat.text and seat.all("#reserved") and not seat.all("#vote"), seat
        assert "Current key kept by Statistics" in suspension.text, suspension
        assert "desk@example.org" in officer.get(PREFIX + "/decisions").all("#contacts")[0].text


def test_earlier_edition() -> None:
    with Site("--url", URL, start=False) as old:
        shutil.rmtree(old.dir.parent)
        with tarfile.open(pathlib.Path(__file__).parents[2] / "upgrade/store-7998aae.tar.xz") as archive:
            archive.extractall(old.work)
        old.dir = old.dir.with_name("museum")
        old.start_node()
        old.start_editor()
        officer = sign_in(old, "amina")
        appoint(old.dir, "amina", URL)
        page = officer.get(COUNCIL + "/propose?verb=suspend&member=harbour")
        assert "activate software edition 4" in page.text and not page.forms, page


HOSTED = PREFIX + "/hosted/moh"
with Node("--url", URL, start=False) as site, socket.socket() as closed:
    closed.bind(("127.0.0.1", 0))
    found(site, "--council=nbs,uni,met", "--threshold=2")
    site.start_node()
    site.fedcat("member", "set", "--contact", "sec@example.org")
    link = site.fedcat("host", "invite", "moh", "--user", "head@example.org", "--url", URL).stdout.strip()
    (site.dir / "editor/config").write_text(
        f"mail-server = smtp://127.0.0.1:{closed.getsockname()[1]}\nmail-from = data@example.org\n")
    site.start_editor()
    amina, password = sign_in(site, "amina"), "a password that is long enough"
    tenant: Browser = Proxied(site, HOSTED, False)
    tenant.get(link).submit("Save the password", {"password": password, "repeat": password})
    passkey: Passkey = appoint(site.dir, "amina", URL)
    assert not mail()
    run_tests(in_order=True)
    site.fedcat("audit")
