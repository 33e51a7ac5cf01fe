libeditor_a_SOURCES += \
	%D%/advice.c %D%/advice.h \
	%D%/checklist.c %D%/checklist.h \
	%D%/headers.c %D%/headers.h \
	%D%/module.c %D%/module.h \
	%D%/revoked.c %D%/revoked.h \
	%D%/scan.c %D%/scan.h
libeditor_a_SOURCES += %D%/stored.c %D%/stored.h
libeditor_a_SOURCES += %D%/titles.c %D%/titles.h
