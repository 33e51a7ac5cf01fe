libnode_a_SOURCES += \
	%D%/cache.h \
	%D%/embedder.c %D%/embedder.h \
	%D%/embeddings.c %D%/embeddings.h \
	%D%/post.c %D%/post.h
