#!/usr/bin/env python3
"""The editor's process and HTTP server: settings, the guards of every route, limits and failures."""
import contextlib
import http.client
import os
import socket
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from client import BUILD, SECRET_HEADER, TIMEOUT_S, Browser, Page, Site, encode_multipart, wait_for  # noqa: E402

UPLOAD_MAX = 50_000_000
FORM = "application/x-www-form-urlencoded"
TYPED = {"title": 'Rice <b>"&"</b> أرز', "description": "\r\nTwo\r\nlines", "keyword": ["b", "a"]}


def routes() -> Iterator[tuple[str, str, str, int]]:
    lines = subprocess.check_output([BUILD / "fedcat-editor", "--routes"], text=True).splitlines()
    assert len({tuple(line.split()[:2]) for line in lines}) == len(lines), "two routes have the same path"
    for method, template, role, limit in map(str.split, lines):
        start, brace, rest = template.partition("{")
        yield method, start + ("x" + rest.partition("}")[2] if brace else ""), role, int(limit)


def check_headers(page: Page) -> None:
    policy = page.headers["Content-Security-Policy"]
    assert "default-src 'none'" in policy and "frame-ancestors 'none'" in policy and "unsafe" not in policy, policy
    assert page.headers["Cache-Control"] == "no-store" and page.headers["X-Content-Type-Options"] == "nosniff"
    assert page.headers["Referrer-Policy"] == "same-origin"
    for cookie in page.headers.get_all("Set-Cookie") or []:
        assert "; HttpOnly" in cookie and "; SameSite=" in cookie, cookie


def connect(site: Site) -> socket.socket:
    host, _, port = site.address.rpartition(":")
    return socket.create_connection((host, int(port)), TIMEOUT_S)


def announce(browser: Browser, path: str, kind: str, length: int) -> socket.socket:
    """Send the headers of a POST, and none of its body."""
    site = browser.site
    headers = {"Host": site.address, "Origin": site.url, "Content-Type": kind, "Content-Length": length,
               **browser.headers}
    connection = connect(site)
    connection.sendall((f"POST {path} HTTP/1.1\r\n" + "".join(f"{n}: {v}\r\n" for n, v in headers.items())
                        + "\r\n").encode())
    return connection


def answer(browser: Browser, connection: socket.socket) -> Page:
    with connection:
        response = http.client.HTTPResponse(connection)
        response.begin()
        return Page(browser, "/", response)


def token_of(browser: Browser) -> str:
    return browser.post("/account", {"x": "y"}).form().fields["_token"]


def test_pages(site: Site, amina: Browser) -> None:
    page = amina.get("/nothing")
    check_headers(page)
    assert page.status == 404 and "Page not found" in page.text, page
    assert [a.text for a in page.all("nav")[0].all("a") if "hreflang" not in a.attrs] == [
        "Home", "Datasets", "Sources", "Council", "Settings", "Help", "Account amina"]
    assert "National Bureau of Statistics" in page.all("header")[0].text
    assert page.headers["Content-Encoding"] == "gzip" and page.size < 15_000, page.size
    assert amina.get("/nothing", headers={"Accept-Encoding": "zstd"}).body[:4] == b"\x28\xb5\x2f\xfd"
    assert amina.request("HEAD", "/nothing").body == b""
    assert not site.visitor().get("/nothing").all("nav")
    assert amina.get("/nothing?a=%ff").status == 400 and amina.get("/nothing?a=%00").status == 400
    assert amina.get("/nothing?" + "a" * 9000).status == 414


def test_language(site: Site) -> None:
    browser = Browser(site, {"Accept-Language": "fr"})
    page = browser.get("/nothing?id=a%26b")
    assert page.all("html")[0].attrs["lang"] == "fr" and "Page not found" not in page.text, page
    page = page.click("العربية")
    check_headers(page)
    assert page.url == "/nothing?id=a%26b&lang=ar", page
    for url in ("/nothing", "/nothing?lang=xx"):
        assert browser.get(url).all("html")[0].attrs == {"lang": "ar", "dir": "rtl"}


def test_host(site: Site, amina: Browser) -> None:
    port = site.address.rpartition(":")[2]
    assert amina.get("/nothing", headers={"Host": f"localhost:{port}"}).status == 404
    for host in (f"other.example:{port}", "localhost.example", ""):
        assert amina.get("/nothing", headers={"Host": host}).status == 421, host
    assert site.visitor().get("/healthz", headers={"Host": "other.example"}).body == b"ok\n"


def test_every_route(site: Site, amina: Browser) -> None:
    visitor, editor = site.visitor(), site.sign_in("baraka", "editor")
    impostor = Browser(site, {**amina.headers, SECRET_HEADER: "0" * len(site.secret)})
    token, other_token = token_of(amina), token_of(editor)
    for method, path, role, limit in routes():
        print(method, path)
        assert role != "none" or path.startswith(
            ("/sign-in", "/sign-out", "/reset", "/invitation/", "/successor/", "/scripts/")), "needs no account"
        assert amina.request("PUT", path).status == 405
        if role == "approver":
            page = editor.post(path, {"_token": other_token}) if method == "POST" else editor.get(path)
            assert page.status == 403 and "do not have permission" in page.text, page
        if method == "GET":
            check_headers(amina.get(path))
            if role != "none":
                page = visitor.get(path, follow=False)
                assert page.status == 303 and page.headers["Location"].startswith("/sign-in?next=%2F"), page
                assert impostor.get(path, follow=False).status in (303, 403)
            continue
        if role != "none":
            page = visitor.post(path, {"_token": token})
            assert page.status == 403 and "session has ended" in page.text, page
        for headers in ({"Origin": "https://other.example"}, {"Origin": "null"}, {"Origin": site.url + "0"},
                        {"Origin": "http://127.0.0.1:1"}, {"Origin": None},
                        {"Origin": None, "Sec-Fetch-Site": "same-site", "Referer": site.url + "/"},
                        {"Origin": None, "Referer": site.url + ".other.example/"}):
            page = amina.post(path, {"_token": token}, headers=headers)
            assert page.status == 403 and "another website" in page.text and not page.forms, (headers, page)
        for wrong in (None, "", token[:-1], token + "0", other_token):
            page = amina.post(path, {"_token": wrong, "x": "y"})
            assert page.status == 403 and "not been sent" in page.text, (wrong, page)
        assert answer(amina, announce(amina, path, FORM, limit + 1)).status == 413


def test_origin_substitutes(site: Site, amina: Browser) -> None:
    local = "localhost:" + site.address.rpartition(":")[2]
    for headers in ({"Origin": None, "Sec-Fetch-Site": "same-origin"}, {"Origin": None, "Referer": site.url + "/a"},
                    {"Origin": f"http://{local}", "Host": local}):
        assert "not been sent" in amina.post("/account", {}, headers=headers).text, headers


def test_slow_headers(slow: socket.socket) -> None:
    """The server closes a connection whose headers never end, although bytes keep arriving."""
    def is_closed() -> bool:
        try:
            slow.send(b"a")
        except ConnectionError:
            return True
        return False

    wait_for(is_closed, "the time limit")


def test_many_parameters(site: Site) -> None:
    """libmicrohttpd abandons these requests.  With sanitizers, a server that leaks them fails when it exits."""
    addresses = dict(line.split()[:2] for line in (site.dir / "addresses").read_text().splitlines())
    for address in (site.address, addresses["http"]):
        for count in (1500, 3000, 6000):
            with socket.create_connection(("127.0.0.1", int(address.rpartition(":")[2])), TIMEOUT_S) as connection:
                with contextlib.suppress(OSError):  # the server may reset the connection
                    connection.sendall(f"GET /help?{'a=b&' * count} HTTP/1.1\r\nHost: {address}\r\n\r\n".encode() * 2)
                    connection.shutdown(socket.SHUT_WR)
                    while connection.recv(65536):
                        pass
    assert site.visitor().get("/healthz").status == 200


def test_ended_session(site: Site, amina: Browser) -> None:
    """The typed text survives signing in again, and then reaches the handler."""
    browser = site.visitor()
    page = browser.post("/account", {"_token": "old", "new-password": "secret", **TYPED})
    assert page.link("Sign in") == "/sign-in" and "secret" not in page.html, page
    browser.headers = amina.headers
    page = page.submit("Send the form again")
    expected = [(n, v) for n, one in TYPED.items() for v in ([one] if isinstance(one, str) else one)]
    assert page.form().pairs == [("_token", token_of(amina)), *expected], page.form().pairs
    assert "not been sent" not in page.submit("Send the form again").text


def may_inspect(site: Site) -> bool:
    """The editor is not dumpable, which hides its descriptors from other processes."""
    return os.path.exists(f"/proc/{site.editor.pid}/fd/0")


def open_files(site: Site, folder: Path) -> list[str]:
    """The files of `folder` that the editor has open, whether or not they still have a name."""
    targets = []
    for descriptor in Path(f"/proc/{site.editor.pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            targets.append(os.readlink(descriptor))
    return [target for target in targets if target.startswith(f"{folder.resolve()}/")]


def test_bodies(site: Site, amina: Browser) -> None:
    uploads, token = site.dir / "editor" / "tmp", token_of(amina)
    kind, body = encode_multipart([("_token", token)], {"file": ("a.csv", b"x" * 300_000)})
    page = answer(amina, announce(amina, "/upload", kind, 61_000_000))
    assert page.status == 413 and "61 MB" in page.text and "50 MB" in page.text, page
    assert answer(amina, announce(site.visitor(), "/upload", kind, len(body))).status == 403
    # Like a browser, this client reads the response only after it has sent the whole body.
    for size in (UPLOAD_MAX + 1, UPLOAD_MAX + 10_000_000):
        page = amina.post("/upload", {"_token": token}, files={"file": ("a.csv", bytes(size))})
        assert page.status == 413 and "file is too large" in page.text, page
    chunks = iter([b"x=" + b"y" * 100_000])
    assert amina.request("POST", "/upload", chunks, {"Content-Type": FORM}).status == 413
    for content_type, broken in ((kind, body[:-10]), ("text/plain", b"a"), (FORM, b"a=%c3"),
                                 ("multipart/form-data", body)):
        assert amina.request("POST", "/upload", broken, {"Content-Type": content_type}).status == 400, content_type
    # libmicrohttpd 1.0 refuses an unknown coding itself, with "Unsupported".
    for framing, message in (("gzip", b"unsupported"), ("chunked\r\nContent-Length: 5", b"cannot be combined")):
        with connect(site) as connection:
            connection.sendall(f"POST /sign-in HTTP/1.1\r\nHost: {site.address}\r\nOrigin: http://{site.address}\r\n"
                               f"Content-Type: {FORM}\r\nTransfer-Encoding: {framing}\r\n\r\n".encode())
            response = http.client.HTTPResponse(connection)
            response.begin()
            assert response.status == 400 and message in response.read().lower(), framing
    assert not os.listdir(uploads)
    if not may_inspect(site):
        return
    wait_for(lambda: not open_files(site, uploads), "the removal of refused uploads")

    with announce(amina, "/upload", kind, len(body)) as connection:
        connection.sendall(body[:200_000])
        wait_for(lambda: open_files(site, uploads), "the start of the upload")
    wait_for(lambda: not open_files(site, uploads), "the removal of a broken upload")
    with announce(amina, "/upload", kind, len(body)) as connection:
        connection.sendall(body[:200_000])
        wait_for(lambda: open_files(site, uploads), "the start of the upload")
        site.stop_editor(kill=True)
    site.start_editor()
    assert not os.listdir(uploads)


def test_node_down(site: Site, amina: Browser) -> None:
    token = token_of(amina)
    site.stop_node()
    site.stop_editor()
    site.start_editor()
    page = amina.post("/account", {"_token": token, **TYPED})
    assert page.status == 503 and "not available" in page.text, page
    assert page.form().fields["title"] == TYPED["title"]
    site.start_node()
    assert page.submit("Send the form again").status != 503
    site.stop_node(kill=True)
    assert amina.get("/listings").status == 503
    site.start_node()
    assert amina.get("/listings").status == 200


def test_charter_rewritten_in_place(site: Site, amina: Browser) -> None:
    """The inode and the size stay the same. The editor notices, and keeps the charter that it has."""
    path, log = site.dir / "charter", site.work / "editor.log"
    content, before = path.read_bytes(), log.read_text()
    path.write_bytes(bytes(len(content)))
    status = amina.get("/account").status
    path.write_bytes(content)
    assert status == 200
    wait_for(lambda: "charter" in log.read_text().removeprefix(before), "a warning")


def test_process(site: Site) -> None:
    serve = ("editor", "serve", "--listen", "127.0.0.1:0")
    assert "another editor" in site.fedcat(*serve, status=7).stderr
    assert (site.dir / "editor").stat().st_mode & 0o777 == 0o700
    with connect(site) as idle:
        idle.sendall(b"GET / HTTP/1.1\r\n")
        site.stop_editor()
    for options, message in ((("--url", "https://a.example/a;b"), "unsupported path"),
                             (("--listen", "0.0.0.0:0"), "set --url"),
                             (("--proxy-header", "Remote-User"), "set both")):
        assert message in site.fedcat(*serve, *options, status=2).stderr
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as manager:
        manager.bind(str(site.work / "notify"))
        manager.settimeout(TIMEOUT_S)
        site.environment["NOTIFY_SOCKET"] = str(site.work / "notify")
        site.start_editor()
        site.stop_editor()
        del site.environment["NOTIFY_SOCKET"]
        assert [manager.recv(100), manager.recv(100)] == [b"READY=1", b"STOPPING=1"]


def test_settings(site: Site, amina: Browser) -> None:
    config = site.dir / "editor" / "config"
    config.write_text("# A comment\r\nulr = x\r\n")
    assert 'line 2: unknown setting "ulr"' in site.fedcat("editor", "serve", status=2).stderr
    config.write_text("url = https://File.example:443/  # A comment\n")
    site.start_editor()
    assert site.url == "https://file.example"
    cookies = amina.get("/nothing?lang=en").headers.get_all("Set-Cookie")
    assert cookies and all(c.startswith("__Host-") and "; Secure" in c for c in cookies), cookies
    for origin, expected in ((site.url, "not been sent"), ("http://file.example", "another website"),
                             (f"http://{site.address}", "another website")):
        for host in ("file.example", site.address):
            assert expected in amina.post("/account", {}, headers={"Origin": origin, "Host": host}).text
    site.environment |= {"FEDCAT_EDITOR_URL": "https://variable.example", "FEDCAT_EDITOR_SERVICE_HOST": "x"}
    for options, url in (((), "https://variable.example"), (("--url", "https://flag.example"), "https://flag.example")):
        site.stop_editor()
        site.start_editor(*options)
        assert site.url == url
    site.stop_node()
    site.start_node()


def main() -> None:
    with Site() as site:
        amina = site.sign_in("amina")
        slow = connect(site)
        slow.sendall(b"GET / HTTP/1.1\r\nX-Slow: ")
        test_pages(site, amina)
        test_language(site)
        test_host(site, amina)
        if os.environ.get("TEST_SHORT"):
            return
        test_every_route(site, amina)
        test_origin_substitutes(site, amina)
        test_many_parameters(site)
        test_ended_session(site, amina)
        with slow:
            test_slow_headers(slow)
        test_bodies(site, amina)
        test_node_down(site, amina)
        test_charter_rewritten_in_place(site, amina)
        is_complete = may_inspect(site)
        test_process(site)
        test_settings(site, amina)
    if not is_complete:
        print("skipped: only the check of open files, which needs root")
        raise SystemExit(77)


if __name__ == "__main__":
    main()
