libeditor_a_SOURCES += \
	%D%/compose.c %D%/compose.h \
	%D%/concerns.c %D%/concerns.h \
	%D%/notify.c %D%/notify.h \
	%D%/sender.c %D%/sender.h \
	%D%/smtp.c %D%/smtp.h
