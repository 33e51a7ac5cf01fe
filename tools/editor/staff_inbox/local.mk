libeditor_a_SOURCES += \
	%D%/export.c %D%/export.h \
	%D%/hook.c %D%/hook.h \
	%D%/json.c %D%/json.h \
	%D%/list.c %D%/list.h \
	%D%/module.c %D%/module.h
EXTRA_DIST += tools/hooks/inbox-mail
