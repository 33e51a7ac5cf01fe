#!/usr/bin/env python3
"""The register: corrected candidates, sectors and reminders, and a newcomer's request form."""
import contextlib
import pathlib
import sys
from collections.abc import Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Browser, Page  # noqa: E402
from hosted.enrolling import PASSWORD, Key  # noqa: E402
from hosted.kept_member import publish  # noqa: E402
from officers.registering import REGISTER, as_csv, names  # noqa: E402
from public_pages import portal  # noqa: E402
from runner import run_tests  # noqa: E402
from usual.federation import Company, Server, admit, invite  # noqa: E402


def check_list(host: Server, title: str, email: str) -> Page:
    return host.desk.upload(as_csv([["Institution", "Country", "Email"], [title, "Kenya", email]]))


def test_corrected_candidate(host: Server) -> None:
    """The name is free again, and its next owner inherits nothing."""
    browser: Browser | None = None
    keys, drafts = set(), []
    for number, title in enumerate(("Quay Ltd", "Quay Limited", "Quay")):
        page = check_list(host, title, f"desk{number}@quay.example")
        assert names(page) == ["quay"], page
        company = Company(host, "quay", host.download_links(page.submit("Continue"))["quay"])
        assert title in company.get("/key").text and list(company.roles()) == [f"desk{number}@quay.example"]
        assert f"desk{number - 1}@" not in company.get("/audit").text
        assert all(company.browser.get(path).status == 404 for path in drafts)
        assert browser is None or browser.get("/hosted/quay/").path.endswith("/sign-in")
        assert len(list(host.dir.glob("editor/set-aside/quay.*/audit*"))) == number
        keys.add(company.get("/key").all(".fingerprint")[0].text)
        assert len(keys) == number + 1
        if number == 2:
            break
        browser = company.browser
        drafts.append(company.describe("Secret").path)
        assert "Secret" in browser.get(drafts[-1]).text
        host.fedcat("backup", host.work / f"backup{number}")
        host.desk.browser.get(f"{REGISTER}/quay").submit("Remove")
        host.visitor().get("/hosted/quay/sign-in").submit("Sign in with a password",
                                                          {"name": "late", "password": PASSWORD})
    host.restore_over(host.work / "backup1")
    host.desk.browser = host.enter("amina@example.org")
    company.browser = host.enter("desk2@quay.example", company.base)
    assert list(company.roles()) == ["desk2@quay.example"] and company.get("/key").all("#waiting")
    assert company.browser.get(drafts[-1]).status == 404 and "desk1@" not in company.get("/audit").text
    host.admit_ready()
    company.begin()
    host.fedcat("host", "add", "pier")
    assert names(check_list(host, "Pier", "desk@pier.example")) == ["pier-2"], "the operator has reserved it"


def test_sectors(host: Server) -> None:
    sectors = ("health", "Health and social work", "HEALTH AND SOCIAL WORK", "finance", "Finance")
    for number, sector in enumerate(sectors):
        key = Key(host, f"s{number}").public.hex()
        host.fedcat("charter", "propose", "--admit", f"s{number}=S{number},country=KE,sector={sector},key={key}")
    for language, expected in (("en", {"Health and social work": 3, "Finance and insurance": 1, "Finance": 1}),
                               ("fr", {"Santé et action sociale": 3, "Finance et assurance": 1, "Finance": 1})):
        page = portal(host).get("/members", {"view": "statistics", "lang": language})
        rows = page.all("#by-sector")[0].all("tbody")[0].all("tr")[:-1]  # without "Not stated"
        assert {row.all("th")[0].text: int(row.all("td.end")[0].text) for row in rows} == expected, page
        assert len(rows) == len(expected)
        for row in rows:
            listed = page.browser.get(row.all("a")[0].attrs["href"])
            assert len(listed.all(".members")[0].all("a")) == expected[row.all("th")[0].text], listed


def test_remind_all(host: Server) -> None:
    host.download_links(host.upload_register(["lighthouse"]))
    for show, reminded in (("", {"lighthouse", "quay"}), ("invited", {"lighthouse"}), ("member", {"quay"})):
        page = host.desk.browser.get(REGISTER, {"show": show}).click(f"Remind all ({len(reminded)})")
        assert set(host.download_links(page)) == reminded, show


def test_first_request_form(host: Server) -> None:
    """A hosted member's first publication announces its inbox."""
    company = Company(host, "tugs", invite(host, "tugs"))
    draft = company.describe("tows")
    assert not draft.all("#no-inbox"), draft
    host.fedcat("charter", "propose", "--admit-request", host.dir / "editor/hosted/tugs/join-request.txt")
    page = company.browser.wait(draft.path, lambda page: page.all("#publish-form"))
    assert not page.all("#no-inbox"), page
    publish(page)
    assert company.receive_request("tows", "Port Authority").status == 200
    assert not admit(host, "barges").describe("loads").all("#no-inbox")


@contextlib.contextmanager
def secretariat() -> Iterator[dict[str, object]]:
    with Server("host") as host:
        host.set_up("--create=Trade", "--custody=on")
        host.run()
        host.appoint_officer()
        yield {"host": host}


if __name__ == "__main__":
    run_tests(secretariat, in_order=True)
