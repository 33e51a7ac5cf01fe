"""The part of a hosted member's browser that signs drafts."""
from __future__ import annotations

import base64
import json
import time
from typing import Any

from client import Page, Site
from signing import MEMBER, PUT, WITHDRAW, Log, pack, sha


class Signer(Log):
    def __init__(self, site: Site, member: str, index: int) -> None:
        seed = (site.dir.parent / member / "member.key").read_text().split()[-1]
        super().__init__(site.json("status")["federation"]["id"], member, index, bytes.fromhex(seed))
        inbox = {"inbox": f"{site.ready['inbox']}/hosted/{member}"} if "inbox" in site.ready else {}
        self.add(MEMBER, "details", {"host": site.member, "interval": 30, **inbox})  # sent with the first listings

    def append(self, *fields: Any) -> None:
        """Use the current time, and take a body of bytes as already encoded."""
        kind, name, _, prev, salt, body = fields
        head = b"\x96" + b"".join(map(pack, (kind, name, int(time.time()), prev, salt)))
        self.entries.append(head + (body if isinstance(body, bytes) else pack(body)))
        self.leaves.append(sha(b"\0", self.entries[-1]))

    def complete(self, page: Page) -> None:
        """Sign the draft of a page, unless it needs no signature."""
        for form in (form for form in page.forms if form.action.endswith("/sign")):
            while changes := json.loads(form.submit().body).get("changes"):
                for change in changes:
                    if change.get("eraseOlder"):
                        self.add(WITHDRAW, change["id"], {"erase": True})
                    if change["type"] == "put":
                        self.add(PUT, change["id"], base64.b64decode(change["body"]))
                    else:
                        self.add(WITHDRAW, change["id"], {k: change[k] for k in ("erase", "reason") if k in change})
                answer = page.browser.post(f"/hosted/{self.member}/signing/batch", {
                    "_token": form.fields["_token"], "bundle": base64.b64encode(self.batch()).decode()})
                assert answer.status == 200, answer
