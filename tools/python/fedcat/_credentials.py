"""Secrets for the Authorization header, each of which belongs to one origin.

    credentials = Credentials({"https://files.example.org": "Bearer abc"})
    credentials.of("https://files.example.org:443/a.csv")   # the secret
    credentials.of("https://files.example.org:8443/a.csv")  # None

A secret is kept in an object that does not show it, so that tracebacks with local variables are safe to share.
tools/command/get/credentials.c has the same rules.
"""
import ipaddress
import re
from collections.abc import Callable, Mapping
from typing import Any
from urllib.parse import quote, urlsplit

SECRET_BYTES_MAX = 8000
Origin = tuple[str, str, int]


def is_loopback(host: str) -> bool:
    try:
        return host == "localhost" or ipaddress.ip_address(host).is_loopback
    except ValueError:
        return False


def origin_of(url: str) -> Origin | None:
    """The scheme, host and port of a URL; None unless it may get a secret."""
    try:
        parts = urlsplit(url)
        host = (parts.hostname or "").encode("idna").decode()
        port = parts.port or (443 if parts.scheme == "https" else 80)
    except ValueError:
        return None
    is_safe = parts.scheme == "https" or (parts.scheme == "http" and is_loopback(host))
    return (parts.scheme, host, port) if is_safe and host and "@" not in parts.netloc else None


class Secret:
    """The value of an Authorization header."""

    __slots__ = ("reveal",)

    def __init__(self, value: str) -> None:
        self.reveal: Callable[[], str] = lambda: value

    def is_valid(self) -> bool:
        return isinstance(self.reveal(), str) and len(self.reveal()) <= SECRET_BYTES_MAX and bool(
            re.fullmatch("[!-~]([ -~]*[!-~])?", self.reveal()))

    def hide(self, text: str) -> str:
        """Remove the secret from a server's text, because some servers repeat a header that they refuse."""
        for form in self.reveal().split(" ", 1)[-1], quote(self.reveal().split(" ", 1)[-1], safe=""):
            text = text.replace(form, "[hidden]")
        return text

    def __repr__(self) -> str:
        return "<secret>"

    def __reduce__(self) -> Any:
        raise TypeError("a token cannot be pickled; call fedcat.publisher() in the other process")


class Credentials:
    """The secrets that the user has given to connect(). A pickled copy has none."""

    def __init__(self, given: Mapping[str, str] | None = None) -> None:
        self._secrets: dict[Origin, Secret] = {}
        self.problem = "" if given is None else self._add(given)

    def _add(self, given: Mapping[str, str]) -> str:
        """Return the problem, or "". It quotes nothing, because a key may be a misplaced secret."""
        if not isinstance(given, Mapping):
            return 'expected a dictionary such as {"https://files.example.org": "Bearer ..."}'
        for name, value in given.items():
            origin = origin_of(name) if isinstance(name, str) else None
            if origin is None or not re.fullmatch("[A-Za-z]+://[^/?#]+/?", name):
                return "each key must be an origin such as https://files.example.org; http:// is only for loopback"
            if origin in self._secrets:
                return "an origin is named twice"
            self._secrets[origin] = Secret(value)
            if not self._secrets[origin].is_valid():
                return 'each value must be one line of ASCII, such as "Bearer ...", of at most 8,000 characters'
        return ""

    def of(self, url: str) -> Secret | None:
        origin = origin_of(url)
        return self._secrets.get(origin) if origin else None

    def __reduce__(self) -> Any:
        return Credentials, ()

    def __deepcopy__(self, memo: object) -> "Credentials":
        return self
