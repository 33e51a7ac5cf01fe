libledger_a_SOURCES += \
	%D%/newest.c %D%/newest.h \
	%D%/prefix.c %D%/prefix.h \
	%D%/prover.c %D%/prover.h \
	%D%/publisher.c %D%/publisher.h \
	%D%/publisher_batch.c %D%/publisher_batch.h \
	%D%/receipt.c %D%/receipt.h \
	%D%/equivalent.c %D%/equivalent.h \
	%D%/canonical.c %D%/canonical.h
