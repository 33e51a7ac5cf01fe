#!/bin/sh
# Zero each page of a small store in turn.
exec "${srcdir:?}/tests/cli/operate/test_zeroed_pages.py" --all
