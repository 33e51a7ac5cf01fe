libtools_a_SOURCES += \
	%D%/batch.c %D%/batch.h \
	%D%/command.c %D%/command.h \
	%D%/directory.c %D%/directory.h \
	%D%/files.c %D%/files.h \
	%D%/headers.c %D%/headers.h \
	%D%/hosted.c %D%/hosted.h \
	%D%/measure.c %D%/measure.h \
	%D%/memory.c %D%/memory.h \
	%D%/report.c %D%/report.h \
	%D%/target.c %D%/target.h
