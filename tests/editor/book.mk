# Tests of workbooks.
