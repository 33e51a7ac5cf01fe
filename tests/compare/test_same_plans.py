#!/usr/bin/env python3
"""same_plans.py finds no difference between a build and itself, and finds a planted one.

With SAME_PLANS_OLD=DIRECTORY, the first test compares this build with the programs in that directory.
"""
from __future__ import annotations

import os
import pathlib
import shlex
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
sys.dont_write_bytecode = True
sys.path.append(str(HERE.parent / "editor"))
from client import BUILD  # noqa: E402
from runner import run_tests  # noqa: E402


def compare(*arguments: str | pathlib.Path) -> subprocess.CompletedProcess[str]:
    done = subprocess.run([sys.executable, HERE / "same_plans.py", *arguments], stdout=subprocess.PIPE, text=True)
    print(done.stdout)
    return done


def test_same() -> None:
    assert compare(os.environ.get("SAME_PLANS_OLD", BUILD), BUILD).returncode == 0


def test_planted_difference() -> None:
    """The other build removes a restriction that a row lacks, instead of asking."""
    with tempfile.TemporaryDirectory() as planted:
        script = pathlib.Path(planted, "fedcat")
        script.write_text('#!/bin/sh\n[ "$1" != publish ] || set -- "$@" --absent-terms=remove\n'
                          f'exec {shlex.quote(str(BUILD / "fedcat"))} "$@"\n')
        script.chmod(0o700)
        done = compare(BUILD, planted, "plain")
    assert done.returncode == 1 and "DIFFERENT" in done.stdout and "change:8" in done.stdout


run_tests()
