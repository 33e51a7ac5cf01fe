"""A company's key in a browser: the real signer runs in Node.js, and reaches the editor through a test's session."""
from __future__ import annotations

import json
import pathlib
import subprocess

from client import Page
from usual.federation import Company


class BrowserKey:
    """Each use starts on a new device, which has only the recovery file."""

    def __init__(self, company: Company, recovery: str | None = None) -> None:
        """Without a recovery file, create a key."""
        self.company, self.recovery = company, recovery
        self.recovery = recovery or self.run()
        self.public: str = json.loads(self.recovery)["publicKey"]

    def run(self, draft: dict[str, object] | None = None) -> str:
        company = self.company
        identity = {"federation": company.host.json("status")["federation"]["id"], "member": company.name}
        with subprocess.Popen(["node", pathlib.Path(__file__).with_suffix(".mjs")], text=True,
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE) as signer:
            assert signer.stdin and signer.stdout
            message: object = {"identity": identity, "recovery": self.recovery, "draft": draft}
            while True:
                print(json.dumps(message), file=signer.stdin, flush=True)
                asked = json.loads(signer.stdout.readline())
                if "result" in asked:
                    return str(asked["result"])
                page = (company.post(asked["path"], **asked["fields"]) if "fields" in asked
                        else company.get(asked["path"]))
                message = {"status": page.status, "body": page.body.decode()}

    def publish(self, review: Page) -> None:
        page = review.form("/publish").submit({"number": "1"} if review.all("#number") else {})
        self.sign(page)
        assert "Changes published" in review.browser.get(review.path).text

    def sign(self, approved: Page) -> None:
        form = approved.form("/sign")
        self.run({"path": form.action.removeprefix(self.company.base), "fields": {"digest": form.fields["digest"]}})
