libeditor_a_SOURCES += \
	%D%/first_title.c %D%/first_title.h \
	%D%/json.c %D%/json.h \
	%D%/module.c %D%/module.h \
	%D%/page.c %D%/page.h \
	%D%/policy.c %D%/policy.h \
	%D%/state.c %D%/state.h
