# Tests of uploads.
