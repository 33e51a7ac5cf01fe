libnode_a_SOURCES += \
	%D%/cache.h \
	%D%/embedder.h
