"""The other end of a node's WebSocket, for test_websocket.sh.

Usage: websocket_mock.py MODE HOST:PORT [BYTES]

  client  accept TCP, and carry it to the node's /link as a websockets client
  server  be a websockets server, and carry each connection to the node's peer port
  relay   forward TCP, and cut a connection when it is idle or the node has sent BYTES
  guards  check what the node's HTTP port refuses, then exit

The first line of output is the port; each further line is an event.
"""
import asyncio
import base64
import contextlib
import json
import os
import random
import socket
import sys
import time
from collections.abc import Awaitable
from typing import Any

import websockets

SEED = 6455
IDLE_SECONDS = 25
HTTP_SLOTS = 256
BURST = 32
RATE = 4

MODE, ADDRESS = sys.argv[1:3]
HOST, PORT = ADDRESS.split(":")
chance = random.Random(SEED)


def report(event: object) -> None:
    print(event, flush=True)


async def first_of(*coroutines: Awaitable[None]) -> None:
    tasks = [asyncio.ensure_future(coroutine) for coroutine in coroutines]
    await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    for task in tasks:
        task.cancel()
    await asyncio.gather(*tasks, return_exceptions=True)


async def bridge(websocket: Any, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    async def to_websocket() -> None:
        while data := await reader.read(200_000):
            cuts = sorted(chance.randint(0, len(data)) for _ in range(chance.randrange(4)))
            await websocket.send([data[start:end] for start, end in zip([0, *cuts], [*cuts, len(data)])])
            await (await websocket.ping(chance.randbytes(chance.randint(1, 125))))
            report("pong")

    async def from_websocket() -> None:
        async for message in websocket:
            writer.write(message)
            await writer.drain()

    await first_of(to_websocket(), from_websocket())
    await websocket.close()
    writer.close()
    report(f"closed {websocket.close_code}")


async def client(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    try:
        websocket = await websockets.connect(f"ws://{ADDRESS}/link", ping_interval=None)
    except (OSError, websockets.InvalidHandshake):  # the node is restarting
        writer.close()
        return
    await bridge(websocket, reader, writer)


async def server(websocket: Any) -> None:
    report(getattr(websocket, "request", websocket).path)
    await bridge(websocket, *await asyncio.open_connection(HOST, PORT))


async def read_unless_idle(source: asyncio.StreamReader, size: int) -> bytes:
    # In Python 3.11, wait_for() ignores a cancellation that coincides with the arrival of data.
    async with asyncio.timeout(IDLE_SECONDS):
        return await source.read(size)


async def relay(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    async def copy(source: asyncio.StreamReader, target: asyncio.StreamWriter, name: str, left: int) -> None:
        while left > 0 and (data := await read_unless_idle(source, min(left, 65536))):
            if data[:2] in (b"\x89\x00", b"\x89\x80", b"\x8a\x00", b"\x8a\x80"):
                report(f"keep-alive from {name}")
            target.write(data)
            await target.drain()
            left -= len(data)

    report("opened")
    limit = int(sys.argv[3]) if len(sys.argv) > 3 else sys.maxsize
    with contextlib.suppress(OSError):
        node_reader, node_writer = await asyncio.open_connection(HOST, PORT)
        await first_of(copy(reader, node_writer, "client", sys.maxsize), copy(node_reader, writer, "server", limit))
        node_writer.close()
    writer.close()


async def listen() -> None:
    if MODE == "server":
        listener = await websockets.serve(server, "127.0.0.1", 0, ping_interval=None)
    else:
        listener = await asyncio.start_server(client if MODE == "client" else relay, "127.0.0.1", 0)
    report(list(listener.sockets)[0].getsockname()[1])
    await asyncio.Future()


def connect() -> socket.socket:
    return socket.create_connection((HOST, int(PORT)), timeout=60)


def upgrade(changes: dict[str, str], line: str = "GET /link HTTP/1.1", early: bytes = b"") -> tuple[str, socket.socket]:
    """Send a valid request with these changes, and return the head of the response."""
    headers = {"Host": ADDRESS, "Upgrade": "WebSocket", "Connection": "keep-alive, Upgrade",
               "Sec-WebSocket-Version": "13", "Sec-WebSocket-Key": base64.b64encode(os.urandom(16)).decode(), **changes}
    lines = [line, *(f"{name}: {value}" for name, value in headers.items() if value), "", ""]
    connection, head = connect(), b""
    connection.sendall("\r\n".join(lines).encode() + early)
    while not head.endswith(b"\r\n\r\n"):
        byte = connection.recv(1)
        assert byte, f"closed after {head!r}"
        head += byte
    return head.decode(), connection


def status(changes: dict[str, str], line: str = "GET /link HTTP/1.1") -> int:
    return int(upgrade(changes, line)[0].split()[1])


def check_requests() -> None:
    head, connection = upgrade({"Upgrade": "", "Connection": "close"})
    assert " 426 " in head and "Upgrade: websocket" in head and "Sec-WebSocket-Version: 13" in head, head
    assert "reverse proxy" in json.load(connection.makefile())["detail"]
    assert status({"Sec-WebSocket-Version": "8"}) == status({"Connection": ""}) == 426
    assert status({}, "HEAD /link HTTP/1.1") == status({}, "GET /link HTTP/1.0") == 426
    assert status({"Sec-WebSocket-Key": ""}) == status({"Sec-WebSocket-Key": "short"}) == 400
    for origin in ("https://example.org", "null", "http://127.0.0.1:1", f"http://{ADDRESS}.example.org"):
        assert status({"Origin": origin}) == 403, origin
    assert status({"Origin": f"http://{ADDRESS}"}) == 101
    assert upgrade({}, early=b"\x89\x82\0\0\0\0hi")[1].makefile("rb").read(4) == b"\x8a\x02hi"


def check_rate_limit() -> None:
    start, accepted = time.monotonic(), 0
    # The client writes the first entry, and the proxy the last.
    while (code := status({"X-Forwarded-For": f"198.51.100.{accepted}, 192.0.2.1"})) != 429:
        accepted += 1
        assert code == 101 and accepted <= BURST + 1 + RATE * (time.monotonic() - start), (code, accepted)
    assert accepted >= BURST, accepted
    # One other address could share the first one's bucket.
    assert 101 in [status({"X-Forwarded-For": f"192.0.2.1, 203.0.113.{i}"}) for i in range(4)]


def check_slots() -> None:
    held = []
    for i in range(HTTP_SLOTS + 64):
        head, connection = upgrade({"X-Forwarded-For": f"2001:db8:{i:x}::1"}, early=b"\x89\x80\0\0\0\0")
        if " 429 " in head:  # a random hash put this address into the bucket that check_rate_limit() has emptied
            continue
        assert " 101 " in head, head
        connection.recv(1)  # a pong shows that the connection has left the bounded queue of arrivals
        held.append(connection)
    assert len(held) >= HTTP_SLOTS + 56, len(held)
    _, connection = upgrade({"Upgrade": "", "Connection": "close"}, "GET /api/v1/status HTTP/1.1")
    http = json.load(connection.makefile())["http"]
    assert http["connections"] < 4 and http["refused"] == http["slow"] == 0, http
    del held
    idle = [connect() for _ in range(HTTP_SLOTS)]
    assert status({"X-Forwarded-For": "203.0.113.200"}) == 101, f"refused beside {len(idle)} HTTP clients"


if MODE == "guards":
    check_requests()
    check_rate_limit()
    check_slots()
else:
    print(f"seed {SEED}", file=sys.stderr)
    asyncio.run(listen())
