libsearch_a_SOURCES += \
	%D%/arabic.c %D%/arabic.h \
	%D%/context.h \
	%D%/detect.c %D%/detect.h \
	%D%/divide.c %D%/divide.h \
	%D%/forms.c %D%/forms.h \
	%D%/irregular.c %D%/irregular.h \
	%D%/word_cache.c %D%/word_cache.h \
	%D%/letter.c %D%/letter.h \
	%D%/readable.c %D%/readable.h \
	%D%/run.c %D%/run.h \
	%D%/stem.c %D%/stem.h \
	%D%/stemmed.c %D%/stemmed.h \
	%D%/swahili.c %D%/swahili.h \
	%D%/text.c %D%/text.h

TOKENIZER_LISTS = \
	catalog/list/inflections.c \
	catalog/list/stop_words.c
WORD_LISTS += $(TOKENIZER_LISTS)
nodist_libsearch_a_SOURCES += $(TOKENIZER_LISTS)

TOKENIZER_TABLES = \
	catalog/list/table_han_simplified.c \
	catalog/list/table_han_usual.c
DATA_TABLES += $(TOKENIZER_TABLES)
nodist_libsearch_a_SOURCES += $(TOKENIZER_TABLES)
