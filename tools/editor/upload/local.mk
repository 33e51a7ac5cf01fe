libeditor_a_SOURCES += \
	%D%/answers.c %D%/answers.h \
	%D%/choices.c %D%/choices.h \
	%D%/defaults.c %D%/defaults.h \
	%D%/migration.c %D%/migration.h \
	%D%/module.c %D%/module.h \
	%D%/pass.c %D%/pass.h \
	%D%/queue.c %D%/queue.h \
	%D%/reading.c %D%/reading.h \
	%D%/source.c %D%/source.h
