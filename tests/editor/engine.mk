# Tests of drafts, plans and publishing.
