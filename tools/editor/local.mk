# The web editor.  `fedcat editor serve` executes fedcat-editor, so building fedcat builds it.
bin_PROGRAMS += fedcat-editor
fedcat_editor_SOURCES = tools/fedcat-editor.c
fedcat_editor_LDADD = $(EDITOR)
EXTRA_fedcat_DEPENDENCIES += fedcat-editor$(EXEEXT)
dist_man8_MANS += %D%/fedcat-editor.8
EXTRA_DIST += %D%/assets %D%/templates %D%/words

# The link line of the program and of unit tests.
EDITOR = libeditor.a libtools.a $(PROGRAM) libload.a -ldl $(XLSXWRITER_LIBS) $(GNUTLS_LIBS)

noinst_LIBRARIES += libeditor.a
libeditor_a_SOURCES = %D%/modules.c %D%/modules.h

include $(srcdir)/tools/editor/http/local.mk
include $(srcdir)/tools/editor/account/local.mk
include $(srcdir)/tools/editor/colleague/local.mk
include $(srcdir)/tools/editor/draft/local.mk
include $(srcdir)/tools/editor/attachment/local.mk
include $(srcdir)/tools/editor/signing/local.mk
include $(srcdir)/tools/editor/review/local.mk
include $(srcdir)/tools/editor/upload/local.mk
include $(srcdir)/tools/editor/source/local.mk
include $(srcdir)/tools/editor/form/local.mk
include $(srcdir)/tools/editor/workbook/local.mk
include $(srcdir)/tools/editor/council/local.mk
include $(srcdir)/tools/editor/staff_inbox/local.mk
include $(srcdir)/tools/editor/secretariat/local.mk
include $(srcdir)/tools/editor/erasure/local.mk
include $(srcdir)/tools/editor/removal/local.mk
include $(srcdir)/tools/editor/dashboard/local.mk
include $(srcdir)/tools/editor/usage/local.mk
include $(srcdir)/tools/editor/mail/local.mk
include $(srcdir)/tools/editor/member/local.mk
include $(srcdir)/tools/editor/hosted/local.mk
include $(srcdir)/tools/editor/inbox/local.mk
include $(srcdir)/tools/editor/api/local.mk
