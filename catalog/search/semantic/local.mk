libsearch_a_SOURCES += \
	%D%/nonsense.c %D%/nonsense.h \
	%D%/passage.c %D%/passage.h \
	%D%/vector.c %D%/vector.h \
	%D%/vectors.c %D%/vectors.h
WORD_LISTS += catalog/list/keyboard.c
nodist_libsearch_a_SOURCES += catalog/list/keyboard.c
