"""Companies whose programs send lists and files, on a host with a mail server."""
from __future__ import annotations

import contextlib
import json
from collections.abc import Iterator
from typing import Any

from client import Browser, Page, wait_for
from hosted.kept_member import publish
from smtp import USER, MailServer
from tokens import Reply, make_token
from uploading import review, settle
from usual.browser_key import BrowserKey
from usual.federation import Company, Server, admit

HEADINGS = "ID,Title,Description,Access,Public"


def table(count: int = 10, **rows: str | None) -> str:
    """The rows r0, r1, ... and a private one.  Each argument replaces, adds or removes the row with its id."""
    cells = {f"r{n}": f"Berth {n},Calls at berth {n}.,{'On request' if n < 5 else 'Open'},Yes" for n in range(count)}
    cells["crew"] = "Crew roster,Names of the staff.,On request,No"
    return HEADINGS + "\n" + "".join(f"{name},{text}\n" for name, text in {**cells, **rows}.items() if text)


def confirm(browser: Browser, base: str, text: str) -> None:
    """Create the source "berths" as a person does."""
    page = browser.get(f"{base}/upload").form("/upload").submit(files={"file": ("berths.csv", text.encode())})
    publish(review(settle(page)))


class Job:
    """A member with a confirmed list, and its program."""

    def __init__(self, host: Server, name: str, browser: Browser, base: str, count: int = 10) -> None:
        self.host, self.name, self.browser, self.base = host, name, browser, base
        self.dir = host.dir / ("editor" + base)
        confirm(browser, base, table(count))
        self.program = make_token(browser, base)
        self.prefix: str = self.send(table(count), "dry_run").json["prefix"]

    def send(self, text: str | bytes, *flags: str) -> Reply:
        return self.program.call("POST", "listings?source=berths" + "".join(f"&{one}=true" for one in flags), text)

    def listing(self, name: str) -> Any:
        """None if it is not published."""
        shown = self.host.fedcat("show", "--json", f"{self.name}/{self.prefix}{name}", status=None)
        return json.loads(shown.stdout).get("listing") if shown.returncode == 0 else None

    def entries(self) -> int:
        return int(next(log for log in self.host.json("status")["members"] if log["name"] == self.name)["entries"])

    def drafts(self) -> dict[str, str]:
        """The state of each draft."""
        return {path.parent.name: json.loads(path.read_text())["state"]
                for path in self.dir.glob("drafts/*/draft.json")}

    def waiting(self) -> list[str]:
        return [name for name, state in self.drafts().items() if state != "published"]

    def audit(self) -> list[Any]:
        return [json.loads(line) for line in (self.dir / "audit.jsonl").read_text().splitlines()]

    def open(self, reply: Reply, browser: Browser | None = None) -> Page:
        return (browser or self.browser).get(f"{self.base}/drafts/{reply.json['draft'].rpartition('/')[2]}")


def hire(host: Server, name: str, count: int = 10) -> tuple[Company, Job]:
    company = admit(host, name)
    return company, Job(host, name, company.browser, company.base, count)


def use_browser_key(company: Company) -> BrowserKey:
    key = BrowserKey(company)
    company.get("/key/new", {"keeper": "browser"}).form("/key/next").submit({"key": key.public})
    size = next(log["entries"] for log in company.host.json("status")["members"] if log["name"] == company.name)
    company.host.fedcat("charter", "propose", "--rotate", f"{company.name}={key.public}", "--after", str(size), "--yes")
    key.run()
    return key


def mails(host: Server, mail: MailServer) -> list[str]:
    """Wait until the queue is empty, and take the messages about drafts, as "recipient: text"."""
    wait_for(lambda: not host.queued_mail(), "the queued mail")
    taken = [(to, *mail.take(to)) for [to], _ in list(mail.received)]
    return sorted(f"{to}: {text}" for to, subject, text in taken if "draft" in subject)


@contextlib.contextmanager
def mailing_host() -> Iterator[dict[str, object]]:
    """A setup for run_tests()."""
    with Server("host") as host:
        mail = MailServer(host.work, "plain")
        host.set_up("--create=Trade", "--custody=on")
        host.options += [f"--mail-server={mail.url}", f"--mail-from={USER}"]
        host.run()
        yield {"host": host, "mail": mail}
