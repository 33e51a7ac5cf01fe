libformat_a_SOURCES += \
	%D%/input.c %D%/input.h \
	%D%/queue.c %D%/queue.h \
	%D%/spool.c %D%/spool.h \
	%D%/strings.c %D%/strings.h \
	%D%/tape.c %D%/tape.h \
	%D%/temporary.c %D%/temporary.h \
	%D%/duplicates.c %D%/duplicates.h
