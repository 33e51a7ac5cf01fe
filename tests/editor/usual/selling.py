"""A hosted company that sells data, with a mail server."""
from __future__ import annotations

import contextlib
import io
import itertools
import json
import re
from collections.abc import Iterator
from typing import Any

import openpyxl

from client import Page
from hosted.kept_member import REVIEW, publish
from inboxing import FIELDS
from smtp import USER, MailServer
from usual.federation import Company, Server, admit, invite

COMPANY = '渡轮 "Ferries" B.V.'
FORM = "/requests/hosted/ferries/request?id="
numbers = itertools.count(1)


class Sale:
    """One request, from a new address."""

    def __init__(self, company: Company, name: str, lang: str = "en") -> None:
        self.company, self.email = company, f"buyer{next(numbers)}@example.org"
        form = company.fetch(f"{FORM}{name}&lang={lang}")
        self.url = form.form().submit({**FIELDS, "email": self.email, "category": "research",
                                       **({"accept": "yes"} if form.all("#accept") else {})}).url
        [self.file] = (path for path in company.host.dir.glob("editor/hosted/ferries/inbox/*.json")
                       if self.email in path.read_text())

    def status(self) -> Page:
        return self.company.fetch(self.url)

    def desk(self) -> Page:
        return self.company.get(f"/inbox/{self.file.stem}")

    def grant(self) -> Page:
        return self.desk().submit("Grant access", {"message": "We will send the files."})

    def stored(self) -> Any:
        return json.loads(self.file.read_text())

    def change(self, **fields: Any) -> None:
        self.file.write_text(json.dumps({**self.stored(), **fields}))

    def row(self) -> dict[str, Any]:
        body = self.company.get("/inbox.xlsx", {"q": self.file.stem}).body
        return dict(zip(*openpyxl.load_workbook(io.BytesIO(body)).active.values))


def sell(company: Company, name: str, title: str, fee: str = "USD 900") -> None:
    publish(company.get("/listing/new").submit(
        REVIEW, {"id": name, "/title/en": title, "/terms/access": "request", "/terms/fee": fee}))


def codes(text: str) -> list[str]:
    return [line for line in text.splitlines() if re.fullmatch("[A-Z2-7]{10}", line)]


@contextlib.contextmanager
def shop() -> Iterator[dict[str, object]]:
    """A setup for run_tests()."""
    with Server("host") as host:
        mail = MailServer(host.work, "plain")
        host.set_up("--create=Trade", "--custody=on")
        host.options += [f"--mail-server={mail.url}", f"--mail-from={USER}"]
        host.run()
        ferries = admit(host, "ferries", invite(host, "ferries", COMPANY))
        sell(ferries, "rates", "Freight rates")
        yield {"host": host, "ferries": ferries, "mail": mail}
