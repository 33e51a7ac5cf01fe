libeditor_a_SOURCES += \
	%D%/applicant.c %D%/applicant.h \
	%D%/application.c %D%/application.h \
	%D%/brand.c %D%/brand.h \
	%D%/conversation.c \
	%D%/file.c %D%/file.h \
	%D%/form.c %D%/form.h \
	%D%/listener.c %D%/listener.h \
	%D%/offer.c %D%/offer.h \
	%D%/record.c %D%/record.h \
	%D%/status.c %D%/status.h \
	%D%/store.c %D%/store.h \
	%D%/terms.c %D%/terms.h \
	%D%/terms_copy.c %D%/terms_copy.h \
	%D%/text.c %D%/text.h \
	%D%/visit.c %D%/visit.h
