#!/usr/bin/env python3
"""Successors of a member whose key the host keeps: the notice, objections, downloads and restores."""
from __future__ import annotations

import json
import pathlib
import sys
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Page  # noqa: E402
from officer import ask  # noqa: E402
from resetting import PASSWORD, Host, is_signed_in, running  # noqa: E402
from runner import run_tests  # noqa: E402
from tokens import make_token  # noqa: E402
from hosted.enrolling import SPEC, Key  # noqa: E402

BASE, KEYS = "/hosted/ngo", "/council/keys/ngo"


def as_member(*requests: dict[str, Any]) -> Any:
    token = (site.dir / "editor/custody-token").read_text()
    answer = ask(site.dir, {"op": "act-as", "member": "ngo", "token": token}, *requests)
    assert isinstance(answer, dict), answer
    return answer


def users() -> list[str]:
    return sorted(one["name"] for one in site.json("editor", "users", "--member", "ngo")["users"])


def name(address: str, kind: str = "successor_kept") -> str:
    assert site.press(site.amina.get(KEYS).submit("Continue", {"email": address})).status == 200
    return site.mail(address, kind)[-1]


def set_up(link: str) -> Page:
    page = site.visitor().get(link).submit("Save the password", {"password": PASSWORD, "repeat": PASSWORD})
    assert page.all("#waiting") and not is_signed_in(page.browser), page
    return page


def asks_for_key(link: str) -> bool:
    return bool(site.visitor().get(link).all("#result"))


def check_restored_key() -> None:
    """A lost node may have forgotten a download. The later tests need a key that is known to have had none."""
    assert asks_for_key(name("restored@example.org", "successor"))
    (site.dir / "restored-keys").unlink()


def test_objection() -> None:
    site.fedcat("backup", site.work / "before")
    link = name("first@example.org")
    set_up(link)
    assert site.mail("old@example.org", "successor_notice") and site.mail("helper@example.org", "successor_notice")
    site.fedcat("backup", site.work / "named")
    helper, form = site.enter("helper"), site.enter("old").get(f"{BASE}/").form("Object to the successor")
    token = helper.get(f"{BASE}/account").forms[0].fields["_token"]
    assert helper.post(form.action, {"_token": token}).status == 403
    assert form.submit().status == 200 and form.submit().status == 409
    assert site.amina.get(KEYS).all("#objection") and site.mail("amina@example.org", "successor_objection")
    assert site.mail("first@example.org", "successor_vote") and asks_for_key(link)
    for is_lost in (False, True):
        site.restore("named", is_lost)
        site.restart(hours=8 * 24)
        assert users() == ["helper", "old"] and asks_for_key(link)
    check_restored_key()


def test_fingerprint() -> None:
    key = Key(site, "next")
    page = site.enter("old").get(f"{BASE}/account")
    page.browser.post(f"{BASE}/key/next", {"_token": page.forms[0].fields["_token"], "key": key.public.hex()})
    (site.dir / "editor/register.json").write_text(json.dumps({"ngo": {"member": True, "phone": "+265 1 000 000"}}))
    page = site.amina.get(KEYS)
    for told, reason in (("0" * 16, "does not match"), (kept["key"][:16], "old key")):
        assert "+265 1 000 000" in page.all("#waiting-ngo")[0].text
        page = page.submit("Check the motion", {"fingerprint": told})
        assert page.status == 422 and reason in page.text and key.public.hex()[:16] not in page.text, page
        assert [one.attrs.get("name") for one in page.all("input")].count("fingerprint") == 1
    assert page.submit("Check the motion", {"fingerprint": key.public.hex()[:16]}).all("#passkey-controls")


def test_notice() -> None:
    link = name("new@example.org")
    set_up(link)
    assert not site.visitor().get(link).forms[1:] and site.amina.get(KEYS).all("#notice")
    text = site.amina.get(KEYS).text
    assert "The seven days end on" in text and "1970" not in text and "until the council adopts" not in text, text
    for hours, is_jump in ((9 * 24, True), (7 * 24 - 1, False)):
        site.restart(hours=hours, is_jump=is_jump)
        assert users() == ["helper", "old"] and not as_member()["custody"]["succeeded"]
    old = site.enter("old")
    program = make_token(old, BASE)
    assert program.call("GET", "token").status == 200
    site.restart(hours=2)
    assert program.call("GET", "token").status == 401
    assert users() == ["new@example.org"] and not is_signed_in(old) and site.mail("new@example.org", "successor_done")
    custody = as_member()["custody"]
    assert custody["succeeded"] and custody["is_current"], custody
    page = site.enter("new@example.org").get(f"{BASE}/colleagues").submit("Invite", {"name": "friend"})
    assert page.status == 422 and "seven days" in page.text, page
    site.fedcat("backup", site.work / "after")
    site.restore("after")
    site.restart()
    assert users() == ["new@example.org"]


def test_older_backup() -> None:
    site.restore("before", is_lost=True)
    assert users() == []
    site.invite("last")
    site.restart()
    assert users() == ["last"]
    check_restored_key()


def test_download() -> None:
    link = name("late@example.org")
    set_up(link)
    as_member({"op": "custody-download", "passphrase": PASSWORD})
    site.restart(hours=8 * 24)
    assert users() == ["last"] and asks_for_key(link) and site.mail("late@example.org", "successor_vote")
    assert asks_for_key(name("later@example.org", "successor"))


with running(Host(start=False), "custody = on") as site:
    site.accept(site.fedcat("host", "invite", SPEC, "--user", "old").stdout.strip())
    kept = as_member({"op": "custody-create", "title": "Water Network", "country": "MW", "sector": "general"})
    (site.work / "join").write_text(kept["request"])
    site.fedcat("charter", "propose", "--admit-request", site.work / "join", "--yes")
    (site.dir / "editor/hosted/ngo/join-request.txt").write_text(kept["request"])
    site.invite("old")
    site.invite("helper", role="editor")
    run_tests(in_order=True)
