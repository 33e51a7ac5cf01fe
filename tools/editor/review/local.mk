libeditor_a_SOURCES += \
	%D%/addresses.c %D%/addresses.h \
	%D%/changes.c %D%/changes.h \
	%D%/diff.c %D%/diff.h \
	%D%/marks.c %D%/marks.h \
	%D%/module.c %D%/module.h

WORD_LISTS += catalog/list/contact_hints.c
nodist_libeditor_a_SOURCES += catalog/list/contact_hints.c
