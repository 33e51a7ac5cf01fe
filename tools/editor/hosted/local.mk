libeditor_a_SOURCES += \
	%D%/commands.c %D%/commands.h \
	%D%/enrolment.c %D%/enrolment.h \
	%D%/module.c %D%/module.h
