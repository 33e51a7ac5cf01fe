libeditor_a_SOURCES += \
	%D%/complaints.c %D%/complaints.h \
	%D%/contact.c \
	%D%/import.c \
	%D%/invite.c \
	%D%/keys.c %D%/keys.h \
	%D%/lines.c %D%/lines.h \
	%D%/list.c \
	%D%/module.c %D%/module.h \
	%D%/needs.c %D%/needs.h \
	%D%/pages.h \
	%D%/register.c %D%/register.h \
	%D%/reset.c %D%/reset.h \
	%D%/rows.c %D%/rows.h \
	%D%/sheet.c %D%/sheet.h \
	%D%/successor.c %D%/successor.h

WORD_LISTS += catalog/list/register_columns.c
nodist_libeditor_a_SOURCES += catalog/list/register_columns.c
