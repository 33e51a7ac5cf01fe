#!/bin/sh
# A year with the seed that CI omits.
exec "${srcdir:?}/tests/year/test_year.py" 2
