libeditor_a_SOURCES += \
	%D%/custody.c %D%/custody.h \
	%D%/first_title.c %D%/first_title.h \
	%D%/json.c %D%/json.h \
	%D%/module.c %D%/module.h \
	%D%/page.c %D%/page.h \
	%D%/policy.c %D%/policy.h \
	%D%/state.c %D%/state.h \
	%D%/token.c %D%/token.h
