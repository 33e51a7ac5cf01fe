#!/usr/bin/env python3
"""`fedcat doctor` warns of a certificate that expires soon, and of an old address that is no longer served."""
from __future__ import annotations

import http.server
import pathlib
import socket
import ssl
import subprocess
import sys
import threading

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "editor"))
from client import Site  # noqa: E402


class Proxy(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        body = site.fedcat("status", "--json").stdout.encode()
        self.send_response(200 if self.path == "/api/v1/status" else 404)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body if self.command == "GET" else b"")

    do_HEAD = do_GET


def examine(days: int, issuer: str = "Own") -> str:
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                    "-days", str(days), "-subj", f"/O={issuer}", "-addext", "subjectAltName=IP:127.0.0.1",
                    "-keyout", key, "-out", certificate], check=True, capture_output=True)
    tls.load_cert_chain(certificate, key)
    return " ".join(site.fedcat("doctor", status=None).stdout.split())


with Site(start=False) as site, socket.socket() as closed:
    closed.bind(("127.0.0.1", 0))
    certificate, key = site.work / "certificate.pem", site.work / "key.pem"
    certificate.touch()
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Proxy)
    server.socket = tls.wrap_socket(server.socket, server_side=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    url, old = f"https://127.0.0.1:{server.server_port}", f"127.0.0.1:{closed.getsockname()[1]}"
    site.environment["no_proxy"] = "127.0.0.1"
    examine(1)
    (site.dir / "config").write_text(f"public-url = {url}\nold-urls = {old}\nca-file = {certificate}\n")
    site.start_node()
    report = examine(2)
    assert f"certificate of {url} expires in less than" in report and f"old address {old} does not" in report, report
    for days, issuer in (30, "Own"), (1, "Caddy"), (6, "Let's Encrypt"):
        report = examine(days, issuer)
        assert f"{url} is reachable" in report and "expires" not in report, report
