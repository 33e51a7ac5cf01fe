"""A web proxy and a TLS terminator on loopback, for test_outgoing.sh.

Usage: gateway.py NODE_PORT CERTIFICATE KEY

Prints the ports of the proxy and of the terminator, and then each request that the proxy accepts.
The proxy requires the credentials me:p%41ss.  It tunnels only to the terminator, and answers GET
itself.  The terminator forwards to the node, but refuses upgrades while the file "no-upgrade" exists.
"""
import base64
import contextlib
import os
import select
import socket
import socketserver
import ssl
import sys
import threading

AUTHORISATION = b"Basic " + base64.b64encode(b"me:p%41ss")
CONTEXT = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
CONTEXT.load_cert_chain(sys.argv[2], sys.argv[3])


def read_head(stream: socket.socket) -> bytes:
    head = b""
    while not head.endswith(b"\r\n\r\n"):
        byte = stream.recv(1)
        if not byte:
            raise ConnectionError
        head += byte
    return head


def respond(stream: socket.socket, status: str, headers: str = "", body: str = "") -> None:
    stream.sendall(f"HTTP/1.1 {status}\r\n{headers}Content-Length: {len(body)}\r\n\r\n{body}".encode())


def relay(client: socket.socket, port: int, first: bytes) -> None:
    with socket.create_connection(("127.0.0.1", port)) as server:
        server.sendall(first)
        while True:
            for source in select.select([client, server], [], [])[0]:
                data = source.recv(65536)
                if not data:
                    return
                (server if source is client else client).sendall(data)


class Terminator(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        with contextlib.suppress(OSError), CONTEXT.wrap_socket(self.request, server_side=True) as stream:
            head = read_head(stream)
            if b"websocket" in head and os.path.exists("no-upgrade"):
                respond(stream, "404 Not Found")
            else:
                relay(stream, int(sys.argv[1]), head)


class Proxy(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                self.answer(read_head(self.request))

    def answer(self, head: bytes) -> None:
        method, target = head.decode().split()[:2]
        if AUTHORISATION not in head:
            respond(self.request, "407 Proxy Authentication Required", "Proxy-Authenticate: Basic\r\n")
            return
        print(method, target, flush=True)
        if method == "GET" and target.endswith("/redirect"):
            respond(self.request, "302 Found", f"Location: http://127.0.0.1:{sys.argv[1]}/inside\r\n")
        elif method == "GET":
            respond(self.request, "200 OK", body="identifier,title\none,Rainfall\n")
        elif target.endswith(f":{TERMINATOR.server_address[1]}"):
            self.request.sendall(b"HTTP/1.1 200 OK\r\n\r\n")
            relay(self.request, TERMINATOR.server_address[1], b"")
            raise ConnectionError
        else:
            respond(self.request, "403 Forbidden")


TERMINATOR = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Terminator)
PROXY = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Proxy)
print(PROXY.server_address[1], TERMINATOR.server_address[1], flush=True)
threading.Thread(target=TERMINATOR.serve_forever, daemon=True).start()
PROXY.serve_forever()
