"""A file server on the loopback address that supports ranges, and misbehaves when it is told to."""
import hashlib
import http.server
import threading
from dataclasses import dataclass, field


@dataclass
class File:
    """A body, and how it is served."""

    body: bytes
    cut: int = 0  # close the connection after so many bytes of each response
    cuts: int = 1000  # how many responses are cut
    refusals: list[int] = field(default_factory=list)  # statuses after the next cut
    status: int = 200
    ranges: str = "honour"  # or "ignore", "shift" (a wrong offset), "always" (ignore If-Range)
    etag: bool = True
    total: bool = True  # whether Content-Range gives the length; if not, ranges are cut short
    framed: bool = True  # whether Content-Length is sent
    endless: bool = False
    headers: dict[str, str] = field(default_factory=dict)
    hold: threading.Event | None = None  # a response that is cut waits for this
    requests: list[tuple[str | None, str | None]] = field(default_factory=list)  # Range, If-Range

    def tag(self) -> str:
        return '"' + hashlib.sha256(self.body).hexdigest()[:16] + '"'


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: "Server"

    def log_message(self, format: str, *args: object) -> None:
        pass

    def do_GET(self) -> None:
        file = self.server.files.get(self.path, File(b"Not found", status=404))
        wanted, condition = self.headers["Range"], self.headers["If-Range"]
        file.requests.append((wanted, condition))
        status, start = file.status, 0
        if wanted and file.refusals:
            status = file.refusals.pop()
        elif wanted and file.ranges != "ignore" and (condition in (None, file.tag(), file.headers.get("Last-Modified")) or file.ranges == "always"):
            start = int(wanted[6:-1]) - (file.ranges == "shift")
            status = 206 if start < len(file.body) else 416
        body = file.body[start:] if status < 300 else b"An error page"
        if status == 206 and not file.total:
            body = body[:1000]
        self.send_response(status)
        if status == 206:
            self.send_header("Content-Range", f"bytes {start}-{start + len(body) - 1}/{len(file.body) if file.total else '*'}")
        if file.etag:
            self.send_header("ETag", file.tag())
        if file.framed and not file.endless:
            self.send_header("Content-Length", str(len(body)))
        for name, value in {"Connection": "close", **file.headers}.items():
            self.send_header(name, value)
        self.end_headers()
        is_cut = 0 < file.cut < len(body) and file.cuts > 0
        file.cuts -= is_cut
        try:
            self.wfile.write(body[:file.cut] if is_cut else body)
            while file.endless:
                self.wfile.write(body)
        except OSError:
            pass  # the client has had enough
        if is_cut and file.hold:
            file.hold.wait()


class Server(http.server.ThreadingHTTPServer):
    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.files: dict[str, File] = {}
        self.url = f"http://127.0.0.1:{self.server_address[1]}"
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def add(self, path: str, file: File) -> str:
        """Serve a file, and return its URL."""
        self.files[path] = file
        return self.url + path
