libeditor_a_SOURCES += \
	%D%/agreement.c %D%/agreement.h \
	%D%/custody.c %D%/custody.h %D%/custody_record.c \
	%D%/first_title.c %D%/first_title.h \
	%D%/json.c %D%/json.h \
	%D%/module.c %D%/module.h \
	%D%/page.c %D%/page.h \
	%D%/policy.c %D%/policy.h \
	%D%/state.c %D%/state.h \
	%D%/token.c %D%/token.h
