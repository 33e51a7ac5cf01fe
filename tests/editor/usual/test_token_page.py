#!/usr/bin/env python3
"""The page "Access for programs" of a hosted company, its emails and the warning on Home."""
from __future__ import annotations

import datetime
import json
import pathlib
import subprocess
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Page, Values  # noqa: E402
from runner import run_tests  # noqa: E402
from smtp import MailServer  # noqa: E402
from tokens import make_token  # noqa: E402
from usual.federation import URL, Company, Server  # noqa: E402
from usual.selling import shop  # noqa: E402

PAGE, SECOND, CLERK = "/settings/tokens", "second@example.org", "clerk@example.org"


def day(ahead: int) -> str:
    return str(datetime.datetime.now(datetime.UTC).date() + datetime.timedelta(ahead))


def create(company: Company, values: Values) -> Page:
    return company.get("/settings").click("Access for programs").submit("Create a token", values)


def row(company: Company, name: str) -> str:
    [text] = (one.text for one in company.get(PAGE).all("#tokens")[0].all("li") if one.text.startswith(name))
    return text


def test_a_token_is_shown_once(host: Server, ferries: Company, mail: MailServer) -> None:
    ferries.add_colleague(SECOND, "approver")
    clerk = ferries.add_colleague(CLERK, "editor")
    assert clerk.get(ferries.base + PAGE).status == ferries.post(PAGE, clerk, name="Mine").status == 403
    assert ferries.browser.get(ferries.get(PAGE).all("main")[0].all("p")[0].all("a")[0].attrs["href"]).status == 200
    first_day = day(365)
    page = create(ferries, {"name": "<Nightly> 价格"})
    secret, command = (page.all(name)[0].text for name in ("#secret", "#command"))
    assert page.headers["Cache-Control"] == "no-store" and "Never used" in row(ferries, "<Nightly> 价格")
    shown = json.loads(subprocess.check_output(command.replace(URL, f"http://{host.address}") + " -s --noproxy '*'",
                                               shell=True))
    assert shown.pop("expires")[:10] in (first_day, day(365))
    assert shown == {"name": "<Nightly> 价格", "member": "ferries", "creator": ferries.user,
                     "rights": ["preview", "publish"]}
    assert f"Created by {ferries.user}" in row(ferries, "<Nightly>") and "Last used" in row(ferries, "<Nightly>")
    for address in ferries.user, SECOND:
        subject, text = mail.take(address)
        assert subject == "A token for a program was created" and "<Nightly> 价格" in text and secret not in text
    assert not [to for [to], _ in mail.received if to == CLERK]
    assert secret not in ferries.get(PAGE).html
    assert subprocess.run(["grep", "-rqFD", "skip", secret, host.work], check=False).returncode == 1
    assert "Created a token <Nightly> 价格" in ferries.get("/audit").text


def test_invalid_forms(ferries: Company) -> None:
    cases: list[tuple[Values, str]] = [
        ({"name": " "}, "name"), ({"name": "x" * 200}, "name"), ({"name": "a\u202eb"}, "name"),
        ({"name": "<Nightly> 价格"}, "name"), ({"rights": None}, "rights"), ({"rights": "erase"}, "rights"),
        *(({"expires": text}, "expires") for text in (day(0), "", "2999", "2999-02-30", "never"))]
    for values, field in cases:
        page = create(ferries, {"name": "Other", **values})
        assert page.status == 422 and page.all(".error-summary")[0].all("a")[0].attrs["href"] == f"#{field}", values
    assert page.form("Create a token").fields["name"] == "Other" and len(page.all("#tokens")[0].all("li")) == 1


def test_home_warns_before_an_expiry(host: Server, ferries: Company) -> None:
    assert create(ferries, {"name": "Later", "expires": day(32)}).status == 200
    assert not ferries.get("/").all(".expiring-token")
    create(ferries, {"name": "Soon", "expires": day(30)})
    [warning] = ferries.get("/").all(".expiring-token")
    assert "The token Soon expires on" in warning.text
    assert not host.enter(CLERK, ferries.base).get(f"{ferries.base}/").all(".expiring-token")
    ferries.get(PAGE).submit("Revoke Soon")
    assert not ferries.get("/").all(".expiring-token") and "Revoked a token Soon" in ferries.get("/audit").text


def test_an_ended_token_is_reported_once(host: Server, ferries: Company, mail: MailServer) -> None:
    def next_ended() -> str:
        host.stop_editor()
        host.start_editor()  # which checks at once
        while (message := mail.take(ferries.user))[0] != "A program's token no longer works":
            pass
        return message[1]

    make_token(host.enter(SECOND, ferries.base), ferries.base, "Weekly")
    make_token(ferries.add_colleague("third", "approver"), ferries.base, "Monthly")
    host.fedcat("editor", "remove", SECOND, "--member", "ferries")
    assert "Weekly No longer works" in row(ferries, "Weekly") and "Token: Weekly" in next_ended()
    host.fedcat("editor", "role", "third", "editor", "--member", "ferries")
    assert "Token: Monthly" in next_ended()
    assert not [message for _, message in mail.received if b"no longer works" in message]
    assert make_token(ferries.browser, ferries.base, "Weekly").call("GET", "token").status == 200


def test_the_number_is_limited(ferries: Company) -> None:
    for number in range(len(ferries.get(PAGE).all("#tokens")[0].all("li")), 50):
        make_token(ferries.browser, ferries.base, f"Job {number}")
    assert "too many tokens" in create(ferries, {"name": "One more"}).text
    ferries.get(PAGE).submit("Delete Monthly")
    assert create(ferries, {"name": "One more"}).all("#secret")


def test_an_old_session_can_only_revoke(host: Server, ferries: Company) -> None:
    for path in host.dir.glob("editor/hosted/ferries/accounts/[0-9a-f]*"):
        account = json.loads(path.read_text())
        for session in account["sessions"]:
            session["created"] -= 3600
        path.write_text(json.dumps(account))
    assert "no longer works" in ferries.get(PAGE).submit("Revoke One more").text
    page = create(ferries, {"name": "Unattended"})
    assert page.status == 422 and "Sign in again" in page.text and not page.all("#secret")


run_tests(shop, in_order=True)
