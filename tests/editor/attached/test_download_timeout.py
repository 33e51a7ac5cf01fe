#!/usr/bin/env python3
"""A download whose client reads nothing loses its place after a minute."""
import contextlib
import pathlib
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import wait_for  # noqa: E402
from downloading import path_of, stall, stored  # noqa: E402
from inboxing import InboxSite  # noqa: E402

with InboxSite() as site, contextlib.ExitStack() as stack:
    site.publish([stored(site, "wells", bytes(2_000_000))])
    started = time.monotonic()
    for expected in 200, 200, 200, 200, 503:
        connection, status = stall(site, path_of("wells"), "127.0.0.1", "192.0.2.1")
        stack.enter_context(connection)
        assert status == expected
    reader = site.requester("192.0.2.1")
    wait_for(lambda: time.sleep(1) or reader.request("HEAD", path_of("wells")).status == 200, "a free place")
    assert time.monotonic() - started > 55, "a slow client needs more time"
