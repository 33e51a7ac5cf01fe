#!/bin/sh
# The generated pages in docs/commands match the help files.
exec "${srcdir:?}/tools/reference" --check "${top_builddir:?}/fedcat"
