libeditor_a_SOURCES += \
	%D%/change.c %D%/change.h \
	%D%/module.c %D%/module.h \
	%D%/pending.c %D%/pending.h
