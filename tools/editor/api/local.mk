libeditor_a_SOURCES += \
	%D%/module.c %D%/module.h \
	%D%/openapi.c %D%/openapi.h \
	%D%/requests.c %D%/requests.h \
	%D%/tokens.c %D%/tokens.h
