# Tests of the listing form.
