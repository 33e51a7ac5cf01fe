"""Start a node and its web editor, and use the editor as a browser without scripts does.

    with Site() as site:
        site.publish([{"id": "rice", "listing": {"title": {"en": "Rice"}}}])
        amina = site.sign_in("amina", "approver")
        page = amina.get("/upload").submit("Upload", files={"file": ("list.csv", b"...")})
        assert "2 new" in page.text, page

Servers use free loopback ports. Leaving the block stops them and checks their exit statuses.
"""
from __future__ import annotations

import contextlib
import dataclasses
import gzip
import html.parser
import http.client
import json
import os
import pathlib
import re
import secrets
import shutil
import socket
import subprocess
import sys
import tempfile
import time
import urllib.parse
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any, TypeVar

BUILD = pathlib.Path(os.environ.get("top_builddir", ".")).resolve()
TIMEOUT_S = 180
USER_HEADER, SECRET_HEADER = "Remote-User", "Fedcat-Proxy-Secret"
VOID = {"area", "br", "col", "hr", "img", "input", "link", "meta", "source", "wbr"}
INLINE = {"a", "abbr", "b", "bdi", "code", "del", "em", "i", "ins", "mark", "small", "span", "strong", "time"}

T = TypeVar("T")
Pairs = list[tuple[str, str]]
Values = Mapping[str, "str | Sequence[str] | None"]  # None removes a field or clears a checkbox
Files = Mapping[str, tuple[str, bytes]]  # field: (file name, content)
Headers = Mapping[str, "str | None"]  # None removes a header


def wait_for(condition: Callable[[], T], what: str) -> T:
    """Poll until condition returns a true value, and return it."""
    deadline = time.monotonic() + TIMEOUT_S
    while not (result := condition()):
        assert time.monotonic() < deadline, f"timed out waiting for {what}"
        time.sleep(0.05)
    return result


@dataclasses.dataclass(eq=False)
class Element:
    tag: str
    attrs: dict[str, str]
    children: list[Element | str] = dataclasses.field(default_factory=list)

    def walk(self) -> Iterator[Element]:
        for child in self.children:
            if isinstance(child, Element):
                yield child
                yield from child.walk()

    def all(self, selector: str) -> list[Element]:
        """The descendants that match "tag", ".class", "#id" or "tag.class"."""
        tag, kind, name = re.fullmatch(r"(\w*)([.#]?)(.*)", selector).groups()  # type: ignore[union-attr]
        return [e for e in self.walk() if tag in ("", e.tag)
                and (not kind or name in e.attrs.get("class" if kind == "." else "id", "").split())]

    def raw_text(self) -> str:
        parts = [c if isinstance(c, str) else c.raw_text() if c.tag in INLINE else f" {c.raw_text()} "
                 for c in self.children]
        return "" if self.tag in ("style", "script") else "".join(parts)

    @property
    def text(self) -> str:
        return " ".join(self.raw_text().split())


class Parser(html.parser.HTMLParser):
    def __init__(self, source: str) -> None:
        super().__init__()
        self.open = [Element("", {})]
        self.feed(source)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        element = Element(tag, {name: value or "" for name, value in attrs})
        self.open[-1].children.append(element)
        if tag not in VOID:
            self.open.append(element)

    def handle_endtag(self, tag: str) -> None:
        if any(element.tag == tag for element in self.open):
            while self.open.pop().tag != tag:
                pass

    def handle_data(self, data: str) -> None:
        self.open[-1].children.append(data)


def control_values(control: Element) -> list[str]:
    """The values that a browser sends for a control that the user has not touched."""
    attrs, kind = control.attrs, control.attrs.get("type", "text")
    if control.tag == "textarea":
        return [re.sub(r"\A\r?\n", "", control.raw_text())]
    if control.tag == "select":
        options = control.all("option")
        chosen = [o for o in options if "selected" in o.attrs]
        return [o.attrs.get("value", o.text) for o in (chosen if "multiple" in attrs else chosen[-1:] or options[:1])]
    if control.tag != "input" or kind in ("submit", "button", "file"):
        return []
    if kind in ("checkbox", "radio"):
        return [attrs.get("value", "on")] if "checked" in attrs else []
    value = attrs.get("value", "")
    if kind in ("url", "email"):
        value = value.strip(" \t\r\n\f")
    return [value if kind == "hidden" else re.sub("[\r\n]", "", value)]


def as_pairs(values: Values) -> Pairs:
    return [(name, one) for name, value in values.items()
            for one in ([value] if isinstance(value, str) else value or [])]


def uncounted(label: str) -> str:
    """The label of the review's main button without its count."""
    return re.sub(r"^Publish [\d,]+ changes?$", "Publish", label)


class Form:
    def __init__(self, page: Page, element: Element) -> None:
        self.page, self.element = page, element
        inside = set(element.walk())
        self.controls = [e for e in page.root.walk() if e.tag in ("input", "select", "textarea", "button")
                         and "disabled" not in e.attrs
                         and (e.attrs["form"] == element.attrs.get("id") if "form" in e.attrs else e in inside)]
        self.buttons = [e for e in self.controls if e.tag == "button" and e.attrs.get("type", "submit") == "submit"]
        self.action = element.attrs.get("action", page.url)
        self.pairs = [(e.attrs["name"], v) for e in self.controls if "name" in e.attrs for v in control_values(e)]
        self.fields = dict(self.pairs)

    def button(self, label: str) -> Element | None:
        """The button with this text or value, or else with this text in its own."""
        exact = [b for b in self.buttons if label in (b.text, uncounted(b.text), b.attrs.get("value"))]
        return next(iter(exact or [b for b in self.buttons if label in b.text]), None)

    def submit(self, values: Values | None = None, *, button: str | None = None, files: Files | None = None,
               headers: Headers | None = None, follow: bool = True) -> Page:
        """Change some fields and press a button; by default the first, as the Enter key does."""
        values, files = values or {}, files or {}
        unknown = {*values, *files} - {e.attrs.get("name") for e in self.controls}
        assert not unknown, f"the form has no field {unknown}: {self.page}"
        pressed = self.button(button) if button is not None else next(iter(self.buttons), Element("button", {}))
        assert pressed, f"the form has no button {button!r}: {self.page}"
        order = {e.attrs.get("name"): i for i, e in reversed(list(enumerate(self.controls)))}
        pairs = [pair for pair in self.pairs if pair[0] not in values] + as_pairs(values)
        if values:
            pairs.sort(key=lambda pair: order[pair[0]])
        if "name" in pressed.attrs:
            pairs.append((pressed.attrs["name"], pressed.attrs.get("value", "")))
        pairs = [(name, re.sub(r"\r\n|\r|\n", "\r\n", value)) for name, value in pairs]
        action = urllib.parse.urljoin(self.page.url, pressed.attrs.get("formaction", self.action))
        browser = self.page.browser
        if pressed.attrs.get("formmethod", self.element.attrs.get("method", "get")).lower() == "get":
            return browser.get(f"{urllib.parse.urlsplit(action).path}?{urllib.parse.urlencode(pairs)}", follow=follow)
        if self.element.attrs.get("enctype") != "multipart/form-data":
            assert not files, "the form is not multipart/form-data"
            return browser.post(action, pairs, headers=headers, follow=follow)
        empty = {e.attrs["name"]: ("", b"") for e in self.controls if e.attrs.get("type") == "file"}
        return browser.post(action, pairs, files={**empty, **files}, headers=headers, follow=follow)


class Page:
    """A response. url is its path and query, and size the bytes of its body on the wire."""

    def __init__(self, browser: Browser, url: str, response: http.client.HTTPResponse) -> None:
        self.browser, self.url, self.status, self.headers = browser, url, response.status, response.headers
        self.path = urllib.parse.urlsplit(url).path
        sent = response.read()
        self.size = len(sent)
        self.body = gzip.decompress(sent) if self.headers["Content-Encoding"] == "gzip" else sent
        is_html = self.headers.get_content_type() == "text/html" and self.headers["Content-Encoding"] != "zstd"
        self.html = self.body.decode() if is_html else ""
        self.root = Parser(self.html).open[0]
        self.text = (self.root.all("main") or [self.root])[0].text

    def __repr__(self) -> str:
        return f"<{self.status} {self.url}: {self.text[:2000] or self.body[:200]!r}>"

    def all(self, selector: str) -> list[Element]:
        return self.root.all(selector)

    @property
    def forms(self) -> list[Form]:
        return [Form(self, element) for element in self.all("form")]

    def form(self, key: str = "") -> Form:
        """The first form with this button, or else whose action ends with key. Saving rows is not its default."""
        forms = self.forms
        found = ([f for f in forms if any(key in (b.text, uncounted(b.text)) for b in f.buttons)] or [f for f in forms if f.button(key)]
                 or [f for f in forms if f.action.endswith(key)])
        assert found, f"no form {key!r}: {self}"
        found[0].buttons.sort(key=lambda b: bool(key) and b.attrs.get("formaction", "").endswith("/rows"))
        return found[0]

    def submit(self, button: str, values: Values | None = None, *, files: Files | None = None,
               headers: Headers | None = None, follow: bool = True) -> Page:
        """Fill in the form that has this button, and press it."""
        return self.form(button).submit(values, button=button, files=files, headers=headers, follow=follow)

    def link(self, text: str) -> str:
        """The target of the first link with this text, or else with this text in its own."""
        links = self.all("a")
        found = [a for a in links if a.text == text] or [a for a in links if text in a.text]
        assert found, f"no link {text!r}: {self}"
        return urllib.parse.urljoin(self.url, found[0].attrs["href"])

    def click(self, text: str) -> Page:
        return self.browser.get(self.link(text))


def encode_multipart(pairs: Pairs, files: Files) -> tuple[str, bytes]:
    boundary = "----FormBoundary" + secrets.token_hex(8)
    parts = [(f'name="{name}"', value.encode()) for name, value in pairs]
    for name, (file_name, content) in files.items():
        quoted = file_name.replace('"', "%22").replace("\r", "%0D").replace("\n", "%0A")
        parts.append((f'name="{name}"; filename="{quoted}"\r\nContent-Type: application/octet-stream', content))
    body = b"".join(f"--{boundary}\r\nContent-Disposition: form-data; {head}\r\n\r\n".encode() + content + b"\r\n"
                    for head, content in parts)
    return f"multipart/form-data; boundary={boundary}", body + f"--{boundary}--\r\n".encode()


class Browser:
    """Keeps cookies and follows redirects. headers are sent with every request."""

    def __init__(self, site: Site, headers: Mapping[str, str] | None = None) -> None:
        self.site, self.headers = site, dict(headers or {})
        self.cookies: dict[str, str] = {}

    def connect(self) -> http.client.HTTPConnection:
        return http.client.HTTPConnection(self.site.address, timeout=TIMEOUT_S)

    def request(self, method: str, url: str, body: Any = None, headers: Headers | None = None,
                follow: bool = True) -> Page:
        parts = urllib.parse.urlsplit(url)
        target = parts.path + (f"?{parts.query}" if parts.query else "")
        sent = {"Host": urllib.parse.urlsplit(self.site.url).netloc, "Accept-Encoding": "gzip",
                "Cookie": "; ".join(f"{name}={value}" for name, value in self.cookies.items()) or None,
                "Origin": self.site.url if method == "POST" else None, **self.headers, **(headers or {})}
        connection = self.connect()
        try:
            connection.request(method, target, body, {n: v.encode() for n, v in sent.items() if v is not None})
            page = Page(self, target, connection.getresponse())
        finally:
            connection.close()
        for cookie in page.headers.get_all("Set-Cookie") or []:
            name, _, value = cookie.partition(";")[0].partition("=")
            self.cookies[name] = value
            if "; Max-Age=0" in cookie:
                del self.cookies[name]
        return self.get(page.headers["Location"]) if follow and page.status == 303 else page

    def get(self, url: str, query: Values | None = None, *, headers: Headers | None = None,
            follow: bool = True) -> Page:
        suffix = f"?{urllib.parse.urlencode(as_pairs(query))}" if query else ""
        return self.request("GET", url + suffix, None, headers, follow)

    def post(self, url: str, fields: Values | Pairs, *, files: Files | None = None, headers: Headers | None = None,
             follow: bool = True) -> Page:
        """Post exactly these fields. Form.submit() also sends the form token and the other fields."""
        pairs = fields if isinstance(fields, list) else as_pairs(fields)
        kind, body = (encode_multipart(pairs, files) if files is not None
                      else ("application/x-www-form-urlencoded", urllib.parse.urlencode(pairs).encode()))
        return self.request("POST", url, body, {"Content-Type": kind, **(headers or {})}, follow)

    def wait(self, url: str, condition: Callable[[Page], object]) -> Page:
        """Reload a page until it meets the condition."""
        deadline = time.monotonic() + TIMEOUT_S
        while not condition(page := self.get(url)):
            assert time.monotonic() < deadline, f"timed out at {page}"
            time.sleep(0.05)
        return page


class Site:
    """A federation whose member "nbs" runs fedcatd and the editor. options go to `fedcat editor serve`."""

    member = "nbs"
    build = BUILD  # the programs for fedcat() and start_node()
    editor_build = BUILD
    others: Sequence[str] = ()  # further founding members, which run no node

    def __init__(self, *options: str, proxy: bool = True, start: bool = True) -> None:
        self.work = pathlib.Path(tempfile.mkdtemp(prefix="fedcat.", dir="/tmp"))  # a socket's path must be short
        self.environment = {name: value for name, value in os.environ.items()
                            if not name.startswith(("FEDCAT_", "TMPDIR"))}
        self.dir = self.work / "federation" / self.member
        self.options, self.secret, self.starts = list(options), secrets.token_hex(32), start
        self.address = self.url = ""
        self.ready: Any = {}
        self.reservations: dict[int, socket.socket] = {}  # of the ports of stopped programs
        self.node: subprocess.Popen[bytes] | None = None
        self.editor: subprocess.Popen[bytes] | None = None
        if proxy:
            (self.work / "secret").touch(0o600)
            (self.work / "secret").write_text(self.secret + "\n")
            self.options += ["--proxy-header", USER_HEADER, "--proxy-secret-file", str(self.work / "secret")]

    def __enter__(self) -> Site:
        try:
            subprocess.run([BUILD / "fedcat", "federation", "create", "Test", "--out", self.dir.parent, "--member",
                            f"{self.member}=National Bureau of Statistics,country=KE",
                            *(f"--member={other}" for other in self.others)],
                           check=True, stdout=subprocess.DEVNULL, env=self.environment)
            if self.starts:
                self.start_node()
                self.start_editor()
        except BaseException:
            self.__exit__(*sys.exc_info())
            raise
        return self

    def __exit__(self, kind: object, *_: object) -> None:
        statuses = [self.stop(process) for process in (self.editor, self.node)]
        if kind is not None or any(statuses):
            for log in sorted(self.work.glob("*.log")):
                print(f"--- {log.name}\n{log.read_text(errors='replace')[-4000:]}", file=sys.stderr)
        for reservation in self.reservations.values():
            reservation.close()
        shutil.rmtree(self.work)
        assert kind is not None or not any(statuses), f"the editor and fedcatd ended with {statuses}"

    @staticmethod
    def stop(process: subprocess.Popen[bytes] | None, kill: bool = False) -> int:
        if process is None:
            return 0
        process.kill() if kill else process.terminate()
        try:
            process.communicate(timeout=TIMEOUT_S)
        finally:
            process.kill()
        return 0 if kill else process.returncode

    def fedcat(self, *arguments: str | os.PathLike[str], status: int | None = 0) -> subprocess.CompletedProcess[str]:
        """Run a command on the node, and check its exit status unless that is None."""
        result = subprocess.run([self.build / "fedcat", *arguments, "--dir", self.dir], capture_output=True, text=True,
                                env=self.environment, stdin=subprocess.DEVNULL, check=False)
        assert status in (None, result.returncode), result
        return result

    def json(self, *arguments: str | os.PathLike[str]) -> Any:
        return json.loads(self.fedcat(*arguments, "--json").stdout)

    def publish(self, listings: Sequence[Mapping[str, Any]], *options: str) -> None:
        """Publish listings with `fedcat publish`, as JSON Lines.  Closed ones keep their links."""
        text = "".join(json.dumps(one) + "\n" for one in listings)
        (self.work / "listings.jsonl").write_text(text)
        may_ask = "--source" not in options and re.search(r'"access(Rights|Level|Fee)"', text) and "://" in text
        self.fedcat("publish", self.work / "listings.jsonl", *(("--answer", "links=yes") if may_ask else ()), *options)

    def start_node(self, *options: str) -> None:
        addresses = self.dir / "addresses"
        addresses.unlink(missing_ok=True)
        with open(self.work / "fedcatd.log", "ab") as log:
            node = self.node = subprocess.Popen(
                [self.build / "fedcatd", "--dir", self.dir, "--listen=127.0.0.1:0", "--http=127.0.0.1:0", *options],
                stderr=log, env=self.environment)
        wait_for(lambda: addresses.exists() or node.poll() is not None, "fedcatd")
        assert node.poll() is None, "fedcatd did not start"

    def stop_node(self, kill: bool = False) -> None:
        node, self.node = self.node, None
        addresses = []
        with contextlib.suppress(FileNotFoundError):
            addresses = re.findall(r"127\.0\.0\.1:\d+", (self.dir / "addresses").read_text())
        assert self.stop(node, kill) == 0, "fedcatd failed"
        self.reserve(*addresses)

    def start_editor(self, *options: str) -> None:
        """Start the editor. After a restart it has the same port, so that cookies stay valid."""
        with open(self.work / "editor.log", "ab") as log:
            self.editor = subprocess.Popen(
                [self.editor_build / "fedcat", "editor", "serve", "--dir", self.dir, "--listen",
                 self.address or "127.0.0.1:0", "--json", *self.options, *options],
                stdout=subprocess.PIPE, stderr=log, env=self.environment)
        assert self.editor.stdout is not None
        text = b""
        while not text.rstrip().endswith(b"}"):
            line = self.editor.stdout.readline()
            assert line, "the editor did not start"
            text += line
        ready = self.ready = json.loads(text)
        self.address, self.url = ready["listen"], ready["url"]

    def stop_editor(self, kill: bool = False) -> None:
        editor, self.editor = self.editor, None
        assert self.stop(editor, kill) == 0, "the editor failed"
        self.reserve(self.address, self.ready.get("inbox_listen"))

    def reserve(self, *addresses: str | None) -> None:
        """Keep other tests' servers off these ports. Connections are refused, and a restart can listen there again."""
        for address in addresses:
            if (port := urllib.parse.urlsplit(f"//{address or ''}").port) and port not in self.reservations:
                reservation = self.reservations[port] = socket.socket()
                reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                with contextlib.suppress(OSError):  # another process has taken it already
                    reservation.bind(("127.0.0.1", port))

    def queued_mail(self) -> list[Any]:
        """The queued messages, oldest first.  The editor may remove an obsolete one at any moment."""
        messages = []
        for path in sorted(self.dir.glob("editor/mail/[0-9]*.json")):
            try:
                messages.append(json.loads(path.read_text()))
            except FileNotFoundError:
                continue
        return messages

    def visitor(self) -> Browser:
        """A browser that is not signed in."""
        return Browser(self)

    def sign_in(self, name: str, role: str = "approver") -> Browser:
        """Create an account, and return a browser that the sign-on proxy has signed in to it."""
        self.fedcat("editor", "invite", name, "--role", role, "--proxy")
        return Browser(self, {USER_HEADER: name, SECRET_HEADER: self.secret})
