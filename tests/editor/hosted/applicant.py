"""A hosted applicant that prepares drafts before its admission."""
from __future__ import annotations

from client import SECRET_HEADER, USER_HEADER, Browser, Page, Site
from hosted.enrolling import Key
from hosted.tenancy import routes, upload
from uploading import review

TABLE = "id,title,description\nrice,Rice in {0},Yields\nwells,Wells in {0},Depths\n"


class Applicant:
    def __init__(self, site: Site, name: str) -> None:
        self.site, self.name, self.base = site, name, f"/hosted/{name}"
        self.browser = Browser(site, {USER_HEADER: "bo", SECRET_HEADER: site.secret})
        self.key = Key(site, name)
        site.fedcat("host", "invite", f"{name}=Water Network,country=MW")
        site.fedcat("editor", "invite", "bo", "--role", "approver", "--proxy", "--member", name)
        page = self.get("/key/new?keeper=browser")
        self.federation = bytes.fromhex(page.all("div.key")[0].attrs["data-federation"])
        self.token = page.form("/key/join").fields["_token"]

    def get(self, path: str) -> Page:
        return self.browser.get(self.base + path)

    def post(self, path: str, **fields: str) -> Page:
        return self.browser.post(self.base + path, {"_token": self.token, **fields})

    def request(self, key: Key) -> str:
        return key.request(self.federation, name=self.name)

    def prepare(self) -> Page:
        assert self.post("/key/join", request=self.request(self.key)).all("#prepare")
        return review(upload(self.browser, self.name, TABLE.format(f"only-{self.name}")))

    def admit(self, key: Key) -> None:
        file = self.site.work / "request.txt"
        file.write_text(self.request(key))
        self.site.fedcat("charter", "propose", "--admit-request", file, "--yes")

    def pages(self, draft: str, listing: str = "rice") -> dict[str, Page]:
        return {path: self.get(f"{path}?id={listing}") for method, path, role in routes(draft)
                if method == "GET" and role != "none"}
