"""Read the public pages of a site's node."""
import unicodedata
import urllib.parse

from client import Browser, Page, Site


def portal(site: Site) -> Browser:
    """A browser for the pages of the node."""
    node = Site.__new__(Site)
    node.address = dict(line.split()[:2] for line in (site.dir / "addresses").read_text().splitlines())["http"]
    node.url = f"http://{node.address}"
    return Browser(node)


def mails(page: Page, selector: str = "#report") -> list[tuple[str, dict[str, str]]]:
    """The recipient and the headers of each mailto link."""
    urls = [urllib.parse.urlsplit(a.attrs.get("href", "")) for a in page.all(selector)[0].all("a")]
    return [(urllib.parse.unquote(url.path), dict(urllib.parse.parse_qsl(url.query)))
            for url in urls if url.scheme == "mailto"]


def listing_page(site: Site, name: str) -> Page:
    return portal(site).get("/listing/nbs/" + urllib.parse.quote(name, safe=""))


def snippets(page: Page) -> list[str]:
    found = [code.raw_text().strip() for section in page.all("#snippets") for code in section.all("code")]
    assert not [c for c in "".join(found) if unicodedata.category(c) in ("Cc", "Cf") and c != "\n"], found
    return found
