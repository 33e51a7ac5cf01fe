# One archive for each part; Makefile.am gives their link order.  Each folder lists its own files.
noinst_LIBRARIES += libbase.a libvocab.a libledger.a libsearch.a libformat.a libreader.a
libbase_a_SOURCES =
libvocab_a_SOURCES =
libledger_a_SOURCES =
libsearch_a_SOURCES =
libformat_a_SOURCES =
libreader_a_SOURCES =
WORD_LISTS =
nodist_libbase_a_SOURCES =
nodist_libvocab_a_SOURCES =
nodist_libsearch_a_SOURCES =
nodist_libformat_a_SOURCES =
nodist_libreader_a_SOURCES =

include $(srcdir)/catalog/base/local.mk
include $(srcdir)/catalog/data/local.mk
include $(srcdir)/catalog/export/local.mk
include $(srcdir)/catalog/format/local.mk
include $(srcdir)/catalog/format/build/local.mk
include $(srcdir)/catalog/format/spool/local.mk
include $(srcdir)/catalog/format/text/local.mk
include $(srcdir)/catalog/ledger/charter/local.mk
include $(srcdir)/catalog/ledger/chunk/local.mk
include $(srcdir)/catalog/ledger/council/local.mk
include $(srcdir)/catalog/ledger/hiding/local.mk
include $(srcdir)/catalog/ledger/log/local.mk
include $(srcdir)/catalog/ledger/proof/local.mk
include $(srcdir)/catalog/ledger/publish/local.mk
include $(srcdir)/catalog/model/local.mk
include $(srcdir)/catalog/reader/local.mk
include $(srcdir)/catalog/reader/core/local.mk
include $(srcdir)/catalog/reader/json/local.mk
include $(srcdir)/catalog/reader/profile/local.mk
include $(srcdir)/catalog/reader/rdf/local.mk
include $(srcdir)/catalog/reader/table/local.mk
include $(srcdir)/catalog/reader/table/cell/local.mk
include $(srcdir)/catalog/reader/header/local.mk
include $(srcdir)/catalog/reader/workbook/local.mk
include $(srcdir)/catalog/reader/xml/local.mk
include $(srcdir)/catalog/search/encoder/local.mk
include $(srcdir)/catalog/search/index/local.mk
include $(srcdir)/catalog/search/lists/local.mk
include $(srcdir)/catalog/search/mention/local.mk
include $(srcdir)/catalog/search/query/local.mk
include $(srcdir)/catalog/search/semantic/local.mk
include $(srcdir)/catalog/search/text/local.mk
include $(srcdir)/catalog/search/translate/local.mk
include $(srcdir)/catalog/store/local.mk
include $(srcdir)/catalog/upkeep/local.mk
include $(srcdir)/catalog/vocabulary/local.mk

# The dictionary that entries are compressed with, made in the build from listings of our own.
# A library of its own, because mkdict is linked with libbase.
noinst_LIBRARIES += libdictionary.a
nodist_libdictionary_a_SOURCES = %D%/dictionary.c
DICTIONARY_LISTINGS = %D%/dictionary/listings.jsonl
EXTRA_DIST += $(DICTIONARY_LISTINGS) catalog/search/README.md catalog/store/README.md
CLEANFILES += %D%/dictionary.c

noinst_PROGRAMS += tools/mkdict
tools_mkdict_SOURCES = tools/generate/mkdict.c
tools_mkdict_LDADD = libbase.a $(CATALOG_LIBS)

%D%/dictionary.c: tools/mkdict$(EXEEXT) $(DICTIONARY_LISTINGS)
	$(AM_V_GEN)for f in $(DICTIONARY_LISTINGS); do echo "$(srcdir)/$$f"; done | \
	  xargs $(EMULATOR) tools/mkdict$(EXEEXT) >$@.tmp && mv -f $@.tmp $@
