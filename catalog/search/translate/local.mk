libsearch_a_SOURCES += \
	%D%/dictionary.c %D%/dictionary.h \
	%D%/entry.c %D%/entry.h \
	%D%/frequency.c %D%/frequency.h \
	%D%/input.c %D%/input.h \
	%D%/language.c %D%/language.h \
	%D%/shared_table.c %D%/shared_table.h \
	%D%/builder.c %D%/builder.h \
	%D%/names.c %D%/names.h \
	%D%/pair.c %D%/pair.h \
	%D%/parts.c %D%/parts.h \
	%D%/phrase.c %D%/phrase.h \
	%D%/pool.c %D%/pool.h \
	%D%/cache.c %D%/cache.h \
	%D%/senses.c %D%/senses.h \
	%D%/known.c %D%/known.h \
	%D%/synonyms.c %D%/synonyms.h \
	%D%/transducer.c %D%/transducer.h \
	%D%/topics.c %D%/topics.h \
	%D%/table.c %D%/table.h \
	%D%/terms.c %D%/terms.h \
	%D%/titles.c %D%/titles.h \
	%D%/translate.c %D%/translate.h \
	%D%/vocabulary.c %D%/vocabulary.h \
	%D%/expand.c %D%/expand.h

# The built-in vocabulary.  A library of its own, because mkterms is linked with libsearch.
noinst_LIBRARIES += libterms.a
nodist_libterms_a_SOURCES = catalog/list/terms.c
CLEANFILES += catalog/list/terms.c

noinst_PROGRAMS += tools/mkterms
tools_mkterms_SOURCES = tools/generate/mkterms.c
tools_mkterms_LDADD = libsearch.a libledger.a libvocab.a libbase.a libdictionary.a $(CATALOG_LIBS)

catalog/list/terms.c: tools/mkterms$(EXEEXT) catalog/list/checksums
	$(AM_V_GEN)export LC_ALL=C && \
	  $(EMULATOR) tools/mkterms$(EXEEXT) $(srcdir)/catalog/data/terms/*.txt >$@.tmp && mv -f $@.tmp $@
