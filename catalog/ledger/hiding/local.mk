libledger_a_SOURCES += \
	%D%/display.c %D%/display.h \
	%D%/hiding.c %D%/hiding.h \
	%D%/integrity.c %D%/integrity.h \
	%D%/rule.c %D%/rule.h
