"""HTTP requests with redirects, retries and the private-address guard."""
import base64
import functools
import http.client
import ipaddress
import json
import re
import socket
import ssl
import time
import urllib.request
from collections.abc import Container, Iterable, Iterator
from contextlib import closing, contextmanager, suppress
from typing import Any, NamedTuple
from urllib.parse import SplitResult, quote, unquote, urljoin, urlsplit

from ._credentials import Secret, is_loopback, origin_of
from ._encoding import lookup
from ._errors import AccessError, DownloadError, NotFoundError, outage

TIMEOUT_S = 60
NODE_RESPONSE_S_MAX = 900
WAIT_S_MAX = 60
REDIRECTS_MAX = 10
MEMBERS_BYTES_MAX = 256 << 20  # 4,096 members with the largest details
TRIES = 5
BLOCK_BYTES = 1 << 18
URL_CHARACTERS = "%/:?#=&@!$'()*+,;[]"
RETRIED = (202, 408, 425, 429, 500, 502, 503, 504)
UNAVAILABLE = (429, *range(500, 600))  # a CDN reports a dead origin as 521, 522, 523 or 530
ERRORS = {401: AccessError, 403: AccessError, 404: NotFoundError, 451: AccessError}
NAT64 = ipaddress.ip_network("64:ff9b::/96")
UNICAST = ipaddress.ip_network("2000::/3")
PROTOCOL_ASSIGNMENTS = ipaddress.ip_network("192.0.0.0/24")  # older Python versions treat most of it as global
LOCAL_DOMAINS = (".localhost", ".local", ".localdomain", ".internal", ".home.arpa", ".lan", ".corp", ".intranet",
                 ".svc", ".test")


class Interrupted(DownloadError):
    """The response ended early."""

    _is_outage = True


class Upload(NamedTuple):
    method: str
    body: Iterable[bytes]


def is_public(text: str) -> bool:
    address = ipaddress.ip_address(text)
    if isinstance(address, ipaddress.IPv4Address):
        return address.is_global and not address.is_multicast and address not in PROTOCOL_ASSIGNMENTS
    inner = ipaddress.IPv4Address(address.packed[12:]) if address in NAT64 else address.ipv4_mapped or address.sixtofour
    return is_public(str(inner)) if inner else address in UNICAST and address.is_global


def is_public_name(host: str) -> bool:
    """Classify a host that cannot be resolved, as node_url_is_private_host() does."""
    name = host.lower().removesuffix(".")
    with suppress(OSError):  # a proxy may drop the final dot of "0x7f.1.", and read the rest as an address
        return is_public(socket.inet_ntoa(socket.inet_aton(name)))
    return bool(re.fullmatch(r"[a-z0-9_-]+(\.[a-z0-9_-]+)+", name)) and not name.endswith(LOCAL_DOMAINS)


def _resolve(host: str, port: int, private: bool, has_proxy: bool) -> list[str]:
    try:
        found = [str(each[4][0]) for each in socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)]
    except socket.gaierror:
        if not has_proxy:
            raise
        found = []  # in some networks, only the proxy can resolve public names
    if not private and not (all(map(is_public, found)) if found else is_public_name(host)):
        raise AccessError(f"{host} is a private address; to allow it, use connect(..., private_addresses=True)")
    return found


def _proxy(scheme: str, host: str) -> SplitResult:
    settings = {} if urllib.request.proxy_bypass(host) else urllib.request.getproxies()
    general = settings.get("all", "")
    setting = settings.get(scheme, "" if general.startswith("socks") else general)
    return urlsplit(setting if "://" in setting else f"http://{setting}")


def require_public(url: str) -> None:
    """Raise AccessError if the host of a URL has a private address."""
    try:
        parts = urlsplit(url)
        host = parts.hostname or ""
        _resolve(host, parts.port or 443, False, bool(_proxy(parts.scheme, host).hostname))
    except (OSError, ValueError) as error:
        raise DownloadError(f"cannot fetch {url!r}: {error}") from error


def _dial(addresses: list[str], port: int, timeout_s: float) -> socket.socket:
    for address in addresses[:-1]:
        try:
            return socket.create_connection((address, port), timeout_s / 6)
        except OSError:
            continue
    return socket.create_connection((addresses[-1], port), timeout_s)


@functools.cache
def _tls() -> ssl.SSLContext:
    return ssl.create_default_context()


def _hide(secret: Secret | None, text: str) -> str:
    return secret.hide(text) if secret else text


def _exchange(connection: http.client.HTTPConnection, target: str, headers: dict[str, str], secret: Secret | None,
              upload: Upload | None) -> http.client.HTTPResponse:
    connection.putrequest(upload.method if upload else "GET", target)
    for name, value in ({"User-Agent": "fedcat-python", "Accept": "*/*"} | headers).items():
        connection.putheader(name, value)
    if secret:
        connection.putheader("Authorization", secret.reveal())
    connection.endheaders()
    # A server may refuse an upload without reading it. Its response then says more than the broken connection.
    with suppress(ConnectionError, ssl.SSLEOFError):
        for block in upload.body if upload else ():
            connection.send(block)
    return connection.getresponse()


@contextmanager
def send(url: str, private: bool, headers: dict[str, str], timeout_s: float, secret: Secret | None = None,
         upload: Upload | None = None) -> Iterator[http.client.HTTPResponse]:
    """Make one request, and yield its response of any status."""
    connection = None
    response: http.client.HTTPResponse | None
    try:
        parts = urlsplit(url)
        if parts.scheme not in ("http", "https") or not parts.hostname:
            raise ValueError("expected an http:// or https:// URL")
        is_secure, host = parts.scheme == "https", parts.hostname.encode("idna").decode()
        port = parts.port or (443 if is_secure else 80)
        target = quote((parts.path or "/") + (f"?{parts.query}" if parts.query else ""), URL_CHARACTERS)
        # Without TLS, a proxy would see the secret.
        proxy = urlsplit("") if secret and is_loopback(host) else _proxy(parts.scheme, host)
        addresses = [] if proxy.hostname and private else _resolve(host, port, private, bool(proxy.hostname))
        peer = (proxy.hostname, proxy.port or 80) if proxy.hostname else (host, port)
        connection = (http.client.HTTPSConnection(*peer, timeout=timeout_s, context=_tls()) if is_secure
                      else http.client.HTTPConnection(*peer, timeout=timeout_s))
        if proxy.hostname:
            if proxy.scheme != "http":
                raise ValueError("only http:// proxies are supported")
            basic = base64.b64encode(unquote(f"{proxy.username}:{proxy.password or ''}").encode()).decode()
            login = {"Proxy-Authorization": f"Basic {basic}"} if proxy.username else {}
            if is_secure:
                connection.set_tunnel(host, port, login)
            else:
                target, headers = f"http://{f'[{host}]' if ':' in host else host}:{port}{target}", headers | login
        else:
            # Connect to the checked addresses: a second DNS query could return others.
            connection.sock = _dial(addresses, port, timeout_s)
            connection.sock.settimeout(timeout_s)
            if is_secure:
                connection.sock = _tls().wrap_socket(connection.sock, server_hostname=host)
        response = _exchange(connection, target, headers, secret, upload)
    except BaseException as error:
        if connection:
            connection.close()
        if not isinstance(error, (OSError, ValueError, http.client.HTTPException)):
            raise
        kind = Interrupted if isinstance(error, (ConnectionResetError, TimeoutError)) else DownloadError
        failure = kind(_hide(secret, f"cannot {'upload to' if upload else 'fetch'} {url!r}: {error}"))
        failure._is_outage = isinstance(error, (OSError, http.client.HTTPException))
        if not secret:
            raise failure from error
        response = None  # raise it below, without the frames of http.client, whose variables have the secret
    if response is None or connection is None:
        raise failure
    with closing(connection), response:
        yield response


def number(response: http.client.HTTPResponse, header: str) -> int | None:
    text = response.headers.get(header, "").strip()
    return int(text) if re.fullmatch("[0-9]{1,19}", text) else None


def blocks(response: http.client.HTTPResponse) -> Iterator[bytes]:
    try:
        while block := response.read1(BLOCK_BYTES):
            yield block
    except (OSError, ValueError, http.client.HTTPException) as error:
        raise Interrupted(f"the transfer was interrupted: {error}; try again") from error
    if response.length:
        raise Interrupted("the transfer ended early; try again")


def parse_json(data: bytes) -> Any:
    """Decode JSON; None if it is invalid."""
    try:
        return json.loads(data)
    except (ValueError, RecursionError):
        return None


@contextmanager
def request(url: str, private: bool, headers: dict[str, str], node: str = "", retried: Container[int] = RETRIED,
            timeout_s: float | None = None, secret: Secret | None = None) -> Iterator[http.client.HTTPResponse]:
    """Yield a successful response. URLs below `node` may have a private address even without `private`.

    `secret` is for the origin of `url`, and follows no redirect to another.
    """
    redirects, tries, origin = 0, 1, origin_of(url)
    while True:
        is_at_node = node != "" and url.startswith(f"{node}/")
        with send(url, private or is_at_node, headers, timeout_s or TIMEOUT_S,
                  secret if origin and origin_of(url) == origin else None) as response:
            status, location = response.status, response.headers.get("Location")
            if status in (200, 203) or (status in (206, 416) and "Range" in headers):
                yield response
                return
            if status in (301, 302, 303, 307, 308) and location:
                try:
                    target = urljoin(url, quote(location, URL_CHARACTERS, encoding="latin-1"))
                    is_downgrade = urlsplit(url).scheme == "https" != urlsplit(target).scheme
                except ValueError as error:
                    raise DownloadError(f"{url!r} redirects to an invalid URL") from error
                if (redirects := redirects + 1) > REDIRECTS_MAX:
                    raise DownloadError(_hide(secret, f"too many redirects at {url!r}"))
                if is_downgrade:
                    raise DownloadError(_hide(secret, f"{url!r} redirects to the unencrypted URL {target!r}"))
                url = target
                continue
            if status not in retried or tries == TRIES:
                problem = parse_json(_hide(secret, next(blocks(response), b"").decode(errors="replace")).encode())
                detail = lookup(problem, "", "detail")[:300]
                message = f"HTTP {status} from {_hide(secret, url)!r}" + (detail and f": {detail!r}")
                failure = ERRORS.get(status, DownloadError)(message)
                failure._status, failure._is_outage = status, status in UNAVAILABLE
                failure._is_hole = status == 409 and lookup(problem, "", "code") == "unavailable"
                raise failure
            wait_s = number(response, "Retry-After")
        time.sleep(min(2**tries if wait_s is None else wait_s, WAIT_S_MAX))
        tries += 1


class Node:
    """The catalogue's own HTTP API."""

    def __init__(self, url: str, private: bool, retried: Container[int] = RETRIED,
                 timeout_s: float | None = None) -> None:
        self.url, self.private = re.split("[?#]", url)[0].rstrip("/"), private
        self.retried, self.timeout_s = retried, timeout_s

    def read(self, path: str, limit: int = 16 << 20) -> bytes:
        data, deadline = bytearray(), time.monotonic() + NODE_RESPONSE_S_MAX
        with request(self.url + path, self.private, {}, self.url, self.retried, self.timeout_s) as response:
            for block in blocks(response):
                data += block
                if len(data) > limit or time.monotonic() > deadline:
                    kind = DownloadError if len(data) > limit else Interrupted
                    raise kind(f"the response from {self.url}{path} is too large or too slow")
        return bytes(data)

    def json(self, path: str) -> dict[str, Any]:
        value = parse_json(self.read(path, MEMBERS_BYTES_MAX) if path == "/api/v1/members" else self.read(path))
        if not isinstance(value, dict):
            raise outage(DownloadError(f"the response from {self.url}{path} is not a JSON object"))
        return value
