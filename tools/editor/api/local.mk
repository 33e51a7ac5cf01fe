libeditor_a_SOURCES += \
	%D%/module.c %D%/module.h \
	%D%/tokens.c %D%/tokens.h
