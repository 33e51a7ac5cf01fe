# The only program that links libreader.a and the parser libraries.  fedcat and fedcatd start it from their own
# directory, so building either builds it.
bin_PROGRAMS += fedcat-reader
fedcat_reader_SOURCES = tools/fedcat-reader.c %D%/channel.c %D%/channel.h %D%/request.h \
	%D%/catalogue.c %D%/catalogue.h %D%/members.c %D%/members.h %D%/portal.c %D%/portal.h \
	%D%/cells.c %D%/cells.h %D%/encode.c %D%/encode.h %D%/profile.c %D%/profile.h
fedcat_reader_LDADD = libtools.a $(NODE) $(CURL_LIBS) $(SECCOMP_LIBS)
EXTRA_fedcat_DEPENDENCIES = fedcat-reader$(EXEEXT)
EXTRA_fedcatd_DEPENDENCIES = fedcat-reader$(EXEEXT)

# Its parts that tests link, too.  They build URLs with tools/web/address.h.
libtools_a_SOURCES += \
	%D%/confine.c %D%/confine.h \
	%D%/home.c %D%/home.h \
	%D%/lookup.c %D%/lookup.h \
	%D%/oai.c %D%/oai.h \
	%D%/page.c %D%/page.h \
	%D%/page_invenio.c %D%/page_invenio.h \
	%D%/page_json.c %D%/page_json.h \
	%D%/page_xml.c %D%/page_xml.h \
	%D%/tag.c %D%/tag.h

# The side of the process that starts it.
libnode_a_SOURCES += \
	node/reader/reader.c node/reader/reader.h \
	node/reader/cells.c node/reader/cells.h \
	node/reader/child.c node/reader/child.h \
	node/reader/facts.c node/reader/facts.h \
	node/reader/cut.c node/reader/cut.h \
	node/reader/profile.c node/reader/profile.h \
	node/reader/read.c node/reader/read.h \
	node/reader/input_counts.c node/reader/input_counts.h \
	node/reader/records.c node/reader/records.h \
	node/reader/wire.c node/reader/wire.h \
	node/answer/body.c node/answer/body.h \
	node/home/columns.c node/home/columns.h

dist_man8_MANS = %D%/fedcat-reader.8
