#!/usr/bin/env python3
"""A colleague who loses the right to publish keeps no means of publishing, and one person signs nothing."""
from __future__ import annotations

import contextlib
import json
import pathlib
import re
import shutil
import sys
from collections.abc import Iterator

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page  # noqa: E402
from hosted.enrolling import PASSWORD, Key, run_suggestion, waiting  # noqa: E402
from hosted.kept_member import REVIEW, publish  # noqa: E402
from officer import ask  # noqa: E402
from resetting import Host, running  # noqa: E402
from runner import run_tests  # noqa: E402


class Company:
    """A hosted member with the admins ann and bob."""

    def __init__(self, site: Host, name: str, is_kept: bool = True) -> None:
        self.site, self.name, self.base = site, name, f"/hosted/{name}"
        self.dir = site.dir / "editor/hosted" / name
        self.ann = site.accept(site.json("host", "invite", f"{name}={name},country=MW", "--user=ann")["link"])
        federation = bytes.fromhex(site.json("status")["federation"]["id"])
        self.post("/key/join", keeper="host" if is_kept else "",
                  request="" if is_kept else Key(site, name).request(federation, name=name, title=name))
        site.fedcat("charter", "propose", "--admit-request", self.dir / "join-request.txt")
        self.ann.wait(f"{self.base}/key", lambda page: "/key/ready" in page.html)
        self.post("/key/ready")
        self.bob = site.invite("bob", name)

    def get(self, path: str, user: Browser | None = None) -> Page:
        return (user or self.ann).get(self.base + path)

    def post(self, path: str, user: Browser | None = None, **fields: str) -> Page:
        token = next(form.fields["_token"] for form in self.get("/account", user).forms if "_token" in form.fields)
        return (user or self.ann).post(self.base + path, {"_token": token, **fields})

    def download(self, user: Browser) -> pathlib.Path:
        page = self.post("/key/download", user, step="download", passphrase=PASSWORD, repeat=PASSWORD)
        file = self.site.work / f"{self.name}-{json.loads(page.body)['publicKey']}.json"
        file.write_bytes(page.body)
        return file

    def remove(self, name: str) -> Page:
        return self.get(f"/colleagues?name={name}").submit("Remove")

    def is_exposed(self) -> bool:
        return bool(self.get("/").all("#key-exposed"))

    def has_warning(self, name: str) -> bool:
        return bool(self.get(f"/colleagues?name={name}").all(".has-key"))

    def adopt_key(self) -> None:
        run_suggestion(self.site)
        self.ann.wait(f"{self.base}/key", lambda page: not page.all("#waiting"))

    def details(self) -> dict[str, str]:
        return dict(ask(self.site.dir, {"op": "act-as", "member": self.name}, {"op": "member"})["details"])

    def officer_mail(self, kind: str) -> int:
        return sum(link.split("/")[-1] == self.name for link in self.site.mail("amina@example.org", kind))

    def is_task(self, page: str) -> bool:
        """Whether the officer's Home lists an exposed key ("keys") or an account change ("accounts")."""
        task = "#exposed-keys" if page == "keys" else "#hosted-changes"
        return any(link.attrs["href"] == f"/council/{page}/{self.name}"
                   for item in self.site.amina.get("/").all(task) for link in item.all("a"))

    def sign_in(self) -> None:
        self.ann = self.site.enter("ann", self.name)


def set_up_job(site: Host, file: pathlib.Path, folder: pathlib.Path) -> None:
    (site.work / "passphrase").write_text(PASSWORD)
    (site.work / "passphrase").chmod(0o600)
    site.environment["FEDCAT_PASSPHRASE_FILE"] = str(site.work / "passphrase")
    command(site, folder, "init", "--charter", str(site.dir / "charter"), "--key", str(file))
    del site.environment["FEDCAT_PASSPHRASE_FILE"]


def command(site: Host, folder: pathlib.Path, *words: str, status: int = 0) -> str:
    node, site.dir = site.dir, folder
    try:
        return " ".join(site.fedcat(*words, status=status).stderr.split())
    finally:
        site.dir = node


def test_removal_stops_the_recovery_file(site: Host) -> None:
    company, job = Company(site, "ferries"), site.work / "job"
    site.invite("cy", "ferries")
    set_up_job(site, company.download(company.bob), job)
    assert company.officer_mail("key_downloaded") == 1
    assert company.has_warning("bob") and not company.has_warning("cy")
    assert company.remove("cy").path.endswith("/colleagues") and not company.is_exposed()
    page = company.remove("bob")
    assert page.all("#key-exposed") and page.all("#keep") and company.officer_mail("key_exposed") == 1, page
    assert company.is_task("keys") and site.amina.get("/council/keys/ferries").all("#key-exposed")

    dee = site.invite("dee", "ferries")
    task = "/council/keys/ferries/dismiss"
    assert company.post(task).status == 404
    site.amina.get("/").form(task).submit()
    assert not company.is_task("keys") and company.is_exposed()
    assert "dismiss-exposure" in (site.dir / "editor/audit.jsonl").read_text()
    assert site.amina.get("/council/keys/ferries").all("#key-exposed")
    company.download(dee)
    company.remove("dee")
    assert company.is_task("keys")

    change = "member", "set", "--via", f"http://{site.listener('http')}", "--contact", "job@example.org"
    assert "Replace the key" in command(site, job, *change, status=4)
    assert company.details()["custody"] and not company.details().get("contact")
    publish(company.get("/listing/new").submit(REVIEW, {"/title/en": "Timetable"}))

    assert page.submit("Let your host keep the key").all("#waiting") and company.is_exposed()
    assert not company.is_task("keys")
    company.adopt_key()
    assert not company.is_exposed()
    set_up_job(site, company.download(company.ann), site.work / "new-job")
    shutil.copy(site.work / "new-job/member.key", job)
    assert company.get("/key/download").all("#ends-custody") and not company.get("/").all(".file-used")
    command(site, job, *change)
    assert company.details()["contact"] == "job@example.org" and not company.is_exposed()
    assert all(company.get(path).all(".file-used") for path in ("/", "/key", "/key/open"))
    assert company.get("/").click("Replace the key").all("#keep")


def test_demotions_and_commands(site: Host) -> None:
    changes = (("role", "bob", "editor"), ("invite", "bob", "--role=editor"), ("remove", "bob"), ())
    for index, words in enumerate(changes):
        company = Company(site, f"mill{index}", is_kept=False)
        assert not site.fedcat("editor", "role", "bob", "approver", "--member", company.name).stderr
        if words:
            assert "Replace the key" in site.fedcat("editor", *words, "--member", company.name).stderr
        else:
            assert company.post("/colleagues", verb="role", name="bob", role="editor").all("#key-exposed")
            assert company.remove("bob").path.endswith("/colleagues")
        assert company.is_exposed() and company.officer_mail("key_exposed") == 1, words


def test_browser_keys(site: Host) -> None:
    company = Company(site, "bank", is_kept=False)
    cy, _ = site.invite("cy", "bank"), site.invite("dee", "bank")
    assert not company.get("/key").all(".file-used")
    site.invite("typist", "bank", "editor")
    company.post("/colleagues", verb="invite", name=" mistake ", role="approver")
    for name in "typist", "mistake":
        assert company.remove(name).path.endswith("/colleagues") and not company.is_exposed()
    assert company.remove("bob").all("#key-exposed")
    key = Key(site, "bank-next").public.hex()
    company.post("/key/next", cy, key=key)
    assert company.remove("dee").all("#waiting"), "a second removal keeps the request"
    assert company.remove("cy").all("#keep") and not waiting(site), "the new key has left with its creator"
    assert company.post("/key/next", key=key).status == 409


def test_unfinished_signing(site: Host) -> None:
    company = Company(site, "lab", is_kept=False)
    page = company.get("/listing/new", company.bob).submit(REVIEW, {"/title/en": "Soil"})
    draft = page.path.removeprefix(company.base).partition("?")[0]
    digest = page.form("/publish").submit().form("/sign").fields["digest"]
    assert company.post(f"{draft}/stop", cause="no-key").all("#signing"), "only the approver's browser counts"
    assert "did not have the key" in company.post(f"{draft}/stop", company.bob, cause="no-key").text
    company.get(draft, company.bob).form("/publish").submit()
    site.fedcat("editor", "remove", "bob", "--member", "lab")
    assert json.loads(company.post(f"{draft}/sign", digest=digest).body) == {}
    assert "no longer has the right to publish" in company.get(draft).text


def test_member_details(site: Host) -> None:
    company = Company(site, "port")
    company.post("/two-people")
    company.get("/member").submit("Submit for approval", {"contact": "a@example.org"})
    outdated = company.get("/member", company.bob)
    page = company.get("/member").submit("Submit for approval", {"homepage": "https://example.org/"})
    digest = page.form("Cancel the change").fields["digest"]
    company.post("/member", action="approve", digest=digest)
    assert outdated.submit("Approve").status == 409
    assert outdated.submit("Submit for approval", {"contact": "b@example.org"}).status == 409
    assert not company.details().get("contact") and site.mail("bob@example.org", "change")
    page = company.get("/", company.bob).click("Review")
    assert "a@example.org" in page.text and not page.submit("Approve").all(".agreement")
    assert (company.details()["contact"], company.details()["homepage"]) == ("a@example.org", "https://example.org/")
    assert company.post("/member", company.bob, action="approve", digest=digest).status == 409
    page = company.get("/member").submit("Submit for approval", {"contact": "c@example.org", "interval": "30"})
    assert sorted(value.text for value in page.all("#agreement-details")[0].all("dd")) == [
        "At least every 30 days Current value: At least every 90 days", "c@example.org Current value: a@example.org"]
    page.submit("Cancel the change")
    assert company.post("/member/confirm?move=yes").all("#agreement-move")
    assert not company.get("/member").submit("Cancel the change").all(".agreement")

    site.invite("cy", "port")
    company.remove("cy")
    assert company.get("/colleagues").all("#pending") and not company.is_task("accounts"), "bob can approve it"
    assert company.post("/key/next", keeper="host").all("#agreement-key") and not waiting(site)
    assert company.get("/key", company.bob).submit("Approve").all("#waiting") and company.officer_mail("key") == 1
    company.post("/key/next")


def test_member_details_in_a_browser(site: Host) -> None:
    company = Company(site, "clinic", is_kept=False)
    fields = company.get("/member").submit("Publish the details", {"contact": "a@example.org"}).form("/sign").fields
    company.post("/two-people")
    company.get("/member").submit("Submit for approval", {"contact": "a@example.org"})
    assert "second approver" in json.loads(company.post("/member/sign", changes=fields["changes"]).body)["detail"]
    assert company.get("/member", company.bob).submit("Approve").all("#signing")
    assert json.loads(company.get("/member").submit("Continue").form("/sign").submit().body)["changes"]


def test_removal_of_the_last_other_approver(site: Host) -> None:
    company = Company(site, "water")
    company.download(company.bob)
    company.post("/two-people")
    site.fedcat("editor", "invite", "absent", "--role=approver", "--member=water")
    assert "An officer of your host" in company.remove("bob").text and company.officer_mail("colleague") == 1
    [change] = json.loads((company.dir / "account-changes.json").read_text())
    assert company.post(f"/colleagues/{change}", company.bob, decision="approve").status == 403
    company.get("/listing/new").submit(REVIEW, {"/title/en": "Wells"}).submit("Submit for approval")
    draft = company.get("/").click("Wells")
    assert "Waiting for approval" in draft.text and not draft.all("#no-second")
    assert company.is_task("accounts") and not company.is_task("keys")
    site.press(site.amina.get(f"/council/accounts/water?change={change}"))
    assert company.is_task("keys") and not company.is_task("accounts")
    for page in company.get("/"), company.get("/").click("Wells"):
        assert "invite another approver" in page.text and "Waiting for approval" not in page.text, page
    page = company.get("/member").submit("Submit for approval", {"contact": "a@example.org"})
    assert "invite another approver" in page.text and not company.details().get("contact")
    assert company.get("/").click("Replace the key").submit("Let your host keep the key").all("#waiting")
    company.adopt_key()
    assert not company.is_exposed()


def test_download_in_an_earlier_release(site: Host) -> None:
    """Version 0.10.0 left only an event in the audit log, and did nothing at a removal."""
    company = Company(site, "old")
    site.invite("cy", "old")
    company.download(company.bob)
    (company.dir / "key-holders.json").unlink()
    assert company.has_warning("bob") and not company.has_warning("cy") and not company.is_exposed()
    next(file for file in (company.dir / "accounts").iterdir() if '"bob"' in file.read_text()).unlink()
    assert company.is_exposed() and company.is_exposed() and company.officer_mail("key_exposed") == 1


def test_invitations_with_a_shifted_clock(site: Host) -> None:
    company = Company(site, "quay")
    link = site.json("editor", "invite", "late", "--member=quay")["link"]
    site.restart(hours=71)
    assert site.visitor().get(link).status == 200
    fields = {"name": "sam & co ", "email": "s+1@example.org", "role": "admin"}
    page = company.get("/colleagues").submit("Invite", fields)
    page = page.click("sign in again").submit("Sign in with a password", {"password": PASSWORD})
    assert "s+1@example.org" in page.submit("Invite").text
    site.restart(hours=2)
    assert site.visitor().get(link).status == 404
    users = {one["name"]: (one["role"], one["state"]) for one in site.json("editor", "users", "--member=quay")["users"]}
    assert (users["sam & co"], users["late"][1]) == (("admin", "invited"), "expired"), users
    page = site.visitor().get("/sign-in").submit("Sign in with a password",
                                                 {"name": "typist@example.org", "password": PASSWORD})
    assert "incorrect" in page.text
    site.invite("sole", "quay")
    page = page.submit("Sign in with a password", {"name": "sole@example.org", "password": PASSWORD})
    assert re.match("/hosted/quay/", page.path), page


def test_restores(site: Host) -> None:
    removed, staying = Company(site, "tram"), Company(site, "bus")
    site.invite("cy", "bus")
    site.fedcat("backup", site.work / "night")
    for company in removed, staying:
        company.download(company.bob)
    removed.remove("bob")
    site.restore("night")
    for company in removed, staying:
        company.sign_in()
    assert removed.is_exposed() and not staying.is_exposed()
    assert staying.has_warning("bob") and not staying.has_warning("cy")
    site.restore("night", is_lost=True)
    removed.sign_in()
    assert removed.remove("bob").all("#key-exposed"), "the backup has forgotten the download"


@contextlib.contextmanager
def host() -> Iterator[dict[str, object]]:
    with running(Host(start=False), "custody = on") as site:
        site.environment.update(FEDCAT_EDITOR_MAIL_SERVER=site.mail_options[1],  # for the commands
                                FEDCAT_EDITOR_MAIL_FROM=site.mail_options[3])
        yield {"site": site}


run_tests(host)
