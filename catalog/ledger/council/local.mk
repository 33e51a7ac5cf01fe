libledger_a_SOURCES += \
	%D%/ballot.c %D%/ballot.h \
	%D%/latest.c %D%/latest.h \
	%D%/poll.c %D%/poll.h \
	%D%/remark.c %D%/remark.h \
	%D%/rounds.c %D%/rounds.h \
	%D%/seat.c %D%/seat.h \
	%D%/votes.c %D%/votes.h \
	%D%/beyond.c %D%/beyond.h \
	%D%/beyond_return.c %D%/beyond_return.h \
	%D%/cut_off.c %D%/cut_off.h \
	%D%/rebase.c %D%/rebase.h \
	%D%/revoked.c %D%/revoked.h \
	%D%/charter_store.c %D%/charter_store.h \
	%D%/motion.c %D%/motion.h
