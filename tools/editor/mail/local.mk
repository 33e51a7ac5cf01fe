libeditor_a_SOURCES += \
	%D%/alerts.c %D%/alerts.h \
	%D%/backoff.c %D%/backoff.h \
	%D%/compose.c %D%/compose.h \
	%D%/concerns.c %D%/concerns.h \
	%D%/doctor.c %D%/doctor.h \
	%D%/moved.c %D%/moved.h %D%/ended_tokens.c %D%/ended_tokens.h \
	%D%/notify.c %D%/notify.h \
	%D%/sender.c %D%/sender.h \
	%D%/smtp.c %D%/smtp.h
