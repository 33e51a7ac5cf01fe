libeditor_a_SOURCES += \
	%D%/module.c %D%/module.h \
	%D%/officer.c %D%/officer.h
