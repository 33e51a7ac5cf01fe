libeditor_a_SOURCES += \
	%D%/commands.c %D%/commands.h \
	%D%/enrolment.c %D%/enrolment.h \
	%D%/exposure.c %D%/exposure.h %D%/exposure_command.c \
	%D%/holders.c %D%/holders.h \
	%D%/keys.c %D%/keys.h \
	%D%/module.c %D%/module.h \
	%D%/succession.c %D%/succession.h
