#!/usr/bin/env python3
"""Harvests of CKAN leave out copies of the federation's listings, and keep each listing with its dataset.

The checks take the mock or, in tests/real/test_ckan.py, the real program."""
from __future__ import annotations

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from ckan_mock import Ckan  # noqa: E402
from portals.ckan_harvests import check_all  # noqa: E402

if __name__ == "__main__":
    check_all(Ckan())
