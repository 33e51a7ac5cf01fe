# Tests of the whole path in Chromium.
