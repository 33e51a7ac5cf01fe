#!/bin/sh
# The web editor with only a keyboard, and without scripts.
exec "${srcdir:?}/tests/browser/test_editor.sh" keyboard no-scripts
