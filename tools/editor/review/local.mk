libeditor_a_SOURCES += \
	%D%/input_counts.c %D%/input_counts.h \
	%D%/addresses.c %D%/addresses.h \
	%D%/browser.c %D%/browser.h \
	%D%/changes.c %D%/changes.h \
	%D%/choices.c %D%/choices.h \
	%D%/contacts.c %D%/contacts.h \
	%D%/diff.c %D%/diff.h \
	%D%/explanation.c %D%/explanation.h \
	%D%/files.c %D%/files.h \
	%D%/index.c %D%/index.h \
	%D%/item.c %D%/item.h \
	%D%/limit.c %D%/limit.h \
	%D%/marks.c %D%/marks.h \
	%D%/module.c %D%/module.h \
	%D%/notes.c %D%/notes.h \
	%D%/overview.c %D%/overview.h \
	%D%/result.c %D%/result.h \
	%D%/rows.c %D%/rows.h \
	%D%/sections.c %D%/sections.h \
	%D%/session.c %D%/session.h \
	%D%/settings.c %D%/settings.h \
	%D%/trail.c %D%/trail.h \
	%D%/wording.c %D%/wording.h

WORD_LISTS += catalog/list/contact_hints.c
nodist_libeditor_a_SOURCES += catalog/list/contact_hints.c

DATA_TABLES += catalog/list/table_explanations.c
nodist_libeditor_a_SOURCES += catalog/list/table_explanations.c
