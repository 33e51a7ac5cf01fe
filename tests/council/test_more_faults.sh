#!/bin/sh
# Random faults with the seeds that CI omits, which have councils of five and three seats.
exec "${srcdir:?}/tests/council/test_faults.py" 2 3
