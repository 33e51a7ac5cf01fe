libeditor_a_SOURCES += \
	%D%/enrolment.c %D%/enrolment.h \
	%D%/module.c %D%/module.h
