libeditor_a_SOURCES += \
	%D%/addresses.c %D%/addresses.h \
	%D%/approval.c %D%/approval.h \
	%D%/cache.c %D%/cache.h \
	%D%/changes.c %D%/changes.h \
	%D%/choices.c %D%/choices.h \
	%D%/columns.c %D%/columns.h \
	%D%/contacts.c %D%/contacts.h \
	%D%/customers.c %D%/customers.h \
	%D%/diff.c %D%/diff.h \
	%D%/explanation.c %D%/explanation.h \
	%D%/files.c %D%/files.h \
	%D%/identities.c %D%/identities.h \
	%D%/index.c %D%/index.h \
	%D%/item.c %D%/item.h \
	%D%/links.c %D%/links.h \
	%D%/lost.c %D%/lost.h \
	%D%/marks.c %D%/marks.h \
	%D%/meanings.c %D%/meanings.h \
	%D%/menus.c %D%/menus.h \
	%D%/module.c %D%/module.h \
	%D%/overview.c %D%/overview.h \
	%D%/rows.c %D%/rows.h \
	%D%/session.c %D%/session.h \
	%D%/settings.c %D%/settings.h \
	%D%/table.c %D%/table.h \
	%D%/unpublished.c %D%/unpublished.h \
	%D%/values.c %D%/values.h \
	%D%/wording.c %D%/wording.h

WORD_LISTS += catalog/list/contact_hints.c
nodist_libeditor_a_SOURCES += catalog/list/contact_hints.c

DATA_TABLES += catalog/list/table_explanations.c
nodist_libeditor_a_SOURCES += catalog/list/table_explanations.c
