libeditor_a_SOURCES += \
	%D%/json.c %D%/json.h \
	%D%/module.c %D%/module.h \
	%D%/page.c %D%/page.h \
	%D%/policy.c %D%/policy.h \
	%D%/state.c %D%/state.h
