libeditor_a_SOURCES += \
	%D%/command.c %D%/command.h \
	%D%/page.c %D%/page.h \
	%D%/report.c %D%/report.h
