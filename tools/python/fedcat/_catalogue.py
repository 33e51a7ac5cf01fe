"""Connecting to a node, searching, and fetching verified listings."""
import os
import re
import sys
import time
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from urllib.parse import quote, unquote, urlencode

from ._charter import Charter
from ._checkpoint import DAY_S
from ._credentials import Credentials
from ._dataset import Dataset
from ._display import plain, table
from ._encoding import lookup
from ._errors import AccessError, DownloadError, Error, NotFoundError, outage, require, warn
from ._folder import Folder, PathLike, verify
from ._frame import import_pandas
from ._http import Node, require_public
from ._now import Comparison, compare
from ._pages import Page, find_node, read_page
from ._receipt import PUT, RECEIPT_BYTES_MAX, Receipt, read_receipt
from ._sites import Sites
from ._trust import Trust

PAGE_HITS_MAX = 100
ENTRY_ERRORS = {409: AccessError, 410: NotFoundError}
AMBIGUOUS_ID = re.compile(r"^\.\.?$|\.(bib|ris|csl\.json|datacite\.xml|croissant\.json)$")
HIT_FIELDS = ("member", "id", "title", "licence", "modified")
FRAME_FIELDS = (*HIT_FIELDS, "publisher", "formats", "url", "place", "locality", "partial_match", "period", "access",
                "fee")


@dataclass(frozen=True)
class Hit:
    """An unverified search result. `data` has all fields of the HTTP API."""
    member: str
    id: str
    title: str
    licence: str = field(repr=False)
    modified: str = field(repr=False)
    data: dict[str, Any] = field(repr=False, compare=False)

    @property
    def semantic(self) -> bool:
        """Whether the hit was added because it is similar in meaning."""
        return self.data.get("semantic") is True

    @property
    def partial_match(self) -> bool:
        """Whether the hit lacks one of the query's words, places or periods."""
        return self.data.get("partial_match") is True


def _gone(name: str, entry: int) -> NotFoundError:
    return NotFoundError(f"the cited version (entry {entry}) of {name!r} is not stored here: it may have been pruned, "
                         "erased or revoked; try another node, or use a saved receipt")


def _frame_row(hit: Hit, site: str) -> list[Any]:
    def joined(key: str) -> str:
        return ", ".join(plain(str(item)) for item in lookup(hit.data, list[Any](), key))

    # A trailing space tells the node that a suffix such as ".bib" belongs to the id.
    url = f"{site}/listing/{hit.member}/{quote(hit.id, safe='')}" + ("%20" if AMBIGUOUS_ID.search(hit.id) else "")
    return [*(getattr(hit, key) for key in HIT_FIELDS), plain(lookup(hit.data, "", "publisher")), joined("formats"),
            url, joined("place"), plain(lookup(hit.data, "", "locality")), hit.partial_match,
            *(plain(lookup(hit.data, "", *keys)) for keys in (["temporal"], ["use", "availability"], ["fee"]))]


def _shown_title(hit: Hit) -> str:
    machine = plain(lookup(hit.data, "", "title_translation", "text"))
    return f"{machine} (machine translation of: {hit.title})" if machine else hit.title


class Results(list[Hit]):
    """Search results. `total` counts all full matches in the catalogue, and `more` the partial ones.

    `facets` and `facet_totals` are those of the HTTP API, and are empty unless the search asked for facets.
    """
    total = 0
    more = 0
    _site = ""

    def __init__(self, hits: Iterable[Hit] = ()) -> None:
        super().__init__(hits)
        self.facets: dict[str, Any] = {}
        self.facet_totals: dict[str, int] = {}

    def to_pandas(self) -> Any:
        return import_pandas().DataFrame([_frame_row(hit, self._site) for hit in self], columns=FRAME_FIELDS)

    def _repr_html_(self) -> str:
        return table("Search results", [f"Shown: {len(self):,}. Full matches: {self.total:,}."],
                     ["", "Dataset", "Title", "Licence", "Modified"],
                     ([i, f"{hit.member}/{hit.id}",
                       _shown_title(hit)
                       + (" (similar in meaning)" if hit.semantic else " (partial match)" * hit.partial_match),
                       hit.licence, hit.modified[:10]]
                      for i, hit in enumerate(self)))


def _parameter(name: str, value: Any) -> Any:
    if isinstance(value, bool):
        return "yes" if value else "no"
    return ",".join(map(str, value)) if name in ("bbox", "facets") and not isinstance(value, str) else value


def _path(owner: str, local: str) -> str:
    return f"{owner}/{quote(local, safe='')}" + ("%20" if local in (".", "..") else "")


class Catalogue:
    """A federation's catalogue, as served by one site at a time. Use connect() to create it."""

    def __init__(self, sites: Sites, trust: Trust, cache: Path, lang: str | None, credentials: Credentials) -> None:
        self._sites, self._trust, self._cache, self._lang, self._credentials = sites, trust, cache, lang, credentials
        self.name, self.federation = sites.charter.name, sites.charter.federation
        self._shown_url = ""

    @property
    def url(self) -> str:
        """The URL of the node that is in use. Assign another to change the links of results, but not the requests."""
        return self._shown_url or self._sites.url

    @url.setter
    def url(self, url: str) -> None:
        self._shown_url = url

    @property
    def sites(self) -> list[str]:
        """The federation's public sites, as the node reports them. Only those given to connect() are contacted."""
        members = lookup(self._sites.json("/api/v1/members"), list[Any](), "members")
        urls = (plain(lookup(member, "", "details", "url")).rstrip("/") for member in members
                if lookup(member, "", "standing") == "member" and lookup(member, True, "has_node"))
        return list(dict.fromkeys(filter(None, urls)))

    def search(self, query: str = "", *, limit: int | None = 20, **filters: Any) -> Results:
        """Return up to `limit` hits, including partial matches, or with None the `total` full matches.

        Datasets with equal titles are separate hits.
        Filters are those of the HTTP API: country="KE", format=["csv", "xlsx"].
        With facets=["format", "country"], the result's `facets` counts their values.
        With semantic=True, a node may add hits that are only similar in meaning; see Hit.semantic.
        """
        return self._sites.attempt(lambda node: self._search(node, query, limit, filters))

    def _search(self, node: Node, query: str, limit: int | None, filters: dict[str, Any]) -> Results:
        """All pages come from one node, because no other accepts its cursors."""
        only_full = limit is None and filters.get("translate") != "only"  # that list counts all its hits
        limit = sys.maxsize if limit is None else limit
        parameters: dict[str, Any] = {
            "q": query, "limit": min(max(limit, 1), PAGE_HITS_MAX), "lang": self._lang or "", "like": "all",
            **{name: _parameter(name, value) for name, value in filters.items() if value is not None}}
        results = Results()
        results._site = self._shown_url or node.url
        cursors = {""}
        while len(results) < limit or "facets" in parameters:
            page = node.json("/api/v1/search?" + urlencode(parameters, doseq=True))
            if parameters.pop("facets", None):  # they count all pages
                results.facets = lookup(page, dict[str, Any](), "facets")
                results.facet_totals = lookup(page, dict[str, int](), "facet_totals")
            hits = lookup(page, list[Any](), "hits")
            results.total = max(results.total, lookup(page, 0, "total"))
            results.more = max(results.more, lookup(page, 0, "more"))
            wanted = [Hit(data=hit, **{key: plain(lookup(hit, "", key)) for key in HIT_FIELDS})
                      for hit in hits[:limit - len(results)]]
            if only_full:
                wanted = [hit for hit in wanted if not hit.partial_match and not hit.semantic]
            results.extend(wanted)
            if (note := plain(lookup(page, "", "note"))) and len(cursors) == 1:
                warn(note, UserWarning)
            if page.get("partial"):
                warn("the node's search index is incomplete; repeat the search later")
            if len(wanted) < len(hits) and len(results) >= results.total:
                break  # a weak full match can follow partial ones, so the count decides
            parameters["cursor"] = lookup(page, "", "cursor")
            offset = int(parameters.pop("offset", 0)) + len(hits)
            if hits and parameters.get("translate") == "only" and offset < results.total:
                parameters.update(offset=offset, cursor="")  # this list has no cursor
            elif not hits or parameters["cursor"] in cursors:
                break
            cursors.add(parameters["cursor"])
        return results

    def _check_site(self, page: Page) -> None:
        """Another federation may use the same names for other data."""
        if page.site in (self.url, *self._sites.given):
            return
        for member in lookup(self._sites.json("/api/v1/members"), list[Any](), "members"):
            if (lookup(member, "", "name"), lookup(member, "", "details", "site")) == (page.member, page.site):
                return
        try:
            if not self._sites.private:
                require_public(page.site)
            is_ours = find_node(Node(page.site, self._sites.private))[1].federation == self.federation
        except (AccessError, DownloadError) as error:
            warn(f"cannot confirm that {page.site!r} belongs to this federation: {error}")
            return
        except Error:
            is_ours = False
        if not is_ours:
            raise ValueError(f"{page.site!r} is not a site of this federation; connect to it, or give MEMBER/ID")

    def dataset(self, name: str | Hit, *, entry: int | str | None = None) -> Dataset:
        """Fetch and verify the listing of "MEMBER/ID", of a search result, of a citation's URN, or of a page's URL.

        `entry` is the number of an exact version, or the "N-HASH" of a citation. The default is the current version.
        """
        name = f"{name.member}/{name.id}" if isinstance(name, Hit) else name
        number = None if entry is None else str(entry)
        if page := read_page(name):
            self._check_site(page)
            name, number = f"{page.member}/{page.id}", page.entry if number is None else number
        elif urn := re.fullmatch("urn:fedcat:([0-9a-f]{64}):([^:]+):(.+)", name):
            if urn[1] != self.federation:
                raise ValueError(f"the URN belongs to federation {urn[1]}; connect to one of its sites")
            name = f"{urn[2]}/{unquote(urn[3])}"
        owner, _, local = name.partition("/")
        if not local or ":" in owner:
            raise ValueError(f"invalid dataset name {name!r}: expected MEMBER/ID, or the URL of a dataset's page")
        if number is not None and not re.fullmatch("[1-9][0-9]{0,17}(-[0-9a-fA-F]{32})?", number):
            raise ValueError(f"invalid entry {number!r}: expected a number from 1, or the N-HASH of a citation")
        return self._sites.attempt(lambda node: self._dataset(node, owner, local, (number or "").lower()))

    def _saved_receipt(self, saved: object) -> Receipt:
        if isinstance(saved, (str, os.PathLike)) and not isinstance(saved, Folder):
            path = Path(saved).expanduser()
            if path.is_file():
                with path.open("rb") as stream:
                    saved = stream.read(RECEIPT_BYTES_MAX + 1)
            else:
                saved = verify(path, federation=self.federation, ignore_missing=True)
        if isinstance(saved, bytes):
            return read_receipt(saved, self._sites.attempt(self._sites.refresh))
        if not isinstance(saved, (Folder, Receipt)):
            raise TypeError(f"cannot compare a value of type {type(saved).__name__}; "
                            "give a saved folder or a receipt, or the path of either")
        return saved.receipt if isinstance(saved, Folder) else saved

    def compare(self, saved: Folder | Receipt | PathLike | bytes) -> Comparison:
        """Compare a saved folder or receipt with the verified current version, as `fedcat verify --url` does.

        `saved` is the path of either, a receipt's bytes, or the result of download(), verify() or verify_receipt().
        """
        old = self._saved_receipt(saved)
        if old.kind != PUT:
            raise ValueError("the receipt contains no listing")
        charter, now, _ = self._sites.attempt(lambda node: self._receipt(node, old.member, old.id, ""))
        return compare(read_receipt(old.data, charter), now)  # this charter may have revoked the saved entry

    def _dataset(self, node: Node, owner: str, local: str, entry: str) -> Dataset:
        charter, receipt, is_checked = self._receipt(node, owner, local, entry)
        name = f"{owner}/{local}"
        if receipt.claim == "absent":
            raise NotFoundError(f"{owner} has no dataset {local!r}")
        if receipt.kind != PUT:
            raise NotFoundError(f"{name!r} was withdrawn: {plain(lookup(receipt.body, 'no reason given', 'reason'))}")
        return Dataset(self._sites, _path(owner, local), charter, receipt, is_checked, self._cache, self._lang or "en",
                       self._credentials)

    def _receipt(self, node: Node, owner: str, local: str, pin: str) -> tuple[Charter, Receipt, bool]:
        """Fetch and verify the receipt of "N" or "N-HASH", or the newest for "". Also say whether it is consistent."""
        number, _, digits = pin.partition("-")  # every release accepts the number, and the receipt proves the hash
        entry = int(number or 0)
        name, charter = f"{owner}/{local}", self._sites.refresh(node)
        if owner not in charter.members:
            raise NotFoundError(f"the federation has no member {owner!r}")
        if charter.delisted & {(owner, None), (owner, local)}:
            raise AccessError(f"the federation's council has delisted {name!r}")
        member = charter.members[owner]
        base = self._trust.base(charter, member)
        path, query = _path(owner, local), f"?entry={entry}" if entry else ""
        if self._is_invalid(node, path + query):
            raise NotFoundError(f"the node reports that {name!r} of {plain(member.title)} is not a valid listing")
        try:
            receipt = read_receipt(node.read(f"/api/v1/listings/{path}/receipt{query}", RECEIPT_BYTES_MAX), charter)
        except Error as error:
            if error._is_hole:
                raise outage(DownloadError(f"{name!r} is unavailable: the node lacks its text after a cut-off; "
                                           "try another node, or ask the member to publish it again")) from None
            if digits and error._status in (404, 410):
                raise _gone(name, entry) from None
            if entry and error._status in ENTRY_ERRORS:
                raise ENTRY_ERRORS[error._status](*error.args) from None
            if isinstance(error, NotFoundError) and not entry:
                error._is_lag = base[0] > 0  # a node with any checkpoint of this member would prove the absence
            raise
        is_wanted = receipt.entry == entry if entry else receipt.claim in ("current", "withdrawn", "absent")
        require((receipt.member, receipt.id) == (owner, local) and is_wanted,
                f"the node's receipt is not for {f'entry {entry}' if entry else 'the current version'} of {name!r}; "
                "use another node")
        if digits and receipt.pin != pin:
            raise _gone(name, entry)
        is_checked = self._trust.accept_checkpoint(charter, member, base, receipt.checkpoint,
                                                   lambda tile: node.read(f"/log/{owner}/{tile}", 1 << 16))
        if receipt.attested is None or receipt.attested < time.time() - 2 * DAY_S:
            warn(f"{owner} has not confirmed its log in the last two days, so {name!r} may be out of date")
        if member.state != "active":
            warn(f"the member {owner} is {member.state}")
        return charter, receipt, is_checked

    def _is_invalid(self, node: Node, path: str) -> bool:
        """Ask the node, which has the rules for listings. A false answer is no worse than a refusal to answer."""
        try:
            node.read(f"/api/v1/listings/{path}")
        except Error as error:
            if error._is_outage and len(self._sites.given) > 1:
                raise
            return error._status == 422
        return False

    def __repr__(self) -> str:
        return f"<Catalogue {self.name!r} at {self.url}>"

    def _repr_html_(self) -> str:
        return table(self.name, [self.url, f"Federation id: {self.federation}"], ["Member", "Name"],
                     ([each.name, each.title] for each in self._sites.charter.members.values()))


def _user_directory(kind: str, unix: str, macos: str) -> Path:
    if configured := os.environ.get(f"XDG_{kind.upper()}_HOME"):
        return Path(configured, "fedcat", "python")
    if sys.platform == "win32":
        return Path(os.environ.get("LOCALAPPDATA") or Path.home(), "fedcat", kind)
    return Path(Path.home(), macos if sys.platform == "darwin" else unix, "fedcat", "python")


def connect(url: str | Iterable[str], *, federation: str | None = None, private_addresses: bool = False,
            lang: str | None = None, state_dir: PathLike | None = None, cache_dir: PathLike | None = None,
            credentials: Mapping[str, str] | None = None) -> Catalogue:
    """Connect to any node of a federation, and verify its charter.

    `url` may also be that of a member's site, or of a dataset's page.
    With a list of URLs, the next site takes over whenever one is down or out of date.
    `federation` is a trusted federation id, or the hash of any amendment that the charter must contain.
    Without it, the first id seen at this URL is required from then on.
    `private_addresses` allows downloads from private networks. `lang` is the language of queries and titles.
    `credentials` gives the Authorization header for files at an origin: {"https://files.example.org": "Bearer ..."}.
    """
    secrets = Credentials(credentials)
    del credentials  # a traceback may show local variables
    if secrets.problem:
        raise ValueError(f"invalid credentials: {secrets.problem}")
    state = Path(state_dir or _user_directory("state", ".local/state", "Library/Application Support"))
    cache = Path(cache_dir or _user_directory("cache", ".cache", "Library/Caches"))
    urls = [page.site if (page := read_page(each)) else each for each in ([url] if isinstance(url, str) else url)]
    if not urls:
        raise ValueError("the list of URLs is empty; name at least one site")
    trust = Trust(state.expanduser().absolute())
    return Catalogue(Sites(urls, private_addresses, federation, trust), trust, cache.expanduser().absolute(), lang,
                     secrets)
