# Tests of semantic search.
