libnode_a_SOURCES += \
	%D%/cache.c %D%/cache.h \
	%D%/embedder.c %D%/embedder.h \
	%D%/embeddings.c %D%/embeddings.h \
	%D%/encoder.c %D%/encoder.h \
	%D%/mapping.c %D%/mapping.h \
	%D%/post.c %D%/post.h \
	%D%/rows.c %D%/rows.h \
	%D%/texts.c %D%/texts.h \
	%D%/updater.c %D%/updater.h
EXTRA_DIST += %D%/README.md
