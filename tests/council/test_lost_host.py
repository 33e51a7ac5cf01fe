#!/usr/bin/env python3
"""The loss of a host of 200 companies delays no other member, and gets nobody banned."""
import sys

sys.dont_write_bytecode = True
from lost_host import check_lost_host  # noqa: E402

check_lost_host(200)
