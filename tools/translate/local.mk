libtools_a_SOURCES += \
	%D%/command.c %D%/command.h \
	%D%/pending.c %D%/pending.h \
	%D%/response.c %D%/response.h \
	%D%/service.c %D%/service.h
