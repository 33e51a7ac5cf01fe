"""The plain-text citation of a verified listing, as catalog/export/cite.c writes it."""
import re
from typing import Any
from urllib.parse import quote

from ._display import plain
from ._encoding import lookup
from ._files import best_text
from ._receipt import Receipt

DOI = re.compile(r'(?:https?://)?(?:dx\.)?(?:www\.)?(?:doi\.org/)?(?:doi:)?(10\.[0-9.]{4,}/[^\s<>"]+)', re.IGNORECASE)


def _name(agent: Any) -> str:
    return (best_text(lookup(agent, dict[str, Any](), "name")) or lookup(agent, "", "id")
            or lookup(agent, "", "email") or lookup(agent, "", "url"))


def _site(agent: Any) -> str:
    """The web address in the short form "example.org"; empty if there is none."""
    matches = (re.match(r"https?://(?:www\.)?(.*)", lookup(agent, "", key)) for key in ("url", "id"))
    sites = (match[1].rstrip("/#") for match in matches if match)
    return next((site for site in sites if 0 < len(site.encode()) < 256), "")


def _author(agent: Any) -> str:
    """The name, with the family name first if the source gives its parts."""
    def part(keys: str) -> str:
        texts = (lookup(value, "") or lookup(value, "", "@value")
                 for key, value in lookup(agent, dict[Any, Any](), "extra").items()
                 if re.split("[:/#]", str(key))[-1] in keys.split())
        return next(filter(None, texts), "")

    family = part("family familyName family_name family-name lastName last_name surname")
    given = part("given givenName given_name given-name firstName first_name")
    if not family or not given or part("nameType") == "Organizational":
        return _name(agent)
    family = f"{part('non-dropping-particle dropping-particle')} {family}".strip()
    return ", ".join(filter(None, (family, given, part("suffix name-suffix"))))


def _address(listing: dict[str, Any], local_id: str, page: str) -> str:
    landing = lookup(listing, "", "landingPage")
    for text in (*lookup(listing, list[Any](), "identifier"), landing, lookup(listing, "", "extra", "@id"), local_id):
        if doi := DOI.fullmatch(lookup(text, "")):
            return "https://doi.org/" + quote(re.sub("%(?![0-9A-Fa-f]{2})", "%25", doi[1]), "%/:=&@!$'()*+,;")
    url = landing or lookup(next(iter(lookup(listing, list[Any](), "page")), ""), "")
    return url if url.lower().startswith(("http://", "https://")) else page


def cite(receipt: Receipt, member_title: str, page: str) -> str:
    """`page` is the URL of the current version's page, or else the URN."""
    listing, local_id = receipt.body, receipt.id
    agent, creators = lookup(listing, dict[str, Any](), "publisher"), lookup(listing, list[Any](), "creator")
    publisher = best_text(lookup(agent, dict[str, Any](), "name")) or _site(agent) or member_title
    address = _address(listing, local_id, page)
    has_doi = bool(DOI.fullmatch(address))
    authors = "; ".join(_author(each) or publisher for each in creators) or publisher
    source = "" if [_name(each) or publisher for each in creators] in ([], [publisher]) else f"{publisher}. "
    if not has_doi and member_title.encode().lower() not in publisher.encode().lower():
        source += f"{member_title}. "
    pinned = f"{page.partition('?')[0]}?entry={receipt.pin}"
    if page.startswith("urn:"):
        source = f"Catalogue entry {receipt.pin}. {source}"
    else:
        address = pinned if address == page else f"{address} Cited version: {pinned}"
    year = (lookup(listing, "", "issued") or lookup(listing, "", "modified"))[:4]
    title = best_text(listing.get("title")) or local_id
    if version := lookup(listing, "", "version"):
        title += f" (Version {version})"
    return re.sub(" +", " ", plain(f"{authors} ({year or 'n.d.'}). {title} [Data set]. {source}{address}"))
