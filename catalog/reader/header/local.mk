libreader_a_SOURCES += \
	%D%/names.c %D%/names.h \
	%D%/phrase.c %D%/phrase.h \
	%D%/property.c %D%/property.h \
	%D%/unit.c %D%/unit.h

READER_WORD_LISTS = \
	catalog/list/cells.c \
	catalog/list/columns.c \
	catalog/list/field_columns.c \
	catalog/list/field_guesses.c \
	catalog/list/headings.c \
	catalog/list/patterns.c \
	catalog/list/proposed_columns.c \
	catalog/list/remarks.c \
	catalog/list/resource_columns.c \
	catalog/list/signs.c \
	catalog/list/term_columns.c \
	catalog/list/titles.c
WORD_LISTS += $(READER_WORD_LISTS)
nodist_libreader_a_SOURCES += $(READER_WORD_LISTS)
