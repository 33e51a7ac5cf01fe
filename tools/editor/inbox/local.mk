libeditor_a_SOURCES += \
	%D%/record.c %D%/record.h \
	%D%/store.c %D%/store.h \
	%D%/text.c %D%/text.h
