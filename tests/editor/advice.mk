# Tests of the home page and advice.
