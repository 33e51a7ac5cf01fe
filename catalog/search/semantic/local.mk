libsearch_a_SOURCES += \
	%D%/passage.c %D%/passage.h \
	%D%/vector.c %D%/vector.h \
	%D%/vectors.c %D%/vectors.h
