#!/usr/bin/env python3
"""A hosted company creates tokens for its programs."""
from __future__ import annotations

import pathlib
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from runner import run_tests  # noqa: E402
from tokens import make_token  # noqa: E402
from usual.federation import Company, lone_host  # noqa: E402


def test_token(ferries: Company) -> None:
    program = make_token(ferries.browser, ferries.base)
    reply = program.call("GET", "token")
    assert (reply.status, reply.json["creator"]) == (200, ferries.user), reply
    program.token += "x"
    assert program.call("GET", "token").status == 401


run_tests(lone_host)
