libeditor_a_SOURCES += \
	%D%/collector.c %D%/collector.h \
	%D%/fetch.c %D%/fetch.h \
	%D%/module.c %D%/module.h \
	%D%/view.c %D%/view.h \
	%D%/waiting.c %D%/waiting.h
