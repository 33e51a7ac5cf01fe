#!/usr/bin/env python3
"""Two officers and the operator of a 0.3.0 node vote on each other's motions. Every motion needs all three."""
from __future__ import annotations

import contextlib
import os
import pathlib
import subprocess
import sys
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from client import BUILD, wait_for  # noqa: E402
from officer import URL, Node, appoint  # noqa: E402
from runner import run_tests  # noqa: E402


def vote_with_release(motion: Any) -> Any:
    return old.json("charter", "vote", old.motion(motion)["id"])


def await_adoption(number: int, **titles: str) -> None:
    for node in nodes:
        wait_for(lambda: node.json("charter", "show")["amendment"] == number, f"amendment {number}")
        members = {member["name"]: member["title"] for member in node.json("members")["members"]}
        assert titles.items() <= members.items(), members
        assert not node.json("status")["federation"]["conflicts"]


def test_officer_proposes() -> None:
    request = subprocess.check_output([BUILD / "fedcat", "join", f"http://{one.listener('http')}", "--wait", "no",
                                       "--as", "ngo=Water,country=MW", "--dir", one.work / "ngo"], text=True)
    motion = one.propose(one.draft("admit", request=request))
    assert not two.vote(motion)["taken"]
    old.await_voters(motion, "one", "two")
    assert vote_with_release(motion)["taken"]
    await_adoption(motion["number"], ngo="Water")


def test_release_proposes() -> None:
    motion = old.move("--rename", "ngo=Lakes,country=MW")
    assert not one.vote(motion)["taken"]
    two.await_voters(motion, "old", "one")
    assert two.vote(motion)["taken"]
    await_adoption(motion["number"], ngo="Lakes")


def test_renumbering() -> None:
    """Both versions repeat their votes, and officers accept the cut-off that the release chooses."""
    first, second = one.propose(one.draft("rename", member="ngo", title="Rivers")), old.move("--suspend", "four")
    assert first["number"] == second["number"]
    assert not vote_with_release(first)["taken"] and not one.vote(second)["taken"]
    for motion in (first, second):
        two.await_voters(motion, "old", "one")
    assert two.vote(first)["taken"] and "two" in two.vote(second)["voters"]
    await_adoption(first["number"] + 1, ngo="Rivers")
    assert all(node.motion(second)["state"] == "adopted" for node in nodes)


built = subprocess.run([pathlib.Path(os.environ["srcdir"]) / "tests/upgrade/build_release.sh", "0.3.0"],
                       stdout=subprocess.PIPE, text=True, check=False)
if built.returncode != 0:
    sys.exit(built.returncode)
with contextlib.ExitStack() as stack:
    one, two, old = nodes = [Node() for _ in range(3)]
    old.build = pathlib.Path(built.stdout.strip())
    names = "one two old four".split()
    for node, name in zip(nodes, names):
        stack.push(node)
        node.dir = one.work / "federation" / name
    subprocess.check_output([old.build / "fedcat", "federation", "create", "Test", "--out", one.dir.parent,
                             "--council=one,two,old", "--threshold=3",
                             *(f"--member={name}={name},country=KE" for name in names)])
    for node in nodes:
        node.start(nodes)
    for node in nodes:
        node.await_confirmation()
    rule = old.move("--checkpoint-seconds=1")  # otherwise, later votes would wait for a minute
    for node in (one, two):
        node.fedcat("charter", "vote", rule["id"])
        node.passkey = appoint(node.dir, "amina", URL)
    await_adoption(rule["number"])
    run_tests(in_order=True)
