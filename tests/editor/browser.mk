# Tests of the whole path in Chromium.
EXTRA_DIST += tests/browser/editor/screens.js tests/browser/editor/site.js tests/browser/editor/user.js
