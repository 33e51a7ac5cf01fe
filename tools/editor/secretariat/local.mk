libeditor_a_SOURCES += \
	%D%/complaints.c %D%/complaints.h \
	%D%/contact.c \
	%D%/export.c \
	%D%/import.c \
	%D%/invite.c \
	%D%/invitee.c %D%/invitee.h \
	%D%/keys.c %D%/keys.h \
	%D%/list.c \
	%D%/module.c %D%/module.h \
	%D%/needs.c %D%/needs.h \
	%D%/pages.h \
	%D%/register.c %D%/register.h \
	%D%/rows.c %D%/rows.h \
	%D%/short_name.c %D%/short_name.h \
	%D%/sheet.c %D%/sheet.h \
	%D%/successor.c %D%/successor.h

REGISTER_LISTS = \
	catalog/list/register_columns.c \
	catalog/list/register_countries.c \
	catalog/list/register_languages.c \
	catalog/list/register_places.c \
	catalog/list/register_words.c
WORD_LISTS += $(REGISTER_LISTS)
nodist_libeditor_a_SOURCES += $(REGISTER_LISTS)
