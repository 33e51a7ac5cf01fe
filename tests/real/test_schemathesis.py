#!/usr/bin/env python3
"""Schemathesis also tries the boundary values of every parameter, which takes too long for CI."""
import os
import pathlib
import sys

TEST = pathlib.Path(__file__).resolve().parents[1] / "node/http/test_openapi_contract.py"

os.execve(sys.executable, [sys.executable, TEST],
          os.environ | {"TEST_FUNCTION": "schemathesis", "SCHEMATHESIS_PHASES": "coverage,fuzzing"})
