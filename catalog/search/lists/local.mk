libsearch_a_SOURCES += \
	%D%/list.c %D%/list.h \
	%D%/little_endian.h \
	%D%/page.c %D%/page.h \
	%D%/positions.c %D%/positions.h \
	%D%/terms.c %D%/terms.h \
	%D%/walk.c %D%/walk.h \
	%D%/writer.c %D%/writer.h
