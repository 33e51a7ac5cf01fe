# Publishing without access to the keys: the restricted socket, the signer process and expected versions.
libnode_a_SOURCES += \
	%D%/relay.c %D%/relay.h \
	%D%/restricted.c %D%/restricted.h \
	%D%/signer.c %D%/signer.h \
	node/answer/expected.c node/answer/expected.h
