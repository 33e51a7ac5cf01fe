libtools_a_SOURCES += \
	%D%/command.c %D%/command.h \
	%D%/language.c %D%/language.h \
	%D%/pending.c %D%/pending.h \
	%D%/response.c %D%/response.h \
	%D%/service.c %D%/service.h \
	%D%/unchanged.c %D%/unchanged.h
