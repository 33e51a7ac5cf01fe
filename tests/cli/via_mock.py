"""A reverse proxy on loopback that injects faults between a hosted member and a node.

Usage: via_mock.py DIR

It writes its port to DIR/port and logs requests to DIR/requests. For each request it reads:

  DIR/upstream     the node's HOST:PORT
  DIR/checkpoint   if present, the answer to every request for a checkpoint
  DIR/fault        if present, one of:
    lose           forward the next POST, but close the connection without a reply
    hold           create DIR/held, and delay a POST until the fault changes; "drop" then drops it
    limit          forward the next POST, and refuse later ones with too-many-batches
    behind         refuse each POST with behind
    invalid        refuse each POST with invalid
    damage         change one byte of each downloaded log

It also accepts CONNECT for any name, and then serves the same over TLS with DIR/server.pem.
"""

import contextlib
import http.client
import http.server
import json
import pathlib
import ssl
import sys
import time

DIR = pathlib.Path(sys.argv[1])
REFUSALS = {"behind": 409, "invalid": 400, "too-many-batches": 429}


def read(name: str) -> str:
    try:
        return (DIR / name).read_text()
    except FileNotFoundError:
        return ""


class Handler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        pass

    def record(self) -> None:
        with (DIR / "requests").open("a") as log:
            print(self.command, self.path, file=log)

    def forward(self, body: bytes | None) -> tuple[int, bytes]:
        node = http.client.HTTPConnection(read("upstream").strip())
        headers = {name: self.headers[name] for name in ("Authorization", "Content-Type") if name in self.headers}
        node.request(self.command, self.path, body, headers)
        response = node.getresponse()
        return response.status, response.read()

    def reply(self, status: int, body: bytes) -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        with contextlib.suppress(ConnectionError):  # the client may have been killed
            self.end_headers()
            self.wfile.write(body)

    def do_CONNECT(self) -> None:
        self.record()
        self.send_response(200)
        self.end_headers()
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(DIR / "server.pem")
        try:
            with context.wrap_socket(self.connection, server_side=True) as tls:
                Handler(tls, self.client_address, self.server)
        except OSError:
            pass  # the client does not trust the certificate

    def do_GET(self) -> None:
        self.record()
        if "/checkpoint" in self.path and read("checkpoint"):
            self.reply(200, read("checkpoint").encode())
            return
        status, body = self.forward(None)
        if "/bundles/" in self.path and read("fault").strip() == "damage":
            body = body[:-60] + bytes([body[-60] ^ 1]) + body[-59:]
        self.reply(status, body)

    def do_POST(self) -> None:
        self.record()
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if read("fault").strip() == "hold":
            (DIR / "held").touch()
            while read("fault").strip() == "hold":
                time.sleep(0.02)
        fault = read("fault").strip()
        if fault in REFUSALS:
            self.reply(REFUSALS[fault], json.dumps({"code": fault, "detail": "refused by the mock"}).encode())
        elif fault == "drop":
            (DIR / "held").unlink()
        elif fault == "lose":
            (DIR / "fault").unlink()
            self.forward(body)
        else:
            if fault == "limit":
                (DIR / "fault").write_text("too-many-batches")
            self.reply(*self.forward(body))


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
(DIR / "port").write_text(str(server.server_port))
server.serve_forever()
