libbase_a_SOURCES += \
	%D%/codec.c %D%/codec.h \
	%D%/dictionary.h \
	%D%/integrity.c %D%/integrity.h \
	%D%/store.c %D%/store.h %D%/revision.h \
	%D%/store_env.c %D%/store_env.h \
	%D%/store_label.c %D%/store_label.h
