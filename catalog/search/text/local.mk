libsearch_a_SOURCES += \
	%D%/arabic.c %D%/arabic.h \
	%D%/context.h \
	%D%/detect.c %D%/detect.h \
	%D%/divide.c %D%/divide.h \
	%D%/forms.c %D%/forms.h \
	%D%/irregular.c %D%/irregular.h \
	%D%/known.c %D%/known.h \
	%D%/letter.c %D%/letter.h \
	%D%/run.c %D%/run.h \
	%D%/stem.c %D%/stem.h \
	%D%/stemmed.c %D%/stemmed.h \
	%D%/swahili.c %D%/swahili.h \
	%D%/text.c %D%/text.h
