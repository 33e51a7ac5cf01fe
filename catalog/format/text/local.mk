libformat_a_SOURCES += \
	%D%/contact.c %D%/contact.h \
	%D%/degrees.c %D%/degrees.h \
	%D%/duration.c %D%/duration.h \
	%D%/email.c %D%/email.h \
	%D%/epoch.c %D%/epoch.h \
	%D%/interval.c %D%/interval.h \
	%D%/link_end.c %D%/link_end.h \
	%D%/literature.c %D%/literature.h \
	%D%/markdown.c %D%/markdown.h \
	%D%/unmark.c %D%/unmark.h \
	%D%/markdown_tree.c %D%/markdown_tree.h \
	%D%/phone.c %D%/phone.h \
	%D%/quarter.c %D%/quarter.h \
	%D%/redirect.c %D%/redirect.h \
	%D%/relative.c %D%/relative.h \
	%D%/separator.c %D%/separator.h \
	%D%/text.c %D%/text.h \
	%D%/unwrap.c %D%/unwrap.h

TEXT_WORD_LISTS = \
	catalog/list/access_codes.c \
	catalog/list/literature.c \
	catalog/list/periods.c \
	catalog/list/phones.c \
	catalog/list/quarters.c
WORD_LISTS += $(TEXT_WORD_LISTS)
nodist_libformat_a_SOURCES += $(TEXT_WORD_LISTS)
