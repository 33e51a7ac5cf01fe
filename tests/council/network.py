"""A network on loopback that can be split. Every connection between two nodes passes through a port of its own."""
from __future__ import annotations

import asyncio
import contextlib
import functools
import threading
from collections.abc import Callable, Coroutine, Iterable
from typing import Any, TypeVar

T = TypeVar("T")


async def copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    with contextlib.suppress(OSError), contextlib.closing(writer):
        while data := await reader.read(65536):
            writer.write(data)
            await writer.drain()


class Network:
    """A split breaks the connections that cross it. New ones get no response until the peer is reachable again."""

    def __init__(self) -> None:
        self.listeners: dict[str, Callable[[], str]] = {}  # of the running nodes; a change of key changes the port
        self.groups: list[set[str]] = []
        self.servers: dict[tuple[str, str], asyncio.Server] = {}
        self.connections: dict[asyncio.StreamWriter, tuple[str, str]] = {}
        self.loop = asyncio.new_event_loop()
        self.thread = threading.Thread(target=self.loop.run_forever, daemon=True)
        self.thread.start()

    def run(self, coroutine: Coroutine[Any, Any, T]) -> T:
        return asyncio.run_coroutine_threadsafe(coroutine, self.loop).result()

    def can_reach(self, source: str, target: str) -> bool:
        return target in self.listeners and (not self.groups or any({source, target} <= one for one in self.groups))

    def address(self, source: str, target: str) -> str:
        """The address at which source dials target. It stays the same when either restarts."""
        if (source, target) not in self.servers:
            forward = functools.partial(self.forward, source, target)
            self.servers[source, target] = self.run(asyncio.start_server(forward, "127.0.0.1", 0))
        return f"127.0.0.1:{self.servers[source, target].sockets[0].getsockname()[1]}"

    async def forward(self, source: str, target: str, reader: asyncio.StreamReader,
                      writer: asyncio.StreamWriter) -> None:
        with contextlib.suppress(OSError, asyncio.CancelledError), contextlib.closing(writer):
            greeting = await reader.read(65536)
            while not ((listener := self.listeners.get(target)) and self.can_reach(source, target)):
                await asyncio.sleep(0.1)
                if reader.at_eof():
                    return
            self.connections[writer] = source, target
            far_reader, far_writer = await asyncio.open_connection(*listener().split(":"))
            far_writer.write(greeting)
            await asyncio.gather(copy(reader, far_writer), copy(far_reader, writer))
        self.connections.pop(writer, None)

    def split(self, *groups: Iterable[str]) -> None:
        """Connect only nodes that share a group. Groups may overlap."""
        async def apply() -> None:
            self.groups = [set(group) for group in groups]
            for writer, ends in self.connections.items():
                if not self.can_reach(*ends):
                    writer.transport.abort()
        self.run(apply())

    def heal(self) -> None:
        self.split()

    def close(self) -> None:
        async def cancel() -> None:
            for server in self.servers.values():
                server.close()
            tasks = asyncio.all_tasks() - {asyncio.current_task()}
            for task in tasks:
                task.cancel()
            await asyncio.gather(*tasks, return_exceptions=True)
        self.run(cancel())
        self.loop.call_soon_threadsafe(self.loop.stop)
        self.thread.join()
        self.loop.close()
