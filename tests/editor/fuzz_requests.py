#!/usr/bin/env python3
"""Send changed forms and files to every route of the editor and the inbox, as each kind of user or program.

A round starts a node and its editor, fills them with drafts, requests and motions, and collects the links and forms of
all responses.  Each step then changes one of these for a route, and follows the resulting pages.  The round fails if a
process ends, a sanitizer reports an error, a request hangs or has the status 500, or no request has reached a route.
It also fails if the audit log differs from the actions that the POST routes state.

FUZZ_SEED selects the seed, and FUZZ_STEPS the number of steps in a round.  With FUZZ_SECONDS, rounds with consecutive
seeds are run for that time.  A seed fixes the choices, but not the servers' timing and identifiers.

No harvester runs, the mail server is a closed loopback port, and the council cannot adopt a motion.  Therefore, no
process connects to an address that was typed into a form.
"""
from __future__ import annotations

import collections
import dataclasses
import hashlib
import html
import json
import os
import pathlib
import re
import shutil
import socket
import subprocess
import time
import urllib.parse
from random import Random

import api_mutations
import mutations
from client import BUILD, SECRET_HEADER, USER_HEADER, Pairs, wait_for
from downloading import path_of, put_file, stored
from inboxing import APPLICATION, FIELDS, InboxSite
from mutations import encode
from officer import URL, appoint
from hosted.enrolling import Key

SOURCES = pathlib.Path(__file__).resolve().parents[2] / "tools/editor"
FOUND = BUILD / "tests/fuzz/found-requests"
HANG_S = 120
KEPT_MAX = 8  # links or forms for each user and route
REPORT = re.compile(rb"Sanitizer|runtime error:|fedcat-reader (crashed|was stopped|exceeded its time)")
TAG = re.compile(r"<(a|form|/form|input|button|select|option|textarea)\b([^>]*)>([^<]*)")
ATTRIBUTE = re.compile(r'([\w-]+)(?:="([^"]*)")?')
# Valid values for empty fields, by a part of their name.
EXAMPLES = {"mail": "data@example.org", "url": "https://example.org/data.json", "country": "KE", "title": "Soil tests",
            "password": "a password that is long enough", "repeat": "a password that is long enough"}


@dataclasses.dataclass(eq=False)
class Route:
    method: str
    template: str
    is_public: bool  # on the inbox's listener
    source: str = ""  # the code in the folder that declares it
    audit: str = ""  # the row's actions, or "none: REASON"
    is_reached: bool = False
    is_completed: bool = False  # whether a POST has redirected to its result
    is_recorded: bool = False  # whether the audit log has one of these actions for it

    def __post_init__(self) -> None:
        pattern = re.sub(r"\\\{\w+\\\}", r"([\\w-]+)", re.escape(self.template))
        self.pattern = re.compile(pattern.replace(r"\*", "[^/]*"), re.ASCII)
        self.is_api = self.template.startswith("/api/")
        self.actions = [] if self.audit.startswith("none: ") else self.audit.split()
        # Scripts send some fields that are in no form.
        names = re.findall(r'_(?:field|query|fields_\w+)\([^,()]+,\s*"([^"]+)"', self.source)
        self.names = sorted({"id", "lang", *names})
        self.words = sorted(set(re.findall(r'"([a-z][a-z_-]*)"\) [=!]= 0', self.source)))

    def __repr__(self) -> str:
        return f"{self.method} {self.template}"


def read_routes() -> list[Route]:
    code = {folder.name: "".join(file.read_text() for file in sorted(folder.glob("*.c")))
            for folder in sorted(SOURCES.iterdir()) if folder.is_dir() and folder.name != "http"}
    routes = []
    rows = subprocess.check_output([BUILD / "fedcat-editor", "--routes", "audit"], text=True).splitlines()
    audits = {(method, template): audit for method, template, audit in (row.split(" ", 2) for row in rows)}
    labelled = re.findall(r'\{"([a-z-]+)", NODE_WORDS', (SOURCES / "account/audit_page.c").read_text())
    for line in "".join(subprocess.check_output([BUILD / "fedcat-editor", "--routes", part], text=True)
                        for part in ("", "api")).splitlines():
        method, template = line.split()[:2]
        own = [text for text in code.values() if f'{{"{method}", "{template}"' in text]
        audit = re.sub("; (no )?second: .*", "", audits.get((method, template), ""))
        assert bool(audit) == (method != "GET"), f"{method} {template}: only POST and PUT rows have an audit field"
        assert re.fullmatch("none: .+", audit) or set(audit.split()) <= set(labelled), f"no label for one of: {audit}"
        routes.append(Route(method, template, False, "".join(own) or code["secretariat"] + code["staff_inbox"], audit))
    public = re.findall(r'\{"(GET|POST)", ([^,]+),', (SOURCES / "inbox/listener.c").read_text())
    assert public, "the route table of the inbox has moved"
    return routes + [Route(method, json.loads(template), True, code["inbox"]) for method, template in public]


@dataclasses.dataclass(eq=False)
class User:
    label: str
    prefix: str = ""  # of a hosted member
    account: str = ""
    is_public: bool = False
    token: str = ""
    cookies: dict[str, str] = dataclasses.field(default_factory=dict)


@dataclasses.dataclass
class Form:
    """A form with one of its buttons, or a link."""

    method: str
    path: str
    pairs: Pairs = dataclasses.field(default_factory=list)
    choices: Pairs = dataclasses.field(default_factory=list)  # options and boxes, whether selected or not
    file_field: str = ""
    page: str = ""  # the target from which a fresh copy can be loaded
    signs: dict[str, str] = dataclasses.field(default_factory=dict)  # the action and subject for the council passkey

    def fill(self, values: dict[str, str]) -> Form:
        return dataclasses.replace(self, pairs=[*values.items(), *(p for p in self.pairs if p[0] not in values)])


def link_to(url: str) -> Form:
    path, _, query = re.sub(r"^http://127\.0\.0\.1:\d+|#.*", "", url).partition("?")
    return Form("GET", path, urllib.parse.parse_qsl(query, keep_blank_values=True, errors="surrogateescape"))


def read_forms(text: str, target: str) -> list[Form]:
    """The parser of client.py would take most of the time."""
    path, links, select, options = target.partition("?")[0], [], "", 0
    forms: dict[object, Form] = collections.defaultdict(lambda: Form("GET", path, page=target))
    buttons: list[tuple[Form, dict[str, str]]] = []
    current: object = None
    for match in TAG.finditer(text):
        tag, rest, content = match.groups()
        options = options + 1 if tag == "option" else 0
        if options > 12 and " selected" not in rest and options % 16:
            continue
        attrs = {name: html.unescape(value) for name, value in ATTRIBUTE.findall(rest)}
        if tag in ("form", "/form"):
            current = attrs.get("id", match.start()) if tag == "form" else None
        form, name, kind = forms[attrs.get("form", current)], attrs.get("name", ""), attrs.get("type")
        if tag == "a" and not attrs.get("href", "#").startswith("#"):
            links.append(link_to(path + attrs["href"] if attrs["href"].startswith("?") else attrs["href"]))
        elif tag == "form":
            form.method, form.path = attrs.get("method", "get").upper(), attrs.get("action", target)
        elif tag == "button" and kind != "button":
            buttons.append((form, attrs))
        elif tag == "select":
            select = name
        elif tag == "option" or kind in ("checkbox", "radio"):
            pair = name or select, attrs.get("value", content or "on")
            form.choices.append(pair)
            if "selected" in attrs and options > 1:
                form.pairs.pop()  # the first option
            if options == 1 or attrs.keys() & {"selected", "checked", "required"}:
                form.pairs.append(pair)
        elif kind == "file":
            form.file_field = name
        elif name:
            form.pairs.append((name, html.unescape(content) if tag == "textarea" else attrs.get("value", "")))
    signs = re.search(r'data-council="([^"]*)" data-subject="([^"]*)"', text)
    for form in forms.values():
        if signs and ("nonce", "") in form.pairs:
            form.signs = {"action": signs[1], "subject": html.unescape(signs[2])}
    buttons += [(form, {}) for key, form in forms.items() if all(form is not other for other, _ in buttons)]
    return [dataclasses.replace(form, method=attrs.get("formmethod", form.method).upper(),
                                path=attrs.get("formaction", form.path).partition("#")[0],
                                pairs=[*form.pairs, (attrs["name"], attrs.get("value", ""))] if "name" in attrs
                                else form.pairs)
            for form, attrs in buttons[:100] if form is not forms[None]] + links[:200]


@dataclasses.dataclass
class Response:
    target: str
    status: int = 0  # 0: the editor closed the connection instead of reading a large request
    location: str = ""
    body: bytes = b""
    refreshes: bool = False
    forms: list[Form] = dataclasses.field(default_factory=list)

    @property
    def text(self) -> str:
        main = self.body.decode(errors="replace").split("<main")[-1]
        return " ".join(re.sub(r"(?s)<script.*?</script>|<[^>]*>", " ", main).split())[:1500]

    def form(self, end: str = "") -> Form:
        found = [form for form in self.forms if form.method == "POST" and form.path.partition("?")[0].endswith(end)
                 and not form.path.endswith("/sign-out")]
        assert found, f"no form {end!r} in {self.status} {self.target}: {self.text}"
        return found[0]


class Round:
    def __init__(self, site: InboxSite, routes: list[Route], seed: int) -> None:
        self.site, self.routes, self.seed, self.random = site, routes, seed, Random(seed)
        self.known: dict[tuple[User, Route], dict[object, Form]] = collections.defaultdict(dict)
        self.history: collections.deque[tuple[str, bytes]] = collections.deque(maxlen=20)
        self.matches: dict[tuple[bool, str, str], Route | None] = {}
        self.sent = self.log_offset = 0
        self.programs: list[tuple[User, str]] = []  # a creator, and a token with all rights
        self.audit_offsets: dict[pathlib.Path, int] = collections.defaultdict(int)
        self.users = [User("officer", account="amina"), User("editor", account="eli"),
                      User("hosted admin", "/hosted/ngo", "bo"), User("hosted approver", "/hosted/ngo", "cy"),
                      User("candidate", "/hosted/lab", "dee"), User("visitor"), User("hosted visitor", "/hosted/ngo"),
                      User("requester", is_public=True)]

    def find_route(self, user: User, form: Form) -> Route | None:
        key = user.is_public, form.method, form.path.partition("?")[0].removeprefix(user.prefix) or "/"
        if key not in self.matches:
            found = [r for r in self.routes if (r.is_public, r.method) == key[:2] and r.pattern.fullmatch(key[2])]
            self.matches[key] = min(found, key=lambda route: "{" in route.template, default=None)
        return self.matches[key]

    def remember(self, user: User, form: Form) -> bool:
        """Keep a link or form, unless it leads elsewhere or could remove an account that the round needs."""
        route = self.find_route(user, form)
        if route is None or not form.path.startswith(user.prefix) or (
                "/colleagues" in form.path and any(("name", one.account) in form.pairs for one in self.users[:5])):
            return False
        kept = self.known[user, route]
        kept[form.path, tuple(form.pairs[-1:])] = form
        if len(kept) > KEPT_MAX:
            del kept[list(kept)[KEPT_MAX // 2]]  # the first ones lead to the prepared state
        return True

    # --- requests ---

    def exchange(self, user: User, request: bytes) -> bytes:
        port = int(self.site.ready["inbox_listen" if user.is_public else "listen"].rpartition(":")[2])
        chunks = []
        with socket.create_connection(("127.0.0.1", port), timeout=HANG_S) as connection:
            try:
                connection.sendall(request)
                while chunk := connection.recv(1 << 20):
                    chunks.append(chunk)
            except ConnectionError:
                pass  # the editor may refuse a request before it has read all of it
        assert chunks or len(request) > 8000, "the editor closed the connection without a response"
        return b"".join(chunks)

    def send(self, user: User, form: Form, file: tuple[str, bytes] | None = None) -> Response:
        self.sent += 1
        host = self.site.ready["inbox_listen" if user.is_public else "listen"]
        target, body = form.path, urllib.parse.urlencode(form.pairs, errors="surrogateescape").encode()
        headers = {"Host": host, "Origin": f"http://{host}", "X-Forwarded-For": f"2001:db8:{self.sent % 65536:x}::1",
                   "Cookie": "; ".join(map("=".join, user.cookies.items())),
                   "Content-Type": "application/x-www-form-urlencoded"}
        if user.account:
            headers |= {USER_HEADER: user.account, SECRET_HEADER: self.site.secret}
        if form.method == "GET":
            target, body = target.partition("?")[0] + (f"?{body.decode()}" if body else ""), b""
        elif file is not None:
            parts = [(f'name="{name}"', encode(value)) for name, value in form.pairs]
            parts.append((f'name="{form.file_field or "file"}"; filename="{file[0]}"', file[1]))
            body = b"".join(encode(f"--Part\r\nContent-Disposition: form-data; {head}\r\n\r\n") + content + b"\r\n"
                            for head, content in parts) + b"--Part--\r\n"
            headers["Content-Type"] = "multipart/form-data; boundary=Part"
        request = encode(f"{form.method} {target} HTTP/1.0\r\nContent-Length: {len(body)}\r\n"
                         + "".join(f"{name}: {value}\r\n" for name, value in headers.items()) + "\r\n") + body
        summary = f"{user.label}: {form.method} {target[:200]} {(file[1] if file else body)[:300]!r}"
        self.history.append((summary, request))
        head, _, content = self.exchange(user, request).partition(b"\r\n\r\n")
        text = head.decode("latin-1")
        response = Response(target, int(text[9:12] or 0), "".join(re.findall(r"\nLocation: (\S*)", text)), content,
                            "\nRefresh: " in text)
        user.cookies.update(re.findall(r"\nSet-Cookie: ([^=]+)=([^;\r]*)", text))
        assert response.status != 500, f"status 500: {response.text}"
        assert not REPORT.search(content), f"the reader failed: {response.text}"
        route = self.find_route(user, form)
        if route and route.method == "POST":
            self.check_audit(route, headers["X-Forwarded-For"])
            route.is_completed |= bool(response.location) and "/sign-in?next" not in response.location
        if response.status in (0, 403, 404, 405, 413, 414):
            return response  # its language menu links to the refused URL, which this user would then keep trying
        if route and "/sign-in?next" not in response.location:
            route.is_reached = True
            if not self.known.get((user, route)):
                self.remember(user, Form(form.method, form.path))
        if "Content-Type: text/html" in text:
            response.forms = [one for one in read_forms(content.decode(errors="replace"), target)
                              if self.remember(user, one)]
            if token := re.search(rb'name="_token" value="([^"]*)"', content):
                user.token = token[1].decode()
        return response

    def submit(self, user: User, form: Form, file: tuple[str, bytes] | None = None) -> Response:
        """Send a request as a browser does, and wait for the page with its result."""
        if form.signs and user.account == "amina":
            notes = [pair for pair in form.pairs if pair[0] == "note"]
            issued = self.send(user, Form("POST", "/council/challenge",
                                          [("_token", user.token), *form.signs.items(), *notes]))
            if issued.status == 200:
                challenge = json.loads(issued.body)
                form = form.fill({"nonce": challenge["nonce"], **self.passkey.get(challenge["challenge"], URL)})
        response, deadline = self.send(user, form, file), time.monotonic() + HANG_S
        while response.location or (response.refreshes and response.target.endswith("/reading")):
            assert time.monotonic() < deadline, f"{response.target} does not finish"
            if not response.location:
                self.history.pop()
                time.sleep(0.03)
            link = link_to(response.location or response.target)
            if self.find_route(user, link) is None:
                break
            self.remember(user, link)
            response = self.send(user, link)
        return response

    def get(self, user: User, url: str) -> Response:
        link = link_to(url if url.startswith("http") else user.prefix + url)
        response = self.submit(user, link)
        if response.status == 200:
            self.remember(user, link)
        return response

    def check_audit(self, route: Route, client: str) -> None:
        """Compare the new events with the route's row.  Each request has its own client address; jobs have none."""
        for pattern in "audit.jsonl", "hosted/*/audit.jsonl":
            for path in (self.site.dir / "editor").glob(pattern):
                with open(path, "rb") as log:
                    log.seek(self.audit_offsets[path])
                    lines = [line for line in log if line.endswith(b"\n")]
                self.audit_offsets[path] += sum(map(len, lines))
                for event in map(json.loads, lines):
                    if event.get("client") == client:
                        assert event["action"] in route.actions, f"the row of {route} lacks the action of {event}"
                        route.is_recorded = True
                    elif "client" not in event:  # a job may write it after the response
                        for one in self.routes:
                            one.is_recorded |= event["action"] in one.actions

    def check_processes(self) -> None:
        for name, process in (("the editor", self.site.editor), ("fedcatd", self.site.node)):
            assert process is not None and process.poll() is None, f"{name} has ended"
        with open(self.site.work / "editor.log", "rb") as log:
            log.seek(self.log_offset)
            text = log.read()
        self.log_offset += len(text)
        assert not REPORT.search(text), text.decode(errors="replace")

    # --- the initial state ---

    def start(self) -> None:
        site = self.site
        shutil.rmtree(site.dir.parent)
        subprocess.run([BUILD / "fedcat", "federation", "create", "Test", "--out", site.dir.parent,
                        "--member=nbs=Statistics,country=KE", "--member=uni=University,country=TZ",
                        "--member=ngo=Water Network,country=MW", "--council=nbs,uni", "--threshold=2"],
                       check=True, stdout=subprocess.DEVNULL, env=site.environment)
        site.start_node()
        site.start_editor()
        site.fedcat("member", "set", "--inbox", site.ready["inbox"], "--applications", "yes")
        site.publish([{"id": name, "listing": {"title": {"en": name}}} for name in ("rice", "beans", "millet")])
        site.publish([{"id": "rice", "listing": mutations.LISTING}])
        site.fedcat("host", "add", "ngo")
        site.fedcat("host", "invite", "lab=Soil Laboratory,country=MW")
        for user, role in zip(self.users, ("admin", "editor", "admin", "approver", "admin")):
            member = ["--member", user.prefix.rpartition("/")[2]] if user.prefix else []
            site.fedcat("editor", "invite", user.account, "--role", role, "--proxy", *member)
        self.passkey = appoint(site.dir, "amina", URL)

    def prepare(self) -> None:
        """Create one of each object that a route can name."""
        officer, editor, admin, approver, candidate, visitor, _, requester = self.users
        site, table = self.site, ("data.csv", b"id,title,office\nwheat,Wheat,Nakuru\noats,Oats,Eldoret\n")
        page = self.get(candidate, "/")
        federation = bytes.fromhex(re.findall(r'data-federation="(\w+)"', page.body.decode())[0])
        request = Key(site, "lab").request(federation, name="lab", title="Soil Laboratory")
        self.submit(candidate, page.form("/key/join").fill({"request": request}))
        for path, values in (("/request?id=rice", {**FIELDS, "category": "research", "accept": "yes"}),
                             ("/report?id=rice", FIELDS), ("/complain?id=nbs/rice", FIELDS), ("/apply", APPLICATION),
                             ("/apply", {**APPLICATION, "short_name": "port", "needs_host": "yes"})):
            self.submit(requester, self.get(requester, path).form().fill(values))
        review = self.submit(officer, self.get(officer, "/upload").form("/upload"), table)
        self.submit(officer, review.form("/publish"))
        oats = re.findall(r"id=(\w+-oats)", review.body.decode())[0]
        form = self.get(editor, "/listing?id=beans").form("/listing")
        draft = self.submit(editor, form.fill({"/title/en": "Broad beans", "action": "review"})).target
        for user, paths in ((editor, (f"{draft}/changes?id=beans", f"{draft}/preview?id=beans",
                                      f"{draft}/attachment?id=beans&sha256={64 * '0'}")),
                            (officer, ("/listing/history?id=rice", "/listing/withdraw?id=millet",
                                       "/listing/erase?id=millet", "/history/publication?before=11",
                                       f"{review.target}/receipt?id=" + oats)),
                            (candidate, ("/key/open",)), (admin, ("/signing/state",)), (approver, ("/",))):
            for path in paths:
                self.get(user, path)
        self.submit(admin, self.get(admin, "/member").form("/member").fill({"homepage": EXAMPLES["url"]}))
        self.submit(officer, self.get(officer, "/sources/new/portal").form().fill({"url": EXAMPLES["url"]}))
        for user in officer, admin:
            form = self.get(user, "/settings/tokens").form("/tokens").fill({"name": "Job"})
            page = self.submit(user, dataclasses.replace(form, pairs=[*form.pairs, ("rights", "requests")]))
            self.programs.append((user, re.findall(r'id="secret">([\w-]+)', page.body.decode())[0]))
        self.submit(admin, self.get(admin, "/colleagues").form("/two-people"))
        self.submit(admin, self.get(admin, "/colleagues").form("/colleagues").fill({"name": "fay", "role": "approver"}))
        self.submit(admin, self.get(admin, "/upload").form("/upload"), table)
        site.fedcat("charter", "propose", "--online", "--suspend", "ngo")
        self.submit(officer, self.get(officer, "/council/keys/ngo?email=next@example.org").form())
        for message in site.queued_mail():
            if message["kind"] == "successor":
                self.get(self.users[6], message["link"])
        self.get(visitor, site.fedcat("editor", "invite", "gil", "--role", "editor").stdout.strip())
        self.get(editor, site.json("charter", "officer", "add", "eli", "--url", URL)["link"].removeprefix(URL))
        self.get(officer, "/council/accounts/ngo?name=fay")
        self.get(visitor, "/scripts/signer.js")
        key, sha256 = 64 * "1", hashlib.sha256(table[1]).hexdigest()
        put_file(site.dir / "editor/files" / key / sha256, table[1])
        self.get(officer, f"/settings/files/download?key={key}&sha256={sha256}")
        self.workbook = self.get(officer, "/workbook/listings").body
        tea = {"title": {"und": "茶叶产量"}, "description": {"und": "每年更新"}}
        site.publish([stored(site, "wells", table[1]), {"id": "tea", "listing": tea}])
        wait_for(lambda: b'name="english"' in self.get(editor, "/advice/titles").body, "the advice")
        self.submit(editor, self.get(editor, "/advice/titles").form("/advice/titles").fill({"english": "Tea"}))
        self.submit(editor, self.get(editor, "/advice/descriptions").form("/descriptions").fill({"english": "Yearly"}))
        self.get(requester, path_of("wells"))
        page = self.submit(editor, self.get(editor, "/listing/file").form("/file"), table)
        page = self.submit(editor, page.form("/form").fill({"action": "file:data.csv"}))
        page = self.submit(editor, page.form("/file"), table)
        self.submit(editor, page.form("/form").fill({"action": "table:data.csv"}))

    def use_and_discard(self) -> None:
        """Complete further actions, on objects that no later step needs."""
        officer, editor = self.users[:2]
        self.site.publish([{"id": "spare", "listing": {"title": {"en": "Spare"}}}])
        values = {"/title/en": "Other", "/terms/access": "request", "terms-name": "Partners", "action": "review"}
        page = self.submit(editor, self.get(editor, "/listing?id=spare").form("/listing").fill(values))
        draft = page.target
        self.submit(editor, page.form("/submit"))
        self.submit(officer, self.get(officer, draft).form("/return").fill({"comment": "Why?"}))
        self.submit(editor, self.get(editor, draft).form("/discard"))
        self.submit(editor, self.get(editor, "/terms").form("/terms"))
        form = self.get(editor, "/listing/withdraw?id=spare").form("/withdraw").fill({"reason": "Outdated"})
        self.submit(editor, self.submit(editor, form).form("/discard"))
        self.submit(officer, self.get(officer, "/colleagues").form("/colleagues").fill({"name": "hal"}))
        other = self.users[3]
        self.submit(other, self.get(other, "/settings/tokens").form("/tokens").fill({"name": "Another job"}))
        self.submit(other, self.get(other, "/settings/tokens").form("/revoke"))
        table = "spare.csv", b"id,title,shelf\nrye,Rye,North\n"
        draft = self.submit(editor, self.get(editor, "/upload").form("/upload"), table).target
        form = self.get(editor, f"{draft}/columns").form("/columns")
        self.submit(editor, form.fill(dict([next(pair for pair in form.choices if pair not in form.pairs)])))

    # --- changed requests ---

    def guess(self, user: User, route: Route) -> Form:
        """A request for a route without a known form, with an identifier from a similar route."""
        start = route.template.partition("{")[0]
        segments = [match[1] for (owner, other), forms in self.known.items()
                    if owner is user and other.template.startswith(start + "{") for form in forms.values()
                    if (match := other.pattern.fullmatch(form.path.removeprefix(user.prefix)))]
        path = re.sub(r"\{\w+\}", self.random.choice(segments or ["x"]), route.template)
        return Form(route.method, user.prefix + path)

    def choose(self, route: Route, turn: int) -> tuple[User, Form]:
        """Usually a known link or form.  If there is none, the users take turns."""
        users = [user for user in self.users if user.is_public == route.is_public]
        informed = [user for user in users if self.known.get((user, route))]
        if not informed or self.random.random() < 0.1:
            user = users[turn % len(users)]
            if not user.token and not user.is_public:
                self.get(user, "/")
            return user, self.guess(user, route)
        user = self.random.choice(informed)
        form = self.random.choice(list(self.known[user, route].values()))
        if form.page and any(name in ("revision", "digest", "entry") for name, _ in form.pairs):
            fresh = [one for one in self.submit(user, link_to(form.page)).forms
                     if (one.method, one.path) == (form.method, form.path)]
            form = self.random.choice(fresh or [form])
        return user, form

    def change(self, user: User, form: Form, count: int) -> Response:
        """Fill in a form with valid values, make this number of changes, and submit it."""
        random, route = self.random, self.find_route(user, form)
        assert route is not None
        pairs, file = [pair for pair in form.pairs if pair[0] != "_token"], None
        share = random.choice((0, 1)) if len(pairs) < 16 else random.choice((0, 0.05))
        for i, (name, value) in enumerate(pairs):
            if not value and (random.random() < share or name.startswith("/title")):
                pairs[i] = name, next((v for part, v in EXAMPLES.items() if part in name.lower()), "Soil")
        for choice in random.choices(form.choices, k=random.randrange(4)) if form.choices else ():
            pairs = [choice, *(pair for pair in pairs if pair[0] != choice[0])] if choice not in pairs else pairs
        if form.file_field or (form.method == "POST" and random.random() < 0.01):
            file = mutations.make_file(random, self.workbook)
            count = count if random.random() < 0.1 else 0
        for _ in range(count):
            pairs = mutations.change_fields(random, pairs, route.names, route.words)
        if form.method == "POST" and not user.is_public:
            pairs.insert(0, ("_token", user.token))
        return self.submit(user, dataclasses.replace(form, pairs=pairs), file)

    def call(self, route: Route, count: int) -> None:
        """Send a program's request with this number of changes."""
        user, token = self.programs[self.random.random() < 0.2]
        inbox = sorted(path.stem for path in self.site.dir.glob("editor/inbox/*.json")
                       if '"kind": "access"' in path.read_text())
        target, headers, body = api_mutations.make_request(self.random, repr(route), inbox, self.workbook, count)
        self.sent += 1
        headers = {"Host": self.site.ready["listen"], "Authorization": f"Bearer {token}", **headers,
                   "X-Forwarded-For": f"2001:db8:{self.sent % 65536:x}::1", "Content-Length": str(len(body))}
        request = encode(f"{route.method} {user.prefix}{target} HTTP/1.0\r\n"
                         + "".join(f"{name}: {value}\r\n" for name, value in headers.items()) + "\r\n") + body
        self.history.append((f"a program of {user.label}: {route.method} {target[:200]} {body[:300]!r}", request))
        head, _, content = self.exchange(user, request).partition(b"\r\n\r\n")
        status = int(head[9:12] or 0)
        assert status != 500 and not REPORT.search(content), f"status {status}: {content[:1000]!r}"
        if b"\nContent-Type: application/" in head:
            json.loads(content)
        if route.method != "GET":
            self.check_audit(route, headers["X-Forwarded-For"])
        route.is_reached |= status in (200, 202)

    def step(self, number: int, route: Route, count: int) -> None:
        random = self.random = Random(f"{self.seed}/{number}")  # so that a difference in timing affects only one step
        if route.is_api:
            self.call(route, count)
            return self.check_processes()
        user, form = self.choose(route, random.randrange(100))
        response = self.change(user, form, count)
        for _ in range(4 if form.file_field else 2 if form.method == "POST" else 0):
            # Stay with the same object, and prefer to finish it.
            start = "/".join(response.target.partition("?")[0].split("/")[:3 + user.prefix.count("/")])
            forms = [one for one in response.forms if one.path.startswith(start)]
            if response.status != 200 or not forms or (not form.file_field and random.random() < 0.3):
                break
            weights = [0.1 if one.path.endswith(("/discard", "/sign-out")) else 8 if one.method == "POST" else 1
                       for one in forms]
            response = self.change(user, random.choices(forms, weights)[0], random.choice((0, 0, 1)))
        self.check_processes()

    def run(self, steps: int) -> None:
        self.start()
        self.prepare()
        self.use_and_discard()
        # So far, every route with a valid request has also changed something.
        silent = [route for route in self.routes if route.is_completed and route.actions and not route.is_recorded]
        assert not silent, f"the audit log has none of the actions of {silent}"
        for route in self.routes:  # to collect the links and forms
            if route.method == "GET" and "{" not in route.template and not route.is_reached and not route.is_api:
                self.get(self.users[-1 if route.is_public else 0], route.template)
        # Request each route until its handler answers.  Those that may remove the objects of others come last.
        for route in sorted(self.routes, key=lambda one: (not one.is_api, one.method, "{" not in one.template,
                                                          one.template.endswith(("discard", "withdraw")))):
            for turn in range(30):
                if not route.is_reached:
                    self.random = Random(f"{self.seed}/{route}/{turn}")
                    if route.is_api:
                        self.call(route, 1 - turn % 2)
                    else:
                        self.change(*self.choose(route, turn), 1 - turn % 2)
        order = Random(self.seed)
        weights = [1 if route.method == "GET" else
                   30 if route.template == "/upload" else
                   8 if route.is_api or route.template.endswith(("listing", "/new", "/file")) else 2
                   for route in self.routes]
        for number in range(steps):
            self.step(number, order.choices(self.routes, weights)[0], order.choice((1, 1, 1, 2, 3)))
        self.check_processes()
        missed = [route for route in self.routes if not route.is_reached]
        assert not missed, f"no request reached {missed}; create the objects that they need in prepare()"

    def report(self) -> None:
        shutil.rmtree(folder := FOUND / str(self.seed), ignore_errors=True)
        folder.mkdir(parents=True)
        for log in self.site.work.glob("*.log"):
            shutil.copy(log, folder)
        for number, (line, request) in enumerate(self.history):
            (folder / f"{number:02}.http").write_bytes(request)
            print(f"{number:02} {line}")
        print(f"seed {self.seed} failed after {self.sent} requests; the last ones and the logs are in {folder}")


def run_round(seed: int, steps: int) -> None:
    with socket.socket() as closed, InboxSite(start=False) as site:
        closed.bind(("127.0.0.1", 0))
        site.environment.update(FEDCAT_EDITOR_MAIL_SERVER=f"smtp://127.0.0.1:{closed.getsockname()[1]}",
                                FEDCAT_EDITOR_MAIL_FROM="data@example.org", FEDCAT_EDITOR_FILES_QUOTA="100M")
        one = Round(site, read_routes(), seed)
        try:
            one.run(steps)
        except (AssertionError, OSError):
            one.report()
            raise
    print(f"seed {seed}: {one.sent} requests reached {len(one.routes)} routes", flush=True)


def main() -> None:
    seconds, started = float(os.environ.get("FUZZ_SECONDS", 0)), time.monotonic()
    seed = int(os.environ.get("FUZZ_SEED") or (Random().randrange(10**9) if seconds else 1))
    steps = int(os.environ.get("FUZZ_STEPS") or (400 if seconds else 60))
    while True:
        print(f"FUZZ_SEED={seed} FUZZ_STEPS={steps} after {time.monotonic() - started:.0f} s", flush=True)
        run_round(seed, steps)
        if time.monotonic() - started >= seconds:
            break
        seed += 1


if __name__ == "__main__":
    main()
