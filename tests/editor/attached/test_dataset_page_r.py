#!/usr/bin/env python3
"""Rscript runs the R snippets of a dataset's public page."""
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from attached.test_dataset_page import main  # noqa: E402

if __name__ == "__main__":
    main(with_r=True)
