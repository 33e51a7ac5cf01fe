#!/usr/bin/env python3
"""The officers' pages, below a path prefix: the council passkey, each kind of proposal, and votes."""
from __future__ import annotations

import contextlib
import json
import pathlib
import subprocess
import sys
from collections.abc import Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page, Site  # noqa: E402
from officer import Passkey, appoint, encode  # noqa: E402
from runner import needs, no_setup, run_tests, using  # noqa: E402
from operate.proxied import Proxied  # noqa: E402
from officers.voting import (  # noqa: E402
    CHECK, COUNCIL, MARKUP, PREFIX, URL, found, press, problem, run, sign_in, start)


def adopt(page: Page, passkey: Passkey, text: str) -> None:
    assert text in page.text and "Your vote decides" in page.text and not page.all("#injected"), page
    page = press(page, passkey)
    assert "Your vote is recorded" in page.text and "Adopted" in page.text and not page.forms, page


def candidates(page: Page) -> list[str]:
    return [link.text for link in page.all("#candidates")[0].all("a")]


@contextlib.contextmanager
def sole_seat() -> Iterator[dict[str, object]]:
    with Site("--url", URL, start=False) as site:
        found(site, "--council=nbs", "--threshold=1", *(f"--member=m{i}=Agency {i},country=KE" for i in range(30)))
        site.start_node()
        site.start_editor()
        yield {"site": site, "amina": sign_in(site, "amina"), "passkey": Passkey()}


def test_registration(site: Site, amina: Browser, passkey: Passkey) -> None:
    ben = sign_in(site, "ben")
    link = site.json("charter", "officer", "add", "amina", "--url", URL)["link"]
    assert amina.get(COUNCIL).all("#no-passkey")
    assert not start(amina, "Suspend").click("Health").all("#passkey-controls")
    assert Proxied(site, PREFIX, False).get(link).path == PREFIX + "/sign-in"
    assert problem(ben.get(link)) == "other-account" and ben.get(COUNCIL + "/propose").status == 403
    page = amina.get(link).forms[0].submit()
    assert problem(page) == "assertion-invalid"
    page = press(page, passkey)
    assert "passkey is ready" in page.text and not page.all("#no-passkey"), page
    assert problem(amina.get(link)) == "link-invalid"
    stored = b"".join(path.read_bytes() for path in (site.dir / "editor").rglob("*") if path.is_file())
    assert link.rpartition("/")[2].encode() not in stored and encode(passkey.id).encode() not in stored


@needs(test_registration)
def test_standing(amina: Browser, passkey: Passkey) -> None:
    page = start(amina, "Suspend").submit("Search", {"q": "t"})
    assert "Statistics" not in candidates(page) and candidates(start(amina, "Readmit")) == []
    assert problem(amina.get(COUNCIL + "/propose?verb=suspend&member=nbs")) == "reserved-council"
    stale = page.click("Health")
    assert problem(stale.forms[0].submit()) == problem(press(stale, Passkey())) == "assertion-invalid"
    form = start(amina, "Rename").click("Weather")
    assert problem(form.submit(CHECK)) == "no-effect"
    assert "The member moh already has this name" in form.submit(CHECK, {"title": "health"}).text
    assert "already has" not in form.submit(CHECK, {"country": "BI"}).text
    adopt(form.submit(CHECK, {"title": f" {MARKUP} ", "country": "BI"}), passkey, f"{MARKUP} (country: Burundi)")
    page = press(stale, passkey)
    assert problem(page) == "stale-draft"
    adopt(page, passkey, "Suspension of Health")
    assert not press(stale, passkey).forms
    adopt(start(amina, "Readmit").click("Health"), passkey, "Readmission of Health")
    page = amina.get(COUNCIL)
    assert not page.all("#other-motions") and not page.all("#injected"), page
    for text in ("Renaming of the member met", "Suspension of Health", "Readmission of Health"):
        assert text in page.all("#decisions")[0].text, page
    for link, text in zip(page.all("#decisions")[0].all("a"), ("Readmission", "Suspension", "Renaming"), strict=True):
        decided = amina.get(link.attrs["href"])
        assert text in decided.all("h1")[0].text, decided


def check_counts(officer: Browser, heading: str, in_register: str) -> None:
    assert officer.get(PREFIX + "/").all("h1")[0].text == heading
    assert in_register in officer.get(COUNCIL + "/members").all("#member-nbs")[0].text


@needs(test_standing)
def test_delisting(site: Site, amina: Browser, passkey: Passkey) -> None:
    site.publish([{"id": "a/b&c", "listing": {"title": {"en": "Patients"}}}])
    page = start(amina, "Delist").click("Statistics").submit(CHECK, {"reason": "legal", "id": " "})
    assert problem(page) == "no-id"
    pasted = page.submit(CHECK, {"id": " https://data.example.org/listing/nbs/a%2Fb%26c?lang=fr#files "})
    assert "Patients a/b&c Reason" in pasted.text and "no published dataset" not in pasted.text, pasted
    urn = f"urn:fedcat:{site.json('status')['federation']['id']}:nbs:a%2Fb%26c"
    other = start(amina, "Delist").click("Health")
    for text in ("https://data.example.org/listing/nbs/a%2Fb%26c?lang=fr", "https://example.org/dataset/nbs/a/b&c",
                 "http://example.org/api/v1/listings/nbs/a%2Fb%26c", "nbs/a/b&c", urn, "a/b&c"):
        assert "Patients a/b&c Reason" in page.submit(CHECK, {"id": text}).text, text
        for refused in (other.submit(CHECK, {"reason": "legal", "id": text}),
                        amina.get(COUNCIL + "/propose", {"verb": "relist", "member": "moh", "id": text})):
            assert problem(refused) == "other-member" and "to Statistics (nbs). Start" in refused.text, refused
    for text in ("https://data.example.org/members/nbs", "https://data.example.org/listing/nbs/", "urn:fedcat:0:nbs:a"):
        assert problem(page.submit(CHECK, {"id": text})) == "unknown-listing"
    assert "no published dataset" in page.submit(CHECK, {"id": "not/arrived"}).text
    site.publish([{"id": "moh/visits", "listing": {"title": {"en": "Visits"}}}])
    assert "Visits moh/visits Reason" in page.submit(CHECK, {"id": "moh/visits"}).text
    check_counts(amina, "2 published datasets", "2 datasets")
    adopt(page.submit(CHECK, {"id": "a/b&c"}), passkey, "Patients a/b&c Reason Legal requirement")
    check_counts(amina, "1 published dataset", "1 dataset")
    refused = site.fedcat("charter", "propose", "--delist=moh/a/b&c", status=4).stderr
    assert "belongs to Statistics (nbs)" in " ".join(refused.split())
    choice = start(amina, "Relist")
    relisting = choice.click("Statistics: a/b&c").text
    assert "Legal requirement" in choice.text and "Reason for the delisting Legal requirement" in relisting, relisting
    assert "Patients" not in relisting
    adopt(page.submit(CHECK, {"scope": "all"}), passkey, "Delisting of all datasets of Statistics")
    adopt(start(amina, "Relist").click("Statistics: a/b&c"), passkey, "Relisting of a dataset")
    adopt(start(amina, "Relist").click("Statistics"), passkey, "Relisting of the datasets")
    assert candidates(start(amina, "Relist")) == []


@needs(test_delisting)
def test_keys(site: Site, amina: Browser, passkey: Passkey) -> None:
    pasted, waiting = (subprocess.check_output("openssl genpkey -algorithm ED25519 | openssl pkey -pubout -outform DER",
                                               shell=True)[-32:] for _ in range(2))
    page, command = start(amina, "Replace").click("Health"), "fedcat charter propose --rotate"
    assert problem(page.submit(CHECK, {"key": f"{command} uni={pasted.hex()}"})) == "invalid-change"
    assert problem(page.submit(CHECK, {"key": f"{command} moh={pasted.hex()} --after 5"})) == "reserved-cut-off"
    message = f"Hello,\n{command} moh={pasted.hex()}\nThank you"
    assert "Type all 16" in page.submit(CHECK, {"key": message}).text
    adopt(page.submit(CHECK, {"key": message, "fingerprint": pasted[:8].hex()}), passkey, pasted[:8].hex(" ", 2))
    link = site.fedcat("host", "invite", "moh", "--url", URL).stdout.strip()
    (site.dir / "editor/hosted/moh/next-key").write_bytes(waiting)
    told = waiting[:8].hex(" ", 2)
    adopt(start(amina, "Replace").submit(CHECK, {"fingerprint": told}), passkey, told)
    assert not start(amina, "Replace").all("#waiting-moh")
    tenant, password = Proxied(site, PREFIX + "/hosted/moh", False), "a password that is long enough"
    tenant.get(link).submit("Save the password", {"password": password, "repeat": password})
    for path in ("", "/propose", "/register/token"):
        assert tenant.get(f"{PREFIX}/hosted/moh/council{path}").status == 404


@needs(test_keys)
def test_admission(site: Site, amina: Browser, passkey: Passkey) -> None:
    one, two = (run("join", site.dir / "charter", "--as", f"{name}=New {name},country=MW", "--dir", site.work / name)
                for name in ("one", "two"))
    page = start(amina, "Admit")
    headless, endless = one.replace("BEGIN", ""), one[:one.index("-----END")]
    for text in ("Please admit us.", endless + two, two + endless, headless + two, two + headless):
        page = page.submit(CHECK, {"requests": text})
        assert problem(page) == "invalid-request" and page.forms[0].fields["requests"].split() == text.split()
    mail = f"Dear Amina,\n{one}\nand\n" + "".join(f"> {line}\n" for line in two.splitlines())
    told = [json.loads(run("key", "show", "--json", "--dir", site.work / name))["member"]["fingerprint"]
            for name in ("two", "one")]
    page = page.submit(CHECK, {"requests": mail, "fingerprint": told[0]})
    assert page.status == 422 and "does not match" in page.text and not page.all("#passkey-controls"), page
    adopt(page.submit(CHECK, {"fingerprint": "\n".join(told).upper()}), passkey, "Admission of New two")
    assert problem(page.submit(CHECK, {"requests": one, "fingerprint": told[1]})) == "name-taken"
    page = start(amina, "Rename")
    assert len(candidates(page)) == 30 and "Only the first" in page.text, page
    assert candidates(page.submit("Search", {"q": "new "})) == ["New one", "New two"]


@needs(test_admission)
def test_audit_log(site: Site) -> None:
    audit = site.sign_in("auditor").get(PREFIX + "/audit?q=amina").text
    assert all(text in audit for text in ("Created a council passkey", "Proposed a motion", "stale-draft")), audit


@contextlib.contextmanager
def open_motions() -> Iterator[dict[str, object]]:
    with Site("--url", URL, start=False) as site:
        found(site, "--council=nbs,uni,met", "--threshold=3")
        site.dir = site.dir.with_name("uni")
        changes = (("--suspend", "moh"), ("--name", "Other"), ("--council", "nbs,uni", "--threshold", "2"))
        ordinary, reserved, pair = (site.json("charter", "propose", "--online", *change)["id"] for change in changes)
        site.fedcat("bundle", "export", site.work / "motions")
        yield {"site": site, "ordinary": ordinary, "reserved": reserved, "pair": pair}


def switch_to(site: Site, member: str) -> None:
    """Run this member's node, with the motions of open_motions()."""
    site.stop_editor()
    site.stop_node()
    site.dir = site.dir.with_name(member)
    site.fedcat("bundle", "import", site.work / "motions")
    site.start_node()
    site.start_editor()


@using(open_motions)
def test_votes(site: Site, ordinary: str, reserved: str) -> None:
    switch_to(site, "nbs")
    amina, ben = sign_in(site, "amina"), sign_in(site, "ben")
    passkey = appoint(site.dir, "amina", URL)
    page = ben.get(PREFIX + "/").click("Open motions").click(ordinary[:16])
    assert "Only an officer" in page.text and not page.forms, page
    page = amina.get(COUNCIL).click(reserved[:16])
    assert f"fedcat charter vote {reserved}" in page.text and "expulsions" in page.text and not page.forms, page
    assert "New council: 1 of 2 required" in amina.get(COUNCIL).text
    ballot = amina.get(PREFIX + "/").click(ordinary[:16])
    for text in ("Suspension of Health", "1 of 3", "In favour: 1 University", "Not voted: 2 Statistics", "Open until",
                 "cannot be withdrawn", "Object", "JavaScript"):
        assert text in ballot.text and "Your vote decides" not in ballot.text, (text, ballot)
    page = press(ballot, passkey)
    assert "2 of 3" in page.text and "In favour: 2 Statistics" in page.text and not page.forms, page
    assert problem(press(ballot, passkey)) == "already-voted"
    draft = start(amina, "Suspend").click("Health")
    assert draft.link("already open") == ballot.url
    assert amina.get(f"{COUNCIL}/motions/{'0' * 64}").status == 404
    site.fedcat("charter", "officer", "add", "amina", "--url", URL)
    assert problem(press(draft, passkey)) == "not-registered"


@using(open_motions)
def test_council_that_needs_every_key(site: Site, pair: str) -> None:
    switch_to(site, "nbs")
    assert "Every council key must sign" in sign_in(site, "dora").get(f"{COUNCIL}/motions/{pair}").text


@using(open_motions)
def test_outsider(site: Site, ordinary: str) -> None:
    switch_to(site, "moh")
    carol = sign_in(site, "carol")
    appoint(site.dir, "carol", URL)
    for path in ("", f"/motions/{ordinary}", "/propose", "/propose?verb=suspend&member=moh"):
        page = carol.get(COUNCIL + path)
        assert "has no vote" in page.text and not page.all("#passkey-controls"), page


@using(open_motions)
def test_cancelled_rotation(site: Site) -> None:
    switch_to(site, "nbs")
    motion = site.json("key", "rotate", "--online", "--force-new-log")["id"]
    site.fedcat("key", "rotate", "--cancel")
    amina = sign_in(site, "amina")
    for path in (COUNCIL, f"{COUNCIL}/motions/{motion}"):
        page = amina.get(path)
        assert page.text.count("Cancelled by its proposer") == 1 and "Expired" not in page.text, page


@using(no_setup)
def test_waiting() -> None:
    """The deciding vote on an isolated node leaves the motion approved."""
    with Site("--url", URL, start=False) as site:
        found(site, "--council=nbs,uni")
        site.dir = site.dir.with_name("uni")
        motion = site.json("charter", "propose", "--online", "--suspend", "moh")["id"]
        site.fedcat("bundle", "export", site.work / "motions")
        site.dir = site.dir.with_name("nbs")
        site.fedcat("bundle", "import", site.work / "motions")
        site.start_node()
        site.start_editor()
        amina = sign_in(site, "amina")
        passkey = appoint(site.dir, "amina", URL)
        before = amina.get(COUNCIL).click(motion[:16])
        after = press(before, passkey)
        assert "will be undone" not in before.text and "further changes will be undone" in after.text
        assert "Refresh" in after.headers and "Refresh" not in before.headers
        for page in (after, amina.get(COUNCIL)):
            assert [one.text for one in page.all("p.awaited")] == ["Approved, waiting for University's node"], page
            assert "Adopted" not in page.text, page


if __name__ == "__main__":
    run_tests(sole_seat)
