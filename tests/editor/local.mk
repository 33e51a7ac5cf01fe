# Tests of the web editor.  Scripts use client.py; unit tests link $(EDITOR).
EXTRA_DIST += %D%/client.py
dist_check_SCRIPTS += %D%/test_backup.py
TESTS += %D%/test_backup.py
include $(srcdir)/tests/editor/server.mk
include $(srcdir)/tests/editor/account.mk
include $(srcdir)/tests/editor/engine.mk
include $(srcdir)/tests/editor/review.mk
include $(srcdir)/tests/editor/upload.mk
include $(srcdir)/tests/editor/form.mk
include $(srcdir)/tests/editor/book.mk
include $(srcdir)/tests/editor/advice.mk
include $(srcdir)/tests/editor/browser.mk
include $(srcdir)/tests/editor/signer.mk
include $(srcdir)/tests/editor/inbox.mk
include $(srcdir)/tests/editor/desk.mk
