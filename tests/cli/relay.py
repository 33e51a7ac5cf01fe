"""A mock proxy, TLS terminator or firewall on loopback.  It prints its port, then one line per event.

    relay.py proxy PORT [USER:PASSWORD]    tunnels to PORT, whichever host is requested; forbids port 25
    relay.py tls PORT CERTIFICATE KEY      decrypts, and forwards to PORT
    relay.py close                         accepts connections and closes them
    relay.py drop                          never answers a SYN
"""
import asyncio
import base64
import contextlib
import signal
import socket
import ssl
import sys

MODE, *ARGUMENTS = sys.argv[1:]


async def copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Like Squid, close both directions when either ends."""
    with contextlib.suppress(OSError):
        while data := await reader.read(65536):
            writer.write(data)
            await writer.drain()
    writer.close()


def status_for(head: list[str]) -> int:
    for credentials in ARGUMENTS[1:]:
        if "Proxy-Authorization: Basic " + base64.b64encode(credentials.encode()).decode() not in head:
            return 407
    return 403 if ":25 " in head[0] else 200


async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    status = 200
    if MODE == "proxy":
        head = (await reader.readuntil(b"\r\n\r\n")).decode().split("\r\n")
        status = status_for(head)
        print(head[0], status, flush=True)
        writer.write(b"HTTP/1.1 %d Status\r\n\r\n" % status)
    if MODE == "close":
        print("accepted", flush=True)
    if MODE == "close" or status != 200:
        writer.close()
        return
    far_reader, far_writer = await asyncio.open_connection("127.0.0.1", int(ARGUMENTS[0]))
    await asyncio.gather(copy(reader, far_writer), copy(far_reader, writer))


async def main() -> None:
    context = None
    if MODE == "tls":
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(*ARGUMENTS[1:])
        context.sni_callback = lambda _socket, name, _context: print("SNI", name, flush=True)
    server = await asyncio.start_server(serve, "127.0.0.1", 0, ssl=context)
    print(server.sockets[0].getsockname()[1], flush=True)
    await server.serve_forever()


if MODE == "drop":
    # Linux drops SYNs while the accept queue is full.
    with socket.create_server(("127.0.0.1", 0), backlog=0) as listener:
        with socket.create_connection(listener.getsockname()):
            print(listener.getsockname()[1], flush=True)
            signal.pause()
asyncio.run(main())
