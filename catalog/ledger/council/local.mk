libledger_a_SOURCES += \
	%D%/beyond.c %D%/beyond.h \
	%D%/beyond_return.c %D%/beyond_return.h \
	%D%/cut_off.c %D%/cut_off.h \
	%D%/rebase.c %D%/rebase.h \
	%D%/revoked.c %D%/revoked.h \
	%D%/charter_store.c %D%/charter_store.h \
	%D%/motion.c %D%/motion.h
