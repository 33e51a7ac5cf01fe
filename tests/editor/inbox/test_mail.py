#!/usr/bin/env python3
"""The editor's email: its recipients and text, and delivery to a real SMTP server that sometimes fails."""
from __future__ import annotations

import contextlib
import datetime
import fcntl
import functools
import http.server
import json
import os
import pathlib
import subprocess
import sys
import threading
import time
from collections.abc import Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, Browser, wait_for  # noqa: E402
from inboxing import InboxSite, send_application, send_request  # noqa: E402
from runner import needs, no_setup, run_tests, using  # noqa: E402
from uploading import publish, review, settle, upload  # noqa: E402
from smtp import PASSWORD, USER, MailServer  # noqa: E402

ANN, CAI, NGO = "ann@example.org", "o'cai@example.org", "steward@ngo.example"
NEW_PASSWORD = dict.fromkeys(("password", "repeat"), "a password that is long enough")
ALLOW = ("--private-addresses", "yes")
TABLE = b"id,title,description\nwells,Wells,Depths\n"
# Replies to RCPT, and whether they blame the recipient's address.
REFUSALS = {
    # Postfix
    "550 5.1.1 <ops@example.org>: Recipient address rejected: User unknown in relay recipient table": True,
    "501 5.1.3 Bad recipient address syntax": True,
    "450 4.1.2 <ops@example.org>: Recipient address rejected: Domain not found": False,
    "554 5.7.1 <ops@example.org>: Recipient address rejected: Access denied": False,
    "554 5.7.1 <ops@example.org>: Relay access denied": False,
    "550 5.1.0 <data@example.org>: Sender address rejected: User unknown in virtual mailbox table": False,
    "554 5.7.1 <unknown[192.0.2.1]>: Client host rejected: Access denied": False,
    # Exim
    "550 Unrouteable address": True,
    "550 relay not permitted": False,
    "550 Administrative prohibition": False,
    "550-Verification failed for <data@example.org>\r\n550-Unrouteable address\r\n550 Sender verify failed": False,
    # Exchange and Gmail
    "550 5.1.10 RESOLVER.ADR.RecipientNotFound": True,
    "550 5.4.1 Recipient address rejected: Access denied": True,
    "550 5.7.54 SMTP; Unable to relay recipient in non-accepted domain": False,
    "550 5.1.8 Access denied": False,
    "550-5.2.1 The email account\r\n550 5.2.1 is disabled": True,
    "550 5.4.5 Daily SMTP relay limit exceeded": False,
    # NetEase, Tencent and 263
    "550 User not found: ops@example.org": True,
    "550 Invalid User": True,
    "550 Mailbox not found": True,
    "550 ops:user not exist": True,
    "550 Mailbox unavailable or access denied": False,
}
# Replies to DATA, and whether they mean that the sender has reached a limit.
LIMITS = {
    "550 5.4.5 Daily user sending limit exceeded": True,
    "550 5.7.1 Daily SMTP relay sending limit exceeded for this customer": True,
    "554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException": True,
    "454 Throttling failure: Daily message quota exceeded": True,
    "550 Sender frequency limited": True,
    "550 RP:TRC": True,
    "452 4.2.2 The email account that you tried to reach is over quota": False,
    "552 5.3.4 Message size exceeds fixed limit": False,
}


class MailSite(InboxSite):
    others = ("ngo=Water & People's Network,country=MW",)

    def configure(self, url: str, authority: pathlib.Path | None, login: bool = True, rate: int = 360000) -> None:
        self.stop_editor()
        (self.dir / "editor/config").write_text(
            f"mail-server = {url}\nmail-from = {USER}\nmail-ca-file = {authority or ''}\nmail-rate = {rate}\n"
            + (f"mail-user = {USER}\nmail-password-file = mail-password\n" if login else ""))
        self.restart()

    def restart(self, kill: bool = False) -> None:
        """The editor retries all messages, and checks the sources, when it starts."""
        self.stop_editor(kill)
        (self.work / "editor.log").write_text("")
        self.start_editor()

    def invite(self, *arguments: str) -> str:
        answer = self.json("editor", "invite", *arguments)
        assert answer["mailed"], answer
        return str(answer["link"])

    def queued(self) -> list[pathlib.Path]:
        return sorted(self.dir.glob("editor/mail/**/*.json"))

    def logs(self, text: str) -> None:
        wait_for(lambda: text in (self.work / "editor.log").read_text(), text)


def check_nothing_else() -> None:
    site.invite("last@example.org")
    server.take("last@example.org")
    wait_for(lambda: not site.queued(), "an empty queue")
    assert not server.received, server.received


@contextlib.contextmanager
def configured() -> Iterator[None]:
    global ann
    ann = site.sign_in(ANN)
    for file in site.dir.glob("editor/accounts/*"):  # as release 0.3.0 wrote them
        record = json.loads(file.read_text())
        del record["email"], record["language"]
        file.write_text(json.dumps(record))
    site.configure(server.url, server.certificate)
    yield


@using(no_setup)
def test_input() -> None:
    assert not site.json("editor", "invite", ANN)["mailed"] and not site.queued()
    for bad in "ann", "a@b.example\r\nBcc: c@d.example", "a@b.example,c@d.example", "=?x?q?a?=@b.example":
        site.fedcat("editor", "invite", "bad", "--email", bad, status=2)
    for url in "http://127.0.0.1", "smtp://a:hidden@127.0.0.1", "smtp://", "smtp://127.0.0.1/x":
        assert "hidden" not in site.fedcat("editor", "serve", "--mail-server", url, "--mail-from", ANN, status=2).stderr
    assert "mail-from" in site.fedcat("editor", "serve", "--mail-server", server.url, status=2).stderr
    # The missing password ends the attempt before it connects.
    usual, site.environment = site.environment, site.environment | {
        "FEDCAT_EDITOR_MAIL_SERVER": "smtp://127.0.0.1:465", "FEDCAT_EDITOR_MAIL_USER": ANN,
        "FEDCAT_EDITOR_MAIL_FROM": ANN, "FEDCAT_EDITOR_MAIL_PASSWORD_FILE": str(site.work / "missing")}
    assert "through smtps://127.0.0.1:465: " in site.fedcat("doctor", "--mail", ANN, status=1).stderr
    site.environment = usual


def test_invitations() -> Browser:
    links = {tag: site.invite(tag, "--email", f"{tag}@example.org", "--lang", tag)
             for tag in "en ar es fr hi ja pt ru sw zh zh-Hant".split()}
    mail = {tag: server.take(f"{tag}@example.org") for tag in links}
    assert all(links[tag] in mail[tag][1].splitlines() for tag in links), mail
    assert len({one[0] for one in mail.values()}) == len(links) and mail["ru"][0] == "Приглашение в редактор каталога"
    assert not site.json("editor", "invite", "fr")["mailed"], "a stored address must not receive a link"
    site.fedcat("host", "add", "ngo")
    link = site.invite(NGO, "--member", "ngo", "--role", "approver")
    text = server.take(NGO)[1]
    assert "you will also need your institution's recovery file" in " ".join(text.split()), text
    assert text.splitlines()[-6:] == ["", link, "", "Water & People's Network", "National Bureau of Statistics", "Test"]
    assert server.last["From"] == f"National Bureau of Statistics <{USER}>" and not server.last["List-Unsubscribe"]
    link = site.invite("editor", "--member", "ngo", "--email", "editor@ngo.example")
    server.take("editor@ngo.example")
    return site.visitor().get(link).submit("Save the password", NEW_PASSWORD).browser


@needs(hosted=test_invitations)
def test_drafts(hosted: Browser) -> None:
    cai = site.sign_in("cai")
    assert "Enter one email" in cai.get("/account").submit("email settings", {"email": "a@b.example\nBcc: c"}).text
    cai.get("/account").submit("email settings", {"email": CAI}, headers={"Accept-Language": "fr"})
    page = review(upload(ann, "a.csv", TABLE))
    for _ in range(2):
        page.submit("Submit for approval")
    subject, text = server.take(CAI)
    assert subject == "Un brouillon est en attente d’approbation" and site.url + page.path in text, (subject, text)
    own = review(upload(cai, "b.csv", TABLE.replace(b"ells", b"alls")))
    ann.get(own.path).submit("Submit for approval")  # its author cannot approve it
    check_nothing_else()
    cai.get("/account").submit("email settings", {"email": ""})
    page = settle(hosted.get("/hosted/ngo/upload").submit("Upload", files={"file": ("a.csv", TABLE)}))
    page = review(page)
    page.submit("Submit for approval")
    assert site.url + page.path in server.take(NGO)[1]


def test_hosted_request() -> None:
    table, bundle = site.work / "ngo.csv", site.work / "ngo.bundle"
    table.write_text("id,title\npumps,Pumps\n")
    for command in ["publish", table, "--force-new-log"], ["bundle", "export", bundle]:
        subprocess.run([BUILD / "fedcat", *command, "--dir", site.dir.parent / "ngo"], check=True, env=site.environment)
    site.fedcat("bundle", "import", bundle)
    status = site.requester().post("/hosted/ngo/report?id=pumps", {"purpose": "Empty", "email": "cd@example.org"})
    assert site.ready["inbox"] + status.path in server.take("cd@example.org")[1]
    assert site.url + "/hosted/ngo/inbox/" in server.take(NGO)[1]
    check_nothing_else()


def test_requests() -> None:
    site.publish([{"id": "rice", "listing": {"title": {"en": "Rice yields"}}}])
    status = send_request(site.requester(), "rice", email="ab@example.org", name="CHOSEN", purpose="CHOSEN")
    path = f"/inbox/{site.requests()[0].stem}"
    mail = [server.take("ab@example.org"), server.take(ANN)]
    assert site.ready["inbox"] + status.path in mail[0][1] and site.url + path in mail[1][1], mail
    ann.get(path).submit("Send the reply", {"message": "CHOSEN"})
    status.browser.get(status.url).submit("Send", {"answer": "CHOSEN"})
    ann.get(path).submit("Grant access", {"message": "CHOSEN"})
    mail += [server.take(to) for to in ("ab@example.org", ANN, "ab@example.org")]
    assert "CHOSEN" not in str(mail) and status.path not in str(mail[1:]), mail
    assert all("Rice yields" in text and "Rice" not in subject for subject, text in mail), mail
    assert server.last["From"] == f"National Bureau of Statistics <{USER}>"
    assert "replied" in mail[2][0] and "granted" in mail[4][0] and "sent a message" in mail[3][0], mail
    [link] = (word for word in mail[4][1].split() if "/status/" in word)
    status.browser.get(link).submit("Send", {"answer": "Thanks"})
    server.take(ANN)
    ann.get(path).submit("No reply needed")
    [account] = (one for one in (site.dir / "editor/accounts").iterdir() if ANN in one.read_text())
    allowed = account.read_text()
    account.write_text(allowed.replace('"requests": true', '"requests": false'))
    assert "Again" in status.browser.get(link).submit("Send", {"answer": "Again"}).text
    check_nothing_else()
    account.write_text(allowed)
    spellings = ["AB@example.org", "a.b@example.org", "ab+1@example.org", "ab%example.org@example.net"]
    for address in spellings:
        assert send_request(site.requester(), "rice", email=address).path.startswith("/status/")
    for address in spellings[:2] + 4 * [ANN]:
        server.take(address)
    check_nothing_else()


def test_application() -> None:
    site.fedcat("member", "set", "--applications", "yes")
    link = send_application(site.requester(), email="cd@example.org", institution="CHOSEN").all("#link")[0].text
    mail = [server.take("cd@example.org"), server.take(ANN)]
    assert "your application" in mail[0][0] and link in mail[0][1] and "CHOSEN" not in str(mail), mail
    assert site.url + "/council/applications/" in mail[1][1] and link not in mail[1][1], mail
    assert "code" not in mail[0][1] and "Do not reply" not in mail[0][1], mail


def test_outage() -> None:
    server.is_down = True
    site.invite("late@example.org")
    link = site.invite("late@example.org")
    site.logs("will be retried")
    site.fedcat("backup", site.work / "backup")
    assert (site.work / "backup/editor/config").exists() and not (site.work / "backup/editor/mail").exists()
    password.write_text("wrong\n")
    server.is_down = False
    site.restart(kill=True)
    site.logs("(SMTP 535 5.7.8 Authentication credentials invalid)")
    assert "mail-password-file" in (site.dir / "editor/mail/error").read_text()
    server.replies["MAIL", USER] = "553 Not your address"
    password.write_text(PASSWORD + "\r\n")
    site.logs("will be retried: the mail server refused the sender")
    server.replies.clear()
    assert link in server.take("late@example.org")[1]
    check_nothing_else()
    wait_for(lambda: not (site.dir / "editor/mail/error").exists(), "the error to be cleared")


def test_an_invitation_waits_for_its_account() -> None:
    """The editor queues an invitation while it holds the lock, before it writes the account."""
    accounts, queue = site.dir / "editor/accounts", site.dir / "editor/mail"
    site.stop_editor()
    before = {*accounts.iterdir(), *queue.glob("[0-9]*")}
    link = site.invite("early@example.org")
    account, message = sorted({*accounts.iterdir(), *queue.glob("[0-9]*")} - before)
    for path in account, message:
        path.rename(site.work / path.name)
    site.start_editor()
    lock = os.open(accounts, os.O_RDONLY)
    fcntl.flock(lock, fcntl.LOCK_EX)
    (site.work / message.name).rename(message)
    wait_for(lambda: pathlib.Path("/proc/locks").read_text().count(f":{accounts.stat().st_ino} ") > 1
             or not message.exists(), "the sender to find the message")
    (site.work / account.name).rename(account)
    os.close(lock)
    assert link.rpartition("/")[2] in server.take("early@example.org")[1]


def test_new_urls() -> None:
    server.is_down = True
    token = site.invite("moved@example.org").rpartition("/")[2]
    link = send_request(site.requester(), "rice", email="asker@example.org").all("#link")[0].text
    site.stop_editor()
    server.is_down = False
    site.start_editor("--url", "https://staff.example/edit", "--inbox-url", "https://ask.example")
    assert f"https://staff.example/edit/invitation/{token}" in server.take("moved@example.org")[1].splitlines()
    assert "https://ask.example/status/" + link.rpartition("/")[2] in server.take("asker@example.org")[1].splitlines()
    texts = dict(server.take(ANN) for _ in range(2))
    assert "https://staff.example/edit/" in texts.pop("The catalogue editor has a new address").splitlines()
    assert "https://staff.example/edit/inbox/" in texts.popitem()[1]
    assert "https://staff.example/edit/hosted/ngo/" in server.take("editor@ngo.example")[1].splitlines()
    wait_for(lambda: not site.queued(), "an empty queue")
    assert not server.received, server.received
    site.restart()


def mail_check(command: str) -> tuple[str, str]:
    report = json.loads(site.fedcat(command, "--json", status=None).stdout)
    [check] = [one for one in report["checks"] if one["check"] == "mail"]
    return check["state"], check["text"]


def test_doctor() -> None:
    def fails(words: str, to: str = "ops@example.org", status: int = 1) -> None:
        result = site.fedcat("doctor", "--mail", to, status=status)
        assert words in result.stderr and not result.stdout, result

    fails("expected one address", "ops", 2)
    for server.mechanisms in "GSSAPI NTLM LOGIN", "NTLM PLAIN", "GSSAPI CRAM-MD5":
        assert site.json("doctor", "--mail", "ops@example.org") == {"accepted": True, "to": "ops@example.org"}
        assert server.take("ops@example.org")[0] == "Test message from fedcat"
    (site.dir / "editor/mail/delayed").write_text("an alert failed")
    assert mail_check("doctor") == ("warning", "0 in the queue; last error: an alert failed")
    site.fedcat("doctor", "--mail", "ops@example.org")
    server.take("ops@example.org")
    assert mail_check("doctor")[1] == "0 in the queue"
    server.mechanisms = "XOAUTH2"
    fails("offers no login with a password")
    server.mechanisms = "LOGIN PLAIN"
    for reply, is_address in REFUSALS.items():
        server.replies = {("RCPT", "ops@example.org"): reply}
        fails("refused the recipient" if is_address else "a message (SMTP " + reply[:3])
    for reply, is_limit in LIMITS.items():
        server.replies = {("DATA", "ops@example.org"): reply}
        fails("because of its sending limit" if is_limit else f"(SMTP {reply})\n")
    server.replies = {("RCPT", "ops@example.org"):
                      f"550-5.7.1 <OPS@example.org> (ops, jo@b.example.)\r\n550 5.7.1 not from {USER} \x1b[2J"}
    fails(f"(SMTP 550 5.7.1 <[address]> ([address], [address].) 5.7.1 not from {USER} ?[2J)")
    server.replies = {("DATA", "ops@example.org"): f"554 /invitation/{16 * 'a-Z_'} " + 450 * "x "}
    fails("(SMTP 554 /invitation/[...] " + 138 * "x " + ")")
    server.replies = {}


def test_refused_request() -> None:
    server.replies = {("RCPT", "jo.doe@example.org"): "550 5.1.1 <jo.doe@example.org>: <b>jo.doe</b> is unknown"}
    earlier = set(site.requests())
    send_request(site.requester(), "rice", email="jo.doe@example.org")
    server.take(ANN)
    site.logs("<[address]>: <b>[address]</b> is unknown")
    [file] = set(site.requests()) - earlier
    [notice] = ann.get(f"/inbox/{file.stem}").all(".undelivered")
    assert "jo.doe@example.org could not be delivered" in notice.text and "</b> is unknown" in notice.text, notice
    assert mail_check("health")[0] == "ok" and "jo.doe" not in (site.work / "editor.log").read_text()
    assert not any(b"jo.doe" in file.read_bytes() for file in site.dir.glob("editor/mail/failed/*"))


def test_refusals() -> None:
    def notices() -> list[str]:
        return sorted(one.text for one in ann.get("/colleagues").all(".undelivered"))

    server.replies = {("RCPT", "gone@example.org"): "550 Unknown",
                      ("RCPT", "far@example.org"): "554 5.7.1 Relay access denied",
                      ("DATA", "spam@example.org"): "554 5.2.252 SendAsDenied"}
    (site.dir / "editor/mail/0.json").write_text("{")
    for name in "gone", "far", "spam", "good":
        site.invite(f"{name}@example.org")
    server.take("good@example.org")
    site.logs("gone@example.org was given up: the mail server refused the recipient (SMTP 550 Unknown)")
    site.invite("good@example.org")
    server.take("good@example.org")
    wait_for(lambda: len(site.queued()) == 2, "only the refused messages")
    state, text = mail_check("health")
    assert state == "degraded" and "554 5.2.252 SendAsDenied" in text, text
    far, gone, spam = notices()
    assert "tried again" in far and "Relay access denied" in far and "SendAsDenied" in spam, (far, spam)
    assert "could not be delivered" in gone and "550 Unknown" in gone, gone
    site.fedcat("editor", "remove", "far@example.org")
    server.replies = {}
    site.restart()
    server.take("spam@example.org")
    wait_for(lambda: mail_check("health")[0] == "ok", "the recovery")
    assert notices() == [gone] and not site.queued()
    state, text = mail_check("doctor")
    assert state == "warning" and "the invitation to gone@example.org was given up" in text, text
    site.invite("gone@example.org")
    server.take("gone@example.org")
    wait_for(lambda: not notices(), "the notice to disappear")


def test_expiry() -> None:
    server.replies = {("RCPT", "grey@example.org"): "450 Later"}
    site.invite("grey@example.org")
    site.logs("deferred a message (SMTP 450 Later)")
    assert mail_check("health")[0] == "ok"
    for hours, wait_s, is_kept in (71, 0, True), (73, 3600, True), (73, 0, False):
        site.stop_editor()
        now = int(time.time())
        os.utime(site.queued()[0], (now, now - hours * 3600))
        (site.dir / "editor/clock").write_text(f"{now} {wait_s} {now}\n")
        site.restart()
        site.logs("will be retried" if is_kept else "grey@example.org was given up")


def test_sources() -> str:
    portal = http.server.HTTPServer(
        ("127.0.0.1", 0), functools.partial(http.server.SimpleHTTPRequestHandler, directory=str(site.work)))
    threading.Thread(target=portal.serve_forever, daemon=True).start()
    url = f"http://127.0.0.1:{portal.server_port}/wells.csv"
    with open(site.dir / "config", "a") as config:
        config.write(f"[harvest wells]\nurl = {url}\nprivate-addresses = yes\nprefix = w-\n")
    for works, is_reported in (False, True), (False, False), (True, False), (False, True):
        (site.work / "wells.csv").write_bytes(TABLE) if works else (site.work / "wells.csv").unlink(missing_ok=True)
        result = site.fedcat("harvest", "--once", status=None)
        assert (result.returncode == 0) == works, result
        site.restart()
        if is_reported:
            assert site.url + "/sources/wells" in (text := server.take(ANN)[1]), text
            assert (page := ann.get("/sources/wells")).status == 200, page
        check_nothing_else()
    (site.dir / "config").write_text("")
    return url


@needs(url=test_sources)
def test_hosted_source(url: str) -> None:
    def harvest() -> None:
        site.fedcat("harvest", "--once", *ALLOW, status=None)
        wait_for(lambda: not list(site.dir.glob("spool/run*")), "the editor to read the run")

    (site.work / "wells.csv").write_bytes(TABLE)
    for command in ("publish", url, "--force-new-log", *ALLOW), ("bundle", "export", str(site.work / "bundle")):
        subprocess.run([BUILD / "fedcat", *command, "--dir", site.dir.parent / "ngo"], check=True, env=site.environment)
    site.fedcat("bundle", "import", site.work / "bundle")
    link = site.invite(NGO, "--member", "ngo")
    server.take(NGO)
    browser = site.visitor().get(link).submit("Save the password", NEW_PASSWORD).browser
    page = browser.get("/hosted/ngo/sources/new/portal").submit("Fetch and review", {"url": url})
    harvest()
    publish(settle(browser.wait(page.url, lambda now: "/fetching" not in now.path)))
    for word in b"Yields", b"Levels":
        (site.work / "wells.csv").write_bytes(TABLE.replace(b"Depths", word))
        harvest()
    assert server.take(NGO)[0] == "A draft is waiting for approval"
    check_nothing_else()
    (site.work / "wells.csv").unlink()
    harvest()
    site.restart()
    subject, text = server.take(NGO)
    assert subject == "A source could not be updated" and "/hosted/ngo/sources/portal" in text, text
    check_nothing_else()


def test_waiting_rows() -> None:
    table = site.work / "farms.csv"
    for first, second, is_reported in (("restricted", "restricted", False), ("", "restricted", True),
                                       ("", "restricted", False), ("", "", True), ("", "", False)):
        table.write_text(f"id,title,access rights\n1,Farms,{first}\n2,Herds,{second}\n")
        site.fedcat("publish", table, "--source", "farms", "--accept-layout")
        site.restart()
        if is_reported:
            subject, text = server.take(ANN)
            assert subject == "Some rows need a decision" and site.url + "/sources/farms" in text, text
        check_nothing_else()


def test_undecided_rows() -> None:
    """Each step has two runs between two mail checks."""
    table, rows = site.work / "parks.csv", "id,title,Publish on portal?\n"
    for added, is_reported in (("1,Parks,yes\n2,Pay,no\n", False), ("3,Keys,ask Jo\n", True), ("4,Loans,no\n", False),
                               ("5,Moles,ask Jo\n", True)):
        rows += added
        table.write_text(rows)
        site.stop_editor()
        for _ in range(2):
            site.fedcat("publish", table, "--source", "parks", "--accept-layout")
        (site.work / "editor.log").write_text("")
        site.start_editor()
        if is_reported:
            subject, text = server.take(ANN)
            assert subject == "Some rows need a decision" and site.url + "/sources/parks" in text, text
        check_nothing_else()


def test_monthly() -> None:
    """The editor reports the last month that ended at least a day ago."""
    yesterday = datetime.datetime.now(datetime.timezone.utc) - datetime.timedelta(1)
    last_day = yesterday.replace(day=1) - datetime.timedelta(1)
    records = [site.dir / "editor/mailed-month", site.dir / "editor/hosted/ngo/mailed-month"]

    def restart(record: pathlib.Path, month: str) -> None:
        site.stop_editor()
        record.write_text(month)
        site.restart()
        wait_for(lambda: record.read_text() == f"{last_day:%Y-%m}", "the monthly check")

    for file in site.dir.glob("editor/**/inbox/*.json"):
        file.unlink()
    restart(records[0], "2001-01")  # there is nothing to report
    check_nothing_else()
    send_request(site.requester(), "rice", email="monthly@example.org")
    for address in "monthly@example.org", ANN:
        server.take(address)
    [file] = site.requests()
    file.write_text(json.dumps({**json.loads(file.read_text()), "created": int(last_day.timestamp())}))
    late = {"title": {"en": "Late"}, "frequency": "monthly", "modified": "2020-01-01"}
    site.publish([{"id": "late", "listing": late}])
    dan = site.sign_in("dan", "editor")
    dan.get("/account").submit("email settings", {"email": "dan@example.org"}, headers={"Accept-Language": "fr"})
    restart(records[0], "2001-01")
    subject, text = server.take(ANN)
    assert subject == "Monthly summary of your datasets" and site.url + "/" in text.splitlines(), text
    assert text.splitlines()[:9] == [
        f"Usage in {last_day:%B %Y}", "", "Views: 0", "Download clicks: 0", "Access requests: 1", "",
        "Datasets with an overdue update: 1", "", "Unanswered requests and problem reports: 1"], text
    assert server.take("dan@example.org")[0] == "Résumé mensuel de vos jeux de données"
    for month in f"{last_day:%Y-%m}", "2999-01", "":
        restart(records[0], month)
        check_nothing_else()
    restart(records[1], "2001-01")  # the hosted member has nothing to report
    ann.get("/account").submit("email settings", {"monthly": None})
    restart(records[0], "2001-01")
    server.take("dan@example.org")
    check_nothing_else()
    site.requester().post("/hosted/ngo/report?id=pumps", {"purpose": "Empty"})
    server.take(NGO)
    restart(records[1], "2001-01")
    text = server.take("editor@ngo.example")[1]
    assert server.take(NGO)[1] == text and server.last["List-Unsubscribe"] == f"<{site.url}/hosted/ngo/account>"
    assert text.startswith("Unanswered requests and problem reports: 1") and site.url + "/hosted/ngo/" in text, text
    check_nothing_else()


def test_bulk() -> None:
    """The monthly email waits for room and keeps to the rate, and a single message passes it."""
    bulk, record = site.dir / "editor/mail/bulk", site.dir / "editor/hosted/ngo/mailed-month"
    site.stop_editor()
    record.write_text("2001-01")
    for number in range(1000):
        (bulk / f"{number:04}.json").write_text(json.dumps({"kind": "welcome", "to": f"m{number}@example.org"}))
    site.configure(server.url, server.certificate, rate=1)
    server.take("m0@example.org")
    site.invite("urgent@example.org")
    server.take("urgent@example.org")
    assert not server.received and record.read_text() == "2001-01"
    site.stop_editor()
    for file in site.queued():
        file.unlink()
    site.restart()
    wait_for(lambda: server.received and len(site.queued()) == 1, "one of two monthly emails")
    assert site.queued()[0].parent == bulk and record.read_text() != "2001-01"
    site.configure(server.url, server.certificate)
    for address in NGO, "editor@ngo.example":
        server.take(address)
    check_nothing_else()


def test_daily_limit() -> None:
    site.stop_editor()
    server.replies = {("DATA", "m0@example.org"): "550 5.4.5 Daily user sending limit exceeded",
                      ("RCPT", "gone@example.org"): "550 5.1.1 Unknown"}
    for number in range(3):
        (site.dir / f"editor/mail/bulk/{number}.json").write_text(
            json.dumps({"kind": "welcome", "to": f"m{number}@example.org"}))
    site.restart()
    site.logs("because of its sending limit")
    site.invite("gone@example.org")
    site.logs("gone@example.org was given up")  # in a later pass
    assert not server.received and mail_check("health")[0] == "degraded"
    site.stop_editor()
    server.replies = {}
    site.restart()
    for number in range(3):
        server.take(f"m{number}@example.org")
    check_nothing_else()


def test_texts_of_notices() -> None:
    for kind, fields, texts in (("hidden", {"reason": "copyright"}, ("Reason: Copyright", f"write to {USER}")),
                                ("key", {"named": "ngo"}, ("Water & People's Network",)),
                                ("objection", {"named": "ngo"}, ("Objection from Water",))):
        site.stop_editor()
        (site.dir / "editor/mail").mkdir(exist_ok=True)
        (site.dir / "editor/mail/0.json").write_text(json.dumps({"kind": kind, "to": ANN, **fields}))
        site.restart()
        body = server.take(ANN)[1]
        assert all(text in body for text in texts), body
        wait_for(lambda: not site.queued(), "an empty queue")


def test_officer() -> None:
    for is_new in True, False:
        added = site.json("charter", "officer", "add", "vote@example.org", "--url", "https://staff.example")
        subject, text = server.take("vote@example.org")
        assert added["mailed"] and "as an officer" in subject and added["link"][-64:] not in text, text
        assert added["invitation"] in text.splitlines() if is_new else "https:" not in text, text
    site.fedcat("charter", "officer", "remove", "vote@example.org")
    check_nothing_else()


def test_sender_name_and_informed_member() -> None:
    for title in 'The "Bureau" \\ <x@example.org>', "=?x?q?a?=", "\u7edf\u8ba1\u5c40":
        site.stop_editor()
        site.fedcat("charter", "propose", "--rename", f"{site.member}={title}", "--yes", "--key",
                    site.dir.with_name("ngo") / "member.key")
        site.restart()
        server.take(ANN)
        assert [(one.display_name, one.addr_spec) for one in server.last["From"].addresses] == [(title, USER)]
        wait_for(lambda: not site.queued(), "an empty queue")  # if it stopped now, it would send the message again
    motion = site.json("charter", "propose", "--online", "--rename", "ngo=Wells")["id"]
    notice = ann.get(f"/council/motions/{motion}").all("#informed")[0].text
    assert "has sent no email" in notice and "informed" not in notice, notice
    site.restart()
    assert "has proposed" in server.take(ANN)[0] and "concerns your" in server.take(NGO)[0]
    check_nothing_else()
    assert "by email" in ann.get(f"/council/motions/{motion}").all("#informed")[0].text


def test_tls() -> None:
    secure, plain = MailServer(site.work, "smtps"), MailServer(site.work, "plain")
    site.stop_editor()
    site.invite("tls@example.org")
    server.logins = 0
    for url, authority in ((server.url, None), (secure.url, server.certificate), (plain.url, None),
                           (secure.url.replace("127.0.0.1", "localhost"), secure.certificate)):
        site.configure(url, authority)
        site.logs("will be retried" + ("" if url == plain.url else ": the mail server's certificate is not trusted"))
    assert server.logins == secure.logins == plain.logins == 0
    site.configure(secure.url, secure.certificate)
    secure.take("tls@example.org")
    site.configure(plain.url, None, login=False)
    site.invite("plain@example.org")
    plain.take("plain@example.org")


def test_full_queue() -> None:
    site.stop_editor()
    for number in range(1999 - len(site.queued())):
        (site.dir / f"editor/mail/{number}.json").touch()
    assert not site.json("editor", "invite", NGO, "--member", "ngo")["mailed"]
    site.invite(ANN)
    result = site.fedcat("editor", "invite", ANN)
    assert "/invitation/" in result.stdout and "the queue is full" in result.stderr, result


with MailSite("--two-people", "yes") as site:
    server, password = MailServer(site.work), site.dir / "editor/mail-password"
    password.touch(0o600)
    password.write_text(PASSWORD + "\n")
    run_tests(configured, in_order=True)
