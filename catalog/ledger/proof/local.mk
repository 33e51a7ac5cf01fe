libledger_a_SOURCES += \
	%D%/checkpoint.c %D%/checkpoint.h \
	%D%/cosignature.c %D%/cosignature.h \
	%D%/merkle.c %D%/merkle.h \
	%D%/note.c %D%/note.h \
	%D%/note_pack.c %D%/note_pack.h \
	%D%/entry_pin.c %D%/entry_pin.h \
	%D%/trie.c %D%/trie.h
