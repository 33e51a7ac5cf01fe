#!/bin/sh
# Rscript runs the R snippets of a dataset's public page.
exec "${srcdir:?}/tests/editor/attached/test_dataset_page.py" --with-r
