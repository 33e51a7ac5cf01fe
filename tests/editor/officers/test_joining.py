#!/usr/bin/env python3
"""The states of joining: each kind of key, changed or lost before, during and after the vote.

Each company follows only the links of its pages, and its officer those of the register, until it has published.
"""
import contextlib
import hashlib
import itertools
import pathlib
import sys
from collections.abc import Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import Page  # noqa: E402
from hosted.enrolling import Key, accept  # noqa: E402
from hosted.kept_member import REVIEW, publish  # noqa: E402
from inboxing import send_application  # noqa: E402
from officers.registering import REGISTER  # noqa: E402
from runner import run_tests  # noqa: E402
from usual.federation import Server  # noqa: E402

KINDS = ("kept", "browser")
LOST, CHOOSE = "I have lost the file or the passphrase", "Choose who keeps your key"
VOTING = "The council is voting on your key, so you cannot change it now."
CANNOT_OPEN = "Your host cannot open your key."


class Council:
    """Two seats, so that a motion of the host's officer stays open until the other node votes."""

    def __init__(self, host: Server, other: Server) -> None:
        self.host, self.other = host, other

    def propose(self, preview: Page) -> str:
        page = self.host.desk.press(preview)
        assert page.all("#motion")[0].attrs["data-state"] == "open", page
        return page.path.rpartition("/")[2]

    def adopt(self, motion: str) -> None:
        self.other.fedcat("charter", "vote", self.other.motion({"id": motion})["id"])
        self.host.desk.browser.wait(f"/council/motions/{motion}",
                                    lambda page: page.all("#motion")[0].attrs["data-state"] == "adopted")


class Company:
    """An applicant or an invitee, with the keys that its browser has created."""

    def __init__(self, council: Council, name: str, applies: bool) -> None:
        self.council, self.host, self.desk = council, council.host, council.host.desk
        self.name, self.title, self.base = name, name.title(), f"/hosted/{name}"
        self.files: dict[str, Key] = {}
        self.application = ""
        if applies:
            status = send_application(self.host.requester(), short_name=name, institution=self.title, country="KE",
                                      email=f"{name}@example.org", sector="general", needs_host="yes")
            self.application = self.desk.browser.get(REGISTER, {"q": name}).click(self.title).path
            self.desk.press(self.desk.browser.get(self.application))
            page = self.host.requester().get(status.all("#link")[0].text).submit("Open your editor")
            link = page.all("#editor-link")[0].attrs["href"]
        else:
            link = self.host.download_links(self.host.upload_register([name]))[name]
        self.browser = accept(self.host.visitor(), link).browser

    def get(self, path: str) -> Page:
        page = self.browser.get(self.base + path)
        assert page.status == 200, page
        return page

    def create(self, choice: Page, kind: str) -> Page:
        """Create a key on the page that asks who keeps it."""
        if kind == "kept":
            return choice.submit("Let your host keep the key")
        page = choice.click("Keep the key in this browser")
        return self.send_key(page)

    def send_key(self, page: Page) -> Page:
        key = Key(self.host, f"{self.name}-{len(self.files)}")
        self.files[key.fingerprint] = key
        if "data-joining" not in page.all("div.key")[0].attrs:
            return page.form("/key/next").submit({"key": key.public.hex()})
        return page.form("/key/join").submit({"request": self.request(key)})

    def request(self, key: Key) -> str:
        federation = bytes.fromhex(self.host.json("status")["federation"]["id"])
        return key.request(federation, name=self.name, title=self.title, country="KE")

    def requested(self) -> str:
        return self.get("/key").all("#waiting")[0].all(".fingerprint")[0].text

    def lose(self, fingerprint: str) -> None:
        """The company loses the recovery file, or the host its copy of a kept key."""
        if fingerprint not in self.files:
            [path] = (self.host.dir / "custody").glob(f"{self.name}.{fingerprint.replace(' ', '')}*")
            path.unlink()

    def row(self, stage: str) -> Page:
        """The register lists the company once, and all its links work."""
        page = self.desk.browser.get(REGISTER, {"q": self.name})
        rows = [row for row in page.all("tr") if "data-stage" in row.attrs]
        assert [row.attrs["data-stage"] for row in rows] == [stage], page
        for link in {one.attrs["href"] for one in rows[0].all("a") if one.attrs["href"].startswith("/")}:
            assert self.desk.browser.get(link.partition("#")[0]).status == 200, link
        return page

    def preview(self) -> Page:
        """The officer confirms the fingerprint that the company reads out."""
        page = self.row("check" if self.application else "ready").click("Check key")
        assert page.submit("Confirm", {"fingerprint": self.requested()}).status == 200
        return self.row("ready").submit("Propose")

    def begin(self, admitted: str) -> Page:
        page = self.get("/")
        assert page.all("#admitted") and not page.all("#taken"), page
        assert self.key().startswith(admitted.replace(" ", ""))
        page.form("/key/ready").submit()
        return page

    def key(self) -> str:
        return next(str(one["key"]) for one in self.host.json("members")["members"] if one["name"] == self.name)

    def replace(self) -> None:
        """The officer proposes the key that the member has asked for, and the council adopts it."""
        wanted = self.requested()
        page = self.row("new_key").click("Check key").submit("Check the motion", {"fingerprint": wanted})
        motion = self.council.propose(page)
        self.row("proposed")
        self.council.adopt(motion)
        assert self.key().startswith(wanted.replace(" ", "")) and not self.get("/key").all("#waiting")

    def check_member(self, kind: str) -> None:
        """A kept key publishes.  For another, the pages ask for the recovery file that the company has."""
        self.row("member")
        page = self.get("/key")
        assert not page.all("#key-lost") and bool(page.all("#kept")) == (kind == "kept"), page
        if kind == "kept":
            assert "recovery file" not in self.get("/").text
            publish(self.get("/listing/new").submit(REVIEW, {"id": "rice", "/title/en": "Rice"}))
        else:
            wanted = self.get("/key/open").all("div.key")[0].attrs["data-key"]
            assert wanted == [*self.files.values()][-1].public.hex() == self.key()


def companies(council: Council, moment: str) -> Iterator[tuple[Company, str, str, bool]]:
    """Yield a company with its first key, the kinds of that key and the next, and whether the first is lost."""
    cases = [(*kinds, is_lost) for kinds in itertools.product(KINDS, KINDS) for is_lost in (False, True)
             if is_lost or kinds[0] != kinds[1]]
    for number, (first, second, is_lost) in enumerate(cases):
        print(f"  {first}, {'lost' if is_lost else 'changed'}, then {second}", flush=True)
        name = "c" + hashlib.sha256(f"{moment} {number}".encode()).hexdigest()[:12]  # unlike any other
        company = Company(council, name, applies=number % 3 == len(moment) % 3)
        company.create(company.get("/key"), first)
        yield company, first, second, is_lost


def change_request(company: Company, first: str, second: str, is_lost: bool) -> None:
    old = company.requested()
    if is_lost:
        company.lose(old)
    page = company.get("/key")
    assert (CANNOT_OPEN in page.text) == (is_lost and first == "kept") and VOTING not in page.text, page
    assert (LOST in page.text) == (first == "browser"), page
    company.create(page.click(CHOOSE if first == "kept" else LOST), second)
    assert company.requested() != old and CANNOT_OPEN not in company.get("/key").text


def replace_key(company: Company, first: str, second: str, is_lost: bool) -> None:
    home = company.get("/")
    if first == "kept":
        assert "recovery file" not in home.text and (CANNOT_OPEN in home.text) == is_lost, home
    choice = (company.get("/key/open").click(LOST) if first == "browser" and is_lost
              else company.get("/key").click("Replace the key"))
    company.create(choice, second)
    company.replace()
    company.check_member(second)


def test_before_the_vote(council: Council) -> None:
    for company, first, second, is_lost in companies(council, "before"):
        company.preview()
        change_request(company, first, second, is_lost)
        assert company.desk.stages(q=company.name).popitem()[1] == "check", "the confirmation was for the old key"
        company.desk.browser.get(REGISTER, {"q": company.name}).click("Check key").submit(
            "Confirm", {"fingerprint": company.requested()})
        wanted = company.requested()
        council.adopt(council.propose(company.row("ready").submit("Propose")))
        assert "earlier key" not in company.begin(wanted).text
        company.check_member(second)


def test_during_the_vote(council: Council) -> None:
    for company, first, second, is_lost in companies(council, "in"):
        old, choice = company.requested(), company.get("/key/new")
        creation = choice.click("Keep the key in this browser")
        motion = council.propose(company.preview())
        if is_lost:
            company.lose(old)
        for path in ("/key", "/key/new", "/key/new?keeper=browser"):
            page = company.get(path)
            assert VOTING in page.text and CHOOSE not in page.text and LOST not in page.text, page
        page = company.create(choice, second) if second == "kept" else company.send_key(creation)
        assert page.status == 409 and VOTING in page.text and company.requested() == old, page
        company.row("proposed")
        council.adopt(motion)
        page = company.begin(old)
        assert ("You can now publish" in page.text) == (not is_lost or first == "browser"), page
        replace_key(company, first, second, is_lost)


def test_before_the_motion_arrives(council: Council) -> None:
    """The officer proposes a key that the company has just replaced, so the new one needs a second vote."""
    for company, first, second, is_lost in companies(council, "raced"):
        old, preview = company.requested(), company.preview()
        change_request(company, first, second, is_lost)
        wanted = company.requested()
        council.adopt(council.propose(preview))
        company.row("new_key")
        page = company.begin(old)
        assert "with its earlier key" in page.text and "You can now publish" not in page.text, page
        assert company.requested() == wanted
        company.replace()
        company.check_member(second)


def test_after_the_vote(council: Council) -> None:
    for company, first, second, is_lost in companies(council, "after"):
        old = company.requested()
        council.adopt(council.propose(company.preview()))
        company.begin(old)
        if is_lost:
            company.lose(old)
        replace_key(company, first, second, is_lost)


def test_forgotten_keys(council: Council) -> None:
    """Release 0.11.0 stored only the last request."""
    for name, first in (("formerlykept", "kept"), ("filesaved", "browser"), ("nothingleft", "browser")):
        company = Company(council, name, applies=first == "kept")
        company.create(company.get("/key"), first)
        old, preview = company.requested(), company.preview()
        change_request(company, first, "browser", False)
        (company.host.dir / f"editor/hosted/{name}/requested-keys.json").unlink()
        council.adopt(council.propose(preview))
        if first == "kept":
            company.begin(old)
            company.get("/key").submit("Cancel the replacement")
            company.check_member("kept")
            continue
        page = company.get("/key/new")
        assert page.all("#taken") and "for a new invitation" in page.text, page
        assert "Replace the admin" not in company.row("member").text
        page = page.click("Open your recovery file")
        assert LOST not in page.text, page
        if name == "filesaved":
            page.form("/key/ready").submit({"request": company.request(company.files[old])})
            assert company.get("/key").all("#fingerprint")[0].text == old
        else:
            company.browser = accept(company.host.visitor(), company.host.json("host", "invite", name)["link"]).browser
            replace_key(company, "browser", "kept", True)


def test_motion_to_end_a_membership(council: Council) -> None:
    company = Company(council, "leaving", applies=False)
    company.create(company.get("/key"), "kept")
    council.adopt(council.propose(company.preview()))
    motion = council.propose(company.row("member").click("End a membership"))
    page = company.row("member")
    assert "Motion to end the membership" in page.text and "Votes: 1 of 2" in page.text, page
    assert page.link("Motion to end").endswith(motion) and "End a membership" not in page.text, page
    council.adopt(motion)
    assert "Motion to end" not in company.row("former").text


def test_restore(council: Council) -> None:
    """The backup has only the first request, and the member has turned on the two-people rule."""
    host, company = council.host, Company(council, "restored", applies=False)
    (host.dir / "editor/hosted/restored/config").write_text("two-people = yes\n")
    company.create(company.get("/key"), "kept")
    host.fedcat("backup", host.work / "backup")
    old, preview = company.requested(), company.preview()
    change_request(company, "kept", "browser", False)
    wanted = company.requested()
    council.adopt(council.propose(preview))
    for _ in range(2):
        host.restore_over(host.work / "backup")
        company.browser = host.enter("restored@example.org", company.base)
        assert "with its earlier key" in company.get("/").text
    company.begin(old)
    assert company.requested() == wanted and company.get("/key").all("#kept")


@contextlib.contextmanager
def two_seats() -> Iterator[dict[str, object]]:
    with Server("host") as host, Server("other") as other:
        host.set_up("--create=Trade", "--custody=on")
        other.join(host, offline=True)
        amendment = host.work / "amendment"
        host.fedcat("charter", "propose", "--council=host,other", "--threshold=2", "--output", amendment)
        other.fedcat("charter", "sign", amendment)
        for node in host, other:
            node.fedcat("charter", "submit", amendment)
        host.run()
        other.run(host)
        for node in host, other:
            node.await_confirmation()
        host.fedcat("member", "set", "--inbox", host.ready["inbox"], "--applications", "yes")
        host.appoint_officer()
        yield {"council": Council(host, other)}


if __name__ == "__main__":
    run_tests(two_seats)
