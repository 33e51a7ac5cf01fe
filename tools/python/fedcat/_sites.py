"""The sites that the caller has named, and the choice of one that works.

Sites.attempt() runs a whole operation, such as a search, on the current site. If that site is down or lags, the
operation starts again on the next, which then stays current. No site gets a query before its charter has been verified.
Any other failure is raised at once: asking elsewhere would hide a forgery.
"""
import sys
from collections.abc import Callable
from typing import Any, TypeVar

from ._charter import Charter
from ._errors import DownloadError, Error, VerificationError, require, warn
from ._http import RETRIED, UNAVAILABLE, Node
from ._pages import find_node, read_charter
from ._trust import Trust

SPARE_TIMEOUT_S = 3
Result = TypeVar("Result")


class Sites:
    charter: Charter  # the newest one that was accepted

    def __init__(self, urls: list[str], private: bool, pin: str | None, trust: Trust) -> None:
        # The federation is remembered for the given URL, which may be a member's site.
        self.given = list(dict.fromkeys(Node(url, private).url for url in urls))
        self.private, self._pin, self._trust = private, pin, trust
        self._current = 0, ""  # an index into `given`, and the URL of its node
        self._federation = ""
        self.attempt(lambda node: None)
        # Report a wrong spare site now, and not when it is needed.
        for url in self.given[self._current[0] + 1:]:
            try:
                self._require_same_federation(url, find_node(Node(url, private, (), SPARE_TIMEOUT_S))[1])
            except Error as error:
                if isinstance(error, VerificationError) and not error._is_outage:
                    raise

    @property
    def url(self) -> str:
        return self._current[1]

    def _require_same_federation(self, url: str, charter: Charter) -> None:
        """A site that is down still counts, with the federation that is remembered for it."""
        remembered = [] if self._pin else [self._trust.federation_at(other) for other in self.given if other != url]
        for federation in self._federation, *remembered:
            require(federation in ("", charter.federation),
                    f"{url} belongs to federation {charter.federation}, but another of the sites to {federation}; "
                    "name only sites of one federation")

    def _require_pin(self, charter: Charter) -> None:
        try:
            charter.expect(self._pin if self._pin is not None else self._federation or None)
        except VerificationError as error:
            error._is_lag = self._trust.precedes(charter, self._pin or "")
            raise

    def _enter(self, index: int, site: Node) -> Node:
        node, charter = find_node(site)
        self._require_same_federation(site.url, charter)
        self._require_pin(charter)
        if self._trust.accept_charter(site.url, charter, self._pin) and not (self._pin or self._federation):
            print(f"First use of {site.url}. Compare its federation id with the one on the Network page (/status) "
                  f"of a site that you trust: {charter.federation}", file=sys.stderr)
        self.charter, self._federation, self._current = charter, charter.federation, (index, node.url)
        return node

    def refresh(self, node: Node) -> Charter:
        """Fetch the charter again, because a notebook may outlive a key rotation."""
        data = read_charter(node)
        charter = self.charter if data == self.charter.data else Charter(data)
        self._require_pin(charter)
        self._trust.accept_charter(self.given[self._current[0]], charter, None)
        self.charter = charter
        return charter

    def _run(self, operation: Callable[[Node], Result], node: Node) -> Result:
        try:
            return operation(node)
        except Error as error:
            if error._status and not error._is_outage and len(self.given) > 1:
                read_charter(node)  # raises an outage if the 403 or 404 is from a page that replaces the whole site
            raise

    def attempt(self, operation: Callable[[Node], Result]) -> Result:
        """Return the result from the first site that neither is down nor lags."""
        first, url = self._current
        lags: dict[str, Error] = {}
        outages: list[Error] = []
        for step in range(len(self.given)):
            index = (first + step) % len(self.given)
            # Only the last site is worth waiting for.
            retried = RETRIED if step == len(self.given) - 1 else set(RETRIED) - set(UNAVAILABLE)
            try:
                result = self._run(operation, Node(url, self.private, retried) if url and step == 0
                                   else self._enter(index, Node(self.given[index], self.private, retried)))
            except Error as error:
                if error._is_lag:
                    lags[self.given[index]] = error
                elif error._is_outage:
                    outages.append(error)
                else:
                    raise
            else:
                for site in lags:
                    warn(f"skipped {site}, because its charter or checkpoint is older than one seen before")
                return result
        if len(outages) > 1 and not lags:
            raise DownloadError("no site is available: " + "; ".join(map(str, outages))) from outages[0]
        raise [*lags.values(), *outages][0]

    def read(self, path: str, limit: int) -> bytes:
        return self.attempt(lambda node: node.read(path, limit))

    def json(self, path: str) -> dict[str, Any]:
        return self.attempt(lambda node: node.json(path))
