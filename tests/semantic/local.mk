# Tests of semantic search.
EXTRA_DIST += %D%/service.py
