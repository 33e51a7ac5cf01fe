"""Use the public side of the inbox.

    with InboxSite() as site:
        site.publish([{"id": "rice", "listing": {"title": {"en": "Rice"}}}])
        status = send_request(site.requester(), "rice")
"""
from __future__ import annotations

import itertools
import pathlib
import types
import urllib.parse

from client import Browser, Page, Site

FIELDS = {"name": "Wanjiru Kamau", "email": "wanjiru@example.org", "institution": "University of Eldoret",
          "country": "Kenya", "purpose": "A study of yields.\nNo attempt at identification.", "period": "Two years"}
APPLICATION = {"name": "Okello Ouma", "email": "okello@example.org", "institution": "Ministry of Health",
               "short_name": "moh", "country": "UG", "sector": "health", "needs_host": "no"}


class InboxSite(Site):
    """A site whose editor also serves the inbox."""

    def __init__(self, *options: str, start: bool = True) -> None:
        super().__init__("--inbox-listen", "127.0.0.1:0", *options, start=start)
        self.numbers = itertools.count(1)

    def requester(self, client: str | None = None) -> Browser:
        """A browser behind the proxy, by default with an address of its own. It lasts until the editor stops."""
        url = urllib.parse.urlsplit(self.ready["inbox"])
        inbox = types.SimpleNamespace(address=self.ready["inbox_listen"], url=f"{url.scheme}://{url.netloc}")
        return Browser(inbox, {"Origin": "null", "Sec-Fetch-Site": "same-origin",  # type: ignore[arg-type]
                               "X-Forwarded-For": client or f"2001:db8:{next(self.numbers):x}::1"})

    def requests(self) -> list[pathlib.Path]:
        return sorted(path for path in (self.dir / "editor" / "inbox").glob("*") if path.suffix != ".count")


def send_request(browser: Browser, listing: str, **changes: str) -> Page:
    """Fill in the form; the result is the status page, or the form with an error."""
    form = browser.get("/request", {"id": listing})
    terms = {"category": "research"} if form.all("#statement") else {}
    terms.update({"accept": "yes"} if form.all("#accept") else {})
    return form.submit("Send the request", {**FIELDS, **terms, **changes})


def send_application(browser: Browser, **changes: str) -> Page:
    """Likewise, apply for membership."""
    return browser.get("/apply").submit("Send the application", {**APPLICATION, **changes})
