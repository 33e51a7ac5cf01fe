libeditor_a_SOURCES += \
	%D%/members.c %D%/members.h \
	%D%/module.c %D%/module.h \
	%D%/officer.c %D%/officer.h \
	%D%/propose.c %D%/propose.h
