#!/usr/bin/env python3
"""The host's sign-in page, for a person who has accounts at several institutions."""
import itertools
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page  # noqa: E402
from runner import run_tests  # noqa: E402
from usual.federation import Server, admit, lone_host  # noqa: E402

SIGN_IN, WRONG = "Sign in with a password", "The user name or password is incorrect."
FIRST, SECOND, GUESS = "the first long password", "the second long password", "not any of the passwords"
CLIENTS = (f"192.0.2.{number}" for number in itertools.count(1))


def enrol(host: Server, name: str, /, **passwords: str) -> None:
    for member, password in passwords.items():
        link = host.json("editor", "invite", name, *([f"--member={member}"] if member != "host" else []))["link"]
        host.visitor().get(link).submit("Save the password", {"password": password, "repeat": password})


def sign_in(host: Server, name: str, password: str, client: str = "", base: str = "") -> Page:
    browser = Browser(host, {"X-Forwarded-For": client or next(CLIENTS)})
    return browser.get(f"{base}/sign-in").submit(SIGN_IN, {"name": name, "password": password})


def choices(page: Page) -> dict[str, str]:
    return {label.text: label.all("input")[0].attrs["value"] for one in page.all("#fitting")
            for label in one.all("label")}


def test_password_selects(host: Server) -> None:
    for name in ("buses", "trams", "vans"):
        admit(host, name)
    enrol(host, "ana@example.org", ferries=FIRST, buses=SECOND)
    assert sign_in(host, "ana@example.org", FIRST).path == "/hosted/ferries/"
    page = sign_in(host, "ana@example.org", SECOND)
    assert page.path == "/hosted/buses/" and page.browser.get("/hosted/ferries/").path.endswith("/sign-in")
    enrol(host, "staff", host=FIRST, trams=SECOND)
    assert [sign_in(host, "staff", password).path for password in (FIRST, SECOND)] == ["/", "/hosted/trams/"]


def test_question(host: Server) -> None:
    enrol(host, "bo@example.org", host=FIRST, ferries=SECOND, trams=FIRST)
    page = sign_in(host, "bo@example.org", FIRST)
    assert page.status == 200 and WRONG not in page.text and FIRST not in page.html, page
    assert list(choices(page)) == ["Host", "Trams"] and not any("session" in one for one in page.browser.cookies)
    assert WRONG in page.submit(SIGN_IN, {"member": "ferries", "password": FIRST}).text
    for title, path in (("Trams", "/hosted/trams/"), ("Host", "/")):
        assert page.submit(SIGN_IN, {"member": choices(page)[title], "password": FIRST}).path == path


def test_many_accounts(host: Server) -> None:
    """One guess must not reach the "admin" of every member."""
    enrol(host, "admin", ferries=FIRST, buses=SECOND, trams=SECOND, vans=SECOND)
    page = sign_in(host, "admin", FIRST)
    assert page.status == 422 and "more than three institutions" in page.text, page
    assert sign_in(host, "admin", FIRST, base="/hosted/ferries").path == "/hosted/ferries/"


def test_failures_look_alike(host: Server) -> None:
    """Neither the page nor the limits show how many accounts a name has."""
    seen = []
    for name, members in (("none", ()), ("one", ("vans",)), ("three", ("host", "buses", "vans"))):
        enrol(host, name, **dict.fromkeys(members, FIRST))
        client = next(CLIENTS)
        pages = [sign_in(host, name, GUESS, client) for _ in range(6)]
        seen.append([(page.status, page.text, len(page.headers.get_all("Retry-After", []))) for page in pages])
        assert [page.status for page in pages] == [422] * 5 + [429]
        for member in members:
            assert sign_in(host, name, FIRST, client, "" if member == "host" else f"/hosted/{member}").status == 429
    assert seen[0] == seen[1] == seen[2]


def test_own_password_buys_no_guesses(host: Server) -> None:
    """A member's admin can create an account with any name, and set its password to a guess."""
    enrol(host, "target", ferries=FIRST, vans=GUESS)
    client = next(CLIENTS)
    for _ in range(6):
        assert sign_in(host, "target", GUESS, client).path == "/hosted/vans/"
    assert sign_in(host, "target", FIRST, client, "/hosted/ferries").status == 429


if __name__ == "__main__":
    run_tests(lone_host, in_order=True)
